// The page of version 0.2.0 saved these files. The run names a pod of each of two revisions, a container and a pod of CoreDNS.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { choicesFor } from '../../recording/choices.ts';
import { neededChoices } from '../../recording/needed-choices.ts';
import { parseRecording } from '../../recording/recording.ts';
import { must } from '../../lib/assert.ts';
import { BUILD } from '../../sim/build.ts';
import type { Recording } from '../../sim/session.ts';
import { parseProgress } from '../../ui/saved-work/progress.ts';
import { parseSavedRun } from '../../ui/session/saved-run.ts';
import { recordingInLink } from '../../ui/share/run-link.ts';
import { checkLesson } from '../../course/check/check.ts';
import { parseLesson } from '../../course/parse.ts';
import { expectStory } from './replay.testing.ts';

const textOf = (file: string): string => readFileSync(`src/verification/recordings/0.2.0/${file}`, 'utf8');
const FILE = parseRecording(textOf('run.kubarium.json'));
const LINK = must(recordingInLink(new URLSearchParams(textOf('link.txt').trim().slice(1))));

/** Both revisions get another template, as after a change of a default. */
const changed = (text: string): string => text.replaceAll('--replicas=2', '--replicas=2 --port=80');
const withNewTemplates = (recording: Recording): Recording => parseRecording(changed(JSON.stringify(recording)));
const aliasesOf = async (recording: Recording) =>
  Object.entries((await choicesFor(recording)) ?? {}).flatMap(([key, values]) => (/^alias/.test(key) ? values : []));

it('a recording tells its story @sweep', () => expectStory('0.2.0/run.kubarium.json', FILE));

it('a recording, its link and its autosave have the same inputs', () => {
  expect(FILE.story?.commands.map(({ status }) => status)).toEqual(Array(9).fill(0));
  const autosave = parseSavedRun(JSON.parse(textOf('autosave.json')));
  expect([LINK, autosave?.recording]).toMatchObject([{ inputs: FILE.inputs }, { inputs: FILE.inputs }]);
  expect(new Map(autosave?.files).get('note.txt')).toBe('Grüße\n');
});

it('a lesson passes its check @sweep', async () => {
  expect((await checkLesson(textOf('lesson.md'))).mistakes).toEqual([]);
});

it('a lesson and its progress open', () => {
  expect(parseLesson(textOf('lesson.md')).mistakes).toEqual([]);
  expect(parseProgress(textOf('progress.json'))).toMatchObject([{ isDone: true }]);
});

it('a link finds its pods and its container after the templates have changed, also if it is saved again @sweep', async () => {
  const link = withNewTemplates(LINK);
  const choices = neededChoices({ ...link, choices: must(await choicesFor(link)) });
  await expectStory('0.2.0/link.txt', { ...link, build: BUILD, hash: '', choices });
});

it('the id of a container is enough to match the templates, and a name that the run never had is not', async () => {
  const text = JSON.stringify(withNewTemplates(FILE)).replace(/(logs|delete pod) web-\w+/g, '$1 web-5555555555');
  const aliases = await aliasesOf(parseRecording(text));
  expect(aliases).toEqual(expect.arrayContaining(['865f4cf4d9', '766486c5b6']));
  expect(aliases).not.toContain('5555555555');
});
