import { assignmentId, type Assignment } from '../../course/homework/assignment.ts';
import { handInText } from '../../course/homework/hand-in.ts';
import { percentAfterHelp } from '../../course/homework/points.ts';
import type { Paper } from '../exam/attempt.ts';
import { showHomework } from '../homework/open-assignment.ts';
import {
  addWork,
  isSolved,
  keyOf,
  newHandIn,
  parseOwnHandIn,
  readHomework,
  useHomework,
  withoutOutdated,
  type HandIn,
} from '../homework/student-work.ts';
import type { Page } from '../session/page.ts';
import type { Progress, Reporter } from './reporter.ts';

/** Adds the platform's copy of the work to this browser's, and then reports every change. */
export async function follow(assignment: Assignment, reporter: Reporter): Promise<void> {
  await readHomework();
  if (reporter.storedWork !== undefined) {
    const stored = parseOwnHandIn(reporter.storedWork);
    await addWork(withoutOutdated(stored, useHomework.getState().all.get(keyOf(stored))));
  }
  const id = assignmentId(assignment);
  useHomework.subscribe(({ all }, before) => {
    for (const [key, handIn] of all) {
      if (handIn === before.all.get(key) || assignmentId(handIn.assignment) !== id) continue;
      if (reporter.isOwn(handIn)) reporter.update(progressOf(handIn, reporter));
    }
  });
}

export async function resume(page: Page, { assignment, name, studentId }: Paper): Promise<void> {
  const handIn = newHandIn(assignment, name, studentId);
  await addWork(handIn);
  showHomework(page, handIn);
}

function progressOf(handIn: HandIn, { scoring }: Reporter): Progress {
  const { name, studentId, works } = handIn;
  const earned = works.map((work, i) =>
    work && isSolved(work) ? ((scoring.points[i] ?? 0) * percentAfterHelp(scoring, work)) / 100 : 0,
  );
  const unfinished = { ...handIn, works: works.map((work) => (isSolved(work) ? null : work)) };
  return {
    name,
    studentId,
    earned,
    isComplete: works.every(isSolved),
    texts: () => [handIn, unfinished].map(handInText),
  };
}
