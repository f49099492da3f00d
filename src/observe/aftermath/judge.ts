import { isPodTerminal, podCondition } from '../../api/pods.ts';
import { OTHER_SCHEDULER } from '../../contracts/snapshot.ts';
import { groupBy } from '../../lib/group-by.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { otherScheduler } from '../selectors/other-scheduler.ts';
import { obstacleOf, zoneOf, type Obstacle, type Scene } from './obstacles.ts';
import type { PodLife } from './pod-lives.ts';
import type { NotJudged, Reason, Verdict, WorkloadOutcome } from './types.ts';
import type { Workload } from './workloads.ts';

export interface Judged {
  readonly outcome: WorkloadOutcome;
  readonly waits: readonly NonNullable<Obstacle['wait']>[];
  /** The last time that one of its Pods was created, bound, deleted or became Ready. */
  readonly changedAt: Micros;
}

/** A controller that has created no Pod for this long isn't going to. A Job backs off for up to ten minutes. */
const MAX_CREATION = MINUTE;
const MAX_JOB_BACKOFF = 10 * MINUTE + 10 * SECOND;

export function judge(scene: Scene, workload: Workload): Judged {
  const { kind, namespace, name, desired, key } = workload;
  // A DaemonSet's Pod only serves its own node, so it isn't missed when that node is.
  const lives = workload.lives.filter(({ wasLost }) => kind !== 'DaemonSet' || !wasLost);
  const present = lives.filter(({ exists, pod }) => exists && !isPodTerminal(pod));
  const readyBefore = lives.filter(({ wasUp }) => wasUp).length;
  const ready = lives.filter(({ isUp }) => isUp).length;
  const pending = present.filter(({ node }) => node === '').length;
  const stuck = present
    .filter(
      (life) =>
        life.isLost || (!life.isUp && (life.steps.length > 0 || life.movedAt >= scene.start || life.node === '')),
    )
    .map((life) => ({ life, ...obstacleOf(scene, life) }));
  const waits = stuck.flatMap(({ wait }) => wait ?? []);
  const changedAt = Math.max(
    0,
    ...lives.flatMap(({ movedAt, steps }) => [movedAt, steps.find(({ by }) => by > 0)?.at ?? 0]),
  );
  const facts = { kind, namespace, name, desired, ready, readyBefore, pending };
  const evidence = (kind === 'Pod' || key === undefined ? lives[0]?.key : key) ?? key ?? '';
  const excuse = excuseOf(workload, lives, readyBefore);
  if (excuse !== undefined)
    return {
      outcome: { ...facts, verdict: 'not-judged', reasons: [excuse], downFor: 0, evidence },
      waits: [],
      changedAt,
    };

  const downFor = downtimeOf(lives, readyBefore, desired === 0 ? changedAt : scene.world.now);
  if (ready >= Math.min(readyBefore, desired)) {
    const reasons = lossesOf(scene, lives, downFor);
    if (ready < desired && readyBefore < desired) reasons.push({ kind: 'already-short' });
    const verdict = downFor > 0 ? 'recovered' : 'kept';
    const lost = lives.find(({ wasUp, steps }) => wasUp && steps.length > 0)?.key;
    return { outcome: { ...facts, verdict, reasons, downFor, evidence: lost ?? evidence }, waits, changedAt };
  }

  // The Pods that are meant to serve say more than those that they replace.
  const telling = stuck
    .filter(({ reasons }) => reasons.length > 0)
    .sort((a, b) => Number(a.life.isLost) - Number(b.life.isLost));
  const reasons = distinct([...telling.flatMap((one) => one.reasons), ...preemptionOf(lives)]);
  if (kind === 'Pod' && !present.some(({ pod }) => pod.metadata.deletionTimestamp === undefined))
    reasons.unshift({ kind: 'no-controller' });
  else if (workload.hasFailed) reasons.unshift({ kind: 'job-failed' });
  else if (telling.length === 0 && waits.length === 0) {
    reasons.push({ kind: 'not-created' });
    const patience = kind === 'Job' ? MAX_JOB_BACKOFF : MAX_CREATION;
    if (scene.world.now - changedAt < patience) waits.push({ kind: 'controllers' });
  }
  const verdict = shortfallOf(ready, pending, reasons);
  const outcome = { ...facts, verdict, reasons, downFor, evidence: telling[0]?.life.key ?? evidence };
  return { outcome, waits, changedAt };
}

function shortfallOf(ready: number, pending: number, reasons: readonly Reason[]): Verdict {
  if (ready === 0) return 'down';
  return pending > 0 && reasons.some(({ kind }) => kind === 'no-room' || kind === 'volume-pinned')
    ? 'no-room'
    : 'short';
}

function excuseOf(workload: Workload, lives: readonly PodLife[], readyBefore: number): NotJudged | undefined {
  if (workload.key === undefined) return { kind: 'operator' };
  if (lives.some(({ pod }) => otherScheduler(pod.spec) ?? pod.metadata.annotations?.[OTHER_SCHEDULER]))
    return { kind: 'other-scheduler' };
  if (lives.length === 0 && workload.lives.length > 0) return { kind: 'lost-with-nodes' };
  if (workload.desired === 0 && workload.kind !== 'Job') return { kind: 'scaled-to-zero' };
  return readyBefore === 0 ? { kind: 'already-down' } : undefined;
}

function downtimeOf(lives: readonly PodLife[], readyBefore: number, now: Micros): Micros {
  let [ready, since, total] = [readyBefore, 0, 0];
  for (const { at, by } of lives.flatMap(({ steps }) => steps).sort((a, b) => a.at - b.at)) {
    if (ready === 0) total += at - since;
    ready += by;
    since = at;
  }
  return ready === 0 ? total + now - since : total;
}

const preemptionOf = (lives: readonly PodLife[]): Reason[] =>
  lives.some(
    ({ pod, steps }) => steps.length > 0 && podCondition(pod, 'DisruptionTarget')?.reason === 'PreemptionByScheduler',
  )
    ? [{ kind: 'preempted' }]
    : [];

/** What a workload that has its Pods back had lost. */
function lossesOf(scene: Scene, lives: readonly PodLife[], downFor: Micros): Reason[] {
  const lost = lives.filter(({ wasUp, steps }) => wasUp && steps.length > 0);
  const nodes = [...new Set(lost.map(({ node }) => node))];
  const hit = lost.filter(({ node }) => scene.hit.has(node));
  const preempted = preemptionOf(lives);
  if (hit.length === 0) return preempted;
  if (downFor === 0 || hit.length < lost.length)
    return [...preempted, { kind: 'some-replicas-hit', count: hit.length }];
  const [place, other] = nodes.length === 1 ? nodes : new Set(nodes.map((node) => zoneOf(scene, node) ?? node));
  const shared = place !== undefined && other === undefined && { place, isZonal: nodes.length > 1 };
  return [{ kind: 'all-replicas-hit', isZonal: false, ...shared }, ...preempted];
}

/** One of each kind. Of several Pods without room, the scheduler's verdicts may only be on record for some. */
function distinct(reasons: readonly Reason[]): Reason[] {
  return [...groupBy(reasons, ({ kind }) => kind).values()].map(
    (same) => same.find((reason) => reason.kind === 'no-room' && reason.misfits.length > 0) ?? same[0],
  );
}
