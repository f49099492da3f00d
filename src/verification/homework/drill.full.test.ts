import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { topologyJson } from '../../cluster/topology.ts';
import { checkLesson } from '../../course/check/check.ts';
import { LessonRun } from '../../course/check/lesson-run.ts';
import { seedOf } from '../../course/homework/assignment.ts';
import { lessonHash, parseHandIn } from '../../course/homework/hand-in.ts';
import { gradeWork } from '../../course/homework/replay.ts';
import { parseLesson } from '../../course/parse.ts';
import { must } from '../../lib/assert.ts';
import { BUILD } from '../../sim/build.ts';

const read = (path: string) => readFileSync(new URL(`../../course/${path}`, import.meta.url), 'utf8');
const text = read('fixtures/drill-goal.md');
const lesson = must(parseLesson(text).lesson);
const { assignment, name: student } = parseHandIn(read('homework/fixtures/hand-in-1.json'));
const HALF = 'kubectl scale deployment shop --replicas=2';

it.each([
  ['the solution', 'alone', 'kubectl scale deployment shop api --replicas=2'],
  ['a deleted tier @sweep', 'unsolved', `${HALF}; kubectl delete deployment,service api`],
  ['a tier without pods @sweep', 'unsolved', `${HALF}; kubectl delete deployment api`],
  ['an own drill file @sweep', 'unsolved', "echo '{format: kubarium-drill/1, skip: [crash]}' > drill.yaml"],
])('the grader drills %s and ignores the stored verdict', async (_, kind, line) => {
  const seed = seedOf(assignment, 0, student, lesson);
  const run = new LessonRun(lesson, seed);
  await run.prepare();
  await run.cluster.type(`${line}; sleep 1`);
  const { kernel, topology, now: until } = run.cluster;
  const recording = {
    ...({ format: 'kubarium/2', build: BUILD, seed, until, hash: '', epoch: kernel.world.epoch } as const),
    ...{ topology: topologyJson(topology), inputs: kernel.inputs, choices: kernel.choices.all() },
  };
  const place = { steps: 1, stepsDone: 1, verdicts: [{ of: run.judge.drill?.hash, failures: { crash: true } }] };
  const work = { lessonHash: lessonHash(text), recording, guesses: [], hints: {}, shown: [], place };
  expect(await gradeWork({ assignment, index: 0, student, text, work })).toMatchObject({ kind });
});

it.each([
  ['survive crash', 'survive control-plane', /"until" is true before the learner acts/],
  ['{workers: 2}', '{workers: 0}', /the solution fails the drill: drill.yaml:2: machines.workers/],
  ['survive crash', 'survive fire', /one or more of: drain/],
  ['The other copy answers.', '## Later\n\nWait.\n\n```until\nrun 1s\n```', /only the last "until"/],
])('the checker refuses a lesson in which %j becomes %j @sweep', async (before, after, message) => {
  const { mistakes } = await checkLesson(text.replace(before, after));
  expect(mistakes.map((one) => one.message)).toEqual([expect.stringMatching(message)]);
});
