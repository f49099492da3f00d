import { describe, expect, it } from 'vitest';
import { runDrill, type DrillJob, type DrillJobResult } from './drill.ts';
import type { FailurePlan } from './job-data.ts';
import { FAILURE_NAMES, type DrillProgress, type FailureName } from './result.ts';
import { runJob } from './job.ts';
import { shopFiles } from './shop.testing.ts';

const head = { name: 'shop', setting: '', assumptions: [] };
const settings = { workers: 6, zones: 3, skip: [] };
const application = { ...head, files: {}, objects: [], applied: [], standIns: [], workloads: [], settings };
const plans = {
  ...Object.fromEntries(FAILURE_NAMES.map((name) => [name, [{}]])),
  machine: [{}, { label: 'a' }, { label: 'b' }],
  zone: [{}, { busy: [] }],
  rush: 'No costs.',
} as unknown as Record<FailureName, FailurePlan>;

/** An entry fails in the run whose label is its name. */
async function run({ target }: DrillJob): Promise<DrillJobResult> {
  if (target?.busy) return { head: { ...head, obstacle: { reason: 'No start.' } } };
  const common = { outcome: target?.label ?? '', harm: 0, findings: [] };
  const entries = ['a', 'b', 'c'].map((name) => ({ ...common, name, survived: name !== target?.label }));
  return { head, planned: { application, plans }, verdict: { ...common, entries, survived: !target?.label } };
}

it('drills a rollout in a simulated cluster, and fails only the Deployment without a preStop hook', async () => {
  const files = { ...shopFiles(), ...shopFiles({ name: 'abrupt', container: { lifecycle: undefined } }) };
  const { failures } = await runDrill({ files, only: ['rollout'] }, runJob);
  const verdicts = failures[0]?.entries.map(({ name, survived }) => [name.split(/[/:]/)[1], survived]);
  expect(Object.fromEntries(verdicts ?? [])).toEqual({ shop: true, abrupt: false });
});

describe('the runs of a drill', () => {
  it('reports the worst run of each failure and of each entry', async () => {
    const { failures } = await runDrill({ files: {}, only: ['rush', 'zone', 'machine'] }, run);
    expect(failures).toMatchObject([
      {
        name: 'machine',
        survived: false,
        outcome: 'a',
        entries: [{ outcome: 'a' }, { outcome: 'b' }, { survived: true }],
      },
      { name: 'zone', survived: null, outcome: 'No start.' },
      { name: 'rush', survived: null, outcome: 'No costs.' },
    ]);
  });

  it('gives the same result if the jobs end in reverse order, and counts them', async () => {
    const waiting: (() => void)[] = [];
    const reversed = async (job: DrillJob) => {
      setTimeout(() => waiting.pop()?.());
      await new Promise<void>((start) => waiting.push(start));
      return run(job);
    };
    const progress: DrillProgress[] = [];
    const result = await runDrill({ files: {} }, reversed, (one) => progress.push(one));
    expect(result).toEqual(await runDrill({ files: {} }, run));
    expect(progress.at(-1)).toEqual({ result, finishedRuns: 10, runs: 10 });
  });

  it('hands out no further job after an obstacle or a rejection', async () => {
    let jobs = 0;
    const obstacle = { reason: 'No start.' };
    const result = await runDrill({ files: {} }, async () => (jobs++, { head: { ...head, obstacle } }));
    await expect(runDrill({ files: {} }, () => (jobs++, Promise.reject(new Error('cancelled'))))).rejects.toThrow(
      'cancelled',
    );
    expect([result, jobs]).toEqual([{ ...head, obstacle, failures: [] }, 4]);
  });

  it.each([
    [{ only: ['flood' as FailureName] }, 'There is no failure "flood"'],
    [{ only: [] }, 'names no failure'],
    [{ seed: -1 }, 'whole number, not -1'],
  ])('names the mistake in %j', async (options, text) => {
    expect((await runDrill({ files: {}, ...options }, run)).obstacle?.reason).toContain(text);
  });
});
