// Sends a student's score and work to the course platform. fixtures/suspend-data-1.txt is an example of what it stores there.
import { assignmentId, MAX_NAME, normalName, type Assignment } from '../../course/homework/assignment.ts';
import { fieldsOf, plainLine } from '../../course/homework/fields.ts';
import { MAX_HAND_IN, type HandIn } from '../../course/homework/hand-in.ts';
import { sum } from '../../course/homework/points.ts';
import { defaultScoring, roundPoints, type Scoring } from '../../course/homework/scoring.ts';
import { seal, unseal } from '../../lib/sealed-text.ts';
import { recall, remember } from '../base/remembered.ts';
import { usePlatform, type Stage } from '../homework/platform-status.tsx';
import type { Platform } from './platform.ts';
import { Repeats } from './repeats.ts';

const FORMAT = 'kubarium-scorm/1';
/** Moodle's default. The standard guarantees 4,096 characters, and a platform rejects what exceeds its own limit. */
const MAX_SUSPEND_DATA = 64_000;
/** Compressing more text would stall the page, and the result wouldn't fit anyway. */
const MAX_WORK_LENGTH = 2_000_000;
/** Moodle's commits become beacons once its tab has been hidden, and two that are sent together can arrive in either order. */
const RESET_DELAY_MS = 2_000;
/** After this long without input, the student may have continued on another computer. SCORM 1.2 can't tell, and the last write wins. */
const AWAY_MS = 5 * 60_000;
/** Later changes come from the running cluster alone, so they aren't worth overwriting the platform's copy of the work. */
const IDLE_MS = 60_000;

const WARNINGS = {
  unsent:
    "The course didn't confirm your latest work. You may be offline or logged out, or its server isn't responding. Kubarium tries again while you use this page, and when you reopen the activity in this browser.",
  rejected:
    'The course rejected your latest work or score. Reopen the activity in this browser. If that fails too, give your teacher your submission file.',
  unended:
    "The course didn't confirm the end of the session. If it shows no grade, reopen the activity in this browser.",
  stale:
    'This page has stopped sending to the course, because you were away and it could overwrite newer work from another computer. Reopen the activity in this browser to continue. It then combines and sends your work.',
  tooLarge: 'Your work is too large for the course to store, so continue in this browser.',
  elsewhere:
    'Some of your work was too large for the course to store, so it is only on the computer where you did it. Your score here includes its points, but unfinished work must be completed there.',
  unreadable: "The course's copy of your work can't be read, so you only have what this browser saved.",
};

type Student = Pick<HandIn, 'name' | 'studentId'>;

interface Summary extends Student {
  /** The points for each item. They outlast work that doesn't fit, so that points from several computers add up. */
  readonly earned: readonly number[];
  /** The score that the student last handed in. Finished work is handed in automatically. */
  readonly handedIn?: number | undefined;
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
  readonly #scoreRepeats = new Repeats({ backsOff: false });
  readonly #statusRepeats = new Repeats({ backsOff: true });
  #summary: Summary | undefined;
  #progress: Progress | undefined;
  #isDirty = false;
  /** The last attempt to send the score or the status failed. */
  #isResultUnsent = false;
  /** Runs between resetting the status and sending it again. */
  #resetTimer: ReturnType<typeof setTimeout> | undefined;
  #sends = 0;
  #activeAt = Date.now();

  constructor(platform: Platform, assignment: Assignment) {
    this.#platform = platform;
    this.#id = assignmentId(assignment);
    this.scoring = assignment.scoring ?? defaultScoring(assignment.items.length);
    this.#floor = roundPoints(platform.launchScore ?? 0);
    const data = platform.get('cmi.suspend_data');
    const remote = this.#parse(data);
    if (remote?.isPartial && recall(this.#key) === undefined) this.#warnings.add('elsewhere');
    this.storedWork = remote?.work;
    this.#merge(remote);
    // A new attempt keeps this browser's points, but has to be handed in again.
    if (data === '') this.#setHandedIn(undefined);
    if (platform.wasFinished) this.#setHandedIn(this.#summary?.handedIn ?? (this.#floor || undefined));
    else if (this.#summary?.handedIn !== undefined) this.#statusRepeats.start();
    if (this.#score > this.#floor) this.#scoreRepeats.start();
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

  /** A stale page writes nothing more, until the next launch merges its work. A full score is exempt, since nothing can be better. */
  get #isStale(): boolean {
    return Date.now() - this.#activeAt > AWAY_MS && this.#score < 100;
  }

  get #stage(): Stage {
    const handedIn = this.#summary?.handedIn;
    if (!this.#platform.isOpen) return 'ended';
    if (this.#isStale) return 'stale';
    if (handedIn === undefined) return this.#score === 0 ? 'empty' : 'due';
    if (handedIn < this.#score) return 'outdated';
    return this.#isResultUnsent ? 'unsent' : 'sent';
  }

  /** A new result is sent at once. Other changes wait for `flush` or `saveWork`. */
  update(progress: Progress): void {
    const [score, handedIn, before] = [this.#score, this.#summary?.handedIn, this.#progress];
    this.#progress = progress;
    this.#isDirty ||= before === undefined || Date.now() - this.#activeAt <= IDLE_MS;
    this.#merge(progress);
    if (progress.isComplete || this.#score === 100) this.#setHandedIn(this.#score);
    if (this.#score > score || this.#summary?.handedIn !== handedIn) this.sendResult();
    else if (before === undefined) this.flush();
  }

  /** Marks the activity completed, since some platforms give no grade before that. The score has already been sent. */
  handIn(): void {
    this.#merge(this.#progress);
    this.#setHandedIn(this.#score);
    this.#statusRepeats.start();
    this.flush();
  }

  noteActivity(): void {
    if (this.#isStale) return this.#show();
    this.#activeAt = Date.now();
    this.#scoreRepeats.noteActivity();
    this.#statusRepeats.noteActivity();
  }

  sendResult(): void {
    this.#scoreRepeats.start();
    if (this.#summary?.handedIn !== undefined) this.#statusRepeats.start();
    this.flush();
  }

  /** Sends whatever is pending. */
  flush(): void {
    if (this.#isStale) return this.#show();
    if (this.#platform.isOpen && this.#statusRepeats.isDue && this.#platform.resetStatus())
      this.#resetTimer = setTimeout(() => this.#send(true), RESET_DELAY_MS);
    if (this.#resetTimer === undefined) this.#send(this.#scoreRepeats.isDue || this.#statusRepeats.isDue);
    else this.#show();
  }

  /** For a student who may be leaving. It includes the result only if the platform is known to lack it. */
  saveWork(): void {
    this.#send(this.#isResultUnsent || this.#resetTimer !== undefined);
  }

  /** Brightspace's legacy player grades only when the session ends, and a closing page's requests can be lost. */
  endSession(): void {
    this.#isDirty = true;
    this.saveWork();
    if (this.#isStale || this.#isResultUnsent || this.#warnings.has('unsent')) return;
    if (!this.#platform.finish()) this.#warnings.add('unended');
    this.#show();
  }

  /** Finishing commits too, and some platforms then store every value that the page has, not only the changed ones. */
  close(): void {
    if (!this.#isStale) this.#platform.finish();
  }

  #send(hasResult: boolean): void {
    const [platform, progress] = [this.#platform, this.#progress];
    clearTimeout(this.#resetTimer);
    this.#resetTimer = undefined;
    const maySend = platform.isOpen && !this.#isStale;
    if (progress === undefined || !maySend || (!this.#isDirty && !hasResult)) return this.#show();
    this.#merge(progress);
    const isWorkAccepted = this.#setWork(progress);
    const isResultAccepted = !hasResult || this.#setResult();
    // A browser that calls itself offline may still reach the platform, so it tries anyway but doesn't trust the result.
    const isCommitted = platform.commit() && navigator.onLine;
    this.#isDirty = !isCommitted || !isWorkAccepted;
    if (hasResult) this.#isResultUnsent = !isResultAccepted || !isCommitted;
    if (hasResult && !this.#isResultUnsent) {
      this.#scoreRepeats.noteSent();
      this.#statusRepeats.noteSent();
    }
    const isRejected = !isWorkAccepted || !isResultAccepted;
    this.#warn('rejected', isRejected);
    this.#warn('unsent', !isCommitted && !isRejected);
    this.#show();
  }

  /** Moodle only sends values that changed since its last attempt, so the work has a counter. */
  #setWork({ texts }: Progress): boolean {
    const platform = this.#platform;
    const send = ++this.#sends;
    const fitting = [...texts(), undefined].findIndex((work, index) => {
      if (work !== undefined && work.length > MAX_WORK_LENGTH) return false;
      const data = this.#seal({ send, isPartial: index > 0, work });
      if (data.length > MAX_SUSPEND_DATA || !platform.set('cmi.suspend_data', data)) return false;
      return platform.get('cmi.suspend_data') === data;
    });
    this.#warn('tooLarge', fitting > 0);
    return fitting >= 0;
  }

  /** A score that the platform had at launch is never sent back, because another computer may have raised it since. */
  #setResult(): boolean {
    const isFirst = this.#platform.launchScore === undefined && this.#summary?.handedIn !== undefined;
    const sendsScore = this.#scoreRepeats.isDue && (this.#score > this.#floor || isFirst);
    return this.#platform.setResult({
      score: sendsScore ? this.#score : undefined,
      completes: this.#statusRepeats.isDue,
    });
  }

  #setHandedIn(handedIn: number | undefined): void {
    if (this.#summary === undefined || this.#summary.handedIn === handedIn) return;
    this.#summary = { ...this.#summary, handedIn };
    remember(this.#key, this.#seal({}));
  }

  /** Keeps each item's best points, including those from this student's other tabs and earlier visits. */
  #merge(next: Summary | undefined): void {
    const known = [this.#summary, next, this.#parse(recall(this.#key))].filter((summary) => summary !== undefined);
    const [first] = known;
    if (first === undefined) return;
    const best = (i: number): number => Math.max(...known.map(({ earned }) => Number(earned[i]) || 0));
    const earned = this.scoring.points.map((max, i) => Math.min(max, best(i)));
    const handIns = known.map(({ handedIn }) => handedIn).filter((score) => typeof score === 'number');
    const handedIn = handIns.length > 0 ? Math.max(...handIns) : undefined;
    this.#summary = { name: first.name, studentId: first.studentId, earned, handedIn };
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
    const stage = this.#stage;
    const warning = stage === 'stale' ? WARNINGS.stale : [...this.#warnings].map((name) => WARNINGS[name]).join(' ');
    usePlatform.setState({ score: this.#score, handedIn: this.#summary?.handedIn, stage, warning });
  }
}
