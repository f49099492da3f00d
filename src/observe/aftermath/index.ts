// The one judge of "can we lose this node, or this zone?". The page, the command line and What if… all ask it.
import { groupBy } from '../../lib/group-by.ts';
import { SECOND } from '../../sim/env.ts';
import { disruptionsOf } from './disruptions.ts';
import { drainOf } from './drains.ts';
import { judge, type Judged } from './judge.ts';
import { sceneOf, type Run, type Scene } from './obstacles.ts';
import { podLivesOf } from './pod-lives.ts';
import {
  VERDICTS,
  type Aftermath,
  type DrainOutcome,
  type Wait,
  type Withheld,
  type WorkloadOutcome,
} from './types.ts';
import { workloadsOf } from './workloads.ts';

/** Longer than the scheduler's backoff and a drain's retry, so whatever reacts to a change has done so by then. */
const QUIET_PERIOD = 12 * SECOND;

/** Undefined: no fault or drain has hit a node. `snapshot`: that of the run's topology, if it has one. */
export function aftermathOf(run: Run, snapshot?: { readonly hasBudgets: boolean }): Aftermath | undefined {
  const disruptions = disruptionsOf(run);
  if (disruptions.length === 0) return undefined;
  const scene = sceneOf(run, disruptions);
  const lives = podLivesOf(run, disruptions);
  const judged = workloadsOf(run.world, lives, scene.start).map((workload) => judge(scene, workload));
  const workloads = judged.map(({ outcome }) => outcome);
  const drains = disruptions
    .filter(({ kind, until }) => kind === 'drain' && until === undefined)
    .map((drain) => drainOf(scene, lives, drain));
  const withheld = (kind: Withheld): Aftermath => ({
    ...{ disruptions, settled: true, waits: [], drains, withheld: kind },
    workloads: sorted(workloads.map((one) => ({ ...one, verdict: 'not-judged', downFor: 0, reasons: [{ kind }] }))),
  });
  if (snapshot?.hasBudgets === false && disruptions.some(({ kind }) => kind === 'drain'))
    return { ...withheld('no-budgets'), drains: drains.map((drain) => ({ ...drain, state: 'not-judged' })) };
  if (run.history.podsForgottenUntil >= scene.start) return withheld('forgotten');
  const waits = waitsOf(scene, judged, drains);
  return { disruptions, settled: waits.length === 0, waits, workloads: sorted(workloads), drains };
}

function sorted(workloads: WorkloadOutcome[]): WorkloadOutcome[] {
  const order = ({ verdict, namespace, name, kind }: WorkloadOutcome): string =>
    `${VERDICTS.indexOf(verdict)} ${namespace} ${name} ${kind}`;
  return workloads.sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

const NODE_WAITS: readonly Wait['kind'][] = ['not-ready', 'taint'];

function waitsOf(scene: Scene, judged: readonly Judged[], drains: readonly DrainOutcome[]): Wait[] {
  const ofPods = judged.flatMap(({ waits }) => waits);
  const awaited = NODE_WAITS.filter((kind) => ofPods.some((wait) => wait.kind === kind));
  const all: Omit<Wait, 'count'>[] = [
    // Nodes are counted instead of their Pods, and only while a Pod depends on them.
    ...[...scene.lost.values()].flatMap(({ wait }) => (wait && awaited.includes(wait.kind) ? wait : [])),
    ...ofPods.filter(({ kind }) => !NODE_WAITS.includes(kind)),
    ...drains.flatMap(({ state }) => (state === 'draining' ? ({ kind: 'drain' } as const) : [])),
  ];
  const changedAt = judged.reduce((last, one) => Math.max(last, one.changedAt), scene.changedAt);
  if (all.length === 0 && scene.world.now < changedAt + QUIET_PERIOD)
    return [{ kind: 'controllers', count: 1, at: changedAt + QUIET_PERIOD }];
  all.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return [...groupBy(all, ({ kind }) => kind).values()].map((same) => ({ ...same[0], count: same.length }));
}
