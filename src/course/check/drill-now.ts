import type { FailureResult } from '../../drill/result.ts';
import { isSurvival } from '../drill-goal.ts';
import type { Judge } from '../judge.ts';

/** Only a drill can still end the open step. */
export const awaitsDrill = (judge: Judge): boolean =>
  judge.drill !== undefined &&
  judge.goalStatuses.every(({ caption, state }) => state === 'met' || isSurvival(caption.of));

/** Drills the present objects in this thread, and tells the judge. It stops at the first failure that they do not survive. */
export async function drillNow(judge: Judge): Promise<void> {
  const { drill } = judge;
  if (drill === undefined) return;
  const { drillInThisThread } = await import('../../drill/in-thread.ts');
  const { input } = drill;
  const failures: FailureResult[] = [];
  for (const name of input.only ?? []) {
    const result = await drillInThisThread({ ...input, only: [name] });
    failures.push(...result.failures);
    const verdict = drill.verdictOf(input, { ...result, failures });
    judge.provideDrill(verdict);
    if (verdict.failures[name] !== true) return;
  }
}
