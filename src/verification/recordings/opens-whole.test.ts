// Finds every run in the fixtures, whether it is a file or part of an autosave, a submission, an exam or a bookmark.
// Nothing here simulates, so CI opens all fixtures although it replays only a few.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { assignedVersion, parseAssignment, seedOf } from '../../course/homework/assignment.ts';
import { isVersionOf, parseHandIn } from '../../course/homework/hand-in.ts';
import { checkStart } from '../../course/homework/set-up.ts';
import { must } from '../../lib/assert.ts';
import { isObject } from '../../lib/json.ts';
import { parseRecording } from '../../recording/recording.ts';
import { branchesOf } from '../../recording/stored-branches.ts';
import type { Recording } from '../../sim/session.ts';
import { sourceOf } from '../../ui/lessons/address.ts';
import { load } from '../../ui/lessons/open-lesson.ts';
import { unpackSnapshot } from '../../ui/session/packed-snapshot.ts';
import { recordingInLink } from '../../ui/share/run-link.ts';
import { ACCEPTED_DIFFERENCES } from './accepted-differences.ts';
import { filesOf } from './fixtures.testing.ts';

const FOLDER = 'src/verification/recordings';
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' });
const { textOf, linkIn } = filesOf('.');

/** Browser storage has JSON inside strings. */
function runsIn(value: unknown): Recording[] {
  if (typeof value === 'string') return /^\{".*"inputs":.*\}$/s.test(value) ? runsIn(JSON.parse(value)) : [];
  if (isObject(value) && 'inputs' in value && 'topology' in value) return [value as unknown as Recording];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(runsIn) : [];
}

/** A migration may add inputs or reword them, but each stored one keeps its time. */
const contentsOf = (run: Recording, ofTimes: (times: number[]) => unknown) =>
  branchesOf(run).branches.map(({ recording: { inputs, until, story }, ...label }) => ({
    ...label,
    until,
    story,
    times: ofTimes(inputs.map(({ at }) => at)),
  }));

const FIXTURES = FILES.filter((file) => file.endsWith('.json')).flatMap((file) =>
  runsIn(unpackSnapshot(JSON.parse(textOf(file)))).map((run) => [file, run] as const),
);

const filesWith = (extension: string, start: RegExp): string[] =>
  FILES.filter((file) => file.endsWith(extension) && start.test(textOf(file)));

it('every stored run keeps its branches, inputs and story, and needs no second migration', () => {
  expect(FIXTURES.length).toBeGreaterThan(80);
  for (const [file, stored] of FIXTURES) {
    const run = parseRecording(stored);
    expect(
      contentsOf(run, (times) => times),
      file,
    ).toEqual(contentsOf(stored, (times) => expect.arrayContaining(times)));
    expect(parseRecording(JSON.stringify(run)), file).toEqual(run);
  }
});

it('every link to a run has its inputs, and needs no second migration', () => {
  const files = filesWith('.txt', /^#r(?:un)?=/);
  expect(files.length).toBeGreaterThan(15);
  for (const file of files) {
    const run = must(recordingInLink(linkIn(file)));
    expect(run.inputs, file).not.toEqual([]);
    expect(parseRecording(JSON.stringify(run)), file).toEqual(run);
  }
});

it.each(filesWith('.txt', /^#lesson-text=/))('the lesson in %s loads', async (file) => {
  expect((await load(sourceOf(linkIn(file)), {})).lesson.title).not.toBe('');
});

it.each(filesWith('.json', /^\{\s*"format": ?"kubarium-assignment\//))('%s keeps its items', (file) => {
  const { title, items } = JSON.parse(textOf(file));
  expect(parseAssignment(textOf(file))).toMatchObject({ title, items });
});

it.each(filesWith('.json', /^\{\s*"format": ?"kubarium-hand-in\//))(
  "%s keeps its works, and each has its lesson's edition, seed and machines",
  async (file) => {
    const stored = JSON.parse(textOf(file));
    const { assignment, name, works } = parseHandIn(textOf(file));
    expect([name, works.length]).toEqual([stored.name, stored.works.length]);
    for (const [index, work] of works.entries()) {
      expect(work === null).toBe(stored.works[index] === null);
      if (work === null) continue;
      const { hints, shown, guesses } = stored.works[index];
      expect(work).toMatchObject({ hints, shown, guesses });
      // course/editions/editions.test.ts finds the editions of exam tasks.
      if (assignment.exam !== undefined) continue;
      const item = must(assignment.items[index]);
      const edition = await load(item, { version: assignedVersion(item), hash: work.lessonHash });
      expect(isVersionOf(edition, work.lessonHash), edition.lesson.title).toBe(true);
      checkStart(edition.lesson, seedOf(assignment, index, name, edition.lesson), work.recording);
    }
  },
);

it('every accepted difference belongs to a fixture', () => {
  const files = ACCEPTED_DIFFERENCES.map(({ fixture }) => fixture.replace(/ [A-F]$/, ''));
  expect(files.filter((file) => !existsSync(join(FOLDER, file)))).toEqual([]);
});
