import { describe, expect, it } from 'vitest';
import { withAccepted } from './accept.ts';
import type { AcceptEntry } from './application/application.ts';
import { readApplication } from './application/read.ts';
import { runDrill, type DrillJob, type DrillJobResult } from './drill.ts';
import type { FailurePlan } from './job-data.ts';
import { FAILURE_NAMES, type DrillProgress, type DrillResult, type FailureName } from './result.ts';
import { runJob } from './job.ts';
import { workloadRows } from './rows.ts';
import { shopFiles, withWorkers } from './shop.testing.ts';
import { allCells, drillStatus } from './status.ts';

const application = await readApplication({ files: { ...shopFiles({ name: 'a' }), ...shopFiles({ name: 'b' }) } });
const head = {
  name: 'shop',
  setting: '',
  assumptions: [],
  workloads: workloadRows(application),
  warnings: [],
  unjudged: [],
  unusedAccepts: [],
};
const statuses = (result: DrillResult) =>
  allCells(result).map(({ failure, workload, status }) => `${failure} ${workload} ${status}`);
const plans = {
  ...Object.fromEntries(FAILURE_NAMES.map((name) => [name, [{}]])),
  machine: [{}, { label: 'a' }, { label: 'b' }],
  zone: [{}, { busy: [], covers: [1] }],
  rush: 'No costs.',
} as unknown as Record<FailureName, FailurePlan>;

/** An entry fails in the run whose label is its name. */
async function run({ target }: DrillJob): Promise<DrillJobResult> {
  if (target?.busy) return { head: { ...head, obstacle: { reason: 'No start.' } } };
  const common = { outcome: target?.label ?? '', severity: 0, findings: [] };
  const entries = ['a', 'b', 'c'].map((name) => ({ ...common, name, survived: name !== target?.label }));
  const cells = entries.map((entry, workload) => ({ ...entry, workload, seconds: 1 }));
  return {
    head,
    planned: { application, plans, untested: [] },
    verdict: { ...common, entries, cells, survived: !target?.label },
  };
}

it('drills a rollout in a simulated cluster, and fails only the Deployment without a preStop hook', async () => {
  const spec = { replicas: 2 };
  const abrupt = shopFiles({ name: 'abrupt', spec, container: { lifecycle: undefined } });
  const files = { ...shopFiles({ spec }), ...abrupt, ...withWorkers(2) };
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

  it('tells a lost run from a failure that does not apply, and neither passes', async () => {
    const result = await runDrill({ files: {}, only: ['rush', 'zone'] }, run);
    expect(statuses(result)).toEqual([
      'zone a passed',
      'zone b not-judged',
      'rush a not-applicable',
      'rush b not-applicable',
    ]);
    expect(drillStatus(result)).toBe('not-judged');
    expect(drillStatus(await runDrill({ files: {}, only: ['rush'] }, run))).toBe('not-judged');
    expect(drillStatus(await runDrill({ files: {}, only: ['rush', 'drain'] }, run))).toBe('passed');
  });

  it('loses only the cells of runs that throw, even if they were to plan the drill', async () => {
    const flaky = (job: DrillJob) => (job.failure === 'drain' ? run(job) : Promise.reject(new Error('out of memory')));
    const { failures } = await runDrill({ files: {}, only: ['crash', 'rollout', 'drain'] }, flaky);
    const lost = { status: 'not-judged', outcome: 'The run did not finish: out of memory' };
    expect(failures.map(({ cells }) => cells[0])).toMatchObject([{ status: 'passed' }, lost, lost]);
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

  it('hands out no further job after an obstacle or a cancellation', async () => {
    let jobs = 0;
    const obstacle = { reason: 'No start.' };
    const result = await runDrill({ files: {} }, async () => (jobs++, { head: { ...head, obstacle } }));
    await expect(
      runDrill({ files: {} }, () => (jobs++, Promise.reject(new Error('cancelled'))), undefined, AbortSignal.abort()),
    ).rejects.toThrow('cancelled');
    expect([result, jobs]).toEqual([{ ...head, obstacle, failures: [] }, 4]);
  });

  it.each([
    [{ only: ['flood' as FailureName] }, 'Unknown failure "flood"'],
    [{ only: [] }, 'must list at least one failure'],
    [{ seed: -1 }, 'whole number, not -1'],
  ])('names the mistake in %j', async (options, text) => {
    expect((await runDrill({ files: {}, ...options }, run)).obstacle?.reason).toContain(text);
  });
});

describe('accept', async () => {
  const place = { file: 'drill.yaml', line: 3 };
  const result: DrillResult = {
    ...(await runDrill({ files: {}, only: ['drain', 'machine'] }, run)),
    warnings: [{ ...place, id: 'grace', object: 'Deployment a', text: '' }],
    unjudged: ['HelmRelease team/cart', 'k8s/db.yaml.tpl'].map((object) => ({ ...place, object, text: '' })),
  };
  const accepting = (...entries: object[]) =>
    withAccepted(result, {
      skip: [],
      accept: entries.map((entry) => ({ ...place, reason: 'known', ...entry }) as AcceptEntry),
    });
  const cells = ['a', 'deployment/default/b'].map((workload) => ({ workload, failures: ['machine'] }));
  const objects = [{ unjudged: 'HelmRelease/cart' }, { unjudged: 'db.yaml.tpl' }];

  it('passes only when everything open is accepted', () => {
    expect(statuses(accepting(...cells.slice(1))).slice(2)).toEqual(['machine a failed', 'machine b accepted']);
    expect(drillStatus(accepting(...cells, ...objects.slice(1)))).toBe('not-judged');
    expect(drillStatus(accepting(...cells, ...objects))).toBe('passed');
    expect(drillStatus(accepting(...cells, ...objects, { warning: 'grace', object: 'b' }), true)).toBe('failed');
    expect(drillStatus(accepting(...cells, ...objects, { warning: 'grace', object: 'a' }), true)).toBe('passed');
  });

  it('reports entries that are not needed, but not those for failures that did not run', () => {
    const { unusedAccepts } = accepting(
      { workload: 'a', failures: ['drain', 'machine', 'zone'] },
      { workload: 'team/a', failures: ['machine'] },
      { warning: 'worker-downtime' },
      { warning: 'netpol' },
      { unjudged: 'art' },
    );
    expect(unusedAccepts.map(({ text }) => text)).toEqual([
      'a no longer fails drain.',
      'There is no workload named team/a.',
      'There is no netpol warning.',
      'Nothing named art was left unjudged.',
    ]);
  });
});
