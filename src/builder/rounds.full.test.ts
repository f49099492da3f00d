import { expect, it } from 'vitest';
import { seedOf } from '../course/homework/assignment.ts';
import { lessonHash } from '../course/homework/hand-in.ts';
import { gradeWork } from '../course/homework/replay.ts';
import { startingVersion } from '../course/kubernetes-version.ts';
import { parseLesson } from '../course/parse.ts';
import { ROUND_PARTS } from '../course/round-parts.ts';
import { HEAL_ALL, missingParts, preparationOf } from '../course/rounds.ts';
import { runScript } from '../course/script.ts';
import { must } from '../lib/assert.ts';
import { BUILD } from '../sim/build.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { Builder, DEPLOY, LESSON, LESSON_TEXT, VISIT } from './hand-built.testing.ts';
import { PARTS, trayOrder } from './parts.ts';

const SEEDS = Array.from({ length: 50 }, (_, seed) => seed);

it('shuffles the tray by seed, and never into an order that works', () => {
  const orders = SEEDS.map((seed) => trayOrder(seed).map(({ name }) => name));
  expect(new Set(orders.map(String)).size).toBe(SEEDS.length);
  expect(trayOrder(7)).toEqual(trayOrder(7));
  for (const order of orders) {
    expect(new Set(order).size).toBe(PARTS.length);
    expect(order.indexOf('pod-network')).toBeLessThan(order.indexOf('kube-apiserver'));
  }
});

it('hides three different parts, chosen by the seed', () => {
  const choices = SEEDS.map((seed) => missingParts(LESSON, seed));
  for (const parts of choices) expect(new Set(parts).size).toBe(3);
  expect(new Set(choices.map(([first]) => first))).toEqual(new Set(ROUND_PARTS));
});

it.each([
  ['tray: true\n', '', 'rounds need "tray: true"'],
  ['file shop.yaml', 'file store.yaml', 'file shop.yaml'],
  ['rounds: 3', `rounds: ${ROUND_PARTS.length + 1}`, `from 0 to ${ROUND_PARTS.length}`],
])('rejects rounds that cannot be played: %j becomes %j', (from, to, message) => {
  expect(parseLesson(LESSON_TEXT.replace(from, to)).mistakes[0]?.message).toContain(message);
});

it("doesn't finish the lesson when the parts are added in tray order", async () => {
  const builder = new Builder(LESSON.seed);
  await builder.run.prepare();
  for (const { name, place } of trayOrder(LESSON.seed)) {
    await builder.attempt(builder.commandsFor(name), MINUTE);
    if (place === 'other-control-plane') await builder.attempt(builder.commandsFor(name), MINUTE);
  }
  await builder.untilGoals(1, 6 * MINUTE);
  await builder.type(DEPLOY, VISIT, 'sleep 60', 'fault power-off cp-1', 'sleep 20');
  await builder.attempt(['kubectl rollout restart deployment shop', 'sleep 60']);
  expect(builder.run.judge.results).toHaveLength(1);
  expect(builder.run.judge.results[0]?.mostGoalsMet).toBeLessThan(6);
});

it('gives each missing part a symptom of its own, and grades the rounds @sweep', async () => {
  const text = LESSON_TEXT.replace('rounds: 3', `rounds: ${ROUND_PARTS.length}`);
  const lesson = must(parseLesson(text).lesson);
  const assignment = { title: 'Week 1', items: [{ name: 'build-a-cluster', version: startingVersion(lesson) }] };
  const seed = seedOf(assignment, 0, 'student', lesson);
  const builder = new Builder(seed, lesson);
  const { run } = builder;
  await run.prepare();
  await run.runTo(run.now() + SECOND);
  for (const [index, step] of lesson.steps.entries()) {
    const missing = missingParts(lesson, seed)[index - 1];
    if (missing !== undefined) {
      await runScript([HEAL_ALL, ...preparationOf(lesson, seed, step)], run.judge, run);
      expect(ROUND_PARTS.filter(({ symptom }) => run.judge.holds(symptom, 0))).toEqual([missing]);
      expect(run.judge.results[index]?.doneAt).toBeUndefined();
    }
    await runScript(step.solution, run.judge, run);
    await builder.until(() => run.judge.results[index]?.doneAt !== undefined);
  }
  const first = ROUND_PARTS.indexOf(must(missingParts(lesson, seed)[0]));
  const guesses = [
    ['round-1', first],
    ['round-2', first],
  ] as const;
  const recording = { ...builder.recording(), build: BUILD };
  const work = { lessonHash: lessonHash(text), recording, guesses, hints: {}, shown: [] };
  expect(await gradeWork({ assignment, index: 0, student: 'student', text, work })).toMatchObject({
    kind: 'alone',
    answers: [{ isRight: true }, { isRight: false }],
  });
}, 600_000);
