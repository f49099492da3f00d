import { conditionOf } from '../../api/conditions.ts';
import { labelSelector, matchesLabels } from '../../api/selector.ts';
import { diagnosePod } from '../../observe/diagnosis/pod.ts';
import { objectAt, type Observed } from '../../observe/model/writes.ts';
import { list } from '../../observe/store/stored.ts';
import type { Micros } from '../../sim/env.ts';
import { failingProbe, probeKill } from './culprits.ts';
import type { DrillFinding, WorkloadFact, WorkloadName } from './finding.ts';
import {
  failureTraceOf,
  findingAbout,
  podHistoriesOf,
  podStateAt,
  type FailureTrace,
  type PodHistory,
} from './pod-history.ts';

/** The reasons why a drain or a rollout is stuck at present. */
export function findingsOfStall(observed: Observed, from: Micros, workloads: readonly WorkloadName[]): DrillFinding[] {
  const run = failureTraceOf(observed, from);
  const findings = workloads.flatMap((workload) => {
    const fact = stallOf(run, workload);
    return fact === undefined ? [] : [findingAbout(run, workload, fact)];
  });
  // A drain does not wait for the new pods of other workloads.
  findings.sort((a, b) => Number(b.kind === 'budget') - Number(a.kind === 'budget'));
  return findings.length > 0 ? findings : [{ kind: 'unknown' }];
}

function stallOf(run: FailureTrace, workload: WorkloadName): WorkloadFact | undefined {
  const { world } = run;
  const { kind, namespace, name } = workload;
  const podHistories = podHistoriesOf(run, [workload]).filter(
    (podHistory) => podStateAt(podHistory, world.now) !== 'deleted',
  );
  // A budget is right to wait for a pod that is not Ready.
  const waiting = podHistories.find((podHistory) => podStateAt(podHistory, world.now) === 'unready');
  if (waiting !== undefined) return ofWaiting(run, waiting);
  const deployment = kind === 'Deployment' ? objectAt(run, 'deployments', `${namespace}/${name}`, world.now) : {};
  const rejection = conditionOf(deployment?.status?.conditions, 'ReplicaFailure');
  if (rejection?.status === 'True') return { kind: 'not-created', quota: quotaOf(rejection.message) };
  const budgets = podHistories.map((podHistory) => blockingBudgets(run, podHistory)).find((names) => names.length > 0);
  return budgets && { kind: 'budget', budgets };
}

function quotaOf(message = '') {
  const [, name, resource, used, limit] =
    /exceeded quota: (\S+), .* used: ([^=]+)=([^,]+).* limited: [^=]+=([^,]+)/.exec(message) ?? [];
  return name === undefined ? undefined : { name, usage: `${resource}: ${used} of ${limit} used` };
}

function ofWaiting(run: FailureTrace, { uid, pod }: PodHistory): WorkloadFact {
  const { world, history } = run;
  const { kind } = diagnosePod(world, pod, 0);
  if (kind === 'disk-held' || kind === 'out-of-memory') return { kind };
  if (kind !== 'unscheduled') return probeKill(run, pod) ?? { kind: 'never-ready', probe: failingProbe(run, pod) };
  const plugins = (history.schedules.get(uid)?.at(-1)?.verdicts ?? []).map(({ rejectedBy }) => rejectedBy?.plugin);
  const count = (plugin?: string): number => plugins.filter((other) => other === plugin).length;
  return { kind: 'no-machine', plugin: plugins.toSorted((a, b) => count(b) - count(a))[0] ?? '' };
}

/** The budgets of a pod whose eviction was refused. The answer is 429, or 500 for a pod with several budgets. */
export function blockingBudgets({ world, history, from }: FailureTrace, { pod: { metadata } }: PodHistory): string[] {
  const eviction = `/namespaces/${metadata?.namespace ?? ''}/pods/${metadata?.name ?? ''}/eviction`;
  if (!history.requests.items.some(({ at, path, code }) => at >= from && code >= 429 && path.includes(eviction)))
    return [];
  return list(world, 'poddisruptionbudgets', metadata?.namespace)
    .filter(({ spec }) => matchesLabels(labelSelector(spec?.selector), metadata?.labels))
    .map((budget) => budget.metadata?.name ?? '');
}
