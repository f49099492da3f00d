// Release 0.10.0 wrote these files. The scorm-*.json files hold what it left in a course platform and in the student's browser.
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { parseAssignment } from '../../course/homework/assignment.ts';
import { must } from '../../lib/assert.ts';
import { contentsOf } from '../../lib/carried-contents.ts';
import { parseAttempt } from '../exam/attempt.ts';
import { usePlatform } from '../homework/platform-status.tsx';
import { isSolved, parseOwnHandIn } from '../homework/student-work.ts';
import { Platform } from './platform.ts';
import { OpenEdx } from './platforms.testing.ts';
import { Reporter } from './reporter.ts';

const textOf = (file: string): string => readFileSync(`src/verification/recordings/0.10.0/${file}`, 'utf8');
const suspendDataIn = (file: string): string => JSON.parse(textOf(file)).suspend_data;

afterEach(() => vi.unstubAllGlobals());

/** Open edX returns no score, so all points come from the saved state. */
function launch(assignmentFile: string, suspendData: string): Reporter {
  const course = new OpenEdx();
  course.stored['cmi.suspend_data'] = suspendData;
  return new Reporter(new Platform(course.launch()), parseAssignment(textOf(assignmentFile)));
}

it.each([
  ['assignment.html', false],
  ['scorm.html', true],
])('%s carries its assignment', (file, isScorm) => {
  const contents = contentsOf(textOf(file));
  expect(contents).toMatchObject({ kind: 'assignment', isScorm });
  expect(parseAssignment(contents.text)).toEqual(parseAssignment(textOf('assignment.json')));
});

it('unfinished homework keeps its student, work and points, and still has to be handed in', () => {
  const { student, storedWork } = launch('assignment.json', suspendDataIn('scorm-homework.json'));
  expect(student).toEqual({ name: 'Student A', studentId: '1001' });
  expect(parseOwnHandIn(must(storedWork)).works.map(isSolved)).toEqual([false, true]);
  expect(usePlatform.getState()).toMatchObject({ score: 25, stage: 'due', warning: '' });
});

it('points that only the browser has still count', () => {
  const entries = JSON.parse(textOf('scorm-browser.json'));
  vi.stubGlobal('localStorage', { getItem: (key: string) => entries[`A@${key}`], setItem: vi.fn() });
  launch('assignment.json', '');
  expect(usePlatform.getState()).toMatchObject({ score: 25, stage: 'due' });
});

it('an exam in progress keeps its deadline, flag and commands', () => {
  const { storedWork } = launch('exam-assignment.json', suspendDataIn('scorm-exam.json'));
  const { deadline, answers } = parseAttempt(must(storedWork));
  expect([deadline, answers[0]?.isFlagged]).toEqual([JSON.parse(must(storedWork)).deadline, true]);
  expect(JSON.stringify(answers[0]?.saved?.work.recording.inputs)).toContain('create configmap started');
});
