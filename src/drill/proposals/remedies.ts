// The remedies that keep enough Pods running: their number, placement, eviction and replacement.
import { resolveFenceposts, scaledValue } from '../../api/int-or-string.ts';
import { at, list, num, record, str } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { DrillWorkload, SourceObject } from '../application/application.ts';
import type { FieldChange } from './edit-document.ts';
import {
  exclusiveSelector,
  otherPodLabels,
  POD_SPEC,
  selectsLabels,
  type Remedy,
  type WorkloadContext,
} from './remedy.ts';
import { scaleUpBlocker, singletonCaution } from './state.ts';

/** The fields that bound the number of replicas, with their defaults. */
const AUTOSCALER_FIELDS = new Map<string, Record<string, number>>([
  ['HorizontalPodAutoscaler', { minReplicas: 1, maxReplicas: 1 }],
  ['ScaledObject', { minReplicaCount: 0, maxReplicaCount: 100 }],
]);

function autoscalerOf({ workload, objects }: WorkloadContext): SourceObject | undefined {
  return objects.find((source) => {
    const { kind = 'Deployment', name } = record(source.object, 'spec', 'scaleTargetRef');
    return AUTOSCALER_FIELDS.has(source.kind) && kind === workload.object['kind'] && name === workload.name;
  });
}

export function moreReplicas(context: WorkloadContext, count: number): Remedy {
  const { workload, objects } = context;
  if (workload.kind === 'DaemonSet') return undefined;
  const source = autoscalerOf(context) ?? workload;
  const bounds = Object.entries(AUTOSCALER_FIELDS.get(source.kind) ?? { replicas: 1 }).map(([field, fallback]) => ({
    field,
    current: num(source.object, 'spec', field) ?? fallback,
  }));
  const changes = bounds
    .filter(({ current }) => current < count)
    .map(({ field }) => ({ path: ['spec', field], value: count }));
  if (changes.length === 0) return undefined;
  const refusal = scaleUpBlocker(workload, objects);
  if (refusal !== undefined) return { refusal };
  const runsAlone = bounds.every(({ current }) => current <= 1);
  const caution = runsAlone || workload.kind === 'StatefulSet' ? singletonCaution(workload) : undefined;
  return { title: 'more replicas', source, changes, caution };
}

const CONSTRAINTS = [...POD_SPEC, 'topologySpreadConstraints'];
const TOPOLOGY_KEYS = { machine: 'kubernetes.io/hostname', zone: 'topology.kubernetes.io/zone' };
type Place = keyof typeof TOPOLOGY_KEYS;

const constraintIndex = ({ object }: DrillWorkload, place: Place): number =>
  list(object, ...CONSTRAINTS).findIndex(({ topologyKey }) => topologyKey === TOPOLOGY_KEYS[place]);

export function spreading(context: WorkloadContext, place: Place): Remedy {
  const { workload } = context;
  const present = list(workload.object, ...CONSTRAINTS);
  const remedy = { title: `spreading across ${place}s`, source: workload };
  const labelSelector = exclusiveSelector(context);
  const index = constraintIndex(workload, place);
  if (index >= 0) {
    if (selectsLabels(at(present, index, 'labelSelector'), workload.podLabels)) return undefined;
    return { ...remedy, changes: [{ path: [...CONSTRAINTS, index, 'labelSelector'], value: labelSelector }] };
  }
  // Any constraint turns off the scheduler's own spreading over machines.
  const missing = [...new Set<Place>([place, 'machine'])].filter((place) => constraintIndex(workload, place) < 0);
  const changes = missing.map((place, i) => ({
    path: [...CONSTRAINTS, present.length + i],
    value: { topologyKey: TOPOLOGY_KEYS[place], maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway', labelSelector },
  }));
  return { ...remedy, changes };
}

/** Turns an existing preference into a requirement. */
export function strictSpreading({ workload }: WorkloadContext, place: Place): Remedy {
  const index = constraintIndex(workload, place);
  const changes = Object.entries({ maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' })
    .map(([field, value]) => ({ path: [...CONSTRAINTS, index, field], value }))
    .filter(({ path, value }) => at(workload.object, ...path) !== value);
  if (index < 0 || changes.length === 0) return undefined;
  const caution = `a Pod will stay Pending if the ${place} with the fewest replicas cannot run it`;
  return { title: `required spreading across ${place}s`, source: workload, changes, caution };
}

/** Removes the Pod affinity that forces the replicas to run beside each other. */
export function withoutSelfAffinity({ workload, objects }: WorkloadContext): Remedy {
  const path = [...POD_SPEC, 'affinity', 'podAffinity', 'requiredDuringSchedulingIgnoredDuringExecution'];
  const terms = list(workload.object, ...path);
  const kept = terms.filter(({ labelSelector }) => !selectsLabels(labelSelector, workload.podLabels));
  if (kept.length === terms.length) return undefined;
  const refusal = scaleUpBlocker(workload, objects);
  if (refusal !== undefined) return { refusal };
  // Parents that would become empty are removed too.
  while (kept.length === 0 && Object.keys(record(workload.object, ...path.slice(0, -1))).length === 1) path.pop();
  return {
    title: 'no Pod affinity between replicas',
    source: workload,
    changes: [{ path, value: kept.length > 0 ? kept : null }],
    caution: 'its Pods will run on different nodes, so check why the manifest kept them together',
  };
}

const amountAt = (object: JsonObject, ...path: string[]) => num(object, ...path) ?? (str(object, ...path) || undefined);

/** A budget that lets some of these replicas go, but not all. */
export function disruptionBudget(context: WorkloadContext, replicas: number): Remedy {
  const budgets = context.objects.filter(({ kind }) => kind === 'PodDisruptionBudget');
  const [source, second] = budgets.filter((budget) => covers(budget, context.workload.podLabels));
  if (second !== undefined) return { refusal: 'several PodDisruptionBudgets select its Pods' };
  if (source === undefined) return missingBudget(context, budgets);
  const least = amountAt(source.object, 'spec', 'minAvailable');
  const scaled = scaledValue(least ?? amountAt(source.object, 'spec', 'maxUnavailable') ?? 0, replicas, true) ?? 0;
  const allowed = least === undefined ? scaled : replicas - scaled;
  if (allowed > 0 && allowed < replicas) return undefined;
  const changes = [
    { path: ['spec', 'maxUnavailable'], value: 1, ...(least !== undefined && { replaces: 'minAvailable' }) },
  ];
  if (allowed > 0) return { title: 'a stricter PodDisruptionBudget', source, changes };
  return {
    title: 'a looser PodDisruptionBudget',
    source,
    changes,
    caution: 'a drain will be able to evict one Pod at a time',
  };
}

const covers = ({ object }: SourceObject, labels: DrillWorkload['podLabels']): boolean =>
  selectsLabels(at(object, 'spec', 'selector'), labels);

function missingBudget(context: WorkloadContext, budgets: readonly SourceObject[]): Remedy {
  const { workload } = context;
  const selector = exclusiveSelector(context);
  const others = otherPodLabels(context);
  // The API server refuses to evict a Pod that has two budgets.
  if (others.some((labels) => selectsLabels(selector, labels) && budgets.some((budget) => covers(budget, labels))))
    return { refusal: 'a PodDisruptionBudget for it would also select Pods that already have one' };
  const namesake = budgets.find(
    ({ name }) => name === workload.name || name.replace(/^pdb-|-(?:pdb|budget)$/, '') === workload.name,
  );
  if (namesake !== undefined && !others.some((labels) => covers(namesake, labels)))
    return {
      title: 'a corrected PodDisruptionBudget selector',
      source: namesake,
      changes: [{ path: ['spec', 'selector'], value: selector }],
      caution: `check that PodDisruptionBudget ${namesake.name} was not meant for Pods outside these manifests`,
    };
  if (budgets.some(({ name }) => name === workload.name))
    return { refusal: 'a PodDisruptionBudget with the same name selects other Pods' };
  const companion = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', spec: { maxUnavailable: 1, selector } };
  return { title: 'a PodDisruptionBudget', source: workload, changes: [], companion };
}

/** An Argo Rollout has `maxSurge` and `maxUnavailable` in its canary strategy. */
const rollingPath = ({ object }: DrillWorkload, field: string): string[] => [
  'spec',
  'strategy',
  object['kind'] === 'Rollout' ? 'canary' : 'rollingUpdate',
  field,
];

/** A rollout keeps an old pod until a new one is Ready. Only a Deployment can do so with one replica. */
export function rollingStrategy(context: WorkloadContext, replicas: number): Remedy {
  const { workload, objects } = context;
  if (workload.kind !== 'Deployment') return moreReplicas(context, 2);
  const amount = (field: string) => amountAt(workload.object, ...rollingPath(workload, field)) ?? '25%';
  const { surge, unavailable } = resolveFenceposts(amount('maxSurge'), amount('maxUnavailable'), replicas);
  const recreates = str(workload.object, 'spec', 'strategy', 'type') === 'Recreate';
  if (!recreates && unavailable < replicas) return undefined;
  const refusal = scaleUpBlocker(workload, objects);
  if (refusal !== undefined) return { refusal };
  const changes: FieldChange[] = recreates
    ? [{ path: ['spec', 'strategy', 'type'], value: 'RollingUpdate' }]
    : [{ path: rollingPath(workload, 'maxUnavailable'), value: 0 }];
  if (surge === 0) changes.push({ path: rollingPath(workload, 'maxSurge'), value: 1 });
  const caution =
    'two versions will run side by side during a rollout, so check that the app does not have to be a singleton';
  return { title: 'rolling updates', source: workload, changes, caution };
}

/** An old pod makes room for each new one. */
export function rolloutWithoutSurge({ workload }: WorkloadContext, replicas: number): Remedy {
  const { type, blueGreen } = record(workload.object, 'spec', 'strategy');
  if (workload.kind !== 'Deployment' || replicas < 2 || blueGreen)
    return { refusal: 'there is no room for a surge Pod' };
  const changes = Object.entries({ maxSurge: 0, maxUnavailable: 1 })
    .map(([field, value]) => ({ path: rollingPath(workload, field), value }))
    .filter(({ path, value }) => at(workload.object, ...path) !== value);
  if (changes.length === 0 || type === 'Recreate') return undefined;
  const caution = 'one replica will be unavailable during a rollout';
  return { title: 'a rollout without surge Pods', source: workload, changes, caution };
}
