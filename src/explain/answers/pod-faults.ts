// What faults on Pods add to the answers about Pods, workloads, Services and autoscalers.
import { conditionOf } from '../../api/conditions.ts';
import type { Pod } from '../../api/types.gen.ts';
import { parseTime } from '../../lib/time.ts';
import { impactOnProbes } from '../../observe/diagnosis/fault-impact.ts';
import { faultOnPod } from '../../observe/diagnosis/fault-victims.ts';
import { ongoingHarm } from '../../observe/diagnosis/harm.ts';
import { diagnoseMachineKill } from '../../observe/diagnosis/machine-memory.ts';
import { loadAt, processesOf } from '../../observe/diagnosis/overload.ts';
import { statusesOf } from '../../observe/diagnosis/pod-report.ts';
import { processOfContainer, type PodReason } from '../../observe/diagnosis/pod.ts';
import { machineOfPod } from '../../observe/model/node-names.ts';
import { mayHitPods, type FaultSpan } from '../../observe/model/spans.ts';
import type { ProcessState, StoredObject } from '../../observe/model/world.ts';
import { objectsAt, type Observed } from '../../observe/model/writes.ts';
import { membersOf } from '../../observe/selectors/members.ts';
import { sentence } from '../../observe/selectors/words.ts';
import { nameIn, partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { impactTexts, probeImpactText } from '../impact-texts.ts';
import type { Answer } from './answer.ts';

export interface FaultEvidence {
  readonly fault: FaultSpan;
  readonly says: string;
}

/** The fault that made a Pod fail its probes, killed it or used up its memory. */
export function faultBehindPod(
  run: Observed,
  pod: Partial<Pod>,
  { kind }: PodReason,
  at: Micros,
): FaultEvidence | undefined {
  if (!run.history.faults.items.some(mayHitPods)) return undefined;
  const impact = kind === 'not-ready' || kind === 'probe-failed' ? impactOnProbes(run, pod, at) : undefined;
  if (impact !== undefined) return { fault: impact.fault, says: probeImpactText(impact) };
  return faultBehindExit(run, pod, at, RECOVERED);
}

/** A Pod's warnings and restart count outlast its failure. */
export const faultBehindWarnings = (run: Observed, pod: Partial<Pod>): FaultSpan | undefined =>
  (impactOnProbes(run, pod, run.world.now) ?? faultBehindExit(run, pod, run.world.now, Infinity))?.fault;

function faultBehindExit(run: Observed, pod: Partial<Pod>, at: Micros, maxAge: Micros): FaultEvidence | undefined {
  const exits = recentExits(run, pod, at, maxAge);
  const killer = run.history.faults.items.findLast(
    ({ scope, outage }) => scope !== undefined && exits.some(({ id }) => outage?.ended?.includes(id)),
  );
  return killer ? { fault: killer, says: 'A fault killed its container.' } : leakBehind(run, pod, exits, at);
}

/** The leak of the Pod that was using the most memory when its node came under pressure. */
export function leakBehindPressure(
  facts: Observed & { readonly epoch: Micros },
  node: StoredObject,
): FaultSpan | undefined {
  const pressure = conditionOf(readAs('nodes', node).status?.conditions, 'MemoryPressure');
  if (pressure?.status !== 'True' || !facts.history.faults.items.some(mayHitPods)) return undefined;
  // The kubelet acts before it reports.
  const at = (parseTime(pressure.lastTransitionTime ?? '') ?? 0) - facts.epoch - STATUS_DELAY;
  const usageOf = (pod: Partial<Pod>): number =>
    processesOf(facts.world, pod).reduce((sum, process) => sum + (loadAt(facts, process, at)?.memory ?? 0), 0);
  const [largest] = objectsAt(facts, 'pods', '', at)
    .filter(({ spec }) => spec?.nodeName === nameIn(node.key))
    .map((pod) => ({ pod, bytes: usageOf(pod) }))
    .sort((a, b) => b.bytes - a.bytes);
  return largest && faultOnPod(facts, 'memory-leak', largest.pod, at, at + STATUS_DELAY);
}

const STATUS_DELAY = 10 * SECOND;

function leakBehind(
  run: Observed,
  pod: Partial<Pod>,
  exits: readonly ProcessState[],
  now: Micros,
): FaultEvidence | undefined {
  const isEvicted = pod.status?.reason === 'Evicted' && pod.status.message?.includes('memory') === true;
  const exit = exits.find(({ outOfMemory }) => outOfMemory !== undefined || isEvicted);
  if (exit === undefined) return undefined;
  const neighbours = diagnoseMachineKill(run, pod, now)?.users.map((user) => user.pod) ?? [];
  for (const leaker of [pod, ...neighbours]) {
    const fault = faultOnPod(run, 'memory-leak', leaker, exit.since);
    const who = leaker === pod ? 'It' : `Its neighbour ${leaker.metadata?.name ?? ''}`;
    if (fault !== undefined) return { fault, says: `${who} has a memory leak.` };
  }
  return undefined;
}

/** A container that has run for this long no longer suffers from its last exit. */
const RECOVERED = 30 * SECOND;

/** The processes of containers that have exited and aren't running again, or have only just restarted. */
function recentExits({ world }: Observed, pod: Partial<Pod>, now: Micros, maxAge: Micros): ProcessState[] {
  const processOf = (id: string | undefined) => world.processes.get(processOfContainer(machineOfPod(world, pod), id));
  return statusesOf(pod).flatMap(({ containerID, lastState }) => {
    const current = processOf(containerID);
    if (current?.state === 'exited' && current.since <= now) return current;
    const isNew = now - (current?.startedAt ?? now) < maxAge;
    return (isNew && processOf(lastState?.terminated?.containerID)) || [];
  });
}

function podsBehind({ world }: Observed, stored: StoredObject): Partial<Pod>[] {
  const members = stored.key.startsWith(PREFIX.pods) ? [stored] : membersOf(world, stored.key);
  return members.map(({ key }) => readAs('pods', world.pods.get(key)));
}

/** Kubernetes can report an object as healthy while a fault spoils its requests. */
export function withHarm(run: Observed, stored: StoredObject, answer: Answer | undefined): Answer | undefined {
  const { world, history } = run;
  if (answer === undefined || answer.bad || ![...world.faults.values()].some(mayHitPods)) return answer;
  const pods = podsBehind(run, stored);
  const isOwn = (other: Partial<Pod> | undefined): boolean =>
    pods.some((pod) => pod.metadata?.uid === other?.metadata?.uid);
  const { impact } =
    ongoingHarm(run, world.now).find(({ impact: { client, server } }) => isOwn(client) || isOwn(server)) ?? {};
  const paused = pods.flatMap((pod) => faultOnPod(run, 'pause', pod, world.now) ?? [])[0];
  const fault = impact?.fault ?? paused;
  const cause = history.causes.get(fault?.cause ?? '');
  if (fault === undefined || cause === undefined) return answer;
  const [says = '', ...details] = impact ? impactTexts(impact) : [sentence(fault.text)];
  return { ...answer, bad: true, says, details: [...details, answer.says, ...(answer.details ?? [])], causes: [cause] };
}

/** The fault that was raising the measured usage when an autoscaler last added replicas. */
export function faultBehindScaleUp(run: Observed, stored: StoredObject): FaultEvidence | undefined {
  const { metadata, spec } = readAs('horizontalpodautoscalers', stored);
  const change = run.history.autoscalings
    .get(metadata?.uid ?? '')
    ?.findLast(({ current, replicas }) => current !== replicas);
  const resource = change?.metric?.name.split(' ')[0];
  if (change === undefined || change.replicas < change.current || (resource !== 'cpu' && resource !== 'memory'))
    return undefined;
  const { kind = '', name = '' } = spec?.scaleTargetRef ?? {};
  const key = `/registry/${kind.toLowerCase()}s/${partsOfKey(stored.key).namespace ?? ''}/${name}`;
  const target = run.world.objects.get(key);
  const [fault] = (target ? podsBehind(run, target) : []).flatMap(
    (pod) => faultOnPod(run, resource === 'cpu' ? 'slow' : 'memory-leak', pod, change.at) ?? [],
  );
  const says =
    resource === 'cpu' ? 'Slow CPU makes the same work take more CPU time.' : 'A memory leak is raising the usage.';
  return fault && { fault, says };
}
