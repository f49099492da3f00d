import { renderToStaticMarkup } from 'react-dom/server';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { CellStatus, DrillInput, DrillResult, FixResult } from '../../drill/result.ts';
import { must } from '../../lib/assert.ts';
import { applyFix, cancelDrill, editManifests, fixAll, undoFix } from './drill-actions.ts';
import { drillInPool } from './drill-in-pool.ts';
import { useDrill, type DrillAttempt, type DrillWork } from './drill-store.ts';
import { ResultScreen } from './result-screen.tsx';

const fixDrill = vi.hoisted(() => vi.fn());
vi.mock('../files/user-files.ts', () => ({}));
vi.mock('../session/use-run.ts', () => ({ usePage: () => undefined }));
vi.mock('./watch-run.ts', () => ({}));
vi.mock('../session/replay-pool.ts', async () => {
  const { JobPool } = await import('../../sim/placement/job-pool.ts');
  const never = new Promise<never>(() => undefined);
  const start = () => ({ api: { drill: () => never, fix: fixDrill }, failure: never, terminate: vi.fn() });
  return { replayPool: new JobPool(1, start), fixPool: new JobPool(1, start) };
});

const at = { file: 'web.yaml', line: 1 };
const input: DrillInput = { files: { 'web.yaml': 'old', 'other.yaml': 'same' }, only: ['crash'] };

function resultOf(...statuses: CellStatus[]): DrillResult {
  const common = { ...at, failure: 'crash', outcome: '', seconds: 1, severity: 0, findings: [] } as const;
  const cells = statuses.map((status, i) => ({ ...common, workload: `w${i}`, status }));
  return {
    name: 'shop',
    setting: '',
    assumptions: [],
    workloads: cells.map(({ workload: id }) => ({ ...at, id, name: id, kind: 'Deployment', namespace: 'default' })),
    failures: [{ name: 'crash', cells, survived: null, outcome: '', entries: [], proposals: [] }],
    warnings: [],
    unjudged: [],
    unusedAccepts: [],
  };
}

const failed: DrillAttempt = { input, status: 'done', result: resultOf('failed', 'failed') };
const fix: FixResult = {
  before: resultOf('failed', 'failed'),
  after: resultOf('passed', 'failed'),
  patch: '-old\n+new\n',
  files: { 'web.yaml': 'new' },
  changes: [{ workload: 'w0', title: 'two replicas', caution: 'It may be a singleton.' }],
  unfixed: (['crash', 'zone'] as const).map((failure) => ({ workload: 'w1', failure, reason: 'It has state.' })),
};

const render = (attempt: Partial<DrillAttempt>, work?: Partial<DrillWork>): string =>
  renderToStaticMarkup(<ResultScreen work={{ id: '', input, ...work }} attempt={{ ...failed, ...attempt }} />);
const verdictIn = (html: string) => /<h2[^>]*><span role="img" aria-label="([^"]+)/.exec(html)?.[1];

describe('the result screen', () => {
  it('names every status, and starts at the worst workload', () => {
    const statuses = ['passed', 'accepted', 'failed', 'not-applicable', 'not-judged'] as const;
    const html = render({ result: resultOf(...statuses) });
    statuses.forEach((status, i) => expect(html).toContain(`"w${i}, crash: ${status.replace('-', ' ')}"`));
    expect(html).toContain('Results for w2');
  });

  it.each([
    ['running', 'waiting'],
    ['stopped', 'not judged'],
  ] as const)('shows the finished cells of a %s drill, but no verdict', (status, label) => {
    const html = render({ status, input: { files: {} }, result: resultOf('passed') });
    expect(html).toContain('w0, crash: passed');
    expect(html).toContain(`w0, zone: ${label}`);
    expect(verdictIn(html)).toBeUndefined();
  });

  it('is not green with an unjudged object, and lists it before warnings and unused accepts', () => {
    const result: DrillResult = {
      ...resultOf('passed'),
      warnings: [{ ...at, id: 'grace', object: 'Deployment w0', text: 'Too short.' }],
      unusedAccepts: [{ ...at, text: 'Remove it.' }],
    };
    expect(verdictIn(render({ result }))).toBe('passed');
    const html = render({ result: { ...result, unjudged: [{ ...at, object: 'HelmRelease a', text: 'Render it.' }] } });
    expect(verdictIn(html)).toBe('not judged');
    expect(html).toMatch(/Render it.*Too short.*Remove it/);
  });

  it('offers Fix all, except in a lesson', () => {
    expect(render({})).toContain('Fix all');
    expect(render({}, { isFromLesson: true })).not.toContain('Fix all');
  });

  it('shows what a patch achieves, risks and leaves', () => {
    expect(render({ fix })).toMatch(
      /Before: 2 failed.*After: 1 failed, 1 passed.*singleton.*w1 \(crash, zone\): It has state.*\+new/s,
    );
  });
});

describe('Fix all', () => {
  const work = (): DrillWork => must(useDrill.getState().work);
  beforeEach(() => {
    useDrill.setState({ work: { id: 'first', input, attempt: failed } });
    fixDrill.mockResolvedValue(fix);
  });

  it('changes the files only when asked, stores them separately, and can undo it', async () => {
    await fixAll();
    expect(work().input).toBe(input);
    applyFix();
    expect(work().input.files).toEqual({ 'web.yaml': 'new', 'other.yaml': 'same' });
    expect(work().id).not.toBe('first');
    undoFix();
    expect(work()).toMatchObject({ input, attempt: failed });
  });

  it.each([false, true])('never overwrites later edits (applied: %s)', async (isApplied) => {
    await fixAll();
    if (isApplied) applyFix();
    editManifests(() => ({ 'web.yaml': 'mine' }));
    applyFix();
    undoFix();
    expect(work().input.files).toEqual({ 'web.yaml': 'mine' });
  });

  it('keeps the result when it is cancelled or throws', async () => {
    const cancelled = fixAll();
    cancelDrill();
    await cancelled;
    fixDrill.mockRejectedValue(new Error('No memory.'));
    await fixAll();
    expect(work().attempt).toBe(failed);
    expect(useDrill.getState()).toMatchObject({ fixing: undefined, problem: 'Fix all has stopped. No memory.' });
  });
});

it('gives up on a run that hangs', async ({ onTestFinished }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const result = drillInPool(input, new AbortController().signal);
  await vi.runAllTimersAsync();
  expect(JSON.stringify(await result)).toContain('more than 600 seconds');
});
