import { afterEach, expect, test, vi } from 'vitest';
import { createHop, findWakeUpTask } from './hop.ts';

afterEach(() => vi.unstubAllGlobals());

test('a wake-up serves as a hop only if it waits for all microtasks', async () => {
  const wakesWith = (wake: () => Promise<unknown>) =>
    vi.stubGlobal('Atomics', { waitAsync: () => ({ value: wake() }), notify: () => 1 });
  wakesWith(() => new Promise((resolve) => setImmediate(resolve)));
  expect(await findWakeUpTask(SharedArrayBuffer)).toBeTypeOf('function');
  wakesWith(() => Promise.resolve('ok'));
  expect(await findWakeUpTask(SharedArrayBuffer)).toBeUndefined();
  vi.stubGlobal('Atomics', {});
  expect(await findWakeUpTask(SharedArrayBuffer)).toBeUndefined();
});

test('a hop waits for all microtasks, also when a task starts it', async () => {
  const hop = createHop();
  let left = 1_000;
  const chain = async () => {
    for (; left > 0; left--) await undefined;
  };
  await new Promise((resolve) =>
    setImmediate(() => {
      void hop().then(resolve);
      void chain();
    }),
  );
  expect(left).toBe(0);
});

test('a series of hops lets other tasks run', async () => {
  const hop = createHop();
  const task = vi.fn();
  setImmediate(task);
  for (let i = 0; i < 100; i++) await hop();
  expect(task).toHaveBeenCalled();
});
