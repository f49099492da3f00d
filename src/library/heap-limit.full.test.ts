import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { replay } from './index.ts';

const node = async (...words: string[]) => (await promisify(execFile)(process.execPath, words)).stdout.trim();

it('ends with advice and a saved run, instead of aborting, when a cluster is too large for the heap', async () => {
  const bundling =
    "import('./scripts/bundle.mjs').then(({ bundle }) => bundle('src/library/outgrow.testing.ts')).then(console.log)";
  const program = (await node('-e', bundling)).split('\n').at(-1) ?? '';
  const { tooLarge, outgrown, later, saved } = JSON.parse(await node('--max-old-space-size=128', program));
  expect(tooLarge).toMatch(
    /5000 workers needs a heap of at least [\d.]+ GB, but Node's limit is 134 MB.*--max-old-space-size=\d{4}/,
  );
  expect(outgrown).toMatch(/heap is almost full.*--max-old-space-size=256/);
  expect(later).toBe(outgrown);
  const [, path] = outgrown.split('The run is saved in ');
  expect(readFileSync(path, 'utf8')).toBe(saved);
  rmSync(dirname(path), { recursive: true });
  expect(saved).toContain('--replicas=50000');
  expect(await replay(saved)).toMatchObject({ verdict: 'exact' });
});
