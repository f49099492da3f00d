// The course as the dialog lists it.
import { EXAM_MINUTES, EXAM_NAMES, type ExamName } from '../../course/exam/curricula.ts';
import { TOUR_ID, TOUR_MINUTES, TOUR_TITLE } from '../saved-work/bookmark.ts';
import type { LessonProgress } from '../saved-work/progress.ts';
import { COURSE, presentName, SURPRISE, type Entry } from './catalogue.ts';
import { matchesSearch, searchCourse } from './search.ts';

export interface Listed extends Pick<Entry, 'name' | 'title' | 'summary'> {
  readonly kind: Entry['kind'] | 'tour' | 'surprise' | 'exam';
  readonly minutes?: number;
  /** Lessons and exercises are numbered separately. */
  readonly number?: number;
}

export interface Chapter {
  readonly title: string;
  readonly entries: readonly Listed[];
}

const EXERCISES = 'Repair exercises';

const TOUR: Listed = {
  name: TOUR_ID,
  kind: 'tour',
  title: TOUR_TITLE,
  summary: 'Start here. Follow one Deployment through every component, then watch machines fail.',
  minutes: TOUR_MINUTES,
};

const SURPRISE_ME: Listed = {
  name: SURPRISE,
  kind: 'surprise',
  title: 'Surprise me',
  summary: 'Starts one of these exercises without telling you which.',
};

const EXAM_SUMMARIES: Readonly<Record<ExamName, string>> = {
  ckad: 'Timed tasks for application developers, with a score and a review.',
  cka: 'Timed tasks for cluster administrators, with a score and a review.',
};

const examEntry = (name: ExamName): Listed => ({
  name,
  kind: 'exam',
  title: `${name.toUpperCase()} practice exam`,
  summary: EXAM_SUMMARIES[name],
  minutes: EXAM_MINUTES,
});

const chapterOf = ({ kind, part }: Entry): string => (kind === 'exercise' ? EXERCISES : part);

const numbered = (entry: Entry): Listed => ({
  ...entry,
  number: COURSE.filter(({ kind }) => kind === entry.kind).indexOf(entry) + 1,
});

export const CHAPTERS: readonly Chapter[] = [
  ...[...new Set(COURSE.map(chapterOf))].map((title, index) => ({
    title,
    entries: [
      ...(index === 0 ? [TOUR] : []),
      ...(title === EXERCISES ? [SURPRISE_ME] : []),
      ...COURSE.filter((entry) => chapterOf(entry) === title).map(numbered),
    ],
  })),
  { title: 'Practice exams', entries: EXAM_NAMES.map(examEntry) },
];

/** The chapters that have a match, with only their matching entries. */
export function searchChapters(search: string): Chapter[] {
  const names = searchCourse(search).map(({ name }) => name);
  const matches = ({ name, number, title, summary }: Listed): boolean =>
    number === undefined ? matchesSearch(`${title} ${summary}`, search) : names.includes(name);
  return CHAPTERS.map(({ title, entries }) => ({ title, entries: entries.filter(matches) })).filter(
    ({ entries }) => entries.length > 0,
  );
}

/** `shown`: the learner has reached the end with "Show me". */
export type Mark = 'done' | 'shown' | undefined;

export function markOf({ name }: Listed, progress: readonly LessonProgress[]): Mark {
  const own = progress.filter(({ lesson }) => presentName(lesson) === name);
  if (own.some(({ isDone }) => isDone)) return 'done';
  return own.some(({ isShown }) => isShown) ? 'shown' : undefined;
}

/** Exams and surprises leave no progress of their own, so they don't count. */
export function progressIn({ entries }: Chapter, progress: readonly LessonProgress[]): { done: number; total: number } {
  const counted = entries.filter(({ kind }) => kind !== 'exam' && kind !== 'surprise');
  return { done: counted.filter((entry) => markOf(entry, progress) === 'done').length, total: counted.length };
}
