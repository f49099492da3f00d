import { objectOf, PREFIX, readAs, type ApiObject } from '../store/stored.ts';
import type { World } from './world.ts';

/** Which pods a rollout will still replace. The object stays the same while no workload changes its template. */
export interface Versions {
  /** Uids of ReplicaSets that their Deployment has replaced. */
  readonly replaced: ReadonlySet<string>;
  /** By uid of a StatefulSet or DaemonSet: the labels of its pods of the newest version. */
  readonly newest: ReadonlyMap<string, readonly string[]>;
}

interface Known {
  readonly changed: string;
  readonly text: string;
  readonly versions: Versions;
}

const known = new WeakMap<World, Known>();

export function versionsOf(world: World): Versions {
  const before = known.get(world);
  const changed = `${world.changed.get(PREFIX.replicasets) ?? 0} ${world.changed.get(PREFIX.controllerrevisions) ?? 0}`;
  if (before?.changed === changed) return before.versions;
  const versions = read(world);
  const text = JSON.stringify([[...versions.replaced], [...versions.newest]]);
  const now = { changed, text, versions: before?.text === text ? before.versions : versions };
  known.set(world, now);
  return now.versions;
}

interface Candidate {
  readonly revision: number;
  readonly uid: string;
  readonly labels: readonly string[];
}

function read(world: World): Versions {
  const sets = new Map<string, Candidate[]>();
  const revisions = new Map<string, Candidate[]>();
  for (const [key, stored] of world.objects) {
    if (key.startsWith(PREFIX.replicasets)) {
      const { metadata } = readAs('replicasets', stored);
      add(sets, objectOf(stored), Number(metadata?.annotations?.['deployment.kubernetes.io/revision'] ?? 0));
    } else if (key.startsWith(PREFIX.controllerrevisions))
      add(revisions, objectOf(stored), Number(readAs('controllerrevisions', stored).revision ?? 0));
  }
  const replaced = new Set<string>();
  for (const candidates of sets.values()) for (const { uid } of candidates.slice(1)) replaced.add(uid);
  return { replaced, newest: new Map([...revisions].map(([owner, [first]]) => [owner, first?.labels ?? []])) };
}

/** Keeps the newest in front. */
function add(owners: Map<string, Candidate[]>, { metadata }: ApiObject, revision: number): void {
  const owner = metadata?.ownerReferences?.find((reference) => reference.controller === true)?.uid;
  if (owner === undefined) return;
  // A StatefulSet labels its pods with the name of the revision, a DaemonSet with its hash.
  const labels = [metadata?.name ?? '', metadata?.labels?.['controller-revision-hash'] ?? ''];
  const candidates = owners.get(owner) ?? [];
  candidates.push({ revision, uid: metadata?.uid ?? '', labels });
  owners.set(
    owner,
    candidates.sort((a, b) => b.revision - a.revision),
  );
}

/** Whether a pod has an older template than its workload. `controller`: uid of its owner. `hash`: its label `controller-revision-hash`. */
export function isOutdated({ replaced, newest }: Versions, controller: string, hash: string): boolean {
  if (replaced.has(controller)) return true;
  const labels = newest.get(controller);
  return labels !== undefined && hash !== '' && !labels.includes(hash);
}
