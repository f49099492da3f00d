import { actionsOf } from '../../proof/actions.ts';
import type { Answer, Attempt } from '../exam/attempt.ts';

/** The cluster's date at the student's last action. A task that was only opened, or whose work didn't fit, ranks below any work. */
function lastActionOf({ saved, grade }: Answer): number {
  if (saved === undefined) return grade ? 0 : -2;
  const { epoch, inputs } = saved.work.recording;
  const last = actionsOf(inputs.filter(({ at }) => at >= saved.setupEnd)).at(-1);
  return last ? epoch + last.at : -1;
}

const lengthOf = ({ saved }: Answer): number => saved?.work.recording.until ?? 0;

/** Combines two copies of a student's exam. The later attempt wins, and within one attempt, each task's latest work. */
export function mergedAttempt(local: Attempt, remote: Attempt): Attempt {
  if (local.deadline !== remote.deadline) return local.deadline > remote.deadline ? local : remote;
  // A tab that was left open ends the exam when time is up, although the student may have continued elsewhere.
  if (local.endedAt !== undefined && local.endedAt < local.deadline) return local;
  const answers = local.answers.map((own, i) => {
    const other = remote.answers[i] ?? {};
    const lead = lastActionOf(other) - lastActionOf(own) || lengthOf(other) - lengthOf(own);
    return lead > 0 ? other : own;
  });
  return { ...remote, ...local, answers };
}
