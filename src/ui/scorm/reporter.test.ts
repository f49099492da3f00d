import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Attempt } from '../exam/attempt.ts';
import { usePlatform } from '../homework/platform-status.tsx';
import { inputs } from '../session/inputs.ts';
import { mergedAttempt } from './merged-attempt.ts';
import { Platform } from './platform.ts';
import { Chamilo, Moodle, OpenEdx, SCORE, STATUS, WholeModel, type Course } from './platforms.testing.ts';
import { Reporter } from './reporter.ts';

const ASSIGNMENT = { title: 'Week 1', items: [{ name: 'first-pod' }, { name: 'jobs' }] };
const MINUTE = 60_000;

let moodle: Moodle;
let server: Record<string, string>;

function newComputer() {
  const entries = new Map<string, string>();
  const storage = { getItem: entries.get.bind(entries), setItem: entries.set.bind(entries) };
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('navigator', { onLine: true });
  return () => vi.stubGlobal('localStorage', storage);
}

beforeEach(() => {
  vi.useFakeTimers();
  moodle = new Moodle();
  server = moodle.stored;
  newComputer();
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const shown = () => usePlatform.getState();
const result = ({ stored }: Course = moodle) => [Number(stored[SCORE]), stored[STATUS]];

function launch(course: Course = moodle, api = course.launch()) {
  const reporter = new Reporter(new Platform(api), ASSIGNMENT);
  const earn = (earned: number[], work = 'work', isComplete = false) =>
    reporter.update({ ...reporter.student, earned, isComplete, texts: () => [work] });
  /** Runs the page's timer. */
  const wait = (minutes: number, isActive = false) => {
    for (let i = 0; i < 2 * minutes; i++) {
      if (isActive) reporter.noteActivity();
      reporter.flush();
      vi.advanceTimersByTime(MINUTE / 2);
    }
  };
  const leave = () => {
    reporter.saveWork();
    reporter.close();
  };
  return { reporter, earn, wait, leave };
}

it('gives no grade for opening the activity, and never lowers one', () => {
  launch().earn([0, 0]);
  expect([server[SCORE], server[STATUS], shown().stage]).toEqual([undefined, 'incomplete', 'empty']);
  server[SCORE] = '80';
  const { earn, reporter } = launch();
  earn([10, 0]);
  reporter.handIn();
  expect(result()).toEqual([80, 'completed']);
  server[SCORE] = '90';
  reporter.sendResult();
  vi.runAllTimers();
  expect(result()).toEqual([90, 'completed']);
});

it('repeats a score that was lost silently, but not forever', () => {
  const { earn, reporter } = launch();
  moodle.connection = 'silent';
  earn([10, 0]);
  moodle.connection = 'up';
  reporter.flush();
  expect(Number(server[SCORE])).toBe(50);
  reporter.flush();
  server[SCORE] = '100';
  earn([10, 0], 'more work');
  reporter.flush();
  expect(server[SCORE]).toBe('100');
});

it('repeats a new result after a long silent outage, while the student keeps working', () => {
  const { earn, wait } = launch();
  earn([0, 0]);
  moodle.connection = 'silent';
  earn([10, 10]);
  wait(10, true);
  moodle.connection = 'up';
  wait(0.5, true);
  expect(Number(server[SCORE])).toBe(100);
  wait(10, true);
  expect(result()).toEqual([100, 'completed']);
});

it.each([
  ['finishes', [10, 5], true, 75],
  ['hands in', [10, 0], false, 50],
])('completes the activity of a student who %s offline', (_, earned, isComplete, score) => {
  const { earn, reporter, wait } = launch();
  earn([0, 0]);
  moodle.connection = 'silent';
  vi.stubGlobal('navigator', { onLine: false });
  earn(earned, 'work', isComplete);
  if (!isComplete) reporter.handIn();
  wait(10, true);
  reporter.endSession();
  expect([shown().stage, shown().warning]).toEqual(['unsent', expect.stringContaining('offline')]);
  moodle.connection = 'up';
  vi.stubGlobal('navigator', { onLine: true });
  wait(0.5);
  expect([...result(), shown().stage, shown().warning]).toEqual([score, 'completed', 'sent', '']);
});

it('completes the activity with Send again, even if the student leaves at once', () => {
  const { earn, reporter, wait, leave } = launch();
  earn([0, 0]);
  moodle.connection = 'silent';
  earn([10, 10]);
  wait(10);
  moodle.connection = 'up';
  reporter.sendResult();
  leave();
  expect(result()).toEqual([100, 'completed']);
});

it('stays completed when commits that were sent together arrive in reverse', () => {
  const { earn, reporter } = launch();
  earn([10, 10]);
  for (let i = 0; i < 4; i++) {
    moodle.reverse(() => reporter.flush());
    moodle.reverse(() => vi.runAllTimers());
    expect(server[STATUS]).toBe('completed');
  }
});

it('reaches a local platform while the browser calls itself offline', () => {
  vi.stubGlobal('navigator', { onLine: false });
  launch().earn([10, 0]);
  expect(Number(server[SCORE])).toBe(50);
});

it('sends a score and a hand-in from a logged-out visit at the next launch', () => {
  const { earn, reporter } = launch();
  earn([0, 0]);
  moodle.connection = 'logged out';
  earn([10, 0]);
  reporter.handIn();
  moodle.connection = 'up';
  launch().earn([0, 0]);
  expect(result()).toEqual([50, 'completed']);
});

it('completes an activity that an earlier visit left at 100% and incomplete', () => {
  Object.assign(server, { [SCORE]: '100', [STATUS]: 'incomplete' });
  launch().earn([0, 0]);
  expect(result()).toEqual([100, 'completed']);
});

describe.each([
  ['Moodle', Moodle],
  ['Open edX', OpenEdx],
])('unfinished homework in %s', (_, Kind) => {
  const neverFell = ({ grades }: Course) => expect(grades).toEqual(grades.toSorted((a, b) => a - b));

  it('is handed in, and asks for it again after more points, on any computer', () => {
    const course = new Kind();
    const first = launch(course);
    first.earn([5, 0]);
    expect([shown().stage, course.stored[STATUS]]).toEqual(['due', 'incomplete']);
    first.reporter.handIn();
    expect([shown().stage, course.grades.at(-1)]).toEqual(['sent', 25]);
    first.earn([5, 5]);
    expect(shown()).toMatchObject({ stage: 'outdated', score: 50, handedIn: 25 });
    first.leave();
    newComputer();
    const second = launch(course);
    second.earn([0, 0]);
    expect(shown()).toMatchObject({ stage: 'outdated', score: 50, handedIn: 25 });
    second.earn([10, 1]);
    second.reporter.handIn();
    second.wait(2);
    expect([shown().stage, course.grades.at(-1), course.stored[STATUS]]).toEqual(['sent', 75, 'completed']);
    neverFell(course);
  });

  it('keeps its grade when the stored work is damaged', () => {
    const course = new Kind();
    launch(course).earn([10, 5], 'work', true);
    course.stored['cmi.suspend_data'] = 'damaged';
    newComputer();
    const { earn, reporter, wait } = launch(course);
    earn([5, 0]);
    reporter.handIn();
    wait(2);
    expect(course.grades.at(-1)).toBe(75);
    neverFell(course);
  });
});

describe.each([
  ['Moodle', Moodle],
  ['Open edX', OpenEdx],
  ['a platform that stores every value', WholeModel],
])('a tab that was left open in %s', (_, Kind) => {
  it.each(['running', 'asleep', 'offline'])('writes nothing after it was %s, and merges when reopened', (state) => {
    const course = new Kind();
    const goBack = newComputer();
    const left = launch(course);
    if (state === 'offline') vi.stubGlobal('navigator', { onLine: false });
    left.earn([5, 0], 'old work');
    if (state === 'asleep') vi.advanceTimersByTime(6 * MINUTE);
    else left.wait(6);
    newComputer();
    const other = launch(course);
    other.earn([5, 10], 'new work');
    other.reporter.handIn();
    other.wait(2);
    other.leave();
    const stored = { ...course.stored };

    goBack();
    left.reporter.noteActivity();
    expect(shown()).toMatchObject({ stage: 'stale', warning: expect.stringContaining('Reopen the activity') });
    left.earn([8, 0], 'more work');
    left.reporter.handIn();
    left.reporter.sendResult();
    left.wait(2, true);
    left.reporter.endSession();
    left.leave();
    expect(course.stored).toEqual(stored);

    const reopened = launch(course);
    reopened.earn([0, 0]);
    expect([reopened.reporter.storedWork, course.grades.at(-1), shown().warning]).toEqual(['new work', 90, '']);
    expect(course.grades).toEqual(course.grades.toSorted((a, b) => a - b));
  });

  it("doesn't keep saving its running cluster over the work from another computer", () => {
    const course = new Kind();
    const left = launch(course);
    left.earn([0, 0], 'old work');
    left.wait(2);
    newComputer();
    launch(course).earn([0, 0], 'new work');
    left.earn([0, 0], 'old work, a minute later');
    left.wait(1);
    expect(launch(course).reporter.storedWork).toBe('new work');
  });
});

it("keeps a new attempt's points, but leaves handing it in to the student", () => {
  const { earn, reporter } = launch();
  earn([10, 0]);
  reporter.handIn();
  const attempt = new Moodle();
  launch(attempt).earn([0, 0]);
  expect([...result(attempt), shown().stage]).toEqual([50, 'incomplete', 'due']);
});

it('leaves a passed activity passed', () => {
  Object.assign(server, { [SCORE]: '50', [STATUS]: 'passed' });
  const { earn, wait } = launch();
  earn([10, 10]);
  wait(2);
  expect(result()).toEqual([100, 'passed']);
});

it("isn't completed by Chamilo's default status, and gives Chamilo the score before it locks", () => {
  const chamilo = new Chamilo();
  for (const earned of [0, 5, 5, 10]) {
    const { earn, leave } = launch(chamilo);
    earn([earned, 0]);
    leave();
  }
  expect(result(chamilo)).toEqual([50, 'incomplete']);
  launch(chamilo).earn([10, 10]);
  expect(result(chamilo)).toEqual([100, 'completed']);
});

it('ends the session once, with its duration, and sends later points at the next launch', () => {
  const api = moodle.launch();
  const finish = vi.spyOn(api, 'LMSFinish');
  const { earn, reporter, wait, leave } = launch(moodle, api);
  earn([5, 0]);
  reporter.handIn();
  wait(61.5, true);
  reporter.endSession();
  expect([server['cmi.core.session_time'], shown().stage]).toEqual(['01:01:30', 'ended']);
  earn([10, 0]);
  wait(2);
  leave();
  expect([finish.mock.calls.length, ...result()]).toEqual([1, 25, 'completed']);
  launch().earn([10, 0]);
  expect(result()).toEqual([50, 'completed']);
});

it("says when work doesn't fit, and still adds up the points from two computers", () => {
  launch().earn([10, 0], randomBytes(5_000).toString('hex'));
  expect(shown().warning).toContain('continue in this browser');
  newComputer();
  launch().earn([0, 10]);
  expect(shown().warning).toContain('only on the computer where you did it');
  expect(result()).toEqual([100, 'completed']);
});

it("doesn't blame the size or claim a hand-in when every write is rejected", () => {
  const { earn, reporter } = launch(moodle, { ...moodle.launch(), LMSSetValue: () => 'false' });
  earn([10, 0]);
  reporter.handIn();
  expect(shown().stage).toBe('unsent');
  expect(shown().warning).toMatch(/^The course rejected [^]* submission file\.$/);
});

it('reads kubarium-scorm/1 under the name that the student began with, and reports a truncated copy', () => {
  const data = readFileSync(new URL('fixtures/suspend-data-1.txt', import.meta.url), 'utf8');
  Object.assign(server, { 'cmi.suspend_data': data, 'cmi.core.student_name': 'Renamed, Student' });
  const { reporter } = launch();
  expect([reporter.student.name, reporter.storedWork, shown().score]).toEqual(['Student A', 'work', 50]);
  expect(reporter.isOwn({ name: 'Student B' })).toBe(false);
  server['cmi.suspend_data'] = data.slice(0, 40);
  launch();
  expect(shown().warning).toContain("can't be read");
});

it("keeps each exam task's latest work, even if another computer ran the task for longer", () => {
  const answer = (epoch: number, until: number, lines: string[]) => {
    const typed = lines.map((line) => ({ at: 2, ...inputs.line(1, line) }));
    return { saved: { setupEnd: 1, work: { recording: { epoch, until, inputs: typed } } } };
  };
  const work = ['kubectl create namespace a'];
  const [first, idle, retry] = [answer(0, 50, work), answer(100, 90, []), answer(100, 5, work)];
  const attempt = (answers: object[], endedAt = {}) => ({ deadline: 9, answers, ...endedAt }) as unknown as Attempt;
  expect(mergedAttempt(attempt([first, first, first, {}]), attempt([{}, idle, retry, retry], { endedAt: 8 }))).toEqual(
    attempt([first, first, retry, retry], { endedAt: 8 }),
  );
  // Time ran out in a forgotten tab, or the student ended the exam there.
  expect(mergedAttempt(attempt([first], { endedAt: 9 }), attempt([retry])).answers).toEqual([retry]);
  expect(mergedAttempt(attempt([first], { endedAt: 8 }), attempt([retry])).answers).toEqual([first]);
});
