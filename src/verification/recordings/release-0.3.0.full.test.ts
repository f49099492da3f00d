// The page of version 0.3.0 saved these files, and its `kubarium grade` wrote grades.csv.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { gradeFiles } from '../../bin/commands/grade.ts';
import { programs } from '../../cluster/programs.ts';
import { checkLesson } from '../../course/check/check.ts';
import { parseAssignment } from '../../course/homework/assignment.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { readApplication } from '../../drill/application/read.ts';
import { must } from '../../lib/assert.ts';
import { unseal } from '../../lib/sealed-text.ts';
import { parseRecording } from '../../recording/recording.ts';
import { replayRecording } from '../../recording/replay.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import { parseKeptDrills, unsealDrill } from '../../ui/drill/stored-manifests.ts';
import { parsePlace } from '../../ui/lessons/place.ts';
import { parseProgress } from '../../ui/saved-work/progress.ts';
import { parseSavedRun } from '../../ui/session/saved-run.ts';
import { recordingInLink } from '../../ui/share/run-link.ts';
import { parseChoice } from '../../ui/widgets/panes/frame.ts';

const FOLDER = 'src/verification/recordings/0.3.0';
const textOf = (file: string): string => readFileSync(join(FOLDER, file), 'utf8');
const linkIn = (file: string) => new URLSearchParams(textOf(file).trim().slice(1));

it('a link tells its story, and its recording and its autosave have the same inputs', async () => {
  const { inputs, story } = parseRecording(textOf('run.kubarium.json'));
  const link = must(recordingInLink(linkIn('link.txt')));
  const autosave = parseSavedRun(JSON.parse(textOf('autosave.json')));
  expect(story?.commands.map(({ status }) => status)).toEqual(Array(10).fill(0));
  expect([link, autosave?.recording]).toMatchObject([{ inputs }, { inputs }]);
  expect(new Map(autosave?.files).get('note.txt')).toBe('Grüße\n');
  expect((await replayRecording(link, createInThread(programs))).message).toMatch(/has the same outcome\.$/);
});

it('a lesson passes its check, and its place and progress open', async () => {
  const stored = JSON.parse(textOf('place.json'));
  const { start, cursor, help, guesses } = stored;
  expect(parsePlace(stored, textOf('place.json'))).toMatchObject({ start, cursor, help, guesses: new Map(guesses) });
  expect((await checkLesson(stored.text)).mistakes).toEqual([]);
  expect(parseProgress(textOf('progress.json'))).toEqual(JSON.parse(textOf('progress.json')).lessons);
});

it('an assignment opens from its link, and its submissions keep their grades', async () => {
  const sealed = must(linkIn('assignment-link.txt').get('assignment') ?? undefined);
  expect(parseAssignment(unseal(sealed, { maxBytes: 1e6 }))).toEqual(parseAssignment(textOf('assignment.json')));
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => {
    log.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const csv = join(folder, 'grades.csv');
  const files = ['assignment', 'hand-in-solved', 'hand-in-shown', 'hand-in-unsolved'].map((name) =>
    join(FOLDER, `${name}.json`),
  );
  expect(await gradeFiles([...files, '--csv', csv], { size: 1, grade: (task) => gradeWork(task) })).toBe(0);
  const withoutPaths = (text: string): string => text.replace(/,"[^"]*\.json"|\r/g, '');
  const rows = withoutPaths(readFileSync(csv, 'utf8'));
  const lastColumn = /,"[^"]*"$/gm;
  expect(rows.match(lastColumn)).toEqual([',"Total solved"', ',"2"', ',"0"', ',"0"']);
  expect(rows.replace(lastColumn, '')).toBe(withoutPaths(textOf('grades.csv')));
});

it('a drill opens from its link and from the browser, with its drill file', async () => {
  const input = unsealDrill(linkIn('drill-link.txt').get('drill') ?? '');
  expect(parseKeptDrills(textOf('drills.json'))).toMatchObject([{ input }]);
  expect((await readApplication(input)).settings).toMatchObject({ workers: 2, zones: 1, skip: { length: 7 } });
});

it('the panels keep their sizes', () => {
  const settings = JSON.parse(textOf('settings.json'));
  expect(parseChoice(settings['kubarium.panels'])).toEqual({ sizes: { timeline: 3.25 }, open: { timeline: true } });
});
