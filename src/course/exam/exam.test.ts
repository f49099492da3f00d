import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { must } from '../../lib/assert.ts';
import { FILES } from '../check/lessons.testing.ts';
import { lessonName } from '../header.ts';
import { DOMAINS, EXAM_NAMES } from './curricula.ts';
import { drawTasks, examScore, shareOf } from './draw.ts';
import { parseTask } from './parse-task.ts';
import { TASK_TEXTS } from './tasks.testing.ts';

const tasks = new Map([...TASK_TEXTS].map(([name, text]) => [name, must(parseTask(text).task)]));

describe('the task files', () => {
  it.each([...tasks])('%s has variants and recommends an existing lesson', (_, { lesson, revisit }) => {
    expect(lesson.vary.some(({ values }) => new Set(values).size > 1)).toBe(true);
    expect(FILES.map(lessonName)).toContain(revisit);
  });

  it('show how to find the fault if they ask for a repair', () => {
    const repairs = [...tasks].filter(([, { statement }]) =>
      /Repair|can't (?:start|reach)|rejects it|took down|gave up|has no Pods|Fix any/.test(statement),
    );
    expect(repairs.length).toBeGreaterThanOrEqual(12);
    expect(repairs.filter(([, { diagnosis }]) => diagnosis === undefined).map(([name]) => name)).toEqual([]);
  });

  it('are counted correctly in the manual', () => {
    const [ckad, cka] = EXAM_NAMES.map((exam) => [...tasks.values()].filter(({ domains }) => domains[exam]).length);
    expect(readFileSync('docs/exam.md', 'utf8')).toContain(`${ckad} CKAD or ${cka} CKA tasks`);
  });

  it.each([
    ['cka/architecture', 'ckad/design', 'one domain for each exam'],
    ['settle:', 'sleep:', 'valid keys'],
    ['- [3]', '- 3', '"- [POINTS] TEXT"'],
    ['- [3]', '- [keep]', 'partial credit'],
    ['wrong 2', 'wrong', 'less than full points'],
    ['```do', '```sh', 'two "do" blocks'],
    ['A new tool', '{{tool}}', 'has no value'],
  ])('are rejected if "%s" becomes "%s"', (before, after, message) => {
    const { task, mistakes } = parseTask(must(TASK_TEXTS.get('read-only-account')).replace(before, after));
    expect(task).toBeUndefined();
    expect(mistakes.map((mistake) => mistake.message).join('\n')).toContain(message);
  });
});

describe.each(EXAM_NAMES)('drawing a %s exam', (exam) => {
  it.each([5, 16])('divides %i tasks by weight', (count) => {
    const names = drawTasks(tasks, exam, 7, count);
    expect(new Set(names).size).toBe(count);
    for (const { id, weight } of DOMAINS[exam]) {
      const drawn = names.filter((name) => tasks.get(name)?.domains[exam]?.id === id);
      expect(Math.abs(drawn.length - (count * weight) / 100)).toBeLessThan(1);
    }
  });

  it('depends only on the seed, and can choose every task', () => {
    expect(drawTasks(new Map([...tasks].reverse()), exam, 7)).toEqual(drawTasks(tasks, exam, 7));
    const seen = new Set(Array.from({ length: 20 }, (_, seed) => drawTasks(tasks, exam, seed)).flat());
    expect(seen).toEqual(new Set([...tasks.keys()].filter((name) => tasks.get(name)?.domains[exam])));
  });
});

it('draws Kustomize and a CRD in every CKA exam, and its tasks share the whole score', () => {
  for (let seed = 0; seed < 50; seed++)
    expect(drawTasks(tasks, 'cka', seed)).toEqual(expect.arrayContaining(['custom-objects', 'kustomize-overlay']));
  const names = drawTasks(tasks, 'cka', 7);
  const shares = names.map((_, index) =>
    shareOf(
      'cka',
      names.map((name) => must(tasks.get(name))),
      index,
    ),
  );
  expect(shares[names.indexOf('custom-objects')]).toBe(25 / 4);
  expect(shares.reduce((sum, share) => sum + share)).toBeCloseTo(100);
});

it('weights the domains that have tasks, and counts tasks equally within them', () => {
  const [storage, troubleshooting] = [must(DOMAINS.cka[0]), must(DOMAINS.cka[3])];
  const { percent, domains } = examScore('cka', [
    { domains: { cka: storage }, points: 4, maxPoints: 4 },
    { domains: { cka: troubleshooting }, points: 0, maxPoints: 8 },
    { domains: { cka: troubleshooting }, points: 1, maxPoints: 2 },
  ]);
  expect(domains.map((score) => score.percent)).toEqual([100, 25]);
  expect(percent).toBe((10 * 100 + 30 * 25) / 40);
});
