// The SCORM 1.2 API of the course platform that launched this page.

/** Booleans are the strings "true" and "false", although some platforms return real ones. */
export interface ScormApi {
  LMSInitialize(empty: ''): unknown;
  LMSGetValue(element: string): string | number | undefined;
  LMSSetValue(element: string, value: string): unknown;
  LMSCommit(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
}

const SCORE = 'cmi.core.score.raw';
const STATUS = 'cmi.core.lesson_status';
/** Open edX returns neither the score nor the status, so the bookmark holds a copy of the score. */
const SCORE_COPY = 'cmi.core.lesson_location';
/** Smaller than the five decimals that Moodle's gradebook keeps. */
const NUDGE = 0.000_001;

interface Result {
  /** In percent. Undefined leaves the platform's score as it is. */
  readonly score: number | undefined;
  /** False leaves the platform's status as it is. */
  readonly completes: boolean;
}

export class Platform {
  readonly studentId: string;
  readonly studentName: string;
  /** The score that the platform had at launch. SCORM 1.2 has no way to ask for a later one. */
  readonly launchScore: number | undefined;
  /** The platform already counted this attempt as finished at launch. */
  readonly wasFinished: boolean;
  readonly #launchStatus: string;
  readonly #launchedAt = Date.now();
  readonly #api: ScormApi;
  #isOpen = true;

  constructor(api: ScormApi) {
    this.#api = api;
    // This fails if the session is already open, so the student's ID decides whether there is one.
    api.LMSInitialize('');
    this.studentId = this.get('cmi.core.student_id');
    // SCORM writes "Last, First".
    this.studentName =
      this.get('cmi.core.student_name')
        .replace(/^([^,]*),(.*)$/, '$2 $1')
        .trim() || this.studentId;
    this.#launchStatus = this.get(STATUS);
    this.wasFinished = ['completed', 'passed', 'failed'].includes(this.#launchStatus);
    const score = parseFloat(this.get(SCORE) || (this.#launchStatus === '' ? this.get(SCORE_COPY) : ''));
    this.launchScore = Number.isFinite(score) ? score : undefined;
    // Leaving without these two would count as completing the activity. Chamilo needs a status on every visit.
    this.set(STATUS, this.wasFinished ? this.#launchStatus : 'incomplete');
    this.set('cmi.core.exit', 'suspend');
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get(element: string): string {
    return String(this.#api.LMSGetValue(element) ?? '');
  }

  set(element: string, value: string): boolean {
    return succeeds(() => this.#api.LMSSetValue(element, value));
  }

  /** The status comes last, because Open edX publishes the score that it has at that moment, and Chamilo may ignore what follows. */
  setResult({ score, completes }: Result): boolean {
    if (completes) this.resetStatus();
    if (score !== undefined && !this.#setScore(score)) return false;
    return !completes || this.#hasConfirmedCompletion || this.set(STATUS, 'completed');
  }

  /**
   * Moodle sends a changed value only once, even if that request fails, so "completed" can only be repeated after another status has been
   * committed. Returns true if that was necessary.
   */
  resetStatus(): boolean {
    if (this.#hasConfirmedCompletion || this.get(STATUS) !== 'completed') return false;
    this.set(STATUS, 'incomplete');
    this.commit();
    return true;
  }

  commit(): boolean {
    this.#setSessionTime();
    return succeeds(() => this.#api.LMSCommit(''));
  }

  finish(): boolean {
    if (!this.#isOpen) return true;
    this.#isOpen = false;
    this.#setSessionTime();
    return succeeds(() => this.#api.LMSFinish(''));
  }

  get #hasConfirmedCompletion(): boolean {
    return ['completed', 'passed'].includes(this.#launchStatus);
  }

  /** For the same reason as in `resetStatus`, a repeated score is nudged first. */
  #setScore(score: number): boolean {
    this.set('cmi.core.score.min', '0');
    this.set('cmi.core.score.max', '100');
    if (parseFloat(this.get(SCORE)) === score) {
      this.set(SCORE, (score < 100 ? score + NUDGE : score - NUDGE).toFixed(6));
      this.commit();
    }
    if (!this.set(SCORE, String(score))) return false;
    this.set(SCORE_COPY, String(score));
    return true;
  }

  #setSessionTime(): void {
    const seconds = Math.max(0, Math.floor((Date.now() - this.#launchedAt) / 1_000));
    const parts = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60, seconds % 60];
    this.set('cmi.core.session_time', parts.map((part) => String(part).padStart(2, '0')).join(':'));
  }
}

function succeeds(call: () => unknown): boolean {
  try {
    return String(call()) === 'true';
  } catch {
    // Some platforms let the error of their request escape. The reporter tells the student, and tries again.
    return false;
  }
}

/** The standard's search: this window and its parents, and then the same from the window that opened them. */
function findApi(start: Window | null, mayUseOpener = true): ScormApi | undefined {
  if (!start) return undefined;
  try {
    const { API } = start as { API?: ScormApi };
    if (API) return API;
  } catch {
    // A window of another origin can't be read, but its parent may have ours.
  }
  if (start.parent !== start) return findApi(start.parent, mayUseOpener);
  return mayUseOpener ? findApi(start.opener as Window | null, false) : undefined;
}

let platform: Platform | undefined;

/** Undefined: no platform launched the page, or it has no session. */
export function connectPlatform(): Platform | undefined {
  const api = findApi(window);
  platform ??= api && new Platform(api);
  return platform?.studentId ? platform : undefined;
}
