// The path through the course: the tour, Your first Pod, and then the lessons in their order.
import { FIRST_LESSON } from '../examples/first-lesson-command.ts';
import { TOUR_ID, type Bookmark } from '../saved-work/bookmark.ts';
import type { LessonProgress } from '../saved-work/progress.ts';
import { COURSE, presentName } from './catalogue.ts';

const LESSONS = COURSE.map(({ name }) => name);
/** The lessons before `FIRST_LESSON` are optional. */
const PATH = [TOUR_ID, ...LESSONS.slice(LESSONS.indexOf(FIRST_LESSON))];

/** Returns `TOUR_ID` or a lesson's name, or undefined when the student has finished everything. */
export function nextStep(progress: readonly LessonProgress[], bookmark: Bookmark): string | undefined {
  const isOpen = (name: string): boolean =>
    !progress.some(({ lesson, isDone, isShown }) => presentName(lesson) === name && (isDone || isShown));
  // An imported progress file comes without a bookmark.
  const last = [...progress.map(({ lesson }) => lesson), bookmark.name ?? '']
    .map(presentName)
    .findLast((name) => name === TOUR_ID || LESSONS.includes(name));
  if (last === undefined) return TOUR_ID;
  const later = PATH.slice(PATH.indexOf(PATH.includes(last) ? last : FIRST_LESSON));
  return [last, ...later, ...PATH].find(isOpen);
}
