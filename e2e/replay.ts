import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { V8_FLAGS } from '../scripts/test/v8-flags.mjs';
import type { PlacementName, Recording } from '../src/sim/session.ts';

/** The report of src/recording/replay.ts. */
interface Replayed {
  readonly hash: string;
  readonly same: boolean;
  readonly placement: string;
}

/** Replays a recording of the page in Node. */
export function replayInNode(recording: Recording, placement: PlacementName): Replayed {
  const file = test.info().outputPath('run.kubarium.json');
  writeFileSync(file, JSON.stringify(recording));
  const command = [...V8_FLAGS, 'scripts/run.mjs', 'src/bin/sim.ts', '--recording', file, '--placement', placement];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  if (stdout.trim() === '') throw new Error(stderr);
  const report = JSON.parse(stdout.trim().split('\n').at(-1) ?? '') as Replayed;
  expect(status, stderr).toBe(report.same ? 0 : 1);
  return report;
}
