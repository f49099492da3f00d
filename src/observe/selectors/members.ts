import { objectOf, partsOfKey, PREFIX, readAs } from '../store/stored.ts';
import { podsOf, type PodView } from '../model/pods.ts';
import type { World } from '../model/world.ts';

/** Kinds that stand between an owner and its pods. */
const BETWEEN = [
  PREFIX.jobs,
  PREFIX.replicasets,
  PREFIX.deployments,
  PREFIX.statefulsets,
  PREFIX.daemonsets,
  PREFIX.cronjobs,
];
/** Owner references may form a circle. */
const MAX_OWNERS = 4;

/** The pods that a workload controls, directly or through other objects, or that a Service selects. Oldest first. */
export function membersOf(world: World, key: string): readonly PodView[] {
  const { resource, namespace } = partsOfKey(key);
  const stored = world.objects.get(key);
  if (stored === undefined || namespace === undefined) return [];
  if (resource === 'services') {
    const selector = Object.entries(readAs('services', stored).spec?.selector ?? {});
    if (selector.length === 0) return [];
    return podsOf(world).filter((pod) => pod.namespace === namespace && isSelected(world, pod.key, selector));
  }
  return podsByOwner(world).get(objectOf(stored).metadata?.uid ?? '') ?? [];
}

export function isSelected(world: World, key: string, selector: readonly (readonly [string, string])[]): boolean {
  const stored = world.objects.get(key);
  const labels = stored === undefined ? undefined : objectOf(stored).metadata?.labels;
  return selector.every(([name, value]) => labels?.[name] === value);
}

const indexes = new WeakMap<readonly PodView[], ReadonlyMap<string, readonly PodView[]>>();

/** All pods by the uids of the objects above them. */
function podsByOwner(world: World): ReadonlyMap<string, readonly PodView[]> {
  const pods = podsOf(world);
  const known = indexes.get(pods);
  if (known !== undefined) return known;
  const parents = new Map<string, string>();
  for (const [key, stored] of world.objects) {
    if (!BETWEEN.some((prefix) => key.startsWith(prefix))) continue;
    const { metadata } = objectOf(stored);
    const owner = metadata?.ownerReferences?.find((reference) => reference.controller === true);
    if (owner !== undefined) parents.set(metadata?.uid ?? '', owner.uid);
  }
  const index = new Map<string, PodView[]>();
  for (const pod of pods) {
    let uid: string | undefined = pod.controller;
    for (let i = 0; i < MAX_OWNERS && uid !== undefined && uid !== ''; i++, uid = parents.get(uid)) {
      const members = index.get(uid);
      if (members === undefined) index.set(uid, [pod]);
      else if (members.at(-1) !== pod) members.push(pod);
    }
  }
  indexes.set(pods, index);
  return index;
}
