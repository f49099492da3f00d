// The order of the trials: groups of changes first, then single ones. Whatever works is narrowed down.
import { startsWithPath } from '../../lib/field-path.ts';
import { shrink } from '../../lib/shrink.ts';
import { isValid, type Candidate } from './candidates.ts';

/** What the search tries next if a trial fails. */
export type Upcoming = () => Promise<readonly (readonly Candidate[])[]>;

export interface Trials {
  /** Replays the run with the changes, for just long enough to judge them. False without a replay if the budget is spent. */
  works(changes: readonly Candidate[], upcoming?: Upcoming): Promise<boolean>;
  /** Replays the whole run. */
  confirms(changes: readonly Candidate[]): Promise<boolean>;
  /** It turns off a whole probe or policy, so the search goes on to look for a better change. */
  isBlunt(change: Candidate): boolean;
}

const MAX_SHRINK_TRIALS = 12;
const MAX_RESTORED_WRITES = 3;
const MAX_UPCOMING = 8;

const overlap = (a: Candidate, b: Candidate): boolean =>
  a.object === b.object && (startsWithPath(a.path, b.path) || startsWithPath(b.path, a.path));

/** Of changes to the same field, the first stays. */
const compatible = (changes: readonly Candidate[]): Candidate[] =>
  changes.reduce<Candidate[]>((kept, next) => {
    const fits = !kept.some((other) => overlap(other, next)) && isValid([...kept, next]);
    return fits ? [...kept, next] : kept;
  }, []);

/** `candidates`: the most likely first. Undefined: none of them works. */
export async function searchFields(candidates: readonly Candidate[], trials: Trials): Promise<Candidate[] | undefined> {
  let fallback: Candidate[] | undefined;
  const blunt = new Set<Candidate>();
  const groupOf = (planned: readonly Candidate[]) => compatible(planned.filter((change) => !blunt.has(change)));
  const groups = plan(candidates);
  for (const [index, planned] of groups.entries())
    for (;;) {
      const group = groupOf(planned);
      const upcoming = async () => groups.slice(index + 1, index + 1 + MAX_UPCOMING).map(groupOf);
      if (group.length === 0 || !(await trials.works(group, upcoming))) break;
      const changes = await narrowed(await fewest(group, trials), candidates, trials);
      const rough = changes.filter((change) => trials.isBlunt(change));
      if (rough.length === 0 && (await trials.confirms(changes))) return changes;
      if (rough.length === 0) break;
      fallback ??= changes;
      for (const change of planned) if (rough.some((other) => overlap(other, change))) blunt.add(change);
    }
  return fallback && (await trials.confirms(fallback)) ? fallback : undefined;
}

/** A manifest can have several mistakes, so every group also repairs the references. */
function plan(candidates: readonly Candidate[]): Candidate[][] {
  const having = (action: Candidate['action']): Candidate[] => candidates.filter((each) => each.action === action);
  const references = compatible(having('replace'));
  const updates = candidates.filter(({ write, action }) => write.before !== undefined && action !== 'replace');
  const lines = [...new Set(updates.toSorted((a, b) => b.write.at - a.write.at).map(({ write }) => write.line))];
  const undone = lines.slice(0, MAX_RESTORED_WRITES).map((line) => updates.filter(({ write }) => write.line === line));
  const settings = having('remove').filter(({ isInput }) => !isInput);
  const withParts = (change: Candidate): Candidate[] => [change, ...change.parts.flatMap(withParts)];
  // Removing a whole field can break something else, so its parts get their turn at the end.
  const singles = [...candidates, ...candidates.flatMap(({ parts }) => parts.flatMap(withParts))];
  return [
    ...undone.map((group) => [...group, ...references]),
    references,
    [...references, ...settings],
    ...singles.map((change) => [change]),
  ];
}

/** Delta debugging drops the first items first, so the list is reversed to keep the likely ones. */
async function fewest(group: readonly Candidate[], trials: Trials): Promise<Candidate[]> {
  const list = group.toReversed();
  const picked = (kept: readonly number[]): Candidate[] => list.filter((_, index) => kept.includes(index));
  const results: boolean[] = [];
  // Shrinks the list again with the results so far, as if every further trial failed.
  const upcoming: Upcoming = async () => {
    const groups: Candidate[][] = [];
    const guess = async (kept: readonly number[]) => results[groups.push(picked(kept)) - 1] ?? false;
    await shrink(list.length, guess, MAX_SHRINK_TRIALS);
    return groups.slice(results.length + 1);
  };
  const works = async (kept: readonly number[]): Promise<boolean> => {
    const result = kept.length > 0 && (await trials.works(picked(kept), upcoming));
    results.push(result);
    return result;
  };
  return picked(await shrink(list.length, works, MAX_SHRINK_TRIALS)).reverse();
}

/** Replaces each change with a smaller one inside it, as long as that works too. */
async function narrowed(found: readonly Candidate[], all: readonly Candidate[], trials: Trials): Promise<Candidate[]> {
  for (const [index, change] of found.entries()) {
    if (change.action !== 'remove') continue;
    const repairs = all.filter((other) => other.action !== 'remove' && overlap(other, change));
    const options = [...repairs, ...change.parts].map((smaller) => found.with(index, smaller));
    for (const [tried, changes] of options.entries())
      if (await trials.works(changes, async () => options.slice(tried + 1))) return narrowed(changes, all, trials);
  }
  return [...found];
}
