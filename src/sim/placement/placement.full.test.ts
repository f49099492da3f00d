import { describe, expect, test } from 'vitest';
import { createSim } from '../../faults/sim.testing.ts';
import { MILLISECOND, SECOND, type Program } from '../env.ts';
import type { Sim, SimHost } from '../testing.ts';
import { fakeWorkers } from './fake-worker.testing.ts';
import { createInThread } from './in-thread.ts';
import type { Placement } from './placement.ts';
import { programs } from './programs.testing.ts';
import { hosts, inputs } from './run.testing.ts';
import { threads } from './threads.testing.ts';
import type { Texts } from './wire-format.ts';
import { createPool, createWorkers } from './workers.ts';

/** All placements run the same tests and must have the same visible results. */

interface Outcome {
  readonly hash: string;
  readonly output: string;
  readonly trace: string;
}

async function outcomeOf(sim: Sim): Promise<Outcome> {
  const output = ['a/kept', 'b/kept', 'c/asker', 'c/parent'].map((process) => sim.output(process)).join('--\n');
  return { hash: sim.hash(), output, trace: JSON.stringify(sim.trace) };
}

async function play(placement: Placement, duration = 4 * SECOND, list = inputs, seed = 7): Promise<Outcome> {
  const sim = createSim({ hosts, programs, seed, placement, inputs: list });
  await sim.runFor(duration);
  const outcome = await outcomeOf(sim);
  placement.stop();
  return outcome;
}

/** The run that all others must equal. */
const expected = await play(createInThread(programs));

const placements: readonly (readonly [string, () => Placement])[] = [
  ['in-thread', () => createInThread(programs)],
  ['workers', () => createWorkers({ create: fakeWorkers(programs) })],
  ['workers, two at once', () => createWorkers({ create: fakeWorkers(programs), parallel: 2 })],
  ['pool of 1', () => createPool({ create: fakeWorkers(programs), size: 1 })],
  ['pool of 2', () => createPool({ create: fakeWorkers(programs), size: 2 })],
];

describe.each(placements)('placement: %s', (_, make) => {
  test("gives the in-thread run's hash, output and trace", async () => {
    expect(expected.output).toContain('timeout');
    expect(expected.output).toContain('reset');
    for (const count of [/"throttled":[1-9]/, /"contended":[1-9]/, /"throttledPeriods":[1-9]/])
      expect(expected.output).toMatch(count);
    expect(expected.output).toContain('child ended 2 panic: out of luck');
    const outcome = await play(make());
    expect(outcome.output).toBe(expected.output);
    expect(outcome.hash).toBe(expected.hash);
    // Only the trace contains the stacks of crashes, which differ between placements.
    expect(withoutStacks(outcome.trace)).toBe(withoutStacks(expected.trace));
  });

  test("does not depend on the windows' sizes", async () => {
    const placement = make();
    const sim = createSim({ hosts, programs, seed: 7, placement, inputs });
    while (sim.now < 4 * SECOND) await sim.runFor(Math.min(4 * SECOND - sim.now, 1 + ((sim.now * 7) % 1_313)));
    expect(sim.hash()).toBe(expected.hash);
    placement.stop();
  });

  test('gives another run for another seed or input', async () => {
    const duration = 600 * MILLISECOND;
    const { hash } = await play(make(), duration);
    expect((await play(make(), duration, inputs, 8)).hash).not.toBe(hash);
    const moved = inputs.map((input, index) => (index === 3 ? { ...input, at: input.at + 1 } : input));
    expect((await play(make(), duration, moved)).hash).not.toBe(hash);
  });

  test("ends a terminated worker's processes, and the loss replays elsewhere", async () => {
    const placement = make();
    const sim = createSim({ hosts, programs, seed: 7, placement });
    await sim.runFor(SECOND);
    const [worker] = placement.workers().filter(({ groups }) => groups.includes('a/kept'));
    const groups = placement.terminate(worker?.worker ?? '');
    expect(groups).toContain('a/kept');
    sim.kernel.lose(
      groups.map((group) => ({ group, reason: 'terminated' })),
      sim.now,
    );
    await sim.runFor(500 * MILLISECOND);
    expect(sim.alive('a/kept')).toBe(false);
    await sim.runFor(SECOND);
    expect(sim.alive('a/kept')).toBe(true);
    const replayed = createSim({ hosts, programs, seed: 7, inputs: sim.kernel.inputs });
    await replayed.runUntil(sim.now);
    expect(replayed.hash()).toBe(sim.hash());
    placement.stop();
  });
});

test('threads that share memory give the same run, even if they are notified late', async () => {
  const { options, remove } = await threads();
  expect((await play(createWorkers({ ...options, parallel: 2 }))).hash).toBe(expected.hash);
  await remove();
});

function withoutStacks(trace: string): string {
  return trace.replace(/"reason":"Error: out of luck[^"]*"/g, '"reason":"…"');
}

test('ends only the workers of a machine that lost power', async () => {
  const placement = createWorkers({ create: fakeWorkers(programs) });
  const sim = createSim({ hosts, programs, placement });
  await sim.runFor(100 * MILLISECOND);
  const names = (): string[] =>
    placement
      .workers()
      .map(({ worker }) => worker)
      .sort();
  expect(names()).toEqual(['a/kept', 'b', 'c', 'c/busy-300', 'c/child']);
  sim.fault('power-off c');
  await sim.runFor(MILLISECOND);
  expect(names()).toEqual(['a/kept', 'b']);
  sim.fault('power-on c');
  await sim.runFor(10 * MILLISECOND);
  expect(names()).toEqual(['a/kept', 'b', 'c', 'c/busy-300', 'c/child']);
  placement.stop();
});

test('drops a worker that misses its deadline, and the run replays', async () => {
  const create = fakeWorkers(programs);
  let deaf = false;
  const placement = createWorkers({
    deadline: 30,
    create(worker, program) {
      const port = create(worker, program);
      return worker === 'b' ? { ...port, post: (text) => (deaf ? undefined : port.post(text)) } : port;
    },
  });
  const sim = createSim({ hosts, programs, placement });
  await sim.runFor(100 * MILLISECOND);
  deaf = true;
  await sim.runFor(400 * MILLISECOND);
  const [lost] = sim.kernel.inputs;
  expect(lost).toMatchObject({ kind: 'worker-lost', worker: 'b', reason: 'missed its deadline' });
  const replayed = createSim({ hosts, programs, inputs: sim.kernel.inputs });
  await replayed.runUntil(sim.now);
  expect(replayed.hash()).toBe(sim.hash());
  placement.stop();
});

/** Passes messages on through its machine, and is never idle. */
const balancer: Program = (env) => {
  env.listen('0.0.0.0:7', {
    accept(client) {
      const server = env.connect('10.0.0.11:7', { open: () => server.splice(client) });
      return {};
    },
  });
  const tick = (): void => void env.after(200, tick);
  tick();
};

const caller: Program = (env) => {
  const connection = env.connect('10.0.0.12:7', {});
  const ask = (): void => {
    connection.send('hello');
    env.after(300, ask);
  };
  env.after(5 * MILLISECOND, ask);
};

const answerer: Program = (env) => {
  env.listen('0.0.0.0:7', { accept: (connection) => ({ message: (text) => connection.send(text) }) });
};

test.each([
  ['a program', programs, hosts],
  [
    'a balancer',
    { balancer, caller, answerer },
    [
      { name: 'a', run: { answerer: {} } },
      { name: 'b', run: { balancer: {} } },
      { name: 'c', run: { caller: {} } },
    ],
  ],
])('drops the worker of %s before or after its turn in a window, and the run replays', async (_, table, machines) => {
  for (let countdown = 1; countdown <= 48; countdown++) {
    const create = fakeWorkers(table);
    let posts = 0;
    const placement = createWorkers({
      parallel: 1,
      create(worker, program) {
        const port = create(worker, program);
        const post = (texts: Texts): void => {
          if (worker !== 'b' && ++posts === countdown) {
            const lost = placement.terminate('b').map((group) => ({ group, reason: 'terminated' }));
            sim.kernel.lose(lost, sim.kernel.horizon);
          }
          port.post(texts);
        };
        return { ...port, post };
      },
    });
    const sim = createSim({ hosts: machines, programs: table, placement });
    await sim.runFor(60 * MILLISECOND);
    const replayed = createSim({ hosts: machines, programs: table, inputs: sim.kernel.inputs });
    await replayed.runUntil(sim.now);
    expect(replayed.hash()).toBe(sim.hash());
    placement.stop();
  }
});

test('leaves a processor to the page while the run is watched, without another effect', async () => {
  const atOnce: number[] = [];
  const hashes: string[] = [];
  for (const watched of [false, true]) {
    const create = fakeWorkers(programs);
    let asked = 0;
    let most = 0;
    const placement = createWorkers({
      parallel: 2,
      parallelWatched: 1,
      create(worker, program) {
        const port = create(worker, program);
        return {
          ...port,
          post(text) {
            most = Math.max(most, ++asked);
            port.post(text);
          },
          onMessage: (handler) =>
            port.onMessage((text) => {
              asked--;
              handler(text);
            }),
        };
      },
    });
    placement.paced?.(watched);
    const sim = createSim({ hosts, programs, placement });
    await sim.runFor(60 * MILLISECOND);
    atOnce.push(most);
    hashes.push(sim.hash());
    placement.stop();
  }
  expect(atOnce).toEqual([2, 1]);
  expect(hashes[1]).toBe(hashes[0]);
});

test('starts no worker after it was stopped', () => {
  const create = fakeWorkers(programs);
  const made: string[] = [];
  const placement = createWorkers({
    parallel: 1,
    create(worker, program) {
      made.push(worker);
      return create(worker, program);
    },
  });
  const sim = createSim({ hosts, programs, placement });
  void sim.runFor(MILLISECOND);
  placement.stop();
  return new Promise<void>((resolve) => setTimeout(resolve, 20)).then(() => expect(made.length).toBe(1));
});

/** Loads two modules at the same time, which arrive in any order. */
const late =
  (first: number, second: number): Program =>
  (env) => {
    const fetched = async (name: string, after: number): Promise<string> => {
      await new Promise((resolve) => setTimeout(resolve, after));
      if (after > 50) throw new Error('the file is gone');
      return name;
    };
    const use = async (name: string, after: number): Promise<void> => {
      const text = await env.load(() => fetched(name, after));
      env.print(`${text} at ${env.uptime()} ${env.random.below(1_000)};`);
    };
    env.after(MILLISECOND, () => {
      env.spawn(() => use('first', first));
      env.spawn(() => use('second', second));
    });
    env.after(MILLISECOND + 100, () => env.print(`later at ${env.uptime()};`));
  };

describe('a late import', () => {
  const lateHosts: SimHost[] = [{ name: 'a', run: { late: {} } }];

  test.each(['in-thread', 'workers'])('takes no virtual time, in any order: %s', async (name) => {
    const outcomes = [];
    for (const program of [late(0, 0), late(20, 1), late(1, 20)]) {
      const table = { late: program };
      const placement = name === 'in-thread' ? createInThread(table) : createWorkers({ create: fakeWorkers(table) });
      const sim = createSim({ hosts: lateHosts, programs: table, placement });
      await sim.runFor(10 * MILLISECOND);
      outcomes.push({ output: sim.output('a/late'), hash: sim.hash() });
      placement.stop();
    }
    expect(outcomes[0]?.output).toMatch(/^first at 1500 \d+;second at 1500 \d+;later at 1600;$/);
    expect(outcomes[1]).toEqual(outcomes[0]);
    expect(outcomes[2]).toEqual(outcomes[0]);
  });

  test('that fails loses its worker as an input of the run', async () => {
    const table = { late: late(60, 1) };
    const placement = createWorkers({ create: fakeWorkers(table) });
    const sim = createSim({ hosts: lateHosts, programs: table, placement });
    await sim.runFor(10 * MILLISECOND);
    expect(sim.kernel.inputs).toMatchObject([{ kind: 'worker-lost', reason: 'the file is gone' }]);
    placement.stop();
  });
});
