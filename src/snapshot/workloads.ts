// Gives each workload the template, revision and status that match its Pods, so that no controller has anything to do.
import { podTemplateHash } from '../api/hash.ts';
import { controllerOf } from '../api/owner-references.ts';
import { isPodReady } from '../api/pods.ts';
import type { ControllerRevision } from '../api/types.gen.ts';
import { CONTROLLER_REVISION_HASH, newRevision } from '../client/controller/revisions.ts';
import { groupBy } from '../lib/group-by.ts';
import { deepClone } from '../lib/json.ts';
import { sortBy } from '../lib/order.ts';
import { REVISION } from './collect.ts';
import { pathOf, type Inventory, type Item } from './inventory.ts';

type Pod = Item<'Pod'>;
type PodOwner = Item<'ReplicaSet' | 'ReplicationController' | 'StatefulSet' | 'DaemonSet'>;

const ownerUid = (item: Item): string => controllerOf(item)?.uid ?? '';
const createdAt = ({ metadata }: Item): string => metadata.creationTimestamp ?? '';
const revisionLabel = ({ metadata }: Pod): string | undefined => metadata.labels?.[CONTROLLER_REVISION_HASH];
const countReady = (pods: readonly Pod[]): number => pods.filter(isPodReady).length;
/** Controllers leave out most counts that are zero. */
const nonZero = (counts: Record<string, number>): Record<string, number> =>
  Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0));

/** Returns the ControllerRevisions of StatefulSets and DaemonSets. */
export function settleWorkloads(inventory: Inventory): ControllerRevision[] {
  const podsByOwner = groupBy(sortBy(inventory.list('Pod'), createdAt), ownerUid);
  const podsOf = ({ metadata }: Item): readonly Pod[] => podsByOwner.get(metadata.uid ?? '') ?? [];
  for (const owner of inventory.list('ReplicaSet', 'ReplicationController', 'StatefulSet'))
    if (podsOf(owner).length !== owner.spec.replicas)
      inventory.notes.add(
        'broken',
        "Controllers that didn't have their desired number of Pods, and may create or delete some here",
        `${owner.kind} ${pathOf(owner)}`,
      );
  for (const set of inventory.list('ReplicaSet', 'ReplicationController')) settleReplicaSet(set, podsOf(set));
  const setsByOwner = groupBy(inventory.list('ReplicaSet'), ownerUid);
  for (const deployment of inventory.list('Deployment'))
    settleDeployment(inventory, deployment, setsByOwner.get(deployment.metadata.uid ?? '') ?? []);
  for (const set of inventory.list('ReplicaSet'))
    if (isIdle(set) && controllerOf(set)?.kind !== 'Deployment') inventory.remove(set);
  return [
    ...inventory.list('StatefulSet').map((set) => settleStatefulSet(inventory, set, podsOf(set))),
    ...inventory.list('DaemonSet').map((set) => settleDaemonSet(inventory, set, podsOf(set))),
  ];
}

const isIdle = ({ spec, status }: Item<'ReplicaSet'>): boolean => spec.replicas === 0 && status?.replicas === 0;

/** Webhooks and LimitRanges add sidecars, requests and tolerations to Pods. They don't run here, so the template gets their additions. */
function copyAdmitted({ spec: { template } }: PodOwner, pod: Pod | undefined): void {
  if (template === undefined || pod === undefined) return;
  for (const field of ['containers', 'initContainers', 'tolerations', 'nodeSelector', 'priorityClassName'] as const)
    if (pod.spec[field] !== undefined) Object.assign(template.spec, { [field]: deepClone(pod.spec[field]) });
}

function settleReplicaSet(set: Item<'ReplicaSet' | 'ReplicationController'>, pods: readonly Pod[]): void {
  copyAdmitted(set, pods.at(-1));
  const ready = countReady(pods);
  set.status = {
    replicas: pods.length,
    ...nonZero({ fullyLabeledReplicas: pods.length, readyReplicas: ready, availableReplicas: ready }),
    ...(set.kind === 'ReplicaSet' && { terminatingReplicas: 0 }),
    observedGeneration: 1,
  };
}

function settleDeployment(
  inventory: Inventory,
  deployment: Item<'Deployment'>,
  all: readonly Item<'ReplicaSet'>[],
): void {
  const history = sortBy(all, ({ metadata }) => Number(metadata.annotations?.[REVISION] ?? 0), createdAt);
  const current = history.at(-1);
  if (current?.spec.template === undefined) {
    if (deployment.spec.replicas !== 0)
      inventory.notes.add('missing', 'Deployments without a ReplicaSet or Pods, which start here', pathOf(deployment));
    return;
  }
  const sets = history.filter((set) => set === current || !isIdle(set));
  for (const set of history) if (!sets.includes(set)) inventory.remove(set);
  for (const [index, { metadata, spec }] of sets.entries()) {
    metadata.annotations = { [REVISION]: String(index + 1) };
    if (spec === current.spec || spec.template === undefined) continue;
    // Without their environment, two templates may be equal, and the controller would take the older one for the current one.
    spec.template.metadata = { ...spec.template.metadata, annotations: { ...metadata.annotations } };
    inventory.notes.add('broken', 'Deployments in the middle of a rollout', pathOf(deployment));
  }
  deployment.metadata.annotations = { [REVISION]: String(sets.length) };
  deployment.spec.template = deepClone(current.spec.template);
  delete deployment.spec.template.metadata?.labels?.['pod-template-hash'];
  const sum = (field: 'replicas' | 'readyReplicas'): number =>
    sets.reduce((total, { status }) => total + (status?.[field] ?? 0), 0);
  const [replicas, ready] = [sum('replicas'), sum('readyReplicas')];
  const updatedReplicas = current.status?.replicas ?? 0;
  const isComplete = [replicas, ready, updatedReplicas].every((count) => count === deployment.spec.replicas);
  deployment.status = {
    ...nonZero({ replicas, updatedReplicas, readyReplicas: ready, availableReplicas: ready }),
    terminatingReplicas: 0,
    observedGeneration: 1,
    ...(isComplete && {
      conditions: [
        { type: 'Available', status: 'True', reason: 'MinimumReplicasAvailable' },
        { type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' },
      ],
    }),
  };
}

function settleStatefulSet(inventory: Inventory, set: Item<'StatefulSet'>, pods: readonly Pod[]): ControllerRevision {
  const wanted = set.status?.updateRevision;
  const updated = pods.findLast((pod) => wanted === undefined || revisionLabel(pod) === wanted);
  const revision = onlyRevision(inventory, set, pods, updated);
  const { name } = revision.metadata;
  for (const { metadata } of pods)
    metadata.labels = {
      ...metadata.labels,
      'statefulset.kubernetes.io/pod-name': metadata.name,
      [CONTROLLER_REVISION_HASH]: name,
    };
  const [replicas, ready] = [pods.length, countReady(pods)];
  set.status = {
    replicas,
    ...nonZero({ readyReplicas: ready, currentReplicas: replicas, updatedReplicas: replicas }),
    availableReplicas: ready,
    currentRevision: name,
    updateRevision: name,
    collisionCount: 0,
    observedGeneration: 1,
  };
  return revision;
}

function settleDaemonSet(inventory: Inventory, set: Item<'DaemonSet'>, pods: readonly Pod[]): ControllerRevision {
  const revision = onlyRevision(inventory, set, pods, pods.at(-1));
  for (const { metadata } of pods)
    metadata.labels = {
      ...metadata.labels,
      [CONTROLLER_REVISION_HASH]: revision.metadata.labels?.[CONTROLLER_REVISION_HASH] ?? '',
    };
  const [count, ready] = [pods.length, countReady(pods)];
  set.status = {
    currentNumberScheduled: count,
    desiredNumberScheduled: count,
    numberMisscheduled: 0,
    numberReady: ready,
    ...nonZero({ updatedNumberScheduled: count, numberAvailable: ready, numberUnavailable: count - ready }),
    observedGeneration: 1,
  };
  return revision;
}

/** One revision stands for all Pods, so an unfinished update doesn't continue. It keeps the hash that the updated Pods have. */
function onlyRevision(
  { notes }: Inventory,
  set: Item<'StatefulSet' | 'DaemonSet'>,
  pods: readonly Pod[],
  updated: Pod | undefined,
): ControllerRevision {
  copyAdmitted(set, updated);
  const label = updated && revisionLabel(updated);
  if (pods.some((pod) => updated === undefined || revisionLabel(pod) !== label))
    notes.add('broken', "Unfinished updates, which don't continue here", `${set.kind} ${pathOf(set)}`);
  const hash = /[a-z0-9]{1,10}$/.exec(label ?? '')?.[0] ?? podTemplateHash(set.spec.template);
  const hashLabel = set.kind === 'DaemonSet' ? CONTROLLER_REVISION_HASH : 'controller.kubernetes.io/hash';
  return newRevision(set, hash, hashLabel, 1);
}
