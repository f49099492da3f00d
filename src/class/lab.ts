// The data of a lab, in which each student works through the same lessons on their own cluster.
import { isObject } from '../lib/json.ts';

export const MAX_NAME_LENGTH = 40;
/** In characters. Even at four bytes each, a report fits into one student message. */
const MAX_LENGTHS = { title: 80, goal: 300, command: 150, error: 250 } as const;
const MAX_SOURCE_LENGTH = 2_000_000;
/** A run is compressed and sent in parts, so that the usual limits on size and rate apply to it. */
export const MAX_PART_LENGTH = 4_000;
export const MAX_PARTS = 128;

export interface Lab {
  /** Random, so that work from an earlier class never matches it. */
  readonly id: string;
  readonly title: string;
  /** `source` is the name of a bundled lesson, a lesson's Markdown, or an assignment's JSON. */
  readonly kind: 'name' | 'text' | 'assignment';
  readonly source: string;
}

export interface LabProgress {
  /** The lesson's number in an assignment, and otherwise 1. */
  readonly item: number;
  readonly items: number;
  /** Counts from 1. Each of the builder's goals is a step. */
  readonly step: number;
  readonly steps: number;
  readonly title: string;
  /** The first unmet goal. */
  readonly goal: string;
  /** The step's last failed command and its error message, or empty strings. */
  readonly command: string;
  readonly error: string;
  /** How many of the step's recent commands failed. */
  readonly failures: number;
  readonly hints: number;
  /** The number of steps that used Show me. */
  readonly solutions: number;
}

/** `failed`: the lesson couldn't be set up. `away`: the page is showing something other than the lab. */
const ACTIVITIES = ['starting', 'working', 'done', 'failed', 'away'] as const;

/** Apart from predictions, this is all that a student's page sends about a lab without being asked. */
export interface LabReport {
  readonly name: string;
  readonly activity: (typeof ACTIVITIES)[number];
  readonly progress?: LabProgress | undefined;
}

/** A student in the teacher's roster. */
export interface LabRow {
  /** Identifies the student without revealing their name or ticket. */
  readonly seat: number;
  readonly name: string;
  readonly activity: LabReport['activity'] | 'not-started';
  readonly progress: LabProgress | undefined;
  /** Milliseconds spent on the current step. */
  readonly elapsed: number;
  readonly isOnline: boolean;
  readonly isHandUp: boolean;
}

export interface LabPrediction {
  /** The lesson's number in an assignment, and the question's number in that lesson. */
  readonly item: number;
  readonly number: number;
  readonly question: string;
  readonly guess: string;
  /** Undefined until the student has seen their run's answer. */
  readonly isRight: boolean | undefined;
}

export interface GuessCount {
  readonly guess: string;
  readonly count: number;
  readonly right: number;
  readonly wrong: number;
}

export interface PredictionCounts extends Pick<LabPrediction, 'item' | 'number' | 'question'> {
  readonly guesses: readonly GuessCount[];
}

export interface LabRoster {
  readonly title: string;
  readonly rows: readonly LabRow[];
  readonly predictions: readonly PredictionCounts[];
}

export interface PartRequest {
  readonly request: number;
  readonly part: number;
}

export interface RunPart extends PartRequest {
  /** The total number of parts, or 0 if the student has no lab run open. */
  readonly parts: number;
  readonly data: string;
}

/** Removes control and bidirectional characters, which could disturb the surrounding text. */
export function plainText(text: string, maxLength: number): string {
  return [...text.replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu, '').trim()].slice(0, maxLength).join('');
}

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

export function parseLab(value: unknown, id: string): Lab | undefined {
  if (!isObject(value)) return undefined;
  const { title, kind, source } = value;
  if (kind !== 'name' && kind !== 'text' && kind !== 'assignment') return undefined;
  if (typeof title !== 'string' || typeof source !== 'string' || source.length > MAX_SOURCE_LENGTH) return undefined;
  return { id, title: plainText(title, MAX_LENGTHS.title), kind, source };
}

/** Drops unknown fields and truncates long text. The student's page calls it too, so it displays what the teacher gets. */
export function parseReport(value: unknown): LabReport | undefined {
  if (!isObject(value) || typeof value['name'] !== 'string') return undefined;
  const activity = ACTIVITIES.find((known) => known === value['activity']);
  const progress = parseProgress(value['progress']);
  if (activity === undefined || (progress === undefined && value['progress'] !== undefined)) return undefined;
  return { name: plainText(value['name'], MAX_NAME_LENGTH), activity, progress };
}

function parseProgress(value: unknown): LabProgress | undefined {
  if (!isObject(value)) return undefined;
  const { item, items, step, steps, failures, hints, solutions } = value;
  if (!isCount(item) || !isCount(items) || !isCount(step) || !isCount(steps)) return undefined;
  if (!isCount(failures) || !isCount(hints) || !isCount(solutions)) return undefined;
  if (Object.keys(MAX_LENGTHS).some((field) => typeof value[field] !== 'string')) return undefined;
  const text = (field: keyof typeof MAX_LENGTHS): string =>
    plainText(String(value[field]).replace(/\s+/g, ' '), MAX_LENGTHS[field]);
  const texts = { title: text('title'), goal: text('goal'), command: text('command'), error: text('error') };
  return { item, items, step, steps, ...texts, failures, hints, solutions };
}
