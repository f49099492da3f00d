import { describe, expect, test } from 'vitest';
import { AssertionError, must } from '../../lib/assert.ts';
import { LOOKAHEAD, MILLISECOND, SECOND, type Program } from '../env.ts';
import { createInThread } from '../placement/in-thread.ts';
import type { Placement } from '../placement/placement.ts';
import { createSim, type Sim, type SimHost, type SimOptions } from '../testing.ts';
import type { EventResult } from '../wire.ts';
import { setDiskFull } from './disk.ts';
import { findProcess } from './inputs.ts';
import { kill } from './stop.ts';

const server: Program = (env) => {
  env.listen('0.0.0.0:80', { accept: () => ({}) });
};

/** Sends every input to the server. */
const client: Program = (env) => {
  env.after(10 * MILLISECOND, () => {
    const connection = env.connect('10.0.0.11:80', {});
    env.onInput((text) => connection.send(text));
  });
};

const programs = { server, client };
const hosts: SimHost[] = [
  { name: 'a', run: { server: {} } },
  { name: 'b', run: { client: {} } },
];

async function connected(options?: Partial<SimOptions>): Promise<Sim> {
  const sim = createSim({ hosts, programs, ...options });
  await sim.runFor(SECOND);
  return sim;
}

/** A placement that changes each result before the kernel sees it. */
function tampering(change: (result: EventResult) => EventResult): Placement {
  const placement = createInThread(programs);
  return {
    ...placement,
    run: async (deliveries, observed) => ({ results: (await placement.run(deliveries, observed)).results.map(change) }),
  };
}

const ignore = (): void => {};

describe('a broken invariant throws', () => {
  test.each([0, NaN])('an event at time %d, after the run has begun', async (at) => {
    const { world } = await connected();
    expect(() => world.queue.schedule(at, ignore)).toThrow(new AssertionError('an event is scheduled in the past'));
  });

  test('an event between the last one and a later input', async () => {
    const sim = await connected();
    sim.input('a/server', 'hello');
    await sim.runFor(SECOND);
    sim.world.queue.schedule(sim.world.now - 1, ignore);
    await expect(sim.runFor(SECOND)).rejects.toThrow('virtual time runs backwards');
  });

  test.each([-1, LOOKAHEAD])('a result that is %d µs away from its event', async (shift) => {
    const placement = tampering((result) => ({ ...result, at: result.at + shift }));
    await expect(connected({ placement })).rejects.toThrow('a result lies outside its window');
  });

  test('a timer that is shorter than the lookahead', async () => {
    const placement = tampering((result) => ({ ...result, effects: [{ kind: 'timer', id: 1, delay: LOOKAHEAD - 1 }] }));
    await expect(connected({ placement })).rejects.toThrow('a timer could fire within the window that set it');
  });

  test('a process that ends twice', async () => {
    const { world } = await connected();
    const process = must(findProcess(world, 'a/server'));
    kill(world, process, undefined);
    process.alive = true;
    expect(() => kill(world, process, undefined)).toThrow('a process is not counted in its worker group');
  });

  test('the arrival of a message that was discarded', async () => {
    const sim = await connected({ latency: 2 * MILLISECOND });
    const { out } = must([...sim.world.connections.values()][0]).client;
    sim.input('b/client', 'hello');
    await sim.runUntilTrue(() => out.inFlight === 1);
    out.queue = [];
    await expect(sim.runFor(SECOND)).rejects.toThrow('a message arrives that is not in flight');
  });

  test('a full disk that is freed twice', async () => {
    const { world } = await connected();
    const host = must(world.hosts.get('a'));
    setDiskFull(world, host, 1);
    setDiskFull(world, host, -1);
    expect(() => setDiskFull(world, host, -1)).toThrow('a disk is freed more often than it was filled');
  });
});

describe('odd values from outside break no invariant', () => {
  test.each([
    [NaN, 30 * SECOND],
    [-SECOND, LOOKAHEAD],
    [SECOND + 0.5, SECOND + 0.5],
  ])('a connect timeout of %d µs expires after %d µs', async (connectTimeout, expected) => {
    const dial: Program = (env) => {
      const began = env.uptime();
      const close = (reason: string): void => env.print(`${reason} ${env.uptime() - began}`);
      env.connect('10.0.0.99:80', { close }, { connectTimeout });
    };
    const sim = createSim({ hosts: [{ name: 'a', run: { dial: {} } }], programs: { dial } });
    await sim.runFor(60 * SECOND);
    expect(sim.output('a/dial')).toBe(`timeout ${expected}`);
  });

  // The trial run for an old recording adds its inputs one by one, and a damaged file may have them in any order.
  test('an input in the past takes effect at once', async () => {
    const sim = await connected();
    const { out } = must([...sim.world.connections.values()][0]).client;
    sim.kernel.addInput({ kind: 'text', process: 'b/client', text: 'hello', at: 0 });
    await sim.runFor(SECOND);
    expect(out.received).toBe(1);
  });
});
