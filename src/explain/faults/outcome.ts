// Answers the opening's question, "Will the visitors notice?", from what the run recorded since its first fault.
import { conditionOf } from '../../api/conditions.ts';
import { resultOf } from '../../api/visitors.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import { processOf } from '../../observe/model/leaders.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { machineOf, nodeNameOf } from '../../observe/model/node-names.ts';
import { machineReady } from '../../observe/model/pods.ts';
import { lacksVisitsSince } from '../../observe/model/visits.ts';
import type { Notice } from '../../observe/notices/notice.ts';
import { RECOVERY } from '../../observe/notices/visits-fail.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { attributeAll, isSameCause, type Attribution } from '../causes/attribution.ts';
import { noticesSince, sentences, type Moment } from '../headline/headline.ts';
import { nodes } from '../headline/nodes.ts';
import { waitingVisits } from '../headline/visits.ts';
import { heartbeatGapAt } from '../questions/heartbeat-gap.ts';
import { originText } from '../questions/steps.ts';
import { harmText } from './harm-text.ts';
import { nextEviction, userPodsOn } from '../../observe/diagnosis/node-loss.ts';

export interface Outcome {
  /** Whether the visitors noticed, with the figures. */
  readonly answer: string;
  /** Who in the cluster noticed, and what became of the Pods. */
  readonly explanation: string;
  /** An eviction is still to come, so there is more to watch. */
  readonly awaitsEviction: boolean;
  /** The visitors are still noticing, so the figures will change. */
  readonly isOngoing: boolean;
}

/** Long enough for a request that the fault has delayed to time out. */
const MIN_WAIT = RECOVERY;
/** On a lossy link, a node can be about to become NotReady for ever. */
const MAX_WAIT = 90 * SECOND;

/** Returns undefined while it is too early to tell, and once the history has dropped the requests that would tell. */
export function outcomeOfFaults(moment: Moment): Outcome | undefined {
  const { world, history, now } = moment;
  const faults = history.faults.items.filter(({ at, command }) => at <= now && !command.startsWith('power-on '));
  const [first, last] = [faults[0], faults.at(-1)];
  if (first === undefined || last === undefined || now - last.at < MIN_WAIT) return undefined;
  if (lacksVisitsSince(history, first.at)) return undefined;
  if (now - last.at < MAX_WAIT && nodes(moment).some(({ topic, next }) => topic === 'node-silent' && next))
    return undefined;

  const notices = noticesSince(moment, first.at).filter((notice) => notice.at <= now && !isAboutAddon(notice));
  const lostHosts = [...new Set(notices.filter(({ kind }) => kind === 'node-not-ready').flatMap(hostsOf))].sort();
  const awaitsEviction = lostHosts.some((host) => nextEviction(moment, nodeNameOf(world, host)));
  const bad = between(history.answers, first.at, now).filter((visit) => resultOf(visit) !== 'served');
  const harm = attributeAll(moment, bad);
  const isHarmed = (visit: VisitRecord): boolean => harm.get(visit)?.fault !== undefined;
  const { isOngoing, answer } = effectOnVisitors(
    moment,
    bad.filter(isHarmed),
    bad.filter((visit) => !isHarmed(visit)),
  );
  const traced = [...new Set(harm.values())].filter(({ fault }) => fault !== undefined);
  const explanation = sentences(
    faults.length > 1 && traced.length > 0
      ? whichFaults(moment, notices, traced)
      : // With several faults, we can't tell which one the delay should count from.
        sentences(restartAfter(moment, last), whoNoticed(moment, notices, faults.length === 1 ? first.at : undefined)),
    awaitsEviction
      ? 'The Pods aren’t replaced yet, in case the node returns.'
      : whereThePodsAre(moment, notices, lostHosts),
  );
  return { answer, explanation, awaitsEviction, isOngoing };
}

const isAboutAddon = ({ subject }: Notice): boolean =>
  subject.kind === 'object' && isSystem(partsOfKey(subject.key).namespace ?? '');

const hostsOf = ({ subject }: Notice): string[] => ('host' in subject ? [subject.host] : []);

function durationText(time: Micros): string {
  const seconds = Math.max(1, Math.round(time / SECOND));
  return seconds < 120 ? counted(seconds, 'second') : counted(Math.round(seconds / 60), 'minute');
}

/** `harmed`: the requests that are traced to a fault. `others`: the remaining failed or slow ones. */
function effectOnVisitors(moment: Moment, harmed: readonly VisitRecord[], others: readonly VisitRecord[]) {
  const { history, now } = moment;
  if (harmed.length + others.length === 0 && waitingVisits(moment) !== '')
    return { isOngoing: true, answer: 'No request has failed yet.' };
  if (harmed.length === 0)
    return { isOngoing: false, answer: withoutHarm(between(history.answers, now - RECOVERY, now), others) };
  let [length, lastAt] = [0, -Infinity];
  for (const { at } of harmed) {
    // The calm between two outages doesn't count.
    length += at - lastAt > 2 * RECOVERY ? 0 : at - lastAt;
    lastAt = at;
  }
  const isOngoing = now - lastAt < RECOVERY;
  const period = isOngoing ? `have noticed for ${durationText(length)} so far` : `noticed for ${durationText(length)}`;
  const rest = others.length > 0 && `Another ${harmText(others)}, which no record ties to a fault.`;
  return { isOngoing, answer: sentences(`The visitors ${period}: ${harmText(harmed)}.`, rest) };
}

function withoutHarm(recent: readonly VisitRecord[], others: readonly VisitRecord[]): string {
  if (others.length > 0) return `${harmText(others)}, but no record ties that to a fault.`;
  return recent.length === 0
    ? 'No visitors are sending requests, so none can notice.'
    : 'The visitors didn’t notice: no request failed.';
}

/** Among several faults, only those that harmed requests explain the answer. */
function whichFaults(moment: Moment, notices: readonly Notice[], traced: readonly Attribution[]): string {
  const causes = traced.filter((one, i) => traced.findIndex((other) => isSameCause(one, other)) === i);
  const names = listed(causes.flatMap(({ origin }) => (origin ? originText(origin) : [])));
  const faults = causes.flatMap(({ fault }) => fault ?? []);
  const reactions = notices.filter((notice) => isReactionTo(moment, notice, faults));
  return sentences(
    `${causes.length === 1 ? 'The cause was' : 'The causes were'} ${names}.`,
    reactions.length > 0 && whoNoticed(moment, reactions, undefined),
  );
}

/** Whether the notice is a node's reaction to one of these faults. */
function isReactionTo(moment: Moment, notice: Notice, faults: readonly FaultSpan[]): boolean {
  const node = nodeNameOf(moment.world, hostsOf(notice)[0] ?? '');
  const gap = notice.kind === 'node-not-ready' ? heartbeatGapAt(moment, node, notice.at) : undefined;
  return gap?.cause !== undefined && faults.some(({ cause }) => cause === gap.cause?.id);
}

function restartAfter({ world }: Moment, { at, outage }: FaultSpan): string {
  const killed = world.processes.get(outage?.ended?.[0] ?? '');
  if (killed === undefined) return '';
  const { host, program } = killed;
  const { state, startedAt = 0 } = processOf(world, host, program) ?? {};
  if (state !== 'running' || startedAt <= at) return '';
  return `${host} restarted ${program} by itself after ${durationText(startedAt - at)}.`;
}

function whoNoticed({ world, history }: Moment, notices: readonly Notice[], faultAt: Micros | undefined): string {
  const earliest = (wanted: string): Notice | undefined => notices.findLast(({ kind }) => kind === wanted);
  const after = ({ at }: Notice): string => (faultAt === undefined ? '' : ` after ${durationText(at - faultAt)}`);
  const notReady = earliest('node-not-ready');
  if (notReady !== undefined) {
    const node = nodeNameOf(world, hostsOf(notReady)[0] ?? '');
    const key = PREFIX.nodes + node;
    const value = history.byKey.get(key)?.findLast(({ at }) => at === notReady.at)?.value ?? '{}';
    const conditions = readAs('nodes', { key, value }).status?.conditions;
    // Only the node controller writes Unknown. A kubelet reports its own problems as False.
    if (conditionOf(conditions, 'Ready')?.status !== 'Unknown') return `${node} became NotReady${after(notReady)}.`;
    const rerouted = earliest('endpoint-left') ? ', and the Service stopped routing to unready Pods' : '';
    return `The node controller noticed ${node}’s missing heartbeats${after(notReady)}${rerouted}.`;
  }
  if (earliest('no-quorum')) return 'etcd lost its quorum, which blocks changes but doesn’t stop running Pods.';
  const unready = earliest('endpoint-left');
  if (unready) return `A kubelet reported an unready Pod${after(unready)}, so the Service stopped routing to it.`;
  const election = earliest('leader-elected');
  if (election) return `etcd elected a leader${after(election)}. The visitors’ requests don’t pass through etcd.`;
  return 'No node was marked NotReady, so the node controller left the Pods where they were.';
}

function whereThePodsAre({ world, history }: Moment, notices: readonly Notice[], lost: readonly string[]): string {
  const evictedFrom = notices.flatMap(({ kind, subject }) => {
    if (kind !== 'pod-evicted' || subject.kind !== 'object') return [];
    const value = history.byKey.get(subject.key)?.findLast((write) => write.value !== undefined)?.value;
    return machineOf(world, readAs('pods', { key: subject.key, value: value ?? '{}' }).spec?.nodeName ?? '');
  });
  const hasPods = (host: string): boolean =>
    userPodsOn(world, [nodeNameOf(world, host)]).some(({ metadata }) => metadata?.deletionTimestamp === undefined);
  const isBack = (host: string): boolean => machineReady(world, host) === 'True';

  const emptied = lost.find((host) => evictedFrom.includes(host) && !hasPods(host));
  if (emptied !== undefined) {
    if (![...world.machines.keys()].some(hasPods)) return 'The evicted Pods’ replacements are waiting for a node.';
    const state = isBack(emptied) ? 'is back but stays empty' : 'will stay empty even once it’s back';
    return `${emptied} ${state}, because its Pods were replaced elsewhere and Kubernetes never moves a running Pod.`;
  }
  const kept = lost.find((host) => isBack(host) && hasPods(host) && !evictedFrom.includes(host));
  if (kept !== undefined) return `${kept} came back before its Pods were evicted, so it kept them.`;
  return lost.length > 0 && !lost.some(hasPods) ? `None of the shop’s Pods run on ${listed(lost)}.` : '';
}
