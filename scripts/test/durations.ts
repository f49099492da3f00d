// The seconds that each file of unit or page tests takes in each tier. They decide the order of the files, and their shards.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { selectedTiers, type Tier } from './tiers.ts';

type Durations = Record<Tier, Record<string, number>>;

const COMMITTED = 'scripts/test/durations.json';
const MEASURED = '.cache/durations.json';

const read = (path: string): Durations => JSON.parse(readFileSync(path, 'utf8'));

/** Names a test file the same way, whether it runs from its source or from a bundle. */
const keyOf = (path: string): string =>
  path.replace(/^.*\.cache\/tests\//, 'src/').replace(/^.*\/(?=(?:src|e2e)\/)|\.(?:js|tsx?)$/g, '');

/** A run of several tiers can't tell their shares of a file apart, so it saves nothing. */
export function saveDurations(secondsByPath: Iterable<readonly [string, number]>): void {
  const [tier, ...others] = selectedTiers();
  if (tier === undefined || others.length > 0) return;
  const all = read(existsSync(MEASURED) ? MEASURED : COMMITTED);
  for (const [path, seconds] of secondsByPath) all[tier][keyOf(path)] = Math.round(seconds);
  const remaining = Object.entries(all[tier]).filter(([key]) => existsSync(`${key}.ts`) || existsSync(`${key}.tsx`));
  all[tier] = Object.fromEntries(remaining.sort(([a], [b]) => (a < b ? -1 : 1)));
  mkdirSync('.cache', { recursive: true });
  writeFileSync(MEASURED, `${JSON.stringify(all, undefined, 2)}\n`);
}

export function expectedSeconds(): (path: string) => number {
  const durations = read(COMMITTED);
  return (path) => selectedTiers().reduce((sum, tier) => sum + (durations[tier][keyOf(path)] ?? 0), 0);
}
