import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { JobPool } from './job-pool.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('shares its threads, and ends those that are cancelled, late or idle', async () => {
  const alive = new Set<number>();
  let made = 0;
  const pool = new JobPool(2, () => {
    const api = ++made;
    alive.add(api);
    return { api, failure: new Promise<never>(() => undefined), terminate: () => void alive.delete(api) };
  });
  const [cancelling, { signal }] = [new AbortController(), new AbortController()];
  const endless = (): Promise<number> => new Promise(() => undefined);
  const results = Promise.allSettled([
    pool.run(endless, cancelling.signal),
    pool.run(endless, signal, 2_000),
    pool.run(async (thread) => thread, signal),
    pool.run(async (thread) => thread, signal),
  ]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect([...alive]).toEqual([1, 2]);
  cancelling.abort();
  await vi.runAllTimersAsync();
  expect((await results).map((one) => (one.status === 'fulfilled' ? one.value : String(one.reason)))).toEqual([
    'Error: It was cancelled.',
    'Error: It took more than 2 seconds.',
    3,
    3,
  ]);
  expect([...alive]).toEqual([]);
});
