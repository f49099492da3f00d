import { outcomeOf } from '../../api/visitors.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import type { Observed } from '../../observe/model/writes.ts';
import type { Micros } from '../../sim/env.ts';
import type { FailureName } from '../result.ts';
import type { DrillFinding, WorkloadName } from './finding.ts';
import { findingsOfScaling } from './load.ts';
import {
  failureTraceOf,
  findingAbout,
  podHistoriesOf,
  podStateAt,
  readyBefore,
  type FailureTrace,
} from './pod-history.ts';
import { blockingBudgets } from './stall.ts';
import { findingOfVisit } from './visit.ts';

/** One entry in one run. */
export interface JudgedVisits {
  readonly failure: FailureName;
  /** The start of the failure. */
  readonly from: Micros;
  readonly visits: readonly VisitRecord[];
  /** The workloads behind the entry. */
  readonly workloads: readonly WorkloadName[];
  readonly survived: boolean | null;
}

/** Each diagnosis searches the history, so an even sample stands for more visits. */
const MAX_DIAGNOSED_VISITS = 40;

/** The main finding comes first. An entry that did not survive always has one. */
export function findingsOf(observed: Observed, judged: JudgedVisits): DrillFinding[] {
  const run = { ...failureTraceOf(observed, judged.from), failure: judged.failure };
  if (judged.survived === false) return ofVisits(run, judged);
  if (judged.failure !== 'machine' && judged.failure !== 'zone')
    return judged.workloads.flatMap((workload) => ofSurvival(run, judged.failure, workload));
  return ofVisits(run, judged).flatMap((finding) =>
    finding.kind === 'power' && finding.lost < finding.pods
      ? [findingAbout(run, finding.workload, { kind: 'unreachable-node' })]
      : [],
  );
}

function ofVisits(run: FailureTrace, { failure, visits, workloads }: JudgedVisits): DrillFinding[] {
  const { dropped, items } = run.history.trips;
  const bad = visits.filter((visit) =>
    failure === 'rush' ? outcomeOf(visit) !== 'served' : outcomeOf(visit) === 'failed',
  );
  const kept = bad.filter(({ at, took }) => dropped === 0 || at - took >= (items[0]?.at ?? 0));
  const all = kept.length > 0 ? kept : bad;
  const sample = all.filter((_, i) => i % Math.ceil(all.length / MAX_DIAGNOSED_VISITS) === 0);
  const found = sample.flatMap((visit) => findingOfVisit(run, visit, workloads) ?? []);
  const groups = new Map<string, { finding: DrillFinding; count: number }>();
  for (const finding of found) {
    const key = JSON.stringify([
      finding.kind,
      'workload' in finding && finding.workload,
      'container' in finding && finding.container,
    ]);
    groups.set(key, { finding, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  const findings = [...groups.values()]
    .sort((a, b) => Number(isBrief(a.finding)) - Number(isBrief(b.finding)) || b.count - a.count)
    .map(({ finding }) => finding);
  return 2 * found.length > sample.length ? findings : [{ kind: 'unknown' }, ...findings];
}

/** Such trouble ends by itself, so any other finding matters more. */
const isBrief = (finding: DrillFinding): boolean =>
  finding.kind === 'early-stop' || (finding.kind === 'power' && finding.lost < finding.pods);

function ofSurvival(run: FailureTrace, failure: FailureName, workload: WorkloadName): DrillFinding[] {
  const podHistories = podHistoriesOf(run, [workload]);
  if (failure === 'rush') return findingsOfScaling(run, workload);
  if (failure === 'drain' && podHistories.some((podHistory) => blockingBudgets(run, podHistory).length > 0))
    return [findingAbout(run, workload, { kind: 'budget-waited' })];
  const added = podHistories.filter((podHistory) => podStateAt(podHistory, run.from) === undefined);
  const isHeld =
    added.length > 0 &&
    added.every(({ versions }) => versions.every(({ state }) => state !== 'ready')) &&
    readyBefore(run, workload).some((podHistory) => podStateAt(podHistory, run.world.now) === 'ready');
  return failure === 'bad-rollout' && isHeld ? [findingAbout(run, workload, { kind: 'held-back' })] : [];
}
