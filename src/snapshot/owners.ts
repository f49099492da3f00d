// Connects objects to their controllers, so that the garbage collector deletes none of them.
import { controllerOf, controllerReference } from '../api/owner-references.ts';
import type { OwnerReference } from '../api/types.gen.ts';
import { groupBy } from '../lib/group-by.ts';
import { loadedKind, pathOf, uidOf, type Inventory, type Item, type KindName } from './inventory.ts';

/** The garbage collector can't look up an owner in a group that nobody serves, so it leaves the dependents alone. */
const ABSENT_OWNER = 'snapshot.kubarium.io/v1';
const PER_POD_LABEL =
  /^(?:statefulset\.kubernetes\.io\/pod-name|apps\.kubernetes\.io\/pod-index|controller-revision-hash)$/;

type Pods = readonly [Item<'Pod'>, ...Item<'Pod'>[]];

export function linkOwners(inventory: Inventory): void {
  const owned = inventory.list('Pod').filter((pod) => controllerOf(pod) !== undefined);
  for (const pods of groupBy(owned, ownerKey).values()) inferOwner(inventory, pods);
  for (const item of inventory.all()) {
    const reference = controllerOf(item);
    if (reference === undefined) continue;
    const owner = findOwner(inventory, item, reference);
    if (owner !== undefined) item.metadata.ownerReferences = [controllerReference(owner)];
    else if (item.kind === 'Pod' || item.kind === 'ReplicaSet') keepAbsentOwner(inventory, item, reference);
    else delete item.metadata.ownerReferences;
  }
}

/** Whether the Pod's controller doesn't run here. */
export function hasAbsentOwner(pod: Item<'Pod'>): boolean {
  const { apiVersion = 'v1', kind = 'Node' } = controllerOf(pod) ?? {};
  return loadedKind(apiVersion, kind) === undefined;
}

function ownerKey(item: Item): string {
  const { kind, name } = controllerOf(item) ?? {};
  return `${kind} ${item.metadata.namespace}/${name}`;
}

function findOwner(inventory: Inventory, item: Item, { apiVersion, kind, name }: OwnerReference): Item | undefined {
  const loaded = loadedKind(apiVersion, kind);
  return loaded && inventory.get(kind as KindName, name, loaded.namespaced ? item.metadata.namespace : undefined);
}

function keepAbsentOwner({ notes }: Inventory, item: Item, reference: OwnerReference): void {
  const owner = ownerKey(item);
  const isCustom = reference.apiVersion.includes('.');
  const apiVersion = isCustom ? reference.apiVersion : ABSENT_OWNER;
  item.metadata.ownerReferences = [{ ...reference, apiVersion, uid: uidOf(apiVersion, owner) }];
  if (item.kind === 'Pod')
    notes.add('not-simulated', "These controllers don't run, so nothing replaces their Pods", owner);
}

/** A ReplicaSet or StatefulSet that the files lack can be rebuilt from its Pods. */
function inferOwner(inventory: Inventory, pods: Pods): void {
  const [pod] = pods;
  const reference = controllerOf(pod) as OwnerReference;
  const kind = loadedKind(reference.apiVersion, reference.kind)?.kind;
  if (kind !== 'ReplicaSet' && kind !== 'StatefulSet' && kind !== 'ReplicationController') return;
  if (findOwner(inventory, pod, reference) !== undefined) return;
  const { name } = reference;
  const { namespace, creationTimestamp } = pod.metadata;
  const labels = Object.fromEntries(
    Object.entries(pod.metadata.labels ?? {}).filter(
      ([key, value]) => !PER_POD_LABEL.test(key) && pods.every(({ metadata }) => metadata.labels?.[key] === value),
    ),
  );
  const { nodeName: _node, priority: _priority, preemptionPolicy: _policy, overhead: _overhead, ...spec } = pod.spec;
  const deployment = kind === 'ReplicaSet' && inventory.get('Deployment', name.replace(/-[^-]*$/, ''), namespace);
  const owner = inventory.add(kind, {
    metadata: {
      name,
      namespace,
      labels,
      creationTimestamp,
      ownerReferences: deployment ? [controllerReference(deployment)] : [],
    },
    spec: {
      replicas: pods.length,
      selector: kind === 'ReplicationController' ? labels : { matchLabels: labels },
      template: { metadata: { labels }, spec },
      ...(kind === 'StatefulSet' && statefulFields(inventory, pods)),
    },
  });
  if (owner !== undefined)
    inventory.notes.add('missing', 'Controllers that were rebuilt from their Pods', `${kind} ${pathOf(owner)}`);
}

function statefulFields(inventory: Inventory, pods: Pods): object {
  const [{ metadata, spec }] = pods;
  const ordinals = pods.map((pod) => Number(/-(\d{1,4})$/.exec(pod.metadata.name)?.[1] ?? 0));
  const start = Math.min(...ordinals);
  const volumeClaimTemplates = (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) => {
    if (persistentVolumeClaim?.claimName !== `${name}-${metadata.name}`) return [];
    const claim = inventory.get('PersistentVolumeClaim', persistentVolumeClaim.claimName, metadata.namespace);
    return { metadata: { name }, spec: { ...claim?.spec, volumeName: undefined } };
  });
  return { replicas: Math.max(...ordinals) - start + 1, ordinals: { start }, volumeClaimTemplates };
}
