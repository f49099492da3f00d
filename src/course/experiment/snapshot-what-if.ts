// A snapshot run with another start. No command wrote its objects, so the changes go into its topology.
import { labelSelector, matchesLabels } from '../../api/selector.ts';
import type { Deployment, KubeObject, PodDisruptionBudget } from '../../api/types.gen.ts';
import { parseTopology, topologyJson } from '../../cluster/topology.ts';
import type { DescribedMachine } from '../../contracts/snapshot.ts';
import { must } from '../../lib/assert.ts';
import { valueAt, withValueAt } from '../../lib/field-path.ts';
import { deepEqual, type Json, type JsonObject } from '../../lib/json.ts';
import { SECOND } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import type { Workload } from './what-if.ts';

/** Beside a workload's `spec`, a What if on a snapshot can change these two fields. */
export const BUDGET = 'podDisruptionBudget';
export const EXTRA_NODE = 'oneMoreNodeLike';

/** Time for the changed Pods to start, and for the new node to get its DaemonSets' Pods. */
const SETTLING_TIME = 60 * SECOND;

const HOSTNAME = 'kubernetes.io/hostname';
const MAX_LABEL_VALUE = 63;

export const hasSnapshot = (run: Pick<Recording, 'topology'> | undefined): boolean =>
  run?.topology['snapshot'] !== undefined;

export function workloadIn(
  objects: readonly JsonObject[],
  { kind, namespace, name }: Workload,
): JsonObject | undefined {
  return objects.find((object) => {
    const { metadata } = object as unknown as KubeObject;
    return object['kind'] === kind && metadata.namespace === namespace && metadata.name === name;
  });
}

export function budgetOf(objects: readonly JsonObject[], workload: JsonObject): JsonObject | undefined {
  const { metadata, spec } = workload as unknown as Deployment;
  return objects.find((object) => {
    if (object['kind'] !== 'PodDisruptionBudget') return false;
    const budget = object as unknown as PodDisruptionBudget;
    const selects = matchesLabels(labelSelector(budget.spec.selector), spec.template?.metadata?.labels);
    return selects && budget.metadata.namespace === metadata.namespace;
  });
}

/** Delays the actions of a run in which they began before a changed start would have settled. */
export function withSettledStart(run: Recording): Recording {
  const delay = SETTLING_TIME - (run.inputs[0]?.at ?? run.until);
  if (delay <= 0) return run;
  const { story: _story, ...rest } = run;
  const inputs = run.inputs.map((input) => ({ ...input, at: input.at + delay }));
  return { ...rest, inputs, until: run.until + delay, hash: '' };
}

/** `before` and `after` are manifests of the workload, with `BUDGET` and `EXTRA_NODE`. */
export function snapshotWith(
  run: Recording,
  workload: Workload | undefined,
  [before, after]: readonly [Json, Json],
): Recording {
  const topology = parseTopology(run.topology);
  const [snapshot, known] = [must(topology.snapshot), must(topology.machines)];
  const changes = (...path: string[]): boolean => !deepEqual(valueAt(before, path), valueAt(after, path));
  const original = workload && workloadIn(snapshot.objects, workload);
  let { objects } = snapshot;
  if (original !== undefined) {
    const fields = Object.keys({ ...(original['spec'] as JsonObject), ...(valueAt(after, ['spec']) as JsonObject) });
    const edited = fields
      .filter((field) => changes('spec', field))
      .reduce(
        (object, field) => withValueAt(object, ['spec', field], valueAt(after, ['spec', field])) as JsonObject,
        original,
      );
    if (changes(BUDGET)) objects = withBudget(objects, original, valueAt(after, [BUDGET]) as JsonObject | undefined);
    // A new template replaces all Pods. Without the old ones, the scheduler places them at once instead of in a long rollout.
    if (changes('spec', 'template')) objects = withoutDependents(objects, original);
    objects = objects.map((object) => (object === original ? edited : object));
  }
  const model = known.find(({ name }) => name === valueAt(after, [EXTRA_NODE]));
  const machines = model === undefined ? known : [...known, copyOf(model, known)];
  // The recorded placements must not overrule the scheduler, which now has other options.
  const choices = Object.entries(run.choices ?? {}).filter(([subject]) => !subject.startsWith('node '));
  const { story: _story, ...rest } = run;
  return {
    ...rest,
    topology: topologyJson({ ...topology, workers: machines.length, machines, snapshot: { ...snapshot, objects } }),
    choices: Object.fromEntries(choices),
    hash: '',
  };
}

/** `limit` has `minAvailable` or `maxUnavailable`. Undefined removes the budget. */
function withBudget(objects: readonly JsonObject[], workload: JsonObject, limit: JsonObject | undefined): JsonObject[] {
  const old = budgetOf(objects, workload);
  const others = objects.filter((object) => object !== old);
  if (limit === undefined) return others;
  const { metadata, spec } = workload as unknown as Deployment;
  const {
    minAvailable: _min,
    maxUnavailable: _max,
    ...kept
  } = (old?.['spec'] ?? { selector: spec.selector }) as JsonObject;
  const { name, namespace = '' } = metadata;
  const fresh = { name: `${name}-what-if`, namespace, generation: 1 };
  const status = { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 };
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: fresh, ...old };
  return [...others, { ...budget, spec: { ...kept, ...limit }, status }];
}

/** Removes its ReplicaSets and Pods. A StatefulSet's claims stay. */
function withoutDependents(objects: readonly JsonObject[], workload: JsonObject): JsonObject[] {
  const uidOf = (object: JsonObject) => valueAt(object, ['metadata', 'uid']);
  const ownerOf = (object: JsonObject) => valueAt(object, ['metadata', 'ownerReferences', 0, 'uid']);
  const sets = objects.filter((object) => object['kind'] === 'ReplicaSet' && ownerOf(object) === uidOf(workload));
  const owners = new Set([workload, ...sets].map(uidOf));
  return objects.filter((object) => object['kind'] === 'PersistentVolumeClaim' || !owners.has(ownerOf(object)));
}

/** The taints that Kubernetes itself sets describe the model's state, such as a cordon, so the copy starts without them. */
function copyOf(model: DescribedMachine, machines: readonly DescribedMachine[]): DescribedMachine {
  const [host = ''] = model.name.split('.');
  const nameWith = (suffix: string): string => host.slice(0, MAX_LABEL_VALUE - suffix.length) + suffix;
  let name = nameWith('-copy');
  for (let i = 2; machines.some((machine) => machine.name === name); i++) name = nameWith(`-copy-${i}`);
  const taints = model.taints.filter(({ key }) => !key.startsWith('node.kubernetes.io/'));
  return { ...model, name, labels: { ...model.labels, [HOSTNAME]: name }, taints };
}
