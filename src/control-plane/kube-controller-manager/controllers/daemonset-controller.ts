// Models pkg/controller/daemon.
import { podTemplateHash } from '../../../api/hash.ts';
import { controllerOf } from '../../../api/owner-references.ts';
import { isPodAvailable, isPodReady } from '../../../api/pods.ts';
import { labelSelector } from '../../../api/selector.ts';
import type { ControllerRevision, DaemonSet, DaemonSetStatus, KubeObject, Node, Pod } from '../../../api/types.gen.ts';
import { adopters, claim } from '../../../client/controller/adoption.ts';
import type { Cache } from '../../../client/controller/cache.ts';
import { keyOf, updateStatus } from '../../../client/controller/controller.ts';
import type { Plan, Request, Write } from '../../../client/controller/controller.ts';
import { createPod, deletePod, event, nextAvailability } from '../../../client/controller/pod-control.ts';
import { isGone } from '../../../client/controller/refusals.ts';
import {
  CONTROLLER_REVISION_HASH,
  createRevision,
  deleteRevision,
  hasTemplate,
  newRevision,
  nextRevision,
  renumber,
  sortRevisions,
} from '../../../client/controller/revisions.ts';
import { controller, ownerKeys } from '../../../client/controller/run-controller.ts';
import { ControllerRevisions, DaemonSets, Nodes, Pods } from '../../../client/resources.ts';
import { deepEqual } from '../../../lib/json.ts';
import { parseTime } from '../../../lib/time.ts';
import { isUpdated, managePods, podsByNode, rollPods } from '../daemon-changes.ts';
import type { Backoffs, Changes, View } from '../daemon-changes.ts';
import { daemonPod, eligibility } from '../daemon-pods.ts';

/** Most pods created or deleted in one pass. */
const BURST = 250;

export const daemonSetController = controller({
  name: 'daemonset-controller',
  reconciles: DaemonSets,
  owns: [Pods],
  watches: [
    { resource: ControllerRevisions, keys: affectedByRevision },
    {
      resource: Pods,
      keys: (pod, _old, cache) => adopters(cache, DaemonSets, (ds) => labelSelector(ds.spec.selector), pod),
    },
    { resource: Nodes, keys: affectedByNode },
  ],
  workers: 2,
  reconcile: reconcileDaemonSet,
});

/** The revision's DaemonSet. As upstream, a new copy of a revision wakes nothing, so both stay until the next pass. */
export function affectedByRevision(
  object: KubeObject | undefined,
  before: KubeObject | undefined,
  cache: Cache,
): readonly string[] {
  const added = before === undefined ? (object as ControllerRevision | undefined) : undefined;
  const siblings = added && cache.controlledBy(ControllerRevisions, controllerOf(added)?.uid ?? '');
  const isCopy = siblings?.some(
    ({ metadata, data }) => metadata.name !== added?.metadata.name && deepEqual(data, added?.data),
  );
  return isCopy === true ? [] : ownerKeys({ reconciles: DaemonSets }, object, before);
}

/** The DaemonSets that a new node or its changed labels or taints concern. */
function affectedByNode(
  object: KubeObject | undefined,
  before: KubeObject | undefined,
  cache: Cache,
): readonly string[] {
  const node = object as Node | undefined;
  const old = before as Node | undefined;
  if (node === undefined) return [];
  const isSame = deepEqual(node.metadata.labels, old?.metadata.labels) && deepEqual(node.spec.taints, old?.spec.taints);
  if (old !== undefined && isSame) return [];
  const without = { starts: false, stays: false };
  return cache
    .list(DaemonSets)
    .filter((ds) => !deepEqual(eligibility(ds, node), old === undefined ? without : eligibility(ds, old)))
    .map(keyOf);
}

/** Takes one step. A step with writes ends the plan, and the next one starts after the cache shows them. */
export function reconcileDaemonSet(request: Request<DaemonSet, Backoffs>): Plan<Backoffs> {
  const { object: ds, cache, memory = new Map<string, never>() } = request;
  if (ds === undefined || ds.metadata.deletionTimestamp !== undefined) return { writes: [] };
  if (Object.keys(ds.spec.selector).length === 0) {
    const message = 'This daemon set is selecting all pods. A non-empty selector is required.';
    return { writes: [event(ds, 'Warning', 'SelectingAll', message)] };
  }
  const selector = labelSelector(ds.spec.selector);
  const revisions = claim(cache, ds, selector, ControllerRevisions);
  const pods = claim(cache, ds, selector, Pods);
  const current = sortRevisions(revisions.claimed.filter((revision) => hasTemplate(revision, ds.spec.template)));
  const old = revisions.claimed.filter((revision) => !current.includes(revision));
  const preparation = [
    ...revisions.writes,
    ...pods.writes,
    ...syncHistory(ds, current, nextRevision(old), pods.claimed, cache),
  ];
  const hash = hashOf(current.at(-1));
  if (preparation.length > 0 || hash === undefined) return { writes: preparation, memory };
  return sync(request, ds, { hash, old: sortRevisions(old), pods: pods.claimed }, memory);
}

function hashOf(revision: ControllerRevision | undefined): string | undefined {
  return revision?.metadata.labels?.[CONTROLLER_REVISION_HASH] ?? revision?.metadata.name;
}

/** Ensures a single revision with the DaemonSet's template and the highest number. */
function syncHistory(
  ds: DaemonSet,
  current: readonly ControllerRevision[],
  number: ControllerRevision['revision'],
  pods: readonly Pod[],
  cache: Cache,
): readonly Write[] {
  const latest = current.at(-1);
  if (latest === undefined) {
    const hash = podTemplateHash(ds.spec.template, ds.status?.collisionCount);
    const revision = newRevision(ds, hash, CONTROLLER_REVISION_HASH, number);
    return [createRevision(revision, cache, () => [withCollision(ds)])];
  }
  if (current.length > 1) {
    const hash = hashOf(latest) ?? '';
    const relabelled = pods.filter((pod) => !isUpdated(pod, hash)).map((pod) => relabel(pod, hash));
    return [...relabelled, ...current.slice(0, -1).map(deleteRevision)];
  }
  return latest.revision < number ? [renumber(latest, number)] : [];
}

function withCollision(ds: DaemonSet): Write {
  const status = { ...(ds.status ?? NO_STATUS), collisionCount: (ds.status?.collisionCount ?? 0) + 1 };
  return updateStatus(DaemonSets, { ...ds, status });
}

const NO_STATUS: DaemonSetStatus = {
  currentNumberScheduled: 0,
  numberMisscheduled: 0,
  desiredNumberScheduled: 0,
  numberReady: 0,
};

function relabel({ metadata }: Pod, hash: string): Write {
  const { name, namespace = '' } = metadata;
  const patch = { metadata: { labels: { [CONTROLLER_REVISION_HASH]: hash } } };
  return { do: 'patch', resource: Pods, name, namespace, type: 'application/merge-patch+json', patch, accepts: isGone };
}

interface Owned {
  readonly hash: string;
  /** Revisions with other templates, oldest first. */
  readonly old: readonly ControllerRevision[];
  readonly pods: readonly Pod[];
}

function sync(
  { cache, now, uptime }: Request<DaemonSet, Backoffs>,
  ds: DaemonSet,
  { hash, old, pods }: Owned,
  memory: Backoffs,
): Plan<Backoffs> {
  const view: View = { ds, nodes: cache.list(Nodes), pods: podsByNode(pods), hash, now, uptime };
  const status = calculateStatus(view);
  const statusWrites = deepEqual(status, ds.status) ? [] : [updateStatus(DaemonSets, { ...ds, status })];
  const management = managePods(view, memory);
  const managed = changePods(view, management, statusWrites);
  const changes = managed.length > 0 ? managed : changePods(view, rollPods(view), statusWrites);
  const waits = [management.again, nextAvailability(pods, ds.spec.minReadySeconds, now)];
  const again = Math.min(...waits.map((wait) => wait ?? Infinity));
  return {
    writes: changes.length > 0 ? [...management.events, ...changes] : [...cleanUp(ds, old, pods), ...statusWrites],
    memory: management.backoffs,
    ...(again === Infinity ? {} : { again }),
  };
}

/** The next step writes the status, unless the API refuses a change. */
function changePods({ ds, hash }: View, { create, remove }: Changes, status: readonly Write[]): readonly Write[] {
  const creations = create.slice(0, BURST).map((node) => createPod(ds, daemonPod(ds, node, hash)));
  const deletions = remove.slice(0, BURST).map((pod) => deletePod(ds, pod));
  if (creations.length + deletions.length === 0) return [];
  const writes: readonly Write[] = [
    { do: 'all', slowStart: true, writes: creations },
    { do: 'all', writes: deletions },
  ];
  return [{ do: 'all', writes, refused: () => status }];
}

function calculateStatus({ ds, nodes, pods, hash, now }: View): DaemonSetStatus {
  const eligible = nodes.filter((node) => eligibility(ds, node).starts);
  const firstPods = eligible.flatMap((node) => pods.get(node.metadata.name)?.slice(0, 1) ?? []);
  const minReady = ds.spec.minReadySeconds ?? 0;
  const available = firstPods.filter((pod) => isPodAvailable(pod, minReady, now, parseTime)).length;
  const counts = {
    observedGeneration: ds.metadata.generation ?? 0,
    updatedNumberScheduled: firstPods.filter((pod) => isUpdated(pod, hash)).length,
    numberAvailable: available,
    numberUnavailable: eligible.length - available,
  };
  const { collisionCount, conditions } = ds.status ?? {};
  return {
    currentNumberScheduled: firstPods.length,
    numberMisscheduled: nodes.filter((node) => !eligible.includes(node) && pods.has(node.metadata.name)).length,
    desiredNumberScheduled: eligible.length,
    numberReady: firstPods.filter(isPodReady).length,
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0)),
    ...(collisionCount === undefined ? {} : { collisionCount }),
    ...(conditions === undefined ? {} : { conditions }),
  };
}

/** Deletes revisions beyond the history limit, unless pods still use them. */
function cleanUp(ds: DaemonSet, old: readonly ControllerRevision[], pods: readonly Pod[]): readonly Write[] {
  const surplus = old.length - (ds.spec.revisionHistoryLimit ?? 10);
  const unused = old.filter((revision) => !pods.some((pod) => isUpdated(pod, hashOf(revision) ?? '')));
  return unused.slice(0, Math.max(0, surplus)).map(deleteRevision);
}
