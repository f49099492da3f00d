// What an assignment's items are worth, and what help costs.
import { isObject } from '../../lib/json.ts';
import { HomeworkError, type Fields } from './fields.ts';

export const MAX_POINTS = 1_000;
export const DEFAULT_POINTS = 10;
export const DEFAULT_COSTS = { hintPercent: 0, showMePercent: 100 };

export interface Scoring {
  /** One number for each item. */
  readonly points: readonly number[];
  /** The percentage of an item's points that each hint costs. */
  readonly hintPercent: number;
  /** The same for each step that Show me solved. */
  readonly showMePercent: number;
}

/** Agrees with the CSV's "Total solved", which counts an item solved with hints, but not one that was shown. */
export const defaultScoring = (items: number): Scoring => ({
  points: new Array<number>(items).fill(DEFAULT_POINTS),
  ...DEFAULT_COSTS,
});

/** Reads parsed JSON. Throws HomeworkError. */
export function readScoring(value: unknown, items: number): Scoring {
  if (!isObject(value)) throw new HomeworkError(`The assignment's "scoring" must be an object.`);
  const { points, hintPercent, showMePercent, ...rest }: Fields = { ...defaultScoring(items), ...value };
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined)
    throw new HomeworkError(`"scoring" takes "points", "hintPercent" and "showMePercent", but not "${unknown}".`);
  if (!Array.isArray(points) || points.length !== items)
    throw new HomeworkError(`"points" must list one number for each of the assignment's items.`);
  if (points.every((number) => number === 0)) throw new HomeworkError('At least one item must be worth points.');
  return {
    points: points.map((number, i) => readNumber(number, `The points for item ${i + 1}`, MAX_POINTS)),
    hintPercent: readNumber(hintPercent, 'The percentage that a hint costs', 100),
    showMePercent: readNumber(showMePercent, 'The percentage that Show me costs', 100),
  };
}

function readNumber(value: unknown, what: string, max: number): number {
  if (typeof value === 'number' && value >= 0 && value <= max) return value;
  throw new HomeworkError(`${what} must be a number from 0 to ${max}.`);
}

/** Moodle and Canvas show two decimals. */
export const roundPoints = (points: number): number => Math.round(points * 100) / 100;

export const pointsText = (points: number | undefined, maxPoints = 0): string =>
  points === undefined ? '' : `${roundPoints(points)} of ${roundPoints(maxPoints)}`;
