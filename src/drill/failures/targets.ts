// Chooses few runs that contain the worst case of each entry.
import { sortBy } from '../../lib/order.ts';

export const MAX_WORKLOAD_RUNS = 6;

/** `groups`: for each group of pods, the place of each pod. The result has for each group a place with the most of its pods. */
export function worstFailureDomains(groups: readonly (readonly string[])[]): string[] {
  const fullest = (places: readonly string[]): string[] => {
    const counts = places.map((place) => places.filter((other) => other === place).length);
    return [...new Set(places.filter((_, i) => counts[i] === Math.max(...counts)))];
  };
  const chosen: string[] = [];
  // A group with one choice needs it in any case, and it may serve other groups too.
  let open = sortBy(groups.map(fullest), ({ length }) => length).filter(({ length }) => length > 0);
  while (open.length > 0) {
    const [best = ''] = sortBy(open[0] ?? [], (place) => -open.filter((one) => one.includes(place)).length, String);
    chosen.push(best);
    open = open.filter((places) => !places.includes(best));
  }
  return chosen;
}

/** Divides the items into runs. Two items of one group share a run only above the limit. */
export function independentSets<T>(items: readonly T[], groups: readonly (readonly T[])[]): T[][] {
  const sets: T[][] = [];
  for (const [i, item] of items.entries()) {
    const related = groups.filter((group) => group.includes(item)).flat();
    const free = sets.find((set) => !set.some((one) => related.includes(one)));
    if (free !== undefined) free.push(item);
    else if (sets.length < MAX_WORKLOAD_RUNS) sets.push([item]);
    else sets[i % MAX_WORKLOAD_RUNS]?.push(item);
  }
  return sets;
}

export const worstLabel = (count: number, name: string): string => (count > 1 ? `worst of ${count}: ${name}` : name);
