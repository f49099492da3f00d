// The learner's progress. It stays in the browser. fixtures/progress-1.json is an example.
import { create } from 'zustand';
import { isObject } from '../../lib/json.ts';
import { recall, remember } from '../base/remembered.ts';

export const PROGRESS_FORMAT = 'kubarium-progress/1';
/** Another format needs another key, so that two versions of the page never overwrite each other. */
const KEY = 'progress-1';
/** The whole course needs a small part of this. */
export const MAX_PROGRESS_BYTES = 1_000_000;

export interface SavedGuess {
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
  /** The learner has reached the end with "Show me", which does not count as done. */
  readonly isShown?: boolean;
  readonly answers: readonly SavedGuess[];
}

/** Ignores invalid parts. */
export function parseProgress(text: string | undefined): LessonProgress[] {
  const value = parsed(text);
  if (!isObject(value) || value['format'] !== PROGRESS_FORMAT) return [];
  return listOf(value['lessons']).flatMap((item) => {
    if (!isObject(item)) return [];
    const { lesson, title, isDone, isShown, answers } = item;
    if (typeof lesson !== 'string' || typeof title !== 'string') return [];
    return [
      {
        lesson,
        title,
        isDone: isDone === true,
        ...(isShown === true && { isShown }),
        answers: listOf(answers).filter(isAnswer),
      },
    ];
  });
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const isAnswer = (value: unknown): value is SavedGuess =>
  isObject(value) && ['name', 'question', 'guess', 'fact'].every((field) => typeof value[field] === 'string');

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? 'null');
  } catch {
    // `openProgress` reports a damaged file. A damaged storage counts as empty.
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
    byLesson.set(next.lesson, {
      ...byLesson.get(next.lesson),
      ...next,
      isDone: isDone || next.isDone,
      answers: [...answers, ...added],
    });
  }
  return [...byLesson.values()];
}

interface ProgressState {
  readonly lessons: readonly LessonProgress[];
  /** The browser has refused to store it, so it lasts as long as the page. */
  readonly isUnsaved: boolean;
  /** The result of the file that the user has just opened. */
  readonly opened?: string | undefined;
}

export const useProgress = create<ProgressState>()(() => ({ lessons: parseProgress(recall(KEY)), isUnsaved: false }));

/** It reads the storage again, because another tab may have added something. */
export function addProgress(...more: readonly LessonProgress[]): void {
  const lessons = merged(...parseProgress(recall(KEY)), ...useProgress.getState().lessons, ...more);
  const text = progressText(lessons);
  remember(KEY, text);
  useProgress.setState({ lessons, isUnsaved: recall(KEY) !== text });
}

/** It is true for a cut file and for a later format too, so that the user hears why they do not open. */
export const isProgressFile = (text: string): boolean =>
  text.trimStart().startsWith('{') && /"format"\s*:\s*"kubarium-progress\//.test(text);

/** Adds a downloaded file to this browser's progress. Throws an error with a message for the user. */
export function openProgress(text: string): void {
  if (!isProgressFile(text))
    throw new Error('This is not a progress file. "Download my progress" saves one as kubarium-progress.json.');
  const value = parsed(text.trim());
  if (!isObject(value)) throw new Error('This progress file is truncated or damaged. Your progress has not changed.');
  if (value['format'] !== PROGRESS_FORMAT) throw new Error('This progress file needs a newer version of Kubarium.');
  const lessons = parseProgress(text.trim());
  if (lessons.length === 0) throw new Error('This progress file contains no readable lessons.');
  addProgress(...lessons);
  const done = lessons.filter(({ isDone }) => isDone).length;
  const damaged = countParts(listOf(value['lessons'])) - countParts(lessons);
  const result = `Progress imported. Lessons in the file: ${done} done, ${lessons.length - done} started.`;
  useProgress.setState({
    opened: damaged === 0 ? result : `${result} Damaged entries skipped: ${damaged}.`,
  });
}

/** Counts lessons and their answers. */
const countParts = (lessons: readonly unknown[]): number =>
  lessons.reduce<number>((sum, one) => sum + 1 + (isObject(one) ? listOf(one['answers']).length : 0), 0);
