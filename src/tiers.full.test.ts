import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

/** A browser test costs several times as much as a page test. To add one, move another one down or merge two. */
const MAX_BROWSER_TESTS = 70;

it(`the quick and CI tiers have at most ${MAX_BROWSER_TESTS} browser tests`, () => {
  const list = execFileSync(
    process.execPath,
    ['node_modules/@playwright/test/cli.js', 'test', '--list', '--reporter=list'],
    {
      env: { ...process.env, TEST_TIERS: 'quick,ci' },
      encoding: 'utf8',
    },
  );
  expect(Number(/^Total: (\d+) tests/m.exec(list)?.[1])).toBeLessThanOrEqual(MAX_BROWSER_TESTS);
});
