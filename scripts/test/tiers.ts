// Which tests run when. "Tests" in CONTRIBUTING.md explains the tiers.
import { readdirSync } from 'node:fs';

export const TIERS = ['quick', 'ci', 'sweep'] as const;
export type Tier = (typeof TIERS)[number];

/** `npm test` passes its choice in TEST_TIERS. FULL_TESTS selects all tiers when you run Vitest or Playwright directly. */
export function selectedTiers({ TEST_TIERS, FULL_TESTS }: NodeJS.ProcessEnv = process.env): readonly Tier[] {
  if (TEST_TIERS !== undefined) return TIERS.filter((tier) => TEST_TIERS.split(',').includes(tier));
  return FULL_TESTS === undefined ? ['quick'] : FULL_TESTS === 'only' ? ['ci', 'sweep'] : TIERS;
}

/** The tiers that a file's tests can belong to. With more than one, the tag in each test's title decides. */
export function tiersOfFile(path: string): readonly Tier[] {
  if (/^e2e\/[^/]+\.spec\.ts$/.test(path)) return TIERS;
  if (!/^(?:src|e2e\/page)\/.+\.test\.tsx?$/.test(path)) return [];
  return path.includes('.full.test.') ? ['ci', 'sweep'] : ['quick'];
}

/** The unit and page test files of these tiers, such as `src/lib/heap.test.ts`. The paths have forward slashes on Windows too, because they become globs. */
export function unitTestFiles(tiers: readonly Tier[]): string[] {
  const filesIn = (folder: string): string[] =>
    readdirSync(new URL(`../../${folder}`, import.meta.url), { recursive: true, encoding: 'utf8' }).map(
      (path) => `${folder}/${path.replaceAll('\\', '/')}`,
    );
  return ['src', 'e2e/page'].flatMap(filesIn).filter((path) => tiersOfFile(path).some((tier) => tiers.includes(tier)));
}

/** How many of a tier's files belong to a shard. `LongestFirst` deals them out in turn. */
export const filesInShard = (total: number, { index, count } = { index: 1, count: 1 }): number =>
  Math.ceil((total - index + 1) / count);

/** Matches the full titles of these tiers' tests. An untagged browser test belongs to CI, and an untagged unit test to its file's first tier. */
export function titlePattern(kind: 'unit' | 'browser', tiers: readonly Tier[]): RegExp {
  const patterns = {
    unit: { quick: '^', ci: '^(?![^]*@sweep)', sweep: '@sweep' },
    browser: { quick: '@quick', ci: '@ci|^(?![^]*@(?:quick|sweep))', sweep: '@sweep' },
  };
  return new RegExp(tiers.map((tier) => patterns[kind][tier]).join('|'));
}
