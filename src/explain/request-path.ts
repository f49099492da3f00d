import { isAnswered } from '../api/visitors.ts';
import type { Micros } from '../sim/env.ts';
import type { RuleHit } from '../sim/trace.ts';
import type { Visit, History, Loss, Message, Routing } from '../observe/model/history.ts';
import { nameOfProcess } from '../observe/model/leaders.ts';
import type { Trip } from '../observe/model/trips.ts';
import type { World } from '../observe/model/world.ts';
import { span } from '../observe/selectors/time-text.ts';
import { whyDropped, whyLedThere, whyNoEndpoint, whyNotForwarded } from './request-reasons.ts';
import { choiceText, gatewayText, routingOf, whyGatewayAnswered } from './request-routing.ts';

/** A step on a request's way. */
export interface PathStep {
  readonly at: Micros;
  /** The machine or program that acts. */
  readonly who: string;
  readonly does: string;
  /** Names and addresses for readers who want to check it. */
  readonly detail?: string;
  /** The request failed here. */
  readonly bad?: true;
}

export interface RequestPath {
  readonly title: string;
  readonly says: string;
  readonly details: readonly string[];
  readonly bad: boolean;
  readonly steps: readonly PathStep[];
  /** The machines that its packets crossed, one line for each connection. The last one may have failed. */
  readonly lines: readonly { readonly hosts: readonly string[]; readonly bad: boolean }[];
  /** Its connections in the order of the steps, each with the dead machine that it was led to. */
  readonly trips: readonly (Trip & { readonly dead?: string | undefined })[];
}

/** A proxy behind a proxy behind … */
const DEEPEST = 6;

/** The way of a visit or a connection, from the records of its packets alone. Undefined: the records are gone. */
export function pathOf(world: World, history: History, id: string): RequestPath | undefined {
  const visit = history.answers.items.findLast((answer) => answer.cause === id);
  const first =
    visit === undefined
      ? history.trips.items.findLast((trip) => trip.connection === id)
      : history.trips.items.find((trip) => trip.cause === id && trip.from.startsWith('internet/'));
  if (visit === undefined && first === undefined) return undefined;
  const steps: PathStep[] = [];
  const lines: RequestPath['lines'][number][] = [];
  const cause = visit?.cause ?? first?.cause;
  const sender = first?.from ?? 'internet/internet';
  addQueries(world, history, steps, cause, sender, first?.at ?? Infinity);
  const telling: Telling = {
    world,
    history,
    steps,
    lines,
    opened: [],
    trips: [],
    routing: visit && routingOf(history, cause),
  };
  const failure = first === undefined ? undefined : follow(telling, first, 0);
  if (visit !== undefined) steps.push(resultOf(visit));
  const { bad, texts } =
    visit === undefined ? verdictOfCall(telling, failure) : verdictOfVisit(telling, visit, failure);
  const [says = '', ...details] = texts;
  return {
    title: visit?.url ?? `${nameOf(world, sender)} → ${first?.dialled ?? ''}`,
    says,
    details,
    bad,
    steps,
    lines,
    trips: telling.trips,
  };
}

/** The first text is the answer, and the others are its details. */
interface Verdict {
  readonly bad: boolean;
  readonly texts: readonly string[];
}

const INGRESS_CONTROLLERS = /ingress|traefik|envoy/;

function verdictOfVisit(
  { world, history, opened, routing }: Telling,
  visit: Visit,
  failure?: readonly string[],
): Verdict {
  const { status, error = '', url, at } = visit;
  const last = opened.at(-1);
  const server = last === undefined ? 'The server' : nameOf(world, last.to);
  if (status === undefined) {
    if (failure !== undefined) return { bad: true, texts: failure };
    const says =
      last === undefined ? 'The visitor got no connection.' : `${server} took the connection, but gave no answer.`;
    return { bad: true, texts: [says, error] };
  }
  const bad = !isAnswered(visit);
  const own = routing && whyGatewayAnswered(routing);
  if (routing !== undefined && (own !== undefined || failure === undefined)) {
    const texts = [own ?? answeredText(server, status), `The Gateway ${choiceText(routing)}.`, ...(failure ?? [])];
    const [namespace = '', name = ''] = routing.backend?.service.split('/') ?? [];
    const more = routing.result === 'no-endpoints' ? whyNoEndpoint(history, namespace, name, at) : [];
    return { bad: bad || routing.result === 'no-route', texts: [...texts, ...more] };
  }
  if (bad && failure !== undefined)
    return { bad, texts: [`${server} answered ${status}, because its own request failed.`, ...failure] };
  const isController = INGRESS_CONTROLLERS.test(`${world.processes.get(last?.to ?? '')?.program ?? ''} ${server}`);
  const [why, ...more] =
    (isController && (bad || status === 404) ? whyNotForwarded(history, url, at) : undefined) ?? [];
  if (why !== undefined)
    return { bad: true, texts: [`The ingress controller answered ${status}, because ${why}`, ...more] };
  return { bad, texts: [answeredText(server, status)] };
}

/** Only the packets tell the result of a call between pods. */
function verdictOfCall({ world, history, opened: [trip] }: Telling, failure?: readonly string[]): Verdict {
  const server = nameOf(world, trip?.to ?? '');
  const reply = history.messages.items.findLast(
    ({ connection, from }) => connection === trip?.connection && from === trip.to,
  );
  const code = history.messages.items.findLast(
    ({ connection, label }) =>
      connection === trip?.connection && label?.shape === 'answer' && /^\d{3}$/.test(label.text),
  )?.label?.text;
  const status = code === undefined ? undefined : Number(code);
  if (failure !== undefined && status === undefined) return { bad: true, texts: failure };
  if (status === undefined)
    return {
      bad: false,
      texts: [reply === undefined ? `${server} took the connection.` : `It was answered by ${server}.`],
    };
  const bad = !isAnswered({ status });
  if (!bad || failure === undefined) return { bad, texts: [answeredText(server, status)] };
  return { bad, texts: [`${server} answered ${status}, because its own request failed.`, ...failure] };
}

function answeredText(server: string, status: number): string {
  return status < 400
    ? `It was answered by ${server}.`
    : `It reached ${server}, and the program there answered with the error ${status}.`;
}

function resultOf({ at, status, error, took }: Visit): PathStep {
  if (status === undefined)
    return { at, who: 'the visitor', does: `gave up after ${span(took)}: ${error ?? ''}`, bad: true };
  const does = `got ${status} after ${span(took)}`;
  return status < 500 ? { at, who: 'the visitor', does } : { at, who: 'the visitor', does, bad: true };
}

/** The questions that the sender asked name servers before it connected. */
function addQueries(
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
    if (question.from !== sender || question.label?.shape !== 'request' || question.label.text.startsWith('AAAA'))
      continue;
    const name = question.label.text.replace(/^A /, '');
    const answer = own.find(
      (message) => message.to === sender && message.at > question.at && endsAlike(message.label?.text, name),
    );
    const server = nameOf(world, question.to);
    const does = `asked ${server} for ${name}`;
    if (answer === undefined)
      steps.push({ at: question.at, who: 'name', does: `${does}: no answer`, ...lostIn(question) });
    else
      steps.push({
        at: question.at,
        who: 'name',
        does,
        detail: `${answer.label?.text ?? ''}, ${span(answer.at - question.at)}`,
      });
  }
}

const lostIn = ({ dropped }: Message): { readonly detail: string } | Record<never, never> =>
  dropped === undefined ? {} : { detail: lossText(dropped) };

function endsAlike(a = '', b: string): boolean {
  return a.split(' ').at(-1) === b.split(' ').at(-1);
}

function nameOf(world: World, process: string): string {
  return process.startsWith('internet/') ? 'the visitor' : nameOfProcess(world, process);
}

interface Telling {
  readonly world: World;
  readonly history: History;
  readonly steps: PathStep[];
  readonly lines: RequestPath['lines'][number][];
  /** The connections that reached a process, in the order of the steps. */
  readonly opened: Trip[];
  readonly trips: RequestPath['trips'][number][];
  /** The record of the Gateway that it passed. */
  readonly routing: Routing | undefined;
}

/** Tells one connection and those that its server opened for the same reason. Returns why the request failed. */
function follow(telling: Telling, trip: Trip, depth: number): readonly string[] | undefined {
  const { world, history, steps, lines } = telling;
  const { at, dialled, rules, path, failed } = trip;
  steps.push({ at, who: nameOf(world, trip.from), does: `connected to ${dialled}` });
  for (const hit of rules) steps.push(stepOfRule(at, hit));
  if (path.length > 1) steps.push({ at, who: 'packets', does: `went ${path.join(' → ')}` });
  if (failed !== undefined) {
    const losses = history.losses.items.filter((loss) => loss.connection === trip.connection);
    const dead = deadHostOf(world, trip, losses);
    telling.trips.push({ ...trip, dead });
    const router = rules.findLast(({ does }) => does.startsWith('DNAT'))?.host ?? '';
    const reason =
      dead === undefined
        ? reasonOf(history, trip, losses)
        : [deadText(dead), ...whyLedThere(history, addressOf(trip), router, at)];
    lines.push({ hosts: dead === undefined || path.includes(dead) ? path : [...path, dead], bad: true });
    steps.push({ at, who: '', does: reason[0] ?? '', bad: true });
    return reason;
  }
  lines.push({ hosts: path, bad: false });
  telling.opened.push(trip);
  telling.trips.push(trip);
  steps.push({ at, who: nameOf(world, trip.to), does: 'took the connection' });
  const { routing } = telling;
  if (routing?.source === trip.to) steps.push({ at, who: gatewayText(routing), does: choiceText(routing) });
  if (depth >= DEEPEST || trip.cause === undefined) return undefined;
  let failure: readonly string[] | undefined;
  for (const next of furtherTrips(history, trip)) failure = follow(telling, next, depth + 1) ?? failure;
  return failure;
}

/** Connections of the server for this request. A proxy may use an older connection again, so packets count, too. */
function furtherTrips({ trips, messages }: History, { to, cause, at }: Trip): readonly Trip[] {
  const used = new Set<string>();
  for (const message of messages.items)
    if (message.cause === cause && message.from === to && message.protocol === 'pod') used.add(message.connection);
  return trips.items.filter(
    (trip) => trip.from === to && (used.has(trip.connection) || (trip.cause === cause && trip.at >= at)),
  );
}

function stepOfRule(at: Micros, { host, chains, does, comment }: RuleHit): PathStep {
  const target = /^DNAT to (.*)/.exec(does)?.[1];
  const about = comment === undefined ? '' : ` (${comment})`;
  const detail = chains.join(' → ');
  if (target !== undefined) return { at, who: host, does: `leads it to ${target}${about}`, detail };
  return { at, who: host, does: `${does}${about}`, detail, bad: true };
}

/** Where the packet rules led a connection. */
export function addressOf({ rules, dialled }: Trip): string {
  return rules.findLast(({ does }) => does.startsWith('DNAT'))?.does.replace('DNAT to ', '') ?? dialled;
}

/** The machine of a pod's address, if it was off when the connection failed. No other machine answers for the address then. */
function deadHostOf({ sandboxes, machines }: World, trip: Trip, losses: readonly Loss[]): string | undefined {
  const ip = addressOf(trip).replace(/:\d+$/, '');
  const { at, failedAt = at } = trip;
  const pods = [...sandboxes.values()].filter((pod) => pod.ip === ip && pod.createdAt <= at);
  const newest = pods.reduce((a, b) => (a === undefined || b.createdAt > a.createdAt ? b : a), pods[0]);
  if (trip.rules.some(({ does }) => !does.startsWith('DNAT'))) return undefined;
  const machine = machines.get(newest?.node ?? '');
  if (machine?.state === 'off' && machine.since <= failedAt) return machine.name;
  // The machine may be on again.
  const loss = losses.at(-1);
  return loss?.why === 'down' ? loss.where[1] : undefined;
}

const deadText = (host: string): string => `Timed out: ${host} is dead, so it does not answer.`;

/** Why a connection failed: the rule that stopped it, the place where its packets were lost, or what its end answered. */
function reasonOf(history: History, trip: Trip, losses: readonly Loss[]): readonly string[] {
  const stopped = trip.rules.findLast(({ does }) => !does.startsWith('DNAT'));
  if (stopped === undefined) return [endText(trip, losses)];
  const { host, comment = '', chains } = stopped;
  const [, service, namespace = '', name = ''] = /^(([^/]+)\/([^:\s]+)\S*) has no endpoints$/.exec(comment) ?? [];
  if (service !== undefined)
    return [
      `The Service ${service} has no ready endpoint, so ${host} refuses its connections.`,
      ...whyNoEndpoint(history, namespace, name, trip.at),
    ];
  return (
    whyDropped(history, comment, trip.at) ?? [
      `A packet rule of ${host} stops it: ${comment === '' ? (chains.at(-1) ?? '') : comment}.`,
    ]
  );
}

function endText(trip: Trip, losses: readonly Loss[]): string {
  const { path, failed } = trip;
  const loss = losses.at(-1);
  if (loss !== undefined) return lossText(loss);
  const address = addressOf(trip);
  const last = path.at(-1) ?? '';
  switch (failed) {
    case 'refused':
      return `Refused: nothing listens at ${address}.`;
    case 'reset':
      return `The connection broke: the process at ${address} ended.`;
    case 'timeout':
      return `Timed out: nothing answers at ${address}.`;
    default:
      return `${last} cannot reach ${address}.`;
  }
}

function lossText({
  where: [from, to],
  why,
}: {
  readonly where: readonly [string, string];
  readonly why: string;
}): string {
  switch (why) {
    case 'down':
      return deadText(to);
    case 'cut':
      return `Timed out: the link from ${from} to ${to} is cut.`;
    case 'route':
      return from === to ? `Timed out: ${from} has no route to it.` : `Timed out: no route between ${from} and ${to}.`;
    case 'rule':
      return `Timed out: a packet filter of ${from} drops it.`;
    default:
      return `Packets were lost between ${from} and ${to}.`;
  }
}
