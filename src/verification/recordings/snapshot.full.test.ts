// snapshot.json is a run of `mixedList` with a drain and a zone outage. Never edit it or make it again.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { programs } from '../../cluster/programs.ts';
import { parseRecording } from '../../recording/recording.ts';
import { replayRecording } from '../../recording/replay.ts';
import { fakeWorkers } from '../../sim/placement/fake-worker.testing.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import { createPool } from '../../sim/placement/workers.ts';
import { packSnapshot, unpackSnapshot } from '../../ui/session/packed-snapshot.ts';
import { recordingInLink, runFragment } from '../../ui/share/run-link.ts';
import { expectStory } from './replay.testing.ts';

const recording = parseRecording(readFileSync('src/verification/recordings/snapshot.json', 'utf8'));

it('older releases refuse a saved snapshot run', () => expect(recording.format).toBe('kubarium/3'));

it('a saved snapshot run tells its story @sweep', () => expectStory('snapshot.json', recording));

it('an autosave stores the snapshot as one text, and gets it back', () => {
  const stored = packSnapshot({ recording });
  expect(stored).toMatchObject({ recording: { topology: { snapshot: expect.any(String) } } });
  expect(unpackSnapshot(stored)).toEqual({ recording });
});

it('a link carries the snapshot, whose drain has the same hash in one thread and in a pool', async () => {
  const linked = recordingInLink(new URLSearchParams(runFragment(recording).replace('#', '')));
  expect(linked?.topology).toEqual(recording.topology);
  const drain = { ...recording, until: 3_000_000 };
  const alone = await replayRecording(drain, createInThread(programs));
  const pooled = await replayRecording(drain, createPool({ create: fakeWorkers(programs), size: 2 }));
  expect(pooled.hash).toBe(alone.hash);
});
