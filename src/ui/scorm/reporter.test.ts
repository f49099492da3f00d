import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Attempt } from '../exam/attempt.ts';
import { usePlatform } from '../homework/platform-status.tsx';
import { inputs } from '../session/inputs.ts';
import { mergedAttempt } from './merged-attempt.ts';
import { Platform } from './platform.ts';
import { Reporter } from './reporter.ts';

const ASSIGNMENT = { title: 'Week 1', items: [{ name: 'first-pod' }, { name: 'jobs' }] };
const SCORE = 'cmi.core.score.raw';

let server: Record<string, string>;
let connection: 'up' | 'silent' | 'logged out';

function newComputer() {
  const entries = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: entries.get.bind(entries), setItem: entries.set.bind(entries) });
  vi.stubGlobal('navigator', { onLine: true });
}

beforeEach(() => {
  server = { 'cmi.core.student_id': 'a', 'cmi.core.student_name': 'A, Student' };
  connection = 'up';
  newComputer();
});
afterEach(() => vi.unstubAllGlobals());

/** Like Moodle, it stores the score as a number, sends a changed value only once, and reports success when the server doesn't respond. */
function launch() {
  const values = { ...server };
  let changed: Record<string, string> = {};
  const platform = new Platform({
    LMSInitialize: () => 'true',
    LMSFinish: () => 'true',
    LMSGetValue: (name) => values[name],
    LMSSetValue(name, text) {
      const value = name === SCORE ? String(Number(text)) : text;
      if (value.length > 4_096) return 'false';
      if (values[name] !== value) changed[name] = values[name] = value;
      return 'true';
    },
    LMSCommit() {
      if (connection === 'up') Object.assign(server, changed);
      changed = {};
      return String(connection !== 'logged out');
    },
  });
  const reporter = new Reporter(platform, ASSIGNMENT);
  const earn = (earned: number[], work = 'work') =>
    reporter.update({ ...reporter.student, earned, isComplete: false, texts: () => [work] });
  return { reporter, earn };
}

it('gives no grade for opening the activity, and never lowers one', () => {
  launch().earn([0, 0]);
  expect(server[SCORE]).toBeUndefined();
  expect(server['cmi.core.lesson_status']).toBe('incomplete');
  server[SCORE] = '80';
  const { earn, reporter } = launch();
  earn([10, 0]);
  reporter.sendScore();
  expect(Number(server[SCORE])).toBe(80);
});

it('repeats a score that was lost silently, but not forever', () => {
  const { earn, reporter } = launch();
  connection = 'silent';
  earn([10, 0]);
  connection = 'up';
  reporter.flush();
  expect(Number(server[SCORE])).toBe(50);
  reporter.flush();
  server[SCORE] = '100';
  earn([10, 0], 'more work');
  reporter.flush();
  expect(server[SCORE]).toBe('100');
});

it('repeats a new score after a long silent outage, while the student keeps working', () => {
  const { earn, reporter } = launch();
  connection = 'silent';
  earn([10, 0]);
  for (let i = 0; i < 10; i++) reporter.flush();
  connection = 'up';
  reporter.noteActivity();
  reporter.flush();
  expect(Number(server[SCORE])).toBe(50);
});

it('waits for the network, however long it is down', () => {
  const { earn, reporter } = launch();
  connection = 'silent';
  vi.stubGlobal('navigator', { onLine: false });
  earn([10, 0]);
  for (let i = 0; i < 10; i++) reporter.flush();
  expect(usePlatform.getState().warning).toContain('offline');
  connection = 'up';
  vi.stubGlobal('navigator', { onLine: true });
  reporter.flush();
  expect([Number(server[SCORE]), usePlatform.getState().warning]).toEqual([50, '']);
});

it('reaches a local platform while the browser calls itself offline', () => {
  vi.stubGlobal('navigator', { onLine: false });
  launch().earn([10, 0]);
  expect(Number(server[SCORE])).toBe(50);
});

it('sends a score from a logged-out visit at the next launch', () => {
  connection = 'logged out';
  launch().earn([10, 0]);
  connection = 'up';
  launch().earn([0, 0]);
  expect(Number(server[SCORE])).toBe(50);
});

it("says when work doesn't fit, and still adds up the points from two computers", () => {
  launch().earn([10, 0], randomBytes(5_000).toString('hex'));
  expect(usePlatform.getState().warning).toContain('continue in this browser');
  newComputer();
  launch().earn([0, 10]);
  expect(usePlatform.getState().warning).toContain('only on the computer where you did it');
  expect([Number(server[SCORE]), server['cmi.core.lesson_status']]).toEqual([100, 'completed']);
});

it('reads kubarium-scorm/1 under the name that the student began with, and reports a truncated copy', () => {
  const data = readFileSync(new URL('fixtures/suspend-data-1.txt', import.meta.url), 'utf8');
  Object.assign(server, { 'cmi.suspend_data': data, 'cmi.core.student_name': 'Renamed, Student' });
  const { reporter } = launch();
  expect([reporter.student.name, reporter.storedWork, usePlatform.getState().score]).toEqual(['Student A', 'work', 50]);
  expect(reporter.isOwn({ name: 'Student B' })).toBe(false);
  server['cmi.suspend_data'] = data.slice(0, 40);
  launch();
  expect(usePlatform.getState().warning).toContain("can't be read");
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
});
