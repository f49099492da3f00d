// Fails if a test would run in no tier, or would slow down the rest of its tier.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { TIERS, tiersOfFile, titlePattern } from '../scripts/test/tiers.ts';

const files = ['src', 'e2e', 'scripts', 'workers']
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true }).map((path) => `${folder}/${String(path).replaceAll('\\', '/')}`),
  )
  .filter((path) => /\.[cm]?[jt]sx?$/.test(path) && path !== 'src/tiers.test.ts')
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
const inTiers = files.filter(({ path }) => tiersOfFile(path).length > 0);

const IMPORTS_TEST =
  /^import \{[^}]*\b(?:it|test|describe)\b[^}]*\} from '(?:vitest|@playwright\/test|node:test|[^']*harness\/index\.ts)'/m;

it('every file with tests belongs to a tier, or is imported by one that does', () => {
  const orphans = files
    .filter(
      ({ path, text }) => tiersOfFile(path).length === 0 && (/\.(?:test|spec)\./.test(path) || IMPORTS_TEST.test(text)),
    )
    .filter(({ path }) => !inTiers.some(({ text }) => text.includes(`/${basename(path)}'`)));
  expect(orphans.map(({ path }) => path)).toEqual([]);
});

it.each([
  ['unit', 'src/a.test.ts', 'works', 'quick'],
  ['unit', 'src/a.test.ts', 'works @sweep', 'quick'],
  ['unit', 'src/a.full.test.tsx', 'works', 'ci'],
  ['unit', 'src/a.full.test.ts', 'works @quick', 'ci'],
  ['unit', 'src/a.full.test.ts', 'two\nlines @sweep work', 'sweep'],
  ['unit', 'e2e/page/a.test.ts', 'works', 'quick'],
  ['unit', 'e2e/page/a.full.test.ts', 'works', 'ci'],
  ['browser', 'e2e/a.spec.ts', 'works @quick', 'quick'],
  ['browser', 'e2e/a.spec.ts', 'works @nightly', 'ci'],
  ['browser', 'e2e/a.spec.ts', 'works @sweep', 'sweep'],
] as const)('a %s test in %s with the title %j runs in exactly one tier', (kind, path, title, tier) => {
  expect(tiersOfFile(path).filter((each) => titlePattern(kind, [each]).test(title))).toEqual([tier]);
  expect(title).toMatch(titlePattern(kind, TIERS));
});

it('a browser test that others continue can run in two tiers', () => {
  expect(TIERS.filter((tier) => titlePattern('browser', [tier]).test('works @ci @sweep'))).toEqual(['ci', 'sweep']);
});

/** These name programs, folders and a time zone, ask for more output, or add seeds to a test that runs anyway. */
const HARMLESS =
  `ALLOWED_SKIPS BUILDER_SEEDS DIST FIREFOX GOLDEN_REPORT HELM KUBARIUM_TEST_DATA KUBECTL LESSON_SEEDS PACKAGE_NODE PATH
  PAGE_BUNDLE PICTURES SHOW SHOW_CAUGHT TZ UPDATE UPGRADE_SEEDS WEBKIT_DRIVER`.split(/\s+/);

it('no test hides behind an environment variable that no tier sets', () => {
  const unknown = files
    .filter(({ path }) => /^e2e\/|\.test(?:ing)?\./.test(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/process\.env\['(\w+)'\]/g)].map(([, name = '']) => ({ path, name })),
    )
    .filter(({ name }) => !HARMLESS.includes(name));
  expect(unknown).toEqual([]);
});

it('a spec that opens its own pages closes them', () => {
  const specs = inTiers.filter(({ path }) => path.endsWith('.spec.ts'));
  const opening = specs.filter(({ text }) => /browser\.new(?:Page|Context)\(/.test(text));
  const leaking = opening.filter(({ text }) => !/test\.after(?:All|Each)\(closeAllPages\)/.test(text));
  expect(leaking.map(({ path }) => path)).toEqual([]);
});
