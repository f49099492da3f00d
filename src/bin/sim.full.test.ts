import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { replayFile } from './commands/replay.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubarium-sim-'));
afterAll(() => rmSync(folder, { recursive: true }));

const topology = { controlPlanes: 1, workers: 0 };
const TEXT = JSON.stringify({ format: 'kubarium/1', seed: 7, epoch: 0, until: 5, hash: '', topology, inputs: [] });

function fileWith(bytes: Buffer): string {
  const file = join(folder, 'run.kubarium.json');
  writeFileSync(file, bytes);
  return file;
}

describe('npm run sim -- --recording', () => {
  it('replays a file with a byte order mark or in UTF-16', async () => {
    const words = ['scripts/run.mjs', 'src/bin/sim.ts', '--recording', fileWith(Buffer.from(TEXT))];
    const { hash, message } = JSON.parse(spawnSync(process.execPath, words, { encoding: 'utf8' }).stdout);
    expect(hash).toMatch(/^[0-9a-f]+$/);
    expect(message).toMatch(/an older release .* CHANGELOG\.md/);

    const log = vi.spyOn(console, 'log').mockReturnValue();
    vi.spyOn(console, 'error').mockReturnValue();
    onTestFinished(() => void vi.restoreAllMocks());
    for (const encoding of ['utf8', 'utf16le'] as const) {
      log.mockClear();
      await replayFile(fileWith(Buffer.from(`\ufeff${TEXT}\r\n`, encoding)));
      expect(log).toHaveBeenCalledWith(expect.stringContaining(hash));
    }
  }, 120_000);
});
