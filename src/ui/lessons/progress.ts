// The learner's progress. It stays in the browser. fixtures/progress-1.json is an example.
import { create } from 'zustand';
import { isObject } from '../../lib/json.ts';
import { recall, remember } from '../app/remembered.ts';

export const PROGRESS_FORMAT = 'kubarium-progress/1';
/** Another format needs another key, so that two versions of the page never overwrite each other. */
const KEY = 'progress-1';

export interface Answer {
  /** The prediction's name in its lesson. */
  readonly name: string;
  readonly question: string;
  readonly guess: string;
  readonly fact: string;
}

export interface LessonProgress {
  /** The name of a lesson of the course. Other lessons have `file:` and their title. */
  readonly lesson: string;
  readonly title: string;
  readonly isDone: boolean;
  readonly answers: readonly Answer[];
}

/** Ignores invalid parts. */
export function parseProgress(text: string | undefined): LessonProgress[] {
  const value = parsed(text);
  if (!isObject(value) || value['format'] !== PROGRESS_FORMAT) return [];
  return listOf(value['lessons']).flatMap((item) => {
    if (!isObject(item)) return [];
    const { lesson, title, isDone, answers } = item;
    if (typeof lesson !== 'string' || typeof title !== 'string') return [];
    return [{ lesson, title, isDone: isDone === true, answers: listOf(answers).filter(isAnswer) }];
  });
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const isAnswer = (value: unknown): value is Answer =>
  isObject(value) && ['name', 'question', 'guess', 'fact'].every((field) => typeof value[field] === 'string');

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? 'null');
  } catch {
    return undefined;
  }
}

export function progressText(lessons: readonly LessonProgress[]): string {
  return `${JSON.stringify({ format: PROGRESS_FORMAT, lessons }, null, 2)}\n`;
}

/** A lesson stays done, and a question keeps its first answer: a later one knows the fact. */
export function merged(...all: readonly LessonProgress[]): LessonProgress[] {
  const byLesson = new Map<string, LessonProgress>();
  for (const next of all) {
    const { isDone = false, answers = [] } = byLesson.get(next.lesson) ?? {};
    const added = next.answers.filter(({ name }) => !answers.some((old) => old.name === name));
    byLesson.set(next.lesson, { ...next, isDone: isDone || next.isDone, answers: [...answers, ...added] });
  }
  return [...byLesson.values()];
}

interface ProgressState {
  readonly lessons: readonly LessonProgress[];
  /** The browser has refused to store it, so it lasts as long as the page. */
  readonly isUnsaved: boolean;
}

export const useProgress = create<ProgressState>()(() => ({ lessons: parseProgress(recall(KEY)), isUnsaved: false }));

/** It reads the storage again, because another tab may have added something. */
export function addProgress(more: LessonProgress): void {
  const lessons = merged(...parseProgress(recall(KEY)), ...useProgress.getState().lessons, more);
  const text = progressText(lessons);
  remember(KEY, text);
  useProgress.setState({ lessons, isUnsaved: recall(KEY) !== text });
}
