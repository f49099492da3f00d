import { diagnoseRequest, type Hop, type RequestDiagnosis } from '../observe/diagnosis/request.ts';
import type { VisitRecord, History, Message, Routing } from '../observe/model/history.ts';
import { nameOfProcess } from '../observe/model/leaders.ts';
import { destinationOf } from '../observe/model/trips.ts';
import type { World } from '../observe/model/world.ts';
import { span } from '../observe/selectors/time-text.ts';
import type { Micros } from '../sim/env.ts';
import type { RuleHit } from '../sim/trace.ts';
import { connectionTexts, lossText, isOnInternet, reasonTexts, requestTexts, serverName } from './request-reasons.ts';
import { choiceText, gatewayText } from './request-routing.ts';
import { labelText } from '../observe/selectors/message-labels.ts';

/** A step on a request's way. */
export interface PathStep {
  readonly at: Micros;
  /** The machine or program that acts. */
  readonly who: string;
  readonly does: string;
  /** Names and addresses for readers who want to check it. */
  readonly detail?: string;
  /** Of a DNS query: the process or address that it went to. */
  readonly nameServer?: string;
  /** The request failed here. */
  readonly bad?: true;
}

export interface RequestPath extends RequestDiagnosis {
  readonly title: string;
  readonly says: string;
  readonly details: readonly string[];
  readonly steps: readonly PathStep[];
  /** The machines that its packets crossed, one line for each connection. The last one may have failed. */
  readonly lines: readonly { readonly hosts: readonly string[]; readonly bad: boolean }[];
}

export const FORWARDS = 'passed it on through the API server and the kubelet';

/** The way of a visit or a connection in words. Undefined: its records are gone. */
export function pathOf(world: World, history: History, id: string): RequestPath | undefined {
  const diagnosis = diagnoseRequest({ world, history }, id);
  if (diagnosis === undefined) return undefined;
  const { visit, hops, routing } = diagnosis;
  const first = hops[0]?.trip;
  const sender = first?.from ?? (visit?.load ? 'laptop/terminal' : 'internet/internet');
  const steps: PathStep[] = [];
  addDnsQueries(world, history, steps, visit?.cause ?? first?.cause, sender, first?.at ?? Infinity);
  steps.push(...hops.flatMap((hop) => stepsOfHop(world, hop, routing)));
  if (diagnosis.impact || diagnosis.reason.kind === 'slow' || diagnosis.reason.kind === 'too-slow') {
    const [does = '', detail] = reasonTexts(world, diagnosis);
    steps.push({ at: diagnosis.at, who: '', does, bad: true, ...(diagnosis.impact && detail && { detail }) });
  }
  if (visit !== undefined) steps.push(resultOf(visit));
  const [says = '', ...details] = requestTexts(world, diagnosis);
  const lines = hops.map(({ trip: { path }, failure }) => ({
    hosts: failure?.kind === 'dead-machine' && !path.includes(failure.host) ? [...path, failure.host] : path,
    bad: failure !== undefined,
  }));
  const title = visit?.url ?? `${nameOf(world, sender)} → ${first?.dialled ?? ''}`;
  return { ...diagnosis, title, says, details, steps, lines };
}

export const senderOf = ({ load }: VisitRecord): string => (load ? 'your browser' : 'the visitor');

function resultOf(visit: VisitRecord): PathStep {
  const { at, status, connected, error, took } = visit;
  const who = senderOf(visit);
  if (connected) return { at, who, does: `connected after ${span(took)}` };
  if (status === undefined)
    return { at, who, does: `${visit.load ? 'failed' : 'gave up'} after ${span(took)}: ${error ?? ''}`, bad: true };
  const does = `got ${status} after ${span(took)}`;
  return status < 400 ? { at, who, does } : { at, who, does, bad: true };
}

/** The questions that the sender asked name servers before it connected. */
function addDnsQueries(
  world: World,
  { messages }: History,
  steps: PathStep[],
  cause: string | undefined,
  sender: string,
  until: Micros,
): void {
  if (cause === undefined) return;
  const own = messages.items.filter(
    (message) =>
      message.cause === cause && message.at <= until && (message.label?.protocol ?? message.protocol) === 'dns',
  );
  for (const question of own) {
    // Resolvers ask for both kinds of addresses at once.
    if (question.from !== sender || question.label?.shape !== 'request' || question.label.method === 'AAAA') continue;
    const { method, target } = question.label;
    const name = method === 'A' ? target : labelText(question.label);
    const answer = own.find(
      (message) => message.to === sender && message.at > question.at && message.label?.target === target,
    );
    const server = isOnInternet(question.to) ? "the internet's name server" : nameOfProcess(world, question.to);
    const does = `asked ${server} for ${name}`;
    if (answer === undefined)
      steps.push({
        at: question.at,
        who: 'resolver',
        nameServer: question.to,
        does: `${does}: no response`,
        ...lostIn(question),
      });
    else
      steps.push({
        at: question.at,
        who: 'resolver',
        nameServer: question.to,
        does,
        detail: `${labelText(answer.label)}, ${span(answer.at - question.at)}`,
      });
  }
}

const lostIn = ({ dropped }: Message): { readonly detail: string } | Record<never, never> =>
  dropped === undefined ? {} : { detail: lossText(dropped) };

function nameOf(world: World, process: string): string {
  return isOnInternet(process) ? 'the visitor' : nameOfProcess(world, process);
}

function stepsOfHop(
  world: World,
  { trip, failure, fromBrowser, toForwarder }: Hop,
  routing: Routing | undefined,
): PathStep[] {
  const { at, dialled, rules, path } = trip;
  const who = fromBrowser ? 'your browser' : nameOf(world, trip.from);
  const steps: PathStep[] = [{ at, who, does: `connected to ${dialled}` }];
  for (const hit of rules) steps.push(stepOfRule(at, hit));
  if (path.length > 1) steps.push({ at, who: 'packets', does: `travelled ${path.join(' → ')}` });
  if (failure !== undefined)
    return [...steps, { at, who: '', does: connectionTexts(world, trip, failure)[0] ?? '', bad: true }];
  if (toForwarder) return [...steps, { at, who: 'kubectl port-forward', does: FORWARDS }];
  steps.push({ at, who: serverName(world, trip.to), does: 'accepted the connection' });
  if (routing?.source === trip.to) steps.push({ at, who: gatewayText(routing), does: choiceText(routing) });
  return steps;
}

function stepOfRule(at: Micros, { host, chains, does, comment }: RuleHit): PathStep {
  const target = destinationOf({ does });
  const about = comment === undefined ? '' : ` (${comment})`;
  const detail = chains.join(' → ');
  if (target !== undefined) return { at, who: host, does: `forwarded it to ${target}${about}`, detail };
  return { at, who: host, does: `${does}${about}`, detail, bad: true };
}
