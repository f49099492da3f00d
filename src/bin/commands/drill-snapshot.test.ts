import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { SMALL_DUMP } from '../../drill/snapshot/cluster.testing.ts';
import type { TrialJob, TrialStatus, TrialVerdict } from '../../drill/snapshot/result.ts';
import { runTrials } from '../../drill/snapshot/trials.ts';
import { AFTERMATH_SCOPE } from '../../explain/aftermath/summary.ts';
import type { Recording } from '../../sim/session.ts';
import { drillSnapshot } from './drill-snapshot.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium snapshot '));
const DUMP = join(root, 'dump.json');
writeFileSync(DUMP, SMALL_DUMP);
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

async function command(words: readonly string[], statusOf: (job: TrialJob) => TrialStatus = () => 'passed') {
  let output = '';
  vi.spyOn(process.stdout, 'write').mockImplementationOnce((chunk, done: unknown) => {
    output = Buffer.from(chunk).toString();
    (done as () => void)();
    return true;
  });
  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const run = async (job: TrialJob): Promise<TrialVerdict> => ({
    status: statusOf(job),
    outcome: 'It <happened>.',
    details: [],
    severity: 0,
    seconds: 1,
    run: { seed: job.seed } as Recording,
  });
  const code = await drillSnapshot(['--snapshot', DUMP, ...words], (input, options) =>
    runTrials(input, run, { ...options, threads: 1, bytes: 1 }),
  );
  return { code, output, progress: errors.mock.calls.join('') };
}

it.each([
  [0, 'passed', []],
  [0, 'warning', []],
  [1, 'warning', ['--strict']],
  [1, 'failed', []],
  [2, 'not-judged', []],
] as const)('exits with code %i if one fault is %s, with %j', async (expected, status, flags) => {
  const { code } = await command(flags, ({ target }) => (target === 'east-2' ? status : 'passed'));
  expect(code).toBe(expected);
});

it('writes every report with its scope, and saves the runs that did not pass', async () => {
  const files = ['junit', 'sarif', 'report'].map((flag) => [`--${flag}`, join(root, flag)] as const);
  const words = [...files.flat(), '--save', join(root, 'runs'), '--only', 'drain', '--seed', '7'];
  const { output, progress } = await command(words, ({ target }) => (target === 'guarded' ? 'failed' : 'passed'));
  const [junit, sarif, markdown] = files.map(([, path]) => readFileSync(path, 'utf8'));
  for (const text of [output, progress, junit, sarif, markdown, (await command(['--json'])).output])
    expect(text).toContain(AFTERMATH_SCOPE);
  expect(output).toContain('The cluster fails 1 of 5 faults.');
  expect(progress).toContain('Drain guarded: failed. It <happened>.');
  expect(junit).toContain('tests="5" failures="1" errors="0"');
  expect(JSON.parse(sarif ?? '').runs[0].results).toMatchObject([{ ruleId: 'drain', level: 'error' }]);
  expect(readdirSync(join(root, 'runs'))).toEqual(['drain.guarded.kubarium.json']);
  const saved = JSON.parse(readFileSync(join(root, 'runs', 'drain.guarded.kubarium.json'), 'utf8'));
  expect(saved).toMatchObject({ seed: 7, topology: { workers: 5 } });
});

it('reports the results so far after Ctrl-C, and counts the rest as errors', async () => {
  let runs = 0;
  const { code, output } = await command(['--junit', join(root, 'partial')], () => {
    if (++runs === 3) process.listeners('SIGINT').at(-1)?.('SIGINT');
    return 'passed';
  });
  expect(code).toBe(2);
  expect(output).toContain('2 passed, 10 not tried.');
  expect(readFileSync(join(root, 'partial'), 'utf8')).toContain('tests="12" failures="0" errors="10"');
});

it('reports a file that it cannot read', async () => {
  const { code, output } = await command(['--snapshot', join(root, 'absent'), '--json']);
  expect(code).toBe(2);
  expect(JSON.parse(output)).toMatchObject({ status: 'not-judged', reason: expect.stringContaining('no such file') });
});

it.each([
  [['--fix'], "--fix is for manifests, and doesn't work with --snapshot"],
  [['-n', 'shop'], '--namespace is for manifests'],
  [['shop.yaml'], 'no manifests: got shop.yaml'],
  [['--only', 'rush'], '--only takes zone, machine, drain'],
])('rejects %j', (words, message) => expect(command(words)).rejects.toThrow(message));
