// The controllers for CustomResourceDefinitions. Each API server runs them, and conflicts decide whose write counts.
import { conditionOf, withCondition } from '../../../api/conditions.ts';
import { API_SERVICE, CUSTOM_RESOURCE_DEFINITION } from '../../../api/kinds/index.ts';
import { ApiError, isConflict, isNotFound } from '../../../api/status.ts';
import type { CustomResourceDefinition, KubeObject } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import { LimitError } from '../../../lib/limits.ts';
import { formatTime, SECOND } from '../../../lib/time.ts';
import { follow } from '../controllers/follow.ts';
import { LOOPBACK } from '../controllers/system-objects.ts';
import { createObject } from '../handlers/create.ts';
import { deleteObject } from '../handlers/delete.ts';
import { awaitFreshness } from '../handlers/read.ts';
import { updateObject } from '../handlers/update.ts';
import { CLEANUP_FINALIZER } from '../resources/custom-resource-definition.ts';
import type { Server } from '../server.ts';
import { EtcdFailure } from '../storage/etcd-client.ts';
import { withMetadata } from '../storage/objects.ts';
import { nextStatus } from './naming.ts';
import { overlapsBuiltIn, Serving } from './serving.ts';

/** The pause before the next attempt, and between two looks at instances that wait for their finalizers. */
const RETRY = 5 * SECOND;
const MANAGED = 'kube-aggregator.kubernetes.io/automanaged';

/** Returns the function that the server calls after each change of the definitions. */
export function createController(server: Server): () => void {
  const { env } = server;
  const serving = new Serving(server);
  /** Tasks that run now. True: something has changed meanwhile, so the task must run again. */
  const running = new Map<string, boolean>();
  let isWaiting = false;

  /** A task returns false if it wants another turn later. */
  const run = (key: string, task: () => Promise<boolean>): void => {
    const isRunning = running.has(key);
    running.set(key, isRunning);
    if (isRunning) return;
    env.spawn(async () => {
      const isDone = await task().catch(ignoreRace);
      const isOutdated = running.get(key) === true;
      running.delete(key);
      if (isOutdated) run(key, task);
      else if (!isDone) retryLater();
    });
  };
  const retryLater = (): void => {
    if (isWaiting) return;
    isWaiting = true;
    env.after(RETRY, () => {
      isWaiting = false;
      changed();
    });
  };
  const changed = (): void => {
    const definitions = definitionsOf(server);
    serving.sync(definitions);
    for (const group of new Set(definitions.map(({ spec }) => spec.group)))
      run(group, () => reconcileGroup(server, serving, group));
    run('', () => registerGroups(server));
  };
  follow(server, API_SERVICE, changed);
  return changed;
}

/** After a conflict, the cache brings the other write, which starts the task again. */
function ignoreRace(error: unknown): boolean {
  if (!(error instanceof ApiError) && !(error instanceof LimitError) && !(error instanceof EtcdFailure)) throw error;
  return isConflict(error);
}

function definitionsOf(server: Server): CustomResourceDefinition[] {
  const { cache } = server.storage(CUSTOM_RESOURCE_DEFINITION);
  // The cache holds only objects of this kind.
  return Array.from(cache.range(cache.prefix), ([, object]) => object as CustomResourceDefinition);
}

/** The definitions of a group take turns, so that two never get the same name. */
async function reconcileGroup(server: Server, serving: Serving, group: string): Promise<boolean> {
  let isDone = true;
  for (const { metadata, spec } of definitionsOf(server))
    if (spec.group === group && !(await reconcile(server, serving, metadata.name).catch(ignoreRace))) isDone = false;
  return isDone;
}

async function reconcile(server: Server, serving: Serving, name: string): Promise<boolean> {
  const all = definitionsOf(server);
  const definition = all.find(({ metadata }) => metadata.name === name);
  if (definition === undefined) return true;
  if (definition.metadata.deletionTimestamp !== undefined) return finalize(server, serving, definition);
  const status = nextStatus(definition, all, formatTime(server.env.now()));
  if (!deepEqual(status, definition.status)) await write(server, { ...definition, status });
  return true;
}

/** The status subresource can change the finalizers, too. The write fails if the cache is behind. */
async function write(server: Server, definition: CustomResourceDefinition): Promise<void> {
  const resource = server.storage(CUSTOM_RESOURCE_DEFINITION);
  const { object } = await updateObject(server, { ...LOOPBACK, warnings: [] }, resource, {
    namespace: '',
    name: definition.metadata.name,
    subresource: 'status',
    dryRun: false,
    mayCreate: false,
    transform: () => definition,
  });
  await resource.cache.fresh(Number(object.metadata.resourceVersion));
}

/** Deletes all instances, and then lets the definition go. Models controller/finalizer. */
async function finalize(server: Server, serving: Serving, definition: CustomResourceDefinition): Promise<boolean> {
  const { metadata, status } = definition;
  if (metadata.finalizers?.includes(CLEANUP_FINALIZER) !== true) return true;
  const terminating = (state: string, reason: string, message: string): CustomResourceDefinition => {
    const condition = {
      type: 'Terminating',
      status: state,
      reason,
      message,
      lastTransitionTime: formatTime(server.env.now()),
    };
    return { ...definition, status: { ...status, conditions: withCondition(status?.conditions, condition) } };
  };
  if (conditionOf(status?.conditions, 'Terminating')?.reason !== 'InstanceDeletionInProgress') {
    await write(server, terminating('True', 'InstanceDeletionInProgress', 'CustomResource deletion is in progress'));
    return true;
  }
  const resource = serving.storageOf(metadata.name);
  if (resource !== undefined) {
    const instances = async (): Promise<KubeObject[]> => {
      await awaitFreshness(server, resource, '');
      return Array.from(resource.cache.range(resource.cache.prefix), ([, object]) => object);
    };
    for (const { metadata: own } of await instances()) {
      if (own.deletionTimestamp !== undefined) continue;
      await deleteObject(server, LOOPBACK, resource, own.namespace ?? '', own.name, { dryRun: false }).catch(
        ignoreMissing,
      );
    }
    if ((await instances()).length > 0) return false;
  }
  const finalizers = metadata.finalizers.filter((name) => name !== CLEANUP_FINALIZER);
  const done = overlapsBuiltIn(definition)
    ? terminating('False', 'OverlappingBuiltInResource', 'instances overlap with built-in resources in storage')
    : terminating('False', 'InstanceDeletionCompleted', 'removed all instances');
  await write(server, {
    ...done,
    metadata: withMetadata(done, { finalizers: finalizers.length === 0 ? undefined : finalizers }).metadata,
  });
  return true;
}

function ignoreMissing(error: unknown): void {
  if (!isNotFound(error)) throw error;
}

/** Each served group and version has a local APIService. Models controlplane/controller/crdregistration. */
async function registerGroups(server: Server): Promise<boolean> {
  const resource = server.storage(API_SERVICE);
  await awaitFreshness(server, resource, '');
  await awaitFreshness(server, server.storage(CUSTOM_RESOURCE_DEFINITION), '');
  const wanted = new Map<string, object>(
    definitionsOf(server).flatMap(({ spec: { group, versions } }) =>
      versions
        .filter(({ served }) => served)
        .map(({ name }) => [`${name}.${group}`, { group, version: name }] as const),
    ),
  );
  for (const [, { metadata }] of [...resource.cache.range(resource.cache.prefix)]) {
    if (wanted.delete(metadata.name) || metadata.labels?.[MANAGED] !== 'true') continue;
    await deleteObject(server, LOOPBACK, resource, '', metadata.name, { dryRun: false, uid: metadata.uid }).catch(
      ignoreMissing,
    );
  }
  for (const [name, groupVersion] of wanted) {
    const head = { apiVersion: 'apiregistration.k8s.io/v1', kind: API_SERVICE.kind };
    const spec = { ...groupVersion, groupPriorityMinimum: 1_000, versionPriority: 100 };
    const service = { ...head, metadata: { name, labels: { [MANAGED]: 'true' } }, spec };
    await createObject(server, { ...LOOPBACK, warnings: [] }, resource, service, false);
  }
  return true;
}
