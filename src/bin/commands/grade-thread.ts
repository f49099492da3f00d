// The threads of `kubarium grade`. Each of them runs this file's bundle.
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { MAX_REPLAY_MS, type Grade, type Task } from '../../course/homework/grade.ts';
import type { Graders } from '../../course/homework/gradebook.ts';
import { JobPool, type PoolThread } from '../../sim/placement/job-pool.ts';

const ROLE = 'kubarium grade';
/** Most objects of a run live briefly. A run that needs more memory ends only its own thread. */
const resourceLimits = { maxYoungGenerationSizeMb: 192, maxOldGenerationSizeMb: 2_048 };

export function threadGraders(): Graders {
  const pool = new JobPool(availableParallelism(), startThread);
  return { size: pool.size, grade: (task, signal) => pool.run((grade) => grade(task), signal, MAX_REPLAY_MS) };
}

function startThread(): PoolThread<(task: Task) => Promise<Grade>> {
  const worker = new Worker(new URL(import.meta.url), { workerData: ROLE, resourceLimits });
  return {
    async api(task) {
      worker.postMessage(task);
      const [grade] = (await once(worker, 'message')) as [Grade];
      return grade;
    },
    failure: new Promise((_, reject) => worker.on('error', reject)),
    terminate: () => void worker.terminate(),
  };
}

async function answer(task: Task): Promise<void> {
  const { gradeWork } = await import('../../course/homework/replay.ts');
  parentPort?.postMessage(await gradeWork(task));
}

// A rejection ends the thread, and the pool gets the error.
if (workerData === ROLE) parentPort?.on('message', (task: Task) => void answer(task));
