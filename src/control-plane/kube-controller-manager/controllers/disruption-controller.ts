// Models pkg/controller/disruption.
import { withCondition } from '../../../api/conditions.ts';
import { withAllowance } from '../../../api/disruption.ts';
import { scaledValue } from '../../../api/int-or-string.ts';
import { controllerOf } from '../../../api/owner-references.ts';
import { isPodReady } from '../../../api/pods.ts';
import { parseApiVersion } from '../../../api/scheme.ts';
import { labelSelector, matchesLabels } from '../../../api/selector.ts';
import type {
  Condition,
  OwnerReference,
  Pod,
  PodDisruptionBudget,
  PodDisruptionBudgetStatus,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from '../../../api/types.gen.ts';
import type { Client } from '../../../client/client.ts';
import type { Cache } from '../../../client/controller/cache.ts';
import {
  NOTHING,
  updateStatus,
  type ControllerProgram,
  type Plan,
  type Request,
} from '../../../client/controller/controller.ts';
import { event } from '../../../client/controller/pod-control.ts';
import { controller } from '../../../client/controller/run-controller.ts';
import {
  Deployments,
  PodDisruptionBudgets,
  Pods,
  ReplicaSets,
  ReplicationControllers,
  StatefulSets,
} from '../../../client/resources.ts';
import { deepEqual } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { formatTime, parseTime } from '../../../lib/time.ts';
import { MINUTE, SECOND, type Micros } from '../../../sim/env.ts';
import { readCustomScale } from '../custom-scale.ts';

/** An evicted pod must begin to end within this time. After it, the budget counts the pod as healthy again. */
const DELETION_TIMEOUT: Micros = 2 * MINUTE;
/** No watch reports the scale of a custom object. */
const CUSTOM_RESYNC: Micros = 30 * SECOND;
const NAME = 'disruption-controller';

export const disruptionController: ControllerProgram = {
  name: NAME,
  start: (context) => budgetLoop(context.client).start(context),
};

const budgetLoop = (client: Client): ControllerProgram =>
  controller({
    name: NAME,
    component: 'controllermanager',
    failureSource: 'disruption.go:622',
    reconciles: PodDisruptionBudgets,
    reads: [Deployments, ReplicaSets, ReplicationControllers, StatefulSets],
    watches: [
      {
        resource: Pods,
        keys: (pod, old, cache) =>
          cache
            .list(PodDisruptionBudgets, (pod ?? old)?.metadata.namespace)
            .filter((budget) => [pod, old].some((each) => each !== undefined && covers(budget, each as Pod)))
            .map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`),
      },
    ],
    reconcile: (request: Request<PodDisruptionBudget, undefined>) => reconcileBudget(request, client),
  });

function covers({ spec }: PodDisruptionBudget, pod: Pod): boolean {
  return spec.selector !== undefined && matchesLabels(labelSelector(spec.selector), pod.metadata.labels);
}

export function reconcileBudget(
  { object: budget, cache, now }: Request<PodDisruptionBudget, undefined>,
  client: Pick<Client, 'raw'>,
): Plan {
  if (budget === undefined) return NOTHING;
  const pods = cache.list(Pods, budget.metadata.namespace).filter((pod) => covers(budget, pod));
  const problem = needsScale(budget) ? scaleProblem(pods) : undefined;
  if (problem !== undefined) return failSafe(budget, problem, now);
  const builtIn = needsScale(budget) ? scaleOf(pods, cache) : 0;
  const owners = needsScale(budget) ? customOwners(pods) : [];
  if (owners.length === 0) return planFor(budget, pods, builtIn, now);
  const call = async () => {
    const custom = await readCustomScale(client, budget.metadata.namespace ?? '', owners);
    const plan =
      typeof custom === 'string' ? failSafe(budget, custom, now) : planFor(budget, pods, builtIn + custom, now);
    return plan.writes;
  };
  return { writes: [{ do: 'call', call }], again: CUSTOM_RESYNC };
}

/** `scale`: the replicas that the controllers of the pods want. */
function planFor(budget: PodDisruptionBudget, pods: readonly Pod[], scale: number, now: Micros): Plan {
  const { expected, desired } = targetOf(budget, pods, scale);
  const { disruptedPods, again } = pendingEvictions(budget, pods, now);
  const healthy = pods.filter(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined && disruptedPods[pod.metadata.name] === undefined && isPodReady(pod),
  ).length;
  const { conditions } = budget.status ?? {};
  const counts: PodDisruptionBudgetStatus = {
    ...(conditions === undefined ? {} : { conditions }),
    ...(Object.keys(disruptedPods).length === 0 ? {} : { disruptedPods }),
    currentHealthy: healthy,
    desiredHealthy: desired,
    disruptionsAllowed: expected <= 0 ? 0 : Math.max(0, healthy - desired),
    expectedPods: expected,
    observedGeneration: budget.metadata.generation ?? 0,
  };
  const status = withAllowance(budget, counts, formatTime(now));
  const events = [
    ...(pods.length === 0 ? [event(budget, 'Normal', 'NoPods', 'No matching pods found')] : []),
    ...(needsScale(budget) && pods.some((pod) => controllerOf(pod) === undefined)
      ? [event(budget, 'Warning', 'UnmanagedPods', unmanagedText(budget))]
      : []),
  ];
  const writes = deepEqual(status, budget.status)
    ? events
    : [...events, updateStatus(PodDisruptionBudgets, { ...budget, status })];
  return { writes, ...(again === undefined ? {} : { again }) };
}

/** How many pods there should be, and how many must stay healthy. Models getExpectedPodCount. */
function targetOf(
  { spec: { minAvailable, maxUnavailable } }: PodDisruptionBudget,
  pods: readonly Pod[],
  expected: number,
): { readonly expected: number; readonly desired: number } {
  if (maxUnavailable !== undefined) {
    return { expected, desired: Math.max(0, expected - (scaledValue(maxUnavailable, expected, true) ?? 0)) };
  }
  if (typeof minAvailable === 'string') {
    return { expected, desired: scaledValue(minAvailable, expected, true) ?? 0 };
  }
  // With neither field, no Pods are expected, and that allows no disruptions.
  if (minAvailable === undefined) return { expected: 0, desired: 0 };
  return { expected: pods.length, desired: minAvailable };
}

/** A budget in percent or of unavailable pods depends on how many pods there should be. */
function needsScale({ spec }: PodDisruptionBudget): boolean {
  return spec.maxUnavailable !== undefined || typeof spec.minAvailable === 'string';
}

/** Controllers whose number of pods nobody sets. */
const UNSCALED: Readonly<Record<string, string>> = { DaemonSet: 'daemonsets.apps', Job: 'jobs.batch', Node: 'nodes' };

/** The groups of built-in controllers have no dot. */
const isCustom = ({ apiVersion }: OwnerReference): boolean => parseApiVersion(apiVersion).group.includes('.');

function customOwners(pods: readonly Pod[]): OwnerReference[] {
  const owners = pods.flatMap((pod) => controllerOf(pod) ?? []).filter(isCustom);
  return [...new Map(owners.map((owner) => [owner.uid, owner])).values()];
}

function scaleProblem(pods: readonly Pod[]): string | undefined {
  const owners = pods.flatMap((pod) => controllerOf(pod) ?? []).filter((owner) => !isCustom(owner));
  const name = owners.map(({ kind }) => UNSCALED[kind]).find((found) => found !== undefined);
  return name === undefined ? undefined : `${name} does not implement the scale subresource`;
}

/** Without knowing the number of pods, the budget allows no eviction. */
function failSafe(budget: PodDisruptionBudget, problem: string, now: Micros): Plan {
  const { currentHealthy = 0, desiredHealthy = 0, expectedPods = 0, ...rest } = budget.status ?? {};
  const { observedGeneration } = rest;
  const condition: Condition = {
    type: 'DisruptionAllowed',
    status: 'False',
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
    lastTransitionTime: formatTime(now),
    reason: 'SyncFailed',
    message: problem,
  };
  const conditions = withCondition(rest.conditions, condition);
  const status = { ...rest, currentHealthy, desiredHealthy, expectedPods, disruptionsAllowed: 0, conditions };
  const text = `Failed to calculate the number of expected pods: ${problem}`;
  const failed = event(budget, 'Warning', 'CalculateExpectedPodCountFailed', text);
  const same = deepEqual(status, budget.status);
  return { writes: same ? [failed] : [failed, updateStatus(PodDisruptionBudgets, { ...budget, status })] };
}

function unmanagedText({ spec }: PodDisruptionBudget): string {
  const { matchLabels = {}, matchExpressions = [] } = spec.selector ?? {};
  const labels = sortedKeys(matchLabels).map((key) => `${key}: ${matchLabels[key] ?? ''},`);
  const expressions = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  const selector = `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${expressions.join('')}},}`;
  return `Pods selected by this PodDisruptionBudget (selector: ${selector}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`;
}

const SCALED = [ReplicaSets, ReplicationControllers, StatefulSets] as const;

/** The sum of the replicas that the pods' controllers want. */
function scaleOf(pods: readonly Pod[], cache: Cache): number {
  const scales = new Map<string, number>();
  for (const pod of pods) {
    const owner = controllerOf(pod);
    const resource = SCALED.find(({ kind }) => kind === owner?.kind);
    if (owner === undefined || resource === undefined) continue;
    const { namespace = '' } = pod.metadata;
    const set = cache.get<ReplicaSet | ReplicationController | StatefulSet>(resource, `${namespace}/${owner.name}`);
    if (set === undefined || set.metadata.uid !== owner.uid) continue;
    const above = controllerOf(set);
    const deployment = above?.kind === 'Deployment' ? cache.get(Deployments, `${namespace}/${above.name}`) : undefined;
    const top = deployment ?? set;
    scales.set(top.metadata.uid ?? '', top.spec.replicas ?? 1);
  }
  return [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
}

/** Pods that the API server has evicted and that have not begun to end. */
function pendingEvictions(
  { status }: PodDisruptionBudget,
  pods: readonly Pod[],
  now: Micros,
): { readonly disruptedPods: Readonly<Record<string, string>>; readonly again?: Micros } {
  const kept: Record<string, string> = {};
  let again: Micros | undefined;
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    const since = status?.disruptedPods?.[name];
    if (since === undefined || deletionTimestamp !== undefined) continue;
    const left = (parseTime(since) ?? 0) + DELETION_TIMEOUT - now;
    if (left <= 0) continue;
    kept[name] = since;
    again = Math.min(again ?? left, left);
  }
  return { disruptedPods: kept, ...(again === undefined ? {} : { again }) };
}
