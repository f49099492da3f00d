// Scores a task by the state of its cluster, however the student got there.
import { SETUP_SESSION } from '../../cli/terminal/messages.ts';
import { answerText } from '../findings.ts';
import type { Judge } from '../judge.ts';
import type { Script } from '../lesson.ts';
import { commandLine } from '../parse-script.ts';
import { runScript, ScriptError, type Driver } from '../script.ts';
import { SCORING_KUBECONFIG, sumPoints, type CriterionResult, type ExamTask, type TaskScore } from './task.ts';

/** A hidden terminal with none of the student's or the setup's variables. */
const SCORING_SESSION = SETUP_SESSION + 1;

/** Continues the run, since a criterion can run commands. `onUnmet` gets the line at which a criterion failed. */
export async function scoreCluster(
  task: ExamTask,
  judge: Judge,
  driver: Driver,
  onUnmet?: (error: ScriptError) => void,
): Promise<TaskScore> {
  const passes = async (script: Script): Promise<boolean> => {
    try {
      await runScript(script, judge, driver, SCORING_SESSION);
      return true;
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      onUnmet?.(error);
      return false;
    }
  };
  await driver.runTo(driver.now() + task.settle);
  const useKubeconfig = commandLine(`export KUBECONFIG=${SCORING_KUBECONFIG} && test -s $KUBECONFIG`);
  await runScript([useKubeconfig], judge, driver, SCORING_SESSION);
  const criteria: CriterionResult[] = [];
  for (const { points, text, script, found } of task.criteria) {
    const since = driver.now();
    const isMet = await passes(script);
    const finding = !isMet && found && { found: answerText(judge.ask(found.text, since)) };
    criteria.push({ points, text: judge.fill(text), isMet, ...finding });
  }
  const earned = sumPoints(criteria.filter(({ isMet }) => isMet));
  const breaksConstraint = criteria.some(({ points, isMet }) => points === 0 && !isMet);
  return { points: breaksConstraint ? earned / 2 : earned, maxPoints: sumPoints(criteria), criteria };
}
