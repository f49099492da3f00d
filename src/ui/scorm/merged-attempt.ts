import type { Answer, Attempt } from '../exam/attempt.ts';

const lengthOf = ({ saved, grade }: Answer): number => saved?.work.recording.until ?? (grade ? 0 : -1);

/** Combines two copies of a student's exam. The later attempt wins, and within one attempt, each task's longer run. */
export function mergedAttempt(local: Attempt, remote: Attempt): Attempt {
  if (local.deadline !== remote.deadline) return local.deadline > remote.deadline ? local : remote;
  if (local.endedAt !== undefined) return local;
  const answers = local.answers.map((own, i) => {
    const other = remote.answers[i] ?? {};
    return lengthOf(other) > lengthOf(own) ? other : own;
  });
  return { ...remote, ...local, answers };
}
