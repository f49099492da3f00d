// Models pkg/controller/garbagecollector.
import type { KubeObject, OwnerReference } from '../../../api/types.gen.ts';
import { ApiError } from '../../../client/client.ts';
import type { Client } from '../../../client/client.ts';
import type { Env } from '../../../sim/env.ts';
import { traceChange } from '../../../client/controller/reconcile-note.ts';
import { createWorkQueue } from '../../../client/work-queue.ts';
import type { Resource } from '../../../client/resources.ts';
import { keyOf, type ControllerProgram } from '../../../client/controller/controller.ts';
import { monitorResources } from '../resource-monitors.ts';
import type { ResourceMonitors } from '../resource-monitors.ts';
import { FOREGROUND, ORPHAN, createOwnerGraph } from '../owner-graph.ts';
import type { GraphNode, OwnerGraph } from '../owner-graph.ts';

/** Upstream's default for --concurrent-gc-syncs. */
const WORKERS = 20;

export const garbageCollectorController: ControllerProgram = {
  name: 'garbage-collector-controller',
  // It reads each object before it deletes it.
  limits: ({ qps, burst }) => ({ qps: 2 * qps, burst }),
  start(context) {
    const { env, client } = context;
    const graph: OwnerGraph = createOwnerGraph({
      attemptToDelete: (uid) => deletions.add(uid),
      attemptToOrphan: (uid) => orphanings.add(uid),
    });
    const collector: Collector = {
      env,
      client,
      graph,
      resourceOf: (kind) => monitors.resourceOf(kind),
      again: (uid) => deletions.add(uid),
    };
    const onNode = async (key: string, work: (node: GraphNode) => Promise<void>): Promise<void> => {
      const node = graph.get(key);
      if (node !== undefined) await work(node);
    };
    const deletions = createWorkQueue(env, {
      name: 'garbage_collector_attempt_to_delete',
      workers: WORKERS,
      work: (uid) => onNode(uid, (node) => attemptToDelete(collector, node)),
    });
    const orphanings = createWorkQueue(env, {
      name: 'garbage_collector_attempt_to_orphan',
      workers: WORKERS,
      work: (uid) => onNode(uid, (node) => attemptToOrphan(collector, node)),
    });
    const monitors = monitorResources(
      context,
      (object, old) => graphChange(graph, object, old),
      // An owner of a new kind may have gone before its informer started.
      () => graph.unobserved().forEach((uid) => deletions.add(uid)),
      ({ metadata }) => graph.lost(metadata.uid ?? ''),
    );
  },
};

function graphChange(graph: OwnerGraph, object: KubeObject | undefined, old: KubeObject | undefined): void {
  if (old !== undefined && old.metadata.uid !== object?.metadata.uid) graph.removed(old.metadata.uid ?? '');
  if (object !== undefined) graph.changed(object);
}

interface Collector {
  readonly env: Env;
  readonly client: Client;
  readonly graph: OwnerGraph;
  /** Throws when nobody serves the kind now: the work is done again later. */
  resourceOf: ResourceMonitors['resourceOf'];
  again(uid: string): void;
}

/** The API's present answer decides about a deletion, never the graph alone. */
async function attemptToDelete(collector: Collector, node: GraphNode): Promise<void> {
  const { client, graph } = collector;
  if (node.beingDeleted && !node.deletingDependents) return;
  const resource = collector.resourceOf(node);
  const latest = await readSame(client, resource, node);
  if (latest === undefined) return graph.removed(node.uid);
  if (node.virtual) return;
  if (node.deletingDependents) return continueForeground(collector, node, resource, latest);
  const owners = latest.metadata.ownerReferences ?? [];
  if (owners.length === 0) return;
  const { solid, dangling, waiting } = await classify(collector, node, owners);
  if (solid.length > 0) {
    const stale = [...dangling, ...waiting].map((owner) => owner.uid);
    if (stale.length > 0) await dropOwners(client, resource, latest, stale);
    return;
  }
  const { uid, resourceVersion } = latest.metadata;
  const precondition = uid === undefined ? {} : { uid };
  if (waiting.length > 0 && node.dependents.size > 0) {
    const circular = [...node.dependents].some((dependent) => graph.get(dependent)?.deletingDependents === true);
    if (circular) await unblockOwners(client, resource, latest);
    return remove(collector, resource, latest, { ...precondition, propagationPolicy: 'Foreground' });
  }
  const finalizers = latest.metadata.finalizers ?? [];
  const propagationPolicy = finalizers.includes(ORPHAN)
    ? 'Orphan'
    : finalizers.includes(FOREGROUND)
      ? 'Foreground'
      : 'Background';
  const unchanged = resourceVersion === undefined ? {} : { resourceVersion };
  return remove(collector, resource, latest, { ...precondition, ...unchanged, propagationPolicy });
}

interface Owners {
  readonly solid: readonly OwnerReference[];
  readonly dangling: readonly OwnerReference[];
  readonly waiting: readonly OwnerReference[];
}

async function classify(collector: Collector, node: GraphNode, owners: readonly OwnerReference[]): Promise<Owners> {
  const sorted = { solid: [] as OwnerReference[], dangling: [] as OwnerReference[], waiting: [] as OwnerReference[] };
  for (const owner of owners) sorted[await stateOf(collector, node, owner)].push(owner);
  return sorted;
}

async function stateOf(collector: Collector, node: GraphNode, owner: OwnerReference): Promise<keyof Owners> {
  const { client, graph } = collector;
  if (graph.isKnownAbsent(owner.uid)) return 'dangling';
  const resource = collector.resourceOf(owner);
  const latest = await readSame(client, resource, { name: owner.name, namespace: node.namespace, uid: owner.uid });
  if (latest === undefined) return 'dangling';
  const { deletionTimestamp, finalizers = [] } = latest.metadata;
  return deletionTimestamp !== undefined && finalizers.includes(FOREGROUND) ? 'waiting' : 'solid';
}

/** Foreground deletion: the owner goes after the last dependent that blocks it. */
async function continueForeground(
  collector: Collector,
  node: GraphNode,
  resource: Resource,
  latest: KubeObject,
): Promise<void> {
  const { client, graph } = collector;
  const blocking = [...node.dependents].flatMap((uid) => {
    const dependent = graph.get(uid);
    const blocks = dependent?.owners.some((owner) => owner.uid === node.uid && owner.blockOwnerDeletion === true);
    return dependent !== undefined && blocks === true ? [dependent] : [];
  });
  if (blocking.length === 0) return removeFinalizer(client, resource, latest, FOREGROUND);
  for (const dependent of blocking) if (!dependent.deletingDependents) collector.again(dependent.uid);
}

async function attemptToOrphan(collector: Collector, node: GraphNode): Promise<void> {
  const { client, graph } = collector;
  const resource = collector.resourceOf(node);
  for (const uid of [...node.dependents]) {
    const dependent = graph.get(uid);
    if (dependent === undefined) continue;
    const kind = collector.resourceOf(dependent);
    const latest = await readSame(client, kind, dependent);
    if (latest !== undefined) await dropOwners(client, kind, latest, [node.uid]);
  }
  const latest = await readSame(client, resource, node);
  if (latest !== undefined) await removeFinalizer(client, resource, latest, ORPHAN);
}

interface Identity {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly uid: string;
}

/** Returns the stored object if it still has the same uid. */
async function readSame(
  client: Client,
  resource: Resource,
  { name, namespace, uid }: Identity,
): Promise<KubeObject | undefined> {
  try {
    const latest = await client.get(resource, name, resource.namespaced ? namespace : undefined);
    return latest.metadata.uid === uid ? latest : undefined;
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof ApiError && error.reason === 'NotFound';
}

async function dropOwners(
  client: Client,
  resource: Resource,
  object: KubeObject,
  uids: readonly string[],
): Promise<void> {
  const kept = (object.metadata.ownerReferences ?? []).filter(({ uid }) => !uids.includes(uid));
  await patchOwners(
    client,
    resource,
    object,
    resource.isCustom ? kept : uids.map((uid) => ({ $patch: 'delete', uid })),
  );
}

async function unblockOwners(client: Client, resource: Resource, object: KubeObject): Promise<void> {
  const ownerReferences = (object.metadata.ownerReferences ?? []).map((owner) => ({
    ...owner,
    blockOwnerDeletion: false,
  }));
  await patchOwners(client, resource, object, ownerReferences);
}

/** A custom kind has no strategic merge. Its patch replaces the whole list, if the object is still the same. */
async function patchOwners(
  client: Client,
  resource: Resource,
  object: KubeObject,
  ownerReferences: readonly object[],
): Promise<void> {
  const { name, namespace, uid, resourceVersion } = object.metadata;
  const type = resource.isCustom ? 'application/merge-patch+json' : 'application/strategic-merge-patch+json';
  const metadata = { uid, ...(resource.isCustom && { resourceVersion }), ownerReferences };
  try {
    await client.patch(resource, name, namespace, type, { metadata });
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

async function removeFinalizer(
  client: Client,
  resource: Resource,
  object: KubeObject,
  finalizer: string,
): Promise<void> {
  const { name, namespace, resourceVersion, finalizers = [] } = object.metadata;
  if (!finalizers.includes(finalizer)) return;
  const left = finalizers.filter((other) => other !== finalizer);
  const body = { metadata: { resourceVersion, finalizers: left } };
  try {
    await client.patch(resource, name, namespace, 'application/merge-patch+json', body);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

async function remove(
  { env, client }: Collector,
  resource: Resource,
  object: KubeObject,
  options: NonNullable<Parameters<Client['delete']>[3]>,
): Promise<void> {
  try {
    await client.delete(resource, object.metadata.name, object.metadata.namespace, options);
    traceChange(env, garbageCollectorController.name, keyOf(object), `delete ${resource.kind} ${object.metadata.name}`);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}
