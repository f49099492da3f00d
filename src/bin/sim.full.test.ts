import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'kubarium-sim-'));
afterAll(() => rmSync(folder, { recursive: true }));

const topology = { controlPlanes: 1, workers: 0 };
const TEXT = JSON.stringify({ format: 'kubarium/1', seed: 7, epoch: 0, until: 5, hash: '', topology, inputs: [] });

function replayed(bytes: Buffer): string {
  const file = join(folder, 'run.kubarium.json');
  writeFileSync(file, bytes);
  const words = ['scripts/run.mjs', 'src/bin/sim.ts', '--recording', file];
  return spawnSync(process.execPath, words, { encoding: 'utf8' }).stdout;
}

describe('npm run sim -- --recording', () => {
  it('replays a file with a byte order mark or in UTF-16', () => {
    const { hash, message } = JSON.parse(replayed(Buffer.from(TEXT)));
    expect(hash).toMatch(/^[0-9a-f]+$/);
    expect(message).toMatch(/an older release .* CHANGELOG\.md/);
    for (const encoding of ['utf8', 'utf16le'] as const)
      expect(replayed(Buffer.from(`\ufeff${TEXT}\r\n`, encoding))).toContain(hash);
  }, 120_000);
});
