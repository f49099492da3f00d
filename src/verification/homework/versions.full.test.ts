// Release 0.7.0 played, stored and graded this work, when lessons had no Kubernetes version yet.
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { assignedVersion, seedOf } from '../../course/homework/assignment.ts';
import { gradeText } from '../../course/homework/csv.ts';
import { isVersionOf, parseHandIn } from '../../course/homework/hand-in.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { startingVersion } from '../../course/kubernetes-version.ts';
import { must } from '../../lib/assert.ts';
import { keptLesson, load } from '../../ui/lessons/open-lesson.ts';

const read = (name: string): string => readFileSync(`src/verification/recordings/0.7.0/${name}`, 'utf8');
const { assignment, name: student, works } = parseHandIn(read('hand-in.json'));

describe.each([
  ['the builder', 0, 'not solved (2 of 10 goals)'],
  ['a bundled exercise', 1, 'solved with hints (1 hint)'],
  ["a teacher's lesson", 2, 'solved alone'],
])('homework on %s', (_, index, grade) => {
  const item = must(assignment.items[index]);
  const work = must(works[index] ?? undefined);

  it('continues on 1.35', async () => {
    const assigned = await load(item, { version: assignedVersion(item), hash: work.lessonHash });
    expect(startingVersion(assigned.lesson)).toBe('1.35');
    expect(isVersionOf(assigned, work.lessonHash)).toBe(true);
  });

  it('keeps its grade @sweep', async () => {
    const { text } = await load(item, {});
    expect(gradeText(await gradeWork({ assignment, index, student, text, work }))).toBe(grade);
  });
});

it('rejects a run on 1.35 for an assignment on 1.36', async () => {
  const item = { name: 'will-not-join', version: '1.36' } as const;
  const newer = { title: 'Week 7', items: [item] };
  const { text, lesson } = await load(item, {});
  const old = must(works[1] ?? undefined);
  const work = { ...old, recording: { ...old.recording, seed: seedOf(newer, 0, student, lesson) } };
  const { detail } = await gradeWork({ assignment: newer, index: 0, student, text, work });
  expect(detail).toContain('started on Kubernetes 1.35, but the assignment uses 1.36');
});

it('resumes a place in a bundled lesson on 1.35', async () => {
  vi.stubGlobal('sessionStorage', { getItem: () => read('place.json') });
  onTestFinished(() => void vi.unstubAllGlobals());
  const { seed, start, help } = JSON.parse(read('place.json'));
  const { opening, place } = must(await keptLesson(await load({ name: 'will-not-join' }, { seed })));
  expect(place).toMatchObject({ start, help });
  expect(startingVersion(opening.lesson)).toBe('1.35');
});
