// The groups that colour the Pods of a large cluster, and the search among them.
import { sortBy } from '../../../lib/order.ts';
import type { PodView } from '../../../observe/model/pods.ts';
import { isSystem } from '../../../observe/selectors/system-namespaces.ts';

export type Grouping = 'namespace' | 'workload';

/** The numbers of `--app-N` by group, in the order of the legend. All other groups are grey. */
export type Palette = ReadonlyMap<string, number>;

/** More colours than these can't be told apart on a small square. */
const COLOURS = [1, 2, 3, 4, 5, 6];
/** A grey group takes over the colour of one that it has outgrown by this factor. */
const OUTGROWN = 2;

export const workloadName = ({ namespace, owner }: PodView): string => `${namespace}/${owner}`;

export const groupOf = (pod: PodView, grouping: Grouping): string =>
  grouping === 'namespace' ? pod.namespace : workloadName(pod);

/** Namespaces say nothing while all applications share one. */
export function usualGrouping(pods: readonly PodView[]): Grouping {
  const namespaces = [...new Set(pods.map(({ namespace }) => namespace))];
  return namespaces.filter((namespace) => !isSystem(namespace)).length > 1 ? 'namespace' : 'workload';
}

/** The largest groups get the colours, and keep them while Pods come and go. Returns `before` if nothing changes. */
export function paletteOf(pods: readonly PodView[], grouping: Grouping, before: Palette): Palette {
  const sizes = new Map<string, number>();
  for (const pod of pods) {
    const group = groupOf(pod, grouping);
    if (!isSystem(pod.namespace)) sizes.set(group, (sizes.get(group) ?? 0) + 1);
  }
  const weight = (group: string): number => (sizes.get(group) ?? 0) * (before.has(group) ? OUTGROWN : 1);
  const largest = sortBy(sizes.keys(), (group) => -weight(group), String).slice(0, COLOURS.length);
  if (largest.length === before.size && largest.every((group) => before.has(group))) return before;
  const free = COLOURS.filter((colour) => !largest.some((group) => before.get(group) === colour));
  const entries = largest.map((group): [string, number] => [group, before.get(group) ?? free.shift() ?? 0]);
  return new Map(entries.sort(([, a], [, b]) => a - b));
}

/** In the order of the legend. Within a workload, the Pods keep their order. */
export function inGroups<Pod extends PodView>(pods: readonly Pod[], grouping: Grouping, palette: Palette): Pod[] {
  const rank = (pod: Pod): number => palette.get(groupOf(pod, grouping)) ?? COLOURS.length + 1;
  return sortBy(
    pods,
    rank,
    ({ namespace }) => namespace,
    ({ owner }) => owner,
  );
}

/** A whole name of a workload, a namespace or a node finds only its own Pods, so that `cart` leaves out `cart-cache`. */
export function searchFor(query: string, pods: readonly PodView[]): { isExact: boolean; text: string } {
  const text = query.trim().toLowerCase();
  return { text, isExact: pods.some((pod) => isNamed(pod, text)) };
}

export const isFound = (pod: PodView, text: string, isExact: boolean): boolean =>
  isExact ? isNamed(pod, text) : `${pod.namespace}/${pod.name}`.includes(text) || pod.node.includes(text);

const isNamed = (pod: PodView, text: string): boolean =>
  pod.owner === text || pod.namespace === text || pod.node === text || workloadName(pod) === text;
