import { expect, test } from 'vitest';
import { planOf, runPlan } from './random-run.ts';

test('a run with faults on applications hits their traffic, recovers and repeats its hash @sweep', async () => {
  const plan = planOf(89006, 4, 'apps');
  const report = await runPlan(plan);
  expect(report.violations).toEqual([]);
  expect(report.faultHits).toBeGreaterThan(100);
  expect((await runPlan(plan)).hash).toBe(report.hash);
}, 300_000);
