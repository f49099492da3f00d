// Where the student stopped on the path from the opening through the tour to the lessons. fixtures/bookmark-1.json is an example.
import { create } from 'zustand';
import { isObject } from '../../lib/json.ts';
import { recall, remember } from '../base/remembered.ts';
import { addProgress, useProgress } from './progress.ts';

const KEY = 'bookmark-1';

/** The tour's name in bookmarks and progress files. Plain `tour` is the released name of lesson 1. */
export const TOUR_ID = 'tour:architecture';
/** tour/stops.full.test.ts checks this against the number and length of the slides. */
export const TOUR_MINUTES = 20;
export const TOUR_TITLE = `Tour: the architecture in ${TOUR_MINUTES} minutes`;

export interface Bookmark {
  /** `TOUR_ID`, or the bundled lesson that the student opened last. */
  readonly name?: string;
  /** The lesson's seed. */
  readonly seed?: number;
  /** The epoch of the lesson's run, by which we recognize its autosave. Undefined once the student has left the lesson. */
  readonly epoch?: number | undefined;
  /** The stop at which the student left an unfinished tour, as in `STOP_IDS`. */
  readonly tourStop?: number | undefined;
}

const isWhole = (value: unknown): value is number => typeof value === 'number' && Number.isInteger(value) && value >= 0;

/** Ignores invalid parts. */
export function parseBookmark(text: string | undefined): Bookmark {
  try {
    const value: unknown = JSON.parse(text ?? '{}');
    const { name, seed, epoch, tourStop } = isObject(value) ? value : {};
    return {
      ...(typeof name === 'string' && { name }),
      ...(isWhole(seed) && { seed }),
      ...(isWhole(epoch) && { epoch }),
      ...(isWhole(tourStop) && { tourStop }),
    };
  } catch {
    // Without a bookmark, the path continues after the last finished lesson.
    return {};
  }
}

export const useBookmark = create<Bookmark>()(() => parseBookmark(recall(KEY)));

export function useIsReturning(): boolean {
  const hasProgress = useProgress(({ lessons }) => lessons.length > 0);
  return useBookmark(({ name }) => name !== undefined) || hasProgress;
}

/** It reads the storage again, because another tab may have moved the bookmark. */
export function setBookmark(change: Bookmark): void {
  useBookmark.setState({ ...parseBookmark(recall(KEY)), ...change });
  remember(KEY, JSON.stringify(useBookmark.getState()));
}

/** Records the stop that the tour is showing. Reaching the last one completes the tour. */
export function recordTourStop(stop: number, isLast: boolean): void {
  setBookmark({ name: TOUR_ID, epoch: undefined, tourStop: isLast || stop === 0 ? undefined : stop });
  if (isLast) addProgress({ lesson: TOUR_ID, title: TOUR_TITLE, isDone: true, answers: [] });
}
