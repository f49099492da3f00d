import type { OwnerReference, Pod } from '../../api/types.gen.ts';
import { memoizeWeakly } from '../../lib/memoize.ts';
import { isSystem } from '../selectors/system-namespaces.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import type { StoredObject, World } from './world.ts';

/** The numbers of `--app-N` in tokens.css, in order of preference. Purple (3) is saved for an application's second version. */
const FOR_APPLICATIONS = [1, 2, 4, 7, 5, 6, 8, 3];
const FOR_VERSIONS = [3, 1, 2, 4, 7, 5, 6, 8];
/** Add-ons often start before the user's applications, and must not take the colours that those prefer. */
const FOR_ADD_ONS = [8, 6, 5, 7];
/** `--app-0` is grey: for the cluster's own pods, and for pods that the API has forgotten. */
export const NO_COLOUR = 0;

const SYSTEM = `${PREFIX.pods}kube-system/`;
const MAX_REMEMBERED = 2_000;

/**
 * Gives a colour to the revision of a new pod, if it is the first pod of this revision. The revision gets the colour that the fewest
 * others have, and keeps it.
 */
export function assignColour(world: World, stored: StoredObject): void {
  if (stored.key.startsWith(SYSTEM)) return;
  const pod = readAs('pods', stored);
  const owner = controllerOf(pod);
  const revision = revisionOf(pod);
  if (world.colours.has(revision)) return;
  // The Jobs of a CronJob are runs of one application, not revisions.
  const parent = owner?.kind === 'Job' ? parentOfJob(world, pod.metadata?.namespace ?? '', owner.name) : undefined;
  const colour = (parent === undefined ? undefined : world.colours.get(parent)) ?? rarestColour(world, pod);
  if (parent !== undefined) world.colours.set(parent, colour);
  world.colours.set(revision, colour);
  if (world.colours.size > MAX_REMEMBERED) forgetUnused(world);
}

/** `revision`: see `revisionOf`. */
export function colourOf(world: World, revision: string): number {
  return world.colours.get(revision) ?? NO_COLOUR;
}

/** Names the template that a pod was made from: its controller, and the revision if a StatefulSet or DaemonSet controls it. */
export function revisionOf(pod: Partial<Pod>): string {
  const hash = pod.metadata?.labels?.['controller-revision-hash'];
  const uid = controllerOf(pod)?.uid ?? pod.metadata?.uid ?? '';
  return hash === undefined ? uid : `${uid}/${hash}`;
}

function controllerOf({ metadata }: Partial<Pick<Pod, 'metadata'>>): OwnerReference | undefined {
  return metadata?.ownerReferences?.find((reference) => reference.controller === true);
}

function parentOfJob(world: World, namespace: string, name: string): string | undefined {
  const job = world.objects.get(`${PREFIX.jobs}${namespace}/${name}`);
  return job === undefined ? undefined : controllerOf(readAs('jobs', job))?.uid;
}

/** Two revisions of one application stand side by side, so their colours count more than those of other applications. */
const SIBLING = 100;

/** A snapshot brings hundreds of revisions at once, and each looks at every pod. */
const namesOf = memoizeWeakly((stored: StoredObject) => {
  const pod = readAs('pods', stored);
  return { revision: revisionOf(pod), application: applicationOf(pod) };
});

function rarestColour(world: World, pod: Partial<Pod>): number {
  const uses = new Map<number, number>();
  let hasSibling = false;
  const counted = new Set<string>();
  const application = applicationOf(pod);
  for (const stored of world.pods.values()) {
    const other = namesOf(stored);
    if (counted.has(other.revision)) continue;
    counted.add(other.revision);
    const colour = world.colours.get(other.revision);
    if (colour === undefined) continue;
    const isSibling = other.application === application;
    hasSibling ||= isSibling;
    uses.set(colour, (uses.get(colour) ?? 0) + (isSibling ? SIBLING : 1));
  }
  const preferred = hasSibling ? FOR_VERSIONS : FOR_APPLICATIONS;
  const choices = isSystem(pod.metadata?.namespace ?? '') ? FOR_ADD_ONS : preferred;
  return choices.reduce((best, colour) => ((uses.get(colour) ?? 0) < (uses.get(best) ?? 0) ? colour : best));
}

function applicationOf(pod: Partial<Pod>): string {
  const { namespace = '', name = '', labels } = pod.metadata ?? {};
  const owner = controllerOf(pod)?.name ?? name;
  // A canary is a second Deployment, such as shop-v2 beside shop-v1.
  return `${namespace}/${owner.replace(`-${labels?.['pod-template-hash']}`, '').replace(/-(v\d+|canary|stable)$/, '')}`;
}

/** Forgets the older half of the revisions, except for those that have pods. */
function forgetUnused({ pods, colours }: World): void {
  if (colours.size % (MAX_REMEMBERED / 2) !== 1) return;
  const used = new Set([...pods.values()].map((stored) => revisionOf(readAs('pods', stored))));
  for (const revision of [...colours.keys()].slice(0, -MAX_REMEMBERED / 2))
    if (!used.has(revision)) colours.delete(revision);
}
