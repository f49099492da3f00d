// The page's workers for runs that nobody watches. Proofs, drills, lesson checks and the grading of homework share them.
import { wrap, type Remote } from 'comlink';
import type { Outcome, Play } from '../../course/experiment/play.ts';
import type { Grade, Task } from '../../course/homework/grade.ts';
import type { LessonChecker } from '../../course/report.ts';
import type { DrillJob, DrillJobResult } from '../../drill/job-data.ts';
import type { DrillInput, DrillResult, FixResult } from '../../drill/result.ts';
import type { TrialJob, TrialVerdict } from '../../drill/snapshot/result.ts';
import type { Effect } from '../../proof/effect.ts';
import type { Goal } from '../../proof/fields/goal.ts';
import type { FieldSearch } from '../../proof/fields/tested-change.ts';
import type { Progress, Proof } from '../../proof/proof.ts';
import type { ProveOptions } from '../../proof/prove.ts';
import { JobPool, type PoolThread } from '../../sim/placement/job-pool.ts';
import type { Recording } from '../../sim/session.ts';
import { device, isSmallDevice } from './device.ts';
import { checkForUpdate } from './update.ts';

/** The functions of `workers/hub.ts` in the pool. */
export interface Replayer extends LessonChecker {
  prove(run: Recording, effect: Effect, options: ProveOptions, tell: (progress: Progress) => unknown): Promise<Proof>;
  findChange(run: Recording, goal: Goal, tell: (progress: Progress) => unknown): Promise<FieldSearch>;
  playSeed(play: Play, seed: number): Promise<Outcome>;
  grade(task: Task): Promise<Grade>;
  drill(job: DrillJob): Promise<DrillJobResult>;
  tryFault(job: TrialJob): Promise<TrialVerdict>;
  fix(
    input: DrillInput,
    before: DrillResult,
    drill: (input: DrillInput) => Promise<DrillResult>,
    onProgress: (step: string) => void,
  ): Promise<FixResult>;
}

/** Each worker holds a whole cluster in its memory. */
const MOST_WORKERS = isSmallDevice() ? 2 : 16;

export const replayPool = new JobPool(
  Math.min(MOST_WORKERS, device().hardwareConcurrency || 1),
  startWorker,
  checkForUpdate,
);

/** The search for a fix waits for drills, so it must not take one of their workers. */
export const fixPool = new JobPool(1, startWorker, checkForUpdate);

function startWorker(): PoolThread<Remote<Replayer>> {
  // The hub's file has all programs, and the browser has loaded it already.
  const worker = new Worker(new URL('../../../workers/hub.ts', import.meta.url), { type: 'module', name: 'replay' });
  const failure = new Promise<never>((_, reject) => {
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      reject(new Error(event instanceof ErrorEvent ? event.message : 'The replay thread could not be loaded.'));
    });
  });
  return { api: wrap<Replayer>(worker), failure, terminate: () => worker.terminate() };
}
