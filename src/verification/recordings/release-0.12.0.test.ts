// The page of version 0.12.0 saved these files. formats.full.test.ts replays them, and e2e/page/release-0.12.0.full.test.ts opens its browser storage.
import { expect, it } from 'vitest';
import { experimentOf } from '../../course/experiment/source.ts';
import { parseRecording } from '../../recording/recording.ts';
import { BUILD } from '../../sim/build.ts';
import { playInAddress, playInText } from '../../ui/experiment/link.ts';
import { unpackSnapshot } from '../../ui/session/packed-snapshot.ts';
import { parsePicture } from '../../ui/session/saved-picture.ts';
import { parseSavedRun } from '../../ui/session/saved-run.ts';
import { recordingInLink } from '../../ui/share/run-link.ts';
import { exitCodesOf, filesOf, releasedPicture } from './fixtures.testing.ts';

const { textOf, linkIn } = filesOf('0.12.0');
const autosaveIn = (file: string) => parseSavedRun(unpackSnapshot(JSON.parse(textOf(file))));

it('a snapshot run keeps its objects and commands, in a file and an autosave', () => {
  const file = parseRecording(textOf('snapshot.kubarium.json'));
  const { topology, inputs } = file;
  expect(file).toMatchObject({ format: 'kubarium/3', title: 'Drain node-a' });
  expect(topology['snapshot']).toEqual(JSON.parse(textOf('snapshot.kubarium.json')).topology.snapshot);
  expect(exitCodesOf(file)).toEqual([0, 0, 0, 0, 1, 0]);
  expect(autosaveIn('snapshot-autosave.json')).toMatchObject({ isPaused: true, recording: { topology, inputs } });
});

it('a run with Docker containers keeps its commands, in a file, a link and an autosave', () => {
  const file = parseRecording(textOf('docker.kubarium.json'));
  const expected = { title: 'A container with a volume', topology: { empty: true }, inputs: file.inputs };
  const copies = [file, recordingInLink(linkIn('docker-link.txt')), autosaveIn('docker-autosave.json')?.recording];
  expect(copies).toMatchObject([expected, expected, expected]);
  expect(exitCodesOf(file)).toEqual([0, 0, 0, 0, 0, 0, 0, 7, 0]);
});

it('an experiment keeps its text and its moves, in a file and a link', async () => {
  const { format: _format, ...stored } = JSON.parse(textOf('experiment.kubarium.json'));
  const play = await playInText(textOf('experiment.kubarium.json'));
  expect(play).toEqual(stored);
  expect(await playInAddress(linkIn('experiment-link.txt'))).toEqual(stored);
  expect(experimentOf(play.source)).toMatchObject({ question: 'Does a second replica help?', score: 'failed' });
});

it('a picture is ignored because of its build, although its format still parses', () => {
  const { picture } = releasedPicture();
  expect(picture).toMatchObject({ format: 'kubarium-picture/1 1608d457' });
  expect(parsePicture(picture)).toBeUndefined();
  const parsed = parsePicture({ ...picture, format: `kubarium-picture/1 ${BUILD}` });
  expect(autosaveIn('picture-autosave.json')?.recording).toMatchObject({ until: parsed?.status.now });
  expect(parsed?.world.objects.has('/registry/deployments/default/web')).toBe(true);
});
