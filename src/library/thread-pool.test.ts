import { afterEach, expect, it, vi } from 'vitest';
import { threadPools } from './thread-pool.ts';

const SCRIPT = `import { parentPort } from 'node:worker_threads';
parentPort.on('message', (job) => {
  if (job === 'exit') process.exit(3);
  if (job === 'throw') throw new Error('It broke.');
  while (job === 'hang');
  parentPort.postMessage(job);
});`;
const poolOf = (threads: number) =>
  threadPools(`data:text/javascript,${encodeURIComponent(SCRIPT)}`, async (job: string) => job)(threads);

afterEach(() => void vi.useRealTimers().restoreAllMocks());

it("starts only the threads that fit in a container's memory limit", () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(2 ** 29);
  expect(poolOf(64).size).toBe(1);
});

it('replaces a thread that hangs or crashes, and does not count the time in the queue', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const pool = poolOf(1);
  const results = ['hang', 'exit', 'throw', 'fine'].map((job) =>
    pool.run((run) => run(job), new AbortController().signal, 5_000).catch((error: Error) => error.message),
  );
  vi.advanceTimersByTime(5_000);
  expect(await Promise.all(results)).toEqual([
    'It took more than 5 seconds.',
    'Its thread exited with code 3.',
    'It broke.',
    'fine',
  ]);
  vi.runAllTimers();
});
