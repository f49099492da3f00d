import { faultsOf } from '../faults/sim.testing.ts';
import { beforeAll, expect, test } from 'vitest';
import { summarizeMonkey } from '../explain/faults/monkey-summary.ts';
import { podSpec, Watched, workload } from '../explain/headline/watched.testing.ts';
import { must } from '../lib/assert.ts';
import { textOf } from '../contracts/action.ts';
import { SECOND } from '../sim/env.ts';
import { describeFault } from '../faults/index.ts';
import { monkeyOf } from '../faults/monkey-id.ts';
import { DEFAULT_EPOCH } from './cluster.ts';

let run: Watched;
const wait = (seconds: number) => run.cluster.runFor(seconds * SECOND);
const spans = () => run.model.history.faults.items;
const active = () => [...run.model.world.faults.keys()];
const lastMonkey = () => must(spans().findLast(({ fault }) => fault === 'monkey'));
const summary = () => summarizeMonkey({ ...run.model, epoch: DEFAULT_EPOCH }, lastMonkey());

async function fault(command: string, seconds = 0.01) {
  run.cluster.fault(command);
  await wait(seconds);
}

async function monkey(words: string, seconds: number) {
  await fault(`monkey ${words}`, seconds);
  return spans().filter(({ id }) => monkeyOf(id) === lastMonkey().id);
}

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false });
  await run.apply(
    workload('Deployment', 'web', podSpec({}), { replicas: 2 }),
    workload('Deployment', 'idle', podSpec({})),
  );
  await run.type(
    'kubectl create service nodeport web --tcp=80:80 --node-port=30080',
    'kubectl wait deploy --all --for=condition=Available --timeout=90s',
  );
});

test('it heals each fault before the next, and leaves the numbers of other faults alone', async () => {
  const own = await monkey('deploy/web every 6s only latency,loss', 13);
  expect(own.map(({ id, at, until }) => [id, (at - lastMonkey().at) / SECOND, until && (until - at) / SECOND])).toEqual(
    [
      ['1.1', 0, 4],
      ['1.2', 6, 4],
      ['1.3', 12, undefined],
    ],
  );
  for (const { command, cause = '' } of own) {
    expect(command).toMatch(/^(latency|loss) \S+ pod\/web-/);
    expect(textOf(must(run.model.history.causes.get(cause)).action)).toMatch(/^the chaos monkey /);
  }
  await fault('latency 1ms worker-1');
  expect(active()).toEqual(['1', '1.3', '2']);
  await fault('heal monkey', 10);
  expect(active()).toEqual(['2']);
  expect(summary().headline).toBe('It injected 3 faults, but nobody was visiting.');
  await monkey('only partition', 1);
  await fault('heal all');
  expect([active(), run.cluster.kernel.world.packetRules]).toEqual([[], []]);
  // Stopping the monkey has healed the partition, so `heal all` must not heal it again.
  const actions = [...run.model.history.causes.values()].map(({ action }) => action);
  expect(actions.filter((action) => action.by === 'fault' && action.fault === 'partition')).toHaveLength(1);
});

test('its choices follow from the seed, whenever it starts', async () => {
  const commands = async (seed: number) =>
    (await monkey(`every 5s only latency,loss,http-error seed ${seed} for 15s`, 16)).map(({ command }) => command);
  const first = await commands(1);
  expect(first).toHaveLength(3);
  expect(await commands(2)).not.toEqual(first);
  expect(await commands(1)).toEqual(first);
});

test('it stays on the machines of its scope', async () => {
  for (const [scope, names] of [
    ['workers', /^worker-/],
    ['control-plane', /^cp-/],
  ] as const) {
    const own = await monkey(`${scope} every 5s only latency,duplicate,slow for 20s`, 21);
    expect(own).toHaveLength(4);
    for (const target of own.flatMap(({ targets }) => targets)) expect(target).toMatch(names);
  }
});

test.each([
  ['every 1s', 'the interval must be at least 5s'],
  ['every', '"every" needs a value'],
  ['seed x', 'the seed must be a whole number'],
  ['nodes', 'unknown scope "nodes"'],
  ['deploy/none', 'Deployment "none" not found'],
  ['pods -n none', 'namespace "none" has no Pods'],
  ['only power-off', 'no fault "power-off" in this scope'],
  ['workers only slow-disk', 'no fault "slow-disk" in this scope'],
])('it rejects "%s"', (words, message) => {
  expect(() => describeFault(`monkey ${words}`, faultsOf(run.cluster).world)).toThrow(message);
});

test('its summary blames only the faults that visitors noticed', async () => {
  const verdicts = async (words: string) => {
    await monkey(`${words} every 9s for 9s`, 20);
    return summary().rounds.map(({ verdict }) => verdict);
  };
  await run.type('visit http://10.0.0.21:30080/ every 200ms', 'sleep 2');
  expect(await verdicts('deploy/idle only partition')).toEqual(['unnoticed']);
  // The requests show which fault hit them, so a harmless second fault leaves no doubt.
  await fault('latency 1ms deploy/idle for 9s');
  expect(await verdicts('deploy/web only http-error')).toEqual(['noticed']);
  expect(summary().headline).toBe('Visitors noticed 1 of 1 fault.');
  expect(summary().rounds[0]?.evidence).toMatch(/^\d+ of 45 requests failed\. For example, http:\S+ got 50[03] after/);

  await monkey('deploy/idle only partition every 9s for 9s', 2);
  await fault('http-error 503 100% svc/web for 3s', 20);
  expect(summary().rounds.map(({ verdict }) => verdict)).toEqual(['unclear']);

  // Each round follows the harm of the one before, and still gets its own.
  await monkey('deploy/web only partition every 5s for 15s', 26);
  expect(summary().rounds.map(({ verdict }) => verdict)).toEqual(['noticed', 'noticed', 'noticed']);

  await run.type('visit http://10.0.0.21:30080/missing every 1s');
  await verdicts('deploy/idle only partition');
  expect(summary().rounds[0]?.evidence).toMatch(/^9 of 54 requests got 404, but no record/);
  await run.type('visit stop http://10.0.0.21:30080/missing');

  await run.type('kubectl scale deploy/web --replicas=0', 'sleep 5');
  expect(await verdicts('deploy/idle only partition')).toEqual(['unclear']);
  expect(summary().rounds[0]?.evidence).toMatch(/failed, but because of kubectl scale deploy\/web --replicas=0/);
});
