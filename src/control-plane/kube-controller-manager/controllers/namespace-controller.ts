// Models pkg/controller/namespace.
import { secondsOf } from '../../../lib/json-int64.ts';
import type { KubeObject, Namespace, NamespaceCondition, Pod } from '../../../api/types.gen.ts';
import { ApiError } from '../../../client/client.ts';
import type { Client } from '../../../client/client.ts';
import { discover } from '../../../client/discovery.ts';
import { Namespaces, Pods, pathOf } from '../../../client/resources.ts';
import type { Resource } from '../../../client/resources.ts';
import { traceChange } from '../../../client/controller/reconcile-note.ts';
import { createWorkQueue } from '../../../client/work-queue.ts';
import { formatTime, parseTime } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Env, Micros } from '../../../sim/env.ts';
import type { ControllerProgram } from '../../../client/controller/controller.ts';

/** After this time, every API server rejects new objects in the namespace. */
const GRACE: Micros = 5 * SECOND;
const FINALIZER_SECONDS = 15;
const WORKERS = 10;

export const namespaceController: ControllerProgram = {
  name: 'namespace-controller',
  // It looks at every kind in every namespace that ends.
  limits: ({ qps, burst }) => ({ qps: 20 * qps, burst: 100 * burst }),
  start({ env, client, informers }) {
    const namespaces = informers.for(Namespaces);
    const queue = createWorkQueue(env, {
      name: 'namespace',
      workers: WORKERS,
      async work(name) {
        const seconds = await deleteNamespace(env, client, name);
        env.trace({ type: 'reconcile', controller: 'namespace-controller', key: name, writes: 1 });
        if (seconds > 0) queue.addAfter(name, (Math.floor(seconds / 2) + 1) * SECOND);
      },
    });
    namespaces.onChange((namespace) => {
      if (namespace?.metadata.deletionTimestamp !== undefined) queue.addAfter(namespace.metadata.name, GRACE);
    });
  },
};

/** The rest of a kind's objects after their deletion was requested. */
interface Remains {
  readonly resource: Resource;
  readonly count: number;
  readonly finalizers: ReadonlyMap<string, number>;
  /** Seconds that the rest may still need. */
  readonly seconds: number;
  readonly error?: string;
}

/** Deletes the contents, then the namespace. Resolves to the seconds that the rest may need. */
async function deleteNamespace(env: Env, client: Client, name: string): Promise<number> {
  const namespace = await readIfThere(client, name);
  if (namespace?.metadata.deletionTimestamp === undefined || (namespace.spec.finalizers ?? []).length === 0) return 0;
  const { resources, failed: silent } = await discover(client);
  const kinds = resources.filter(({ namespaced, preferred, verbs }) => namespaced && preferred && isDeletable(verbs));
  const remains = await deleteContents(env, client, name, kinds);
  await updateConditions(
    env,
    client,
    namespace,
    conditionsFor(
      remains.map((rest) => asReported(rest, namespace, env.now())),
      silent,
    ),
  );
  // The objects of a silent server are unknown, so the namespace waits for that server.
  if (silent.length > 0) throw new Error(discoveryFailure(silent));
  const failed = remains.find(({ error }) => error !== undefined);
  if (failed?.error !== undefined) throw new Error(failed.error);
  const seconds = Math.max(0, ...remains.map((rest) => rest.seconds));
  if (seconds === 0) await finalize(client, name);
  return seconds;
}

function isDeletable(verbs: readonly string[]): boolean {
  return verbs.includes('deletecollection') && verbs.includes('list');
}

function discoveryFailure(silent: readonly string[]): string {
  const each = silent.map((version) => `${version}: stale GroupVersion discovery: ${version}`);
  return `unable to retrieve the complete list of server APIs: ${each.join(', ')}`;
}

async function readIfThere(client: Client, name: string): Promise<Namespace | undefined> {
  try {
    return await client.get(Namespaces, name);
  } catch (error) {
    if (error instanceof ApiError && error.reason === 'NotFound') return undefined;
    throw error;
  }
}

/** Deletes pods first, because they may need other objects to end properly. */
async function deleteContents(
  env: Env,
  client: Client,
  name: string,
  kinds: readonly Resource[],
): Promise<readonly Remains[]> {
  const pods = await deleteKind(env, client, name, Pods);
  if (pods.count > 0) return [pods];
  const others = kinds.filter(({ group, plural }) => group !== Pods.group || plural !== Pods.plural);
  return [
    pods,
    ...(await Promise.all(others.map((kind) => deleteKind(env, client, name, kind).catch(failedFor(kind))))),
  ];
}

/** The namespace reports a custom kind that the API server cannot list, for example because its conversion webhook is down. */
function failedFor(resource: Resource): (error: unknown) => Remains {
  return (error) => {
    if (!(error instanceof ApiError) || resource.isCustom !== true) throw error;
    const rest = { resource, count: 0, finalizers: new Map<string, number>(), seconds: 0 };
    return error.reason === 'NotFound' ? rest : { ...rest, error: error.message };
  };
}

async function deleteKind(env: Env, client: Client, namespace: string, resource: Resource): Promise<Remains> {
  const before = await client.list(resource, { namespace });
  const grace = resource === Pods ? longestGrace(before.items) : 0;
  if (before.items.length === 0) return { resource, count: 0, finalizers: new Map(), seconds: 0 };
  const body = JSON.stringify({ kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' });
  const path = pathOf(resource, namespace);
  const { kind } = resource;
  const step = { by: 'component', component: 'namespace-controller', host: env.host, verb: 'delete all' } as const;
  const answer = await env.because(env.step({ ...step, kind, namespace }), () =>
    client.raw({ method: 'DELETE', path, body, headers: { 'content-type': 'application/json' } }),
  );
  const { items } = await client.list(resource, { namespace });
  const finalizers = new Map<string, number>();
  for (const item of items) {
    for (const finalizer of item.metadata.finalizers ?? [])
      finalizers.set(finalizer, (finalizers.get(finalizer) ?? 0) + 1);
  }
  const count = items.length;
  const rest = { resource, count, finalizers };
  if (answer.status >= 300)
    return { ...rest, seconds: 0, error: `unable to delete ${nameOf(resource)}: ${answer.body}` };
  traceChange(env, step.component, namespace, `delete every ${kind}`, [
    { what: resource.plural, desired: 0, current: before.items.length },
  ]);
  if (count === 0 || grace > 0) return { ...rest, seconds: count === 0 ? 0 : grace };
  if (finalizers.size > 0) return { ...rest, seconds: FINALIZER_SECONDS };
  return { ...rest, seconds: 0, error: stillRemain(namespace, resource) };
}

const stillRemain = (namespace: string, { group, version, plural }: Resource): string =>
  `unexpected items still remain in namespace: ${namespace} for gvr: ${group}/${version}, Resource=${plural}`;

/** Pods that outlast their grace period without a finalizer, as on a dead node, are reported as a failure instead of as remaining content. */
function asReported(rest: Remains, { metadata }: Namespace, now: Micros): Remains {
  const isOverdue = now - (parseTime(metadata.deletionTimestamp ?? '') ?? now) >= rest.seconds * SECOND;
  if (rest.resource !== Pods || rest.count === 0 || rest.finalizers.size > 0 || !isOverdue) return rest;
  return { ...rest, count: 0, error: rest.error ?? stillRemain(metadata.name, Pods) };
}

/** Models estimateGracefulTerminationForPods. */
function longestGrace(pods: readonly KubeObject[]): number {
  const seconds = pods.map((object) => {
    const { spec, status } = podOf(object);
    return status?.phase === 'Succeeded' || status?.phase === 'Failed'
      ? 0
      : secondsOf(spec.terminationGracePeriodSeconds ?? 0);
  });
  return Math.max(0, ...seconds);
}

function podOf(object: KubeObject): Pod {
  return object as Pod;
}

function nameOf({ plural, group }: Resource): string {
  return `${plural}.${group}`;
}

async function updateConditions(
  env: Env,
  client: Client,
  namespace: Namespace,
  wanted: readonly ConditionText[],
): Promise<void> {
  const before = namespace.status?.conditions ?? [];
  const now = formatTime(env.now());
  const changed = wanted.filter(([type, status, reason, message]) => {
    const current = before.find((condition) => condition.type === type);
    return current?.status !== status || current.reason !== reason || current.message !== message;
  });
  if (changed.length === 0) return;
  const conditions = wanted.map(([type, status, reason, message]): NamespaceCondition => {
    const current = before.find((condition) => condition.type === type);
    const lastTransitionTime = current?.status === status ? (current.lastTransitionTime ?? now) : now;
    return { type, status, lastTransitionTime, reason, message };
  });
  const others = before.filter((condition) => !wanted.some(([type]) => type === condition.type));
  const object: Namespace = {
    ...namespace,
    status: { ...namespace.status, conditions: [...others, ...conditions] },
  };
  await client.update(Namespaces, object, { subresource: 'status' });
}

type ConditionText = readonly [type: string, status: string, reason: string, message: string];

function conditionsFor(remains: readonly Remains[], silent: readonly string[]): readonly ConditionText[] {
  const left = remains.filter(({ count }) => count > 0);
  const finalizers = new Map<string, number>();
  for (const rest of left) {
    for (const [finalizer, count] of rest.finalizers)
      finalizers.set(finalizer, (finalizers.get(finalizer) ?? 0) + count);
  }
  const errors = remains.flatMap(({ error }) => (error === undefined ? [] : [error]));
  const counts = left.map((rest) => `${nameOf(rest.resource)} has ${rest.count} resource instances`);
  const kept = [...finalizers].map(([finalizer, count]) => `${finalizer} in ${count} resource instances`);
  return [
    silent.length === 0
      ? ['NamespaceDeletionDiscoveryFailure', 'False', 'ResourcesDiscovered', 'All resources successfully discovered']
      : [
          'NamespaceDeletionDiscoveryFailure',
          'True',
          'DiscoveryFailed',
          `Discovery failed for some groups, ${silent.length} failing: ${discoveryFailure(silent)}`,
        ],
    [
      'NamespaceDeletionGroupVersionParsingFailure',
      'False',
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ],
    errors.length === 0
      ? [
          'NamespaceDeletionContentFailure',
          'False',
          'ContentDeleted',
          'All content successfully deleted, may be waiting on finalization',
        ]
      : [
          'NamespaceDeletionContentFailure',
          'True',
          'ContentDeletionFailed',
          `Failed to delete all resource types, ${errors.length} remaining: ${errors.join(', ')}`,
        ],
    counts.length === 0
      ? ['NamespaceContentRemaining', 'False', 'ContentRemoved', 'All content successfully removed']
      : [
          'NamespaceContentRemaining',
          'True',
          'SomeResourcesRemain',
          `Some resources are remaining: ${counts.join(', ')}`,
        ],
    kept.length === 0
      ? [
          'NamespaceFinalizersRemaining',
          'False',
          'ContentHasNoFinalizers',
          'All content-preserving finalizers finished',
        ]
      : [
          'NamespaceFinalizersRemaining',
          'True',
          'SomeFinalizersRemain',
          `Some content in the namespace has finalizers remaining: ${kept.join(', ')}`,
        ],
  ];
}

/** Removes the finalizer `kubernetes`, so that the API server deletes the namespace. */
async function finalize(client: Client, name: string): Promise<void> {
  const namespace = await readIfThere(client, name);
  if (namespace === undefined) return;
  const finalizers = (namespace.spec.finalizers ?? []).filter((finalizer) => finalizer !== 'kubernetes');
  const object: Namespace = { ...namespace, spec: { ...namespace.spec, finalizers } };
  try {
    await client.update(Namespaces, object, { subresource: 'finalize' });
  } catch (error) {
    if (!(error instanceof ApiError) || error.reason !== 'NotFound') throw error;
  }
}
