// A script saved these runs with the first build that had the format kubarium/2. Their stories must hold in every later build.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { programs } from '../../cluster/programs.ts';
import { parseRecording } from '../../recording/recording.ts';
import { replayRecording } from '../../recording/replay.ts';
import { branchesOf } from '../../recording/stored-branches.ts';
import { must } from '../../lib/assert.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import type { Recording } from '../../sim/session.ts';
import { parseSavedRun } from '../session/saved-run.ts';
import { recordingInLink } from './run-link.ts';

const textOf = (file: string): string => readFileSync(`src/verification/recordings/${file}`, 'utf8');
const FILE = parseRecording(textOf('format-2-branches.json'));
const LINK = must(recordingInLink(new URLSearchParams(textOf('format-2-link.txt').slice(1))));

/** Never compares the hash, also not in the build that has saved the run. */
async function messageOf(recording: Recording): Promise<string> {
  return (await replayRecording({ ...recording, build: '' }, createInThread(programs))).message;
}

it('a file keeps two branches, also inside an autosave', () => {
  expect(branchesOf(FILE)).toMatchObject({
    shown: 'B',
    branches: [
      { id: 'A', recording: { inputs: LINK.inputs, until: 100_000_000 } },
      { id: 'B', name: 'without: power-off worker-2', from: { branch: 'A', at: 30_000_000 } },
    ],
  });
  const recording: unknown = JSON.parse(textOf('format-2-branches.json'));
  expect(parseSavedRun({ format: 'kubarium-autosave/1', id: 'a', savedAt: 1, recording })?.recording).toEqual(FILE);
  expect(FILE.story?.commands.map(({ status }) => status)).toEqual([0, 0, 1, 0]);
});

it('a link keeps its title, moment and view', () => {
  expect(LINK).toMatchObject({
    title: 'worker-2 loses power',
    moment: 85_000_000,
    view: { mode: 'machines', selected: { kind: 'machine', host: 'worker-2' } },
  });
  expect(LINK.story?.notices).toContainEqual({ at: 77_000_000, kind: 'node-not-ready', about: 'worker-2' });
});

it.each([
  ["a file's shown branch", FILE],
  ['a link', LINK],
])('%s tells its story @sweep', async (_, recording) => {
  expect(await messageOf(recording)).toMatch(/has the same outcome\.$/);
});

it('the recorded names count: with another seed, the deletion needs them @sweep', async () => {
  const other = { ...LINK, seed: 2, until: 28_000_000 };
  expect(await messageOf(other)).toContain('has the same outcome');
  expect(await messageOf({ ...other, choices: {} })).toMatch(
    /At 0:25, `kubectl delete pod web-\S+` exited with code 1 instead of the recorded 0\.$/,
  );
});
