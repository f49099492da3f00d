// The SCORM 1.2 API of the course platform that launched this page.

/** Booleans are the strings "true" and "false", although some platforms return real ones. */
export interface ScormApi {
  LMSInitialize(empty: ''): unknown;
  LMSGetValue(element: string): string | number | undefined;
  LMSSetValue(element: string, value: string): unknown;
  LMSCommit(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
}

export class Platform {
  readonly studentId: string;
  readonly studentName: string;
  readonly #api: ScormApi;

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
    // Leaving without these two would count as completing the activity.
    if (['', 'not attempted'].includes(this.get('cmi.core.lesson_status')))
      this.set('cmi.core.lesson_status', 'incomplete');
    this.set('cmi.core.exit', 'suspend');
  }

  get(element: string): string {
    return String(this.#api.LMSGetValue(element) ?? '');
  }

  set(element: string, value: string): boolean {
    return String(this.#api.LMSSetValue(element, value)) === 'true';
  }

  commit(): boolean {
    try {
      return String(this.#api.LMSCommit('')) === 'true';
    } catch {
      // Some platforms let the error of their request escape. The caller tells the student, and tries again.
      return false;
    }
  }

  finish(): void {
    this.#api.LMSFinish('');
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
