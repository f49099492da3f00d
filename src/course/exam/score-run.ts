// Replays a student's run of a task and scores its final state. It runs in a worker.
import { programs } from '../../cluster/programs.ts';
import { choicesFor } from '../../recording/choices.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import type { Recording } from '../../sim/session.ts';
import { HomeworkError } from '../homework/fields.ts';
import { MAX_RUN } from '../homework/grade.ts';
import { replayOf } from '../homework/replayed-run.ts';
import { checkStart, followSetUp } from '../homework/set-up.ts';
import { Judge } from '../judge.ts';
import { ScriptError, type Driver } from '../script.ts';
import { scoreCluster } from './score.ts';
import type { ExamTask, TaskScore } from './task.ts';

/** Throws HomeworkError if the run can't be checked, which must not count as zero points. */
export async function scoreRun(task: ExamTask, seed: number, run: Recording, maxRun = MAX_RUN): Promise<TaskScore> {
  checkStart(task.lesson, seed, run);
  const judge = new Judge(task.lesson, seed);
  const choices = await choicesFor(run);
  const placement = createInThread(programs);
  try {
    const options = { see: judge.see.bind(judge), placement, maxRun };
    const replay = replayOf({ ...run, ...(choices && { choices }) }, judge, options);
    const { cluster } = replay;
    const driver: Driver = {
      now: () => cluster.now,
      input: async (action) => void cluster.input(action),
      runTo: (at) => replay.runTo(at),
    };
    await followSetUp(judge, replay);
    await replay.runTo(Math.max(run.until, cluster.now));
    const score = await scoreCluster(task, judge, driver);
    const [queryError] = judge.errors.values();
    if (queryError !== undefined) throw new HomeworkError(`One of the task's queries failed: ${queryError}`);
    return score;
  } catch (error) {
    throw error instanceof ScriptError ? new HomeworkError(`Scoring couldn't start: ${error.message}`) : error;
  } finally {
    placement.stop();
  }
}
