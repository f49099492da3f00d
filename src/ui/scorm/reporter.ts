// Sends a student's score and work to the course platform. fixtures/suspend-data-1.txt is an example of what it stores there.
import { assignmentId, MAX_NAME, normalName, type Assignment } from '../../course/homework/assignment.ts';
import { fieldsOf, plainLine } from '../../course/homework/fields.ts';
import { MAX_HAND_IN, type HandIn } from '../../course/homework/hand-in.ts';
import { sum } from '../../course/homework/points.ts';
import { defaultScoring, roundPoints, type Scoring } from '../../course/homework/scoring.ts';
import { seal, unseal } from '../../lib/sealed-text.ts';
import { recall, remember } from '../base/remembered.ts';
import { usePlatform } from '../homework/platform-status.tsx';
import type { Platform } from './platform.ts';

const FORMAT = 'kubarium-scorm/1';
const SCORE = 'cmi.core.score.raw';
/** Smaller than the five decimals that Moodle's gradebook keeps. */
const NUDGE = 0.000_001;
/** Moodle's default. The standard guarantees 4,096 characters, and a platform rejects what exceeds its own limit. */
const MAX_SUSPEND_DATA = 64_000;
/** Compressing more text would stall the page, and the result wouldn't fit anyway. */
const MAX_WORK_LENGTH = 2_000_000;
/**
 * Moodle reports success for a commit that never arrived, so a new score is sent several times. It isn't repeated forever, because the last
 * score counts, and a forgotten tab would overwrite a better one from another computer.
 */
const SCORE_SENDS = 3;
/** For this long after a new score, using the page sends it once more. */
const REPEAT_WINDOW_MS = 2 * 3_600_000;

const WARNINGS = {
  unsent:
    'Your latest work may not have reached the course, because you seem to be offline or logged out. It will be sent when you reconnect, or when you reopen this activity in this browser.',
  tooLarge:
    'Your work is too large for the course to store, so continue in this browser. Your score is still reported.',
  elsewhere:
    'Some of your work was too large for the course to store, so it is only on the computer where you did it. Points that were already reported still count, but unfinished work must be completed there.',
  unreadable:
    "The course's copy of your work can't be read, so you only have what this browser saved. Your grade is unchanged.",
};

type Student = Pick<HandIn, 'name' | 'studentId'>;

interface Summary extends Student {
  /** The points for each item. They outlast work that doesn't fit, so that points from several computers add up. */
  readonly earned: readonly number[];
}

export interface Progress extends Summary {
  readonly isComplete: boolean;
  /** The whole work as text, followed by smaller parts of it in case that doesn't fit. */
  readonly texts: () => readonly string[];
}

interface Stored extends Summary {
  readonly work?: string | undefined;
  readonly isPartial?: boolean;
}

export class Reporter {
  readonly scoring: Scoring;
  /** The work that the platform had at launch. */
  readonly storedWork: string | undefined;
  readonly #platform: Platform;
  readonly #id: string;
  /** The platform's score at launch. */
  readonly #floor: number;
  readonly #warnings = new Set<keyof typeof WARNINGS>();
  #summary: Summary | undefined;
  #progress: Progress | undefined;
  #isDirty = false;
  #scoreSendsLeft = 0;
  #repeatUntil = 0;
  #sends = 0;

  constructor(platform: Platform, assignment: Assignment) {
    this.#platform = platform;
    this.#id = assignmentId(assignment);
    this.scoring = assignment.scoring ?? defaultScoring(assignment.items.length);
    this.#floor = roundPoints(Number(platform.get(SCORE))) || 0;
    const remote = this.#parse(platform.get('cmi.suspend_data'));
    if (remote?.isPartial && recall(this.#key) === undefined) this.#warnings.add('elsewhere');
    this.storedWork = remote?.work;
    this.#merge(remote);
    if (this.#score > this.#floor) this.#scoreSendsLeft = SCORE_SENDS;
    this.#show();
  }

  /** The name determines the student's variants, so it stays as it was when they began, even if the platform's changes. */
  get student(): Student {
    const { name = plainLine(this.#platform.studentName.slice(0, MAX_NAME)), studentId } = this.#summary ?? {};
    return { name, studentId };
  }

  /** The page can also open other people's submissions, which must not count. */
  isOwn({ name }: Student): boolean {
    return normalName(name) === normalName(this.student.name);
  }

  get #key(): string {
    return `scorm.${this.#id}`;
  }

  get #score(): number {
    return Math.max(this.#floor, roundPoints((100 * sum(this.#summary?.earned ?? [])) / sum(this.scoring.points)));
  }

  /** A new result is sent at once. Other changes wait for `flush`. */
  update(progress: Progress): void {
    const [score, before] = [this.#score, this.#progress];
    this.#progress = progress;
    this.#isDirty = true;
    this.#merge(progress);
    if (this.#score > score || (progress.isComplete && !before?.isComplete)) this.sendScore();
    else if (before === undefined) this.flush();
  }

  noteActivity(): void {
    if (Date.now() < this.#repeatUntil) this.#scoreSendsLeft ||= 1;
  }

  sendScore(): void {
    this.#repeatUntil = Date.now() + REPEAT_WINDOW_MS;
    this.#scoreSendsLeft = SCORE_SENDS;
    this.flush();
  }

  /** Sends whatever is pending. */
  flush(): void {
    const [platform, progress] = [this.#platform, this.#progress];
    if (progress === undefined || (!this.#isDirty && this.#scoreSendsLeft === 0)) return;
    this.#merge(progress);
    // A browser that calls itself offline may still reach the platform, so it tries anyway but doesn't trust the result.
    const isSent = this.#setValues(progress) && platform.commit() && navigator.onLine;
    this.#isDirty = !isSent;
    if (isSent) this.#scoreSendsLeft = Math.max(0, this.#scoreSendsLeft - 1);
    this.#warn('unsent', !isSent);
    this.#show();
  }

  /** Moodle only sends values that changed since its last attempt, so the work has a counter, and a repeated score is nudged first. */
  #setValues({ texts, isComplete }: Progress): boolean {
    const platform = this.#platform;
    const send = ++this.#sends;
    const fitting = [...texts(), undefined].findIndex((work, index) => {
      if (work !== undefined && work.length > MAX_WORK_LENGTH) return false;
      const data = this.#seal({ send, isPartial: index > 0, work });
      if (data.length > MAX_SUSPEND_DATA || !platform.set('cmi.suspend_data', data)) return false;
      return platform.get('cmi.suspend_data') === data;
    });
    this.#warn('tooLarge', fitting !== 0);
    if (this.#scoreSendsLeft === 0) return true;
    if (isComplete || this.#score === 100) platform.set('cmi.core.lesson_status', 'completed');
    platform.set('cmi.core.score.min', '0');
    platform.set('cmi.core.score.max', '100');
    const score = this.#score;
    if (parseFloat(platform.get(SCORE)) === score) {
      platform.set(SCORE, (score < 100 ? score + NUDGE : score - NUDGE).toFixed(6));
      platform.commit();
    }
    return platform.set(SCORE, String(score));
  }

  /** Keeps each item's best points, including those from this student's other tabs and earlier visits. */
  #merge(next: Summary | undefined): void {
    const known = [this.#summary, next, this.#parse(recall(this.#key))].filter((summary) => summary !== undefined);
    const [first] = known;
    if (first === undefined) return;
    const best = (i: number): number => Math.max(...known.map(({ earned }) => Number(earned[i]) || 0));
    const earned = this.scoring.points.map((max, i) => Math.min(max, best(i)));
    this.#summary = { name: first.name, studentId: first.studentId, earned };
    remember(this.#key, this.#seal({}));
  }

  #seal(more: object): string {
    return seal(JSON.stringify({ format: FORMAT, assignment: this.#id, ...this.#summary, ...more }));
  }

  #parse(sealed: string | undefined): Stored | undefined {
    if (!sealed) return undefined;
    try {
      const fields = fieldsOf(JSON.parse(unseal(sealed, { maxBytes: MAX_HAND_IN })), 'stored work', FORMAT);
      // The teacher may have replaced the package with another assignment.
      return fields['assignment'] === this.#id ? (fields as unknown as Stored) : undefined;
    } catch {
      this.#warnings.add('unreadable');
      return undefined;
    }
  }

  #warn(name: keyof typeof WARNINGS, applies: boolean): void {
    if (applies) this.#warnings.add(name);
    else this.#warnings.delete(name);
  }

  #show(): void {
    usePlatform.setState({ score: this.#score, warning: [...this.#warnings].map((name) => WARNINGS[name]).join(' ') });
  }
}
