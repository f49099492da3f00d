import { expect, it, vi } from 'vitest';
import { productionList } from '../../snapshot/example/production.ts';
import { readSnapshot } from '../../snapshot/read.ts';
import { DUMP_WITHOUT_BUDGETS, SMALL_DUMP } from './cluster.testing.ts';
import { trialsText } from './reports.ts';
import { trialsStatus, withoutRun, type TrialJob, type TrialVerdict } from './result.ts';
import { runTrials } from './trials.ts';
import { trialName, trialsTitle } from './words.ts';

const PASSED: TrialVerdict = { ...withoutRun('untried', 'Fine.'), status: 'passed' };
const ONE_THREAD = { threads: 1, bytes: Infinity };
const inputOf = async (dump: string) => ({ name: 'dump.json', topology: await readSnapshot({ 'dump.json': dump }) });
const passing = () => vi.fn(async (_job: TrialJob) => PASSED);

it("tries the example's weaknesses before its harmless faults", async () => {
  const run = passing();
  const result = await runTrials(await inputOf(JSON.stringify(productionList())), run, ONE_THREAD);
  const order = run.mock.calls.map(([job]) => trialName(job));
  expect(trialsTitle(result)).toBe('The cluster survives 39 of 39 faults');
  expect(order[0]).toBe('Zone outage eu-west-1b');
  // The volume, the budget and the large Pod.
  const weaknesses = ['Power off ip-10-0-2-79', 'Drain ip-10-0-2-110', 'Drain ip-10-0-1-17'];
  expect(order.slice(0, order.indexOf('Power off ip-10-0-2-110'))).toEqual(expect.arrayContaining(weaknesses));
});

it('keeps the results after a cancellation, and later tries only the rest', async () => {
  const input = await inputOf(SMALL_DUMP);
  const cancelled = new AbortController();
  const run = passing().mockResolvedValueOnce(PASSED);
  run.mockImplementationOnce(() => {
    cancelled.abort();
    return Promise.reject(new Error('It was cancelled.'));
  });
  const partial = await runTrials(input, run, { ...ONE_THREAD, cancel: cancelled.signal });
  expect(partial.trials.map(({ status }) => status)).toEqual(['passed', ...Array<string>(11).fill('untried')]);
  expect(trialsStatus(partial)).toBe('not-judged');

  const rest = passing();
  expect(trialsStatus(await runTrials(input, rest, { ...ONE_THREAD, earlier: partial.trials }))).toBe('passed');
  expect(rest).toHaveBeenCalledTimes(11);
});

it('gives no verdict on a lost run, or on a drain without budgets', async () => {
  const run = passing().mockRejectedValueOnce(new Error('Out of memory.'));
  const { trials } = await runTrials(await inputOf(DUMP_WITHOUT_BUDGETS), run, ONE_THREAD);
  const unjudged = trials.filter(({ status }) => status === 'not-judged');
  expect(unjudged.filter(({ failure }) => failure === 'drain')).toHaveLength(5);
  expect(unjudged.filter(({ failure }) => failure !== 'drain')).toMatchObject([
    { outcome: 'The run did not finish: Out of memory.' },
  ]);
  expect(run).toHaveBeenCalledTimes(7);
});

it.each([
  [Infinity, 4],
  [1, 1],
])('with %d bytes, has %i runs at a time', async (bytes, expected) => {
  const run = vi.fn(() => new Promise<TrialVerdict>(() => {}));
  void runTrials(await inputOf(SMALL_DUMP), run, { threads: 4, bytes });
  expect(run).toHaveBeenCalledTimes(expected);
});

it('gives each workload a line in the terminal, and says everything once', () => {
  const items = ['shop/cart', 'shop/web'].map((subject) => ({ subject, text: '1 of 2 Pods Pending.' }));
  const headline = '2 Pods fit nowhere.';
  const verdict = {
    ...PASSED,
    headline,
    outcome: `${headline} Pending: shop/cart and shop/web.`,
    details: [{ title: 'No room elsewhere', items }],
  };
  const trials = [{ ...verdict, status: 'failed', failure: 'zone', target: 'a' }] as const;
  const options = { columns: 200, colour: false, isTerminal: true, verbose: false, strict: false };
  expect(trialsText({ name: 'dump.json', topology: {}, trials }, options).split('\n').slice(3)).toEqual([
    'Failed:',
    '  Zone outage a',
    '    2 Pods fit nowhere.',
    '    - shop/cart: 1 of 2 Pods Pending.',
    '    - shop/web: 1 of 2 Pods Pending.',
    '',
    'The cluster fails 1 of 1 fault.',
    'A simulation of scheduling, not of your programs.',
    '',
  ]);
});
