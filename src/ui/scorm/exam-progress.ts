import { assignmentId, type Assignment } from '../../course/homework/assignment.ts';
import { AttemptStorage, savedAttempt } from '../exam/attempt-storage.ts';
import { attemptText, needsScoring, parseAttempt, type Attempt } from '../exam/attempt.ts';
import { keyOf } from '../homework/student-work.ts';
import { mergedAttempt } from './merged-attempt.ts';
import type { Progress, Reporter } from './reporter.ts';

export { openAssignedExam as resume } from '../exam/open-exam.ts';

/** Adds the platform's copy of the attempt to this browser's, and then reports every change. */
export async function follow(assignment: Assignment, reporter: Reporter): Promise<void> {
  if (reporter.storedWork !== undefined) {
    const remote = parseAttempt(reporter.storedWork);
    const storage = new AttemptStorage(keyOf(remote));
    const local = await storage.claim();
    storage.save(local === undefined ? remote : mergedAttempt(parseAttempt(local), remote));
    await storage.close();
  }
  const id = assignmentId(assignment);
  savedAttempt.subscribe((attempt) => {
    if (attempt && assignmentId(attempt.assignment) === id && reporter.isOwn(attempt))
      reporter.update(progressOf(attempt, reporter));
  });
}

function progressOf(attempt: Attempt, { scoring }: Reporter): Progress {
  const { name, studentId, answers, endedAt } = attempt;
  const earned = answers.map(({ grade }, i) =>
    grade?.score ? ((scoring.points[i] ?? 0) * grade.score.points) / grade.score.maxPoints : 0,
  );
  // Even without the work, another computer must not restart the clock.
  const clockOnly = { ...attempt, answers: answers.map(({ grade }) => ({ grade })) };
  const isComplete = endedAt !== undefined && !answers.some(needsScoring);
  return { name, studentId, earned, isComplete, texts: () => [attempt, clockOnly].map(attemptText) };
}
