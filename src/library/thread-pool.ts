// A pool of Node's threads, for the runs of drills and of homework.
import { once } from 'node:events';
import { freemem, totalmem } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { JobPool, type PoolThread } from '../sim/placement/job-pool.ts';

type Work<Job, Result> = (job: Job) => Promise<Result>;

/** A larger young generation costs memory without speeding up a small run. A run that needs more memory ends only its own thread. */
const resourceLimits = { maxYoungGenerationSizeMb: 48, maxOldGenerationSizeMb: 2_048 };

/** The memory to allow for each thread, and for the main one. */
const THREAD_BYTES = 2 ** 30;
const MAIN_BYTES = 256 * 2 ** 20;

/** The bytes that all threads may take together. */
export function threadMemory(): number {
  // macOS doesn't count its file cache as free, and neither does `process.availableMemory` in a container.
  const free = process.platform === 'darwin' ? totalmem() / 2 : freemem();
  return Math.min(free, process.constrainedMemory() || Infinity) - MAIN_BYTES;
}

/** As many of the wanted threads as fit in memory, but at least one. */
const affordableThreads = (wanted: number): number =>
  Math.max(1, Math.min(wanted, Math.floor(threadMemory() / THREAD_BYTES)));

/**
 * Call it at the top level of the module at `url`. Each thread loads that module again, and then does the work.
 * Callers that want the same number of threads share a pool.
 */
export function threadPools<Job, Result>(
  url: string,
  work: Work<Job, Result>,
): (threads: number) => JobPool<Work<Job, Result>> {
  // A rejection ends the thread, and the pool gets the error.
  if (workerData === url)
    parentPort?.on('message', (job: Job) => void work(job).then((result) => parentPort?.postMessage(result)));
  const pools = new Map<number, JobPool<Work<Job, Result>>>();
  return (threads) => {
    const pool = pools.get(threads) ?? new JobPool(affordableThreads(threads), () => startThread<Job, Result>(url));
    pools.set(threads, pool);
    return pool;
  };
}

function startThread<Job, Result>(url: string): PoolThread<Work<Job, Result>> {
  // A thread would refuse some of the caller's flags, such as --input-type.
  const worker = new Worker(new URL(url), { workerData: url, resourceLimits, execArgv: [] });
  return {
    async api(job) {
      worker.postMessage(job);
      const [result] = (await once(worker, 'message')) as [Result];
      return result;
    },
    failure: new Promise((_, reject) => {
      worker.on('error', reject);
      worker.on('exit', (code) => reject(new Error(`Its thread exited with code ${code}.`)));
    }),
    terminate: () => void worker.terminate(),
  };
}
