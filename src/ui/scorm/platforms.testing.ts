// Course platforms for tests, each with the rules of its source code that decide a grade.
import type { ScormApi } from './platform.ts';

export const SCORE = 'cmi.core.score.raw';
export const STATUS = 'cmi.core.lesson_status';

/** One student's attempt on the platform's server. */
export abstract class Course {
  readonly stored: Record<string, string> = { 'cmi.core.student_id': 'a', 'cmi.core.student_name': 'A, Student' };
  /** Every grade that the gradebook has shown. */
  readonly grades: number[] = [];

  abstract launch(): ScormApi;
}

const ACCEPTING = { LMSInitialize: () => 'true', LMSCommit: () => 'true', LMSFinish: () => 'true' };

/** Models mod/scorm/datamodels/scorm_12.js: a commit has the values that differ from the last one's, whether or not that one arrived. */
export class Moodle extends Course {
  /** A beacon reports success even when the server doesn't respond. */
  connection: 'up' | 'silent' | 'logged out' = 'up';
  #held: Record<string, string>[] | undefined;

  launch(): ScormApi {
    const values: Record<string, string> = { [STATUS]: 'not attempted', ...this.stored };
    let committed = { ...values };
    const commit = (): string => {
      const changed = Object.fromEntries(Object.entries(values).filter(([name, value]) => committed[name] !== value));
      committed = { ...values };
      if (this.#held) this.#held.unshift(changed);
      else if (this.connection === 'up') this.#receive(changed);
      return String(this.connection !== 'logged out');
    };
    return {
      ...ACCEPTING,
      LMSGetValue: (name) => values[name],
      LMSSetValue(name, text) {
        if (text.length > 4_096) return 'false';
        values[name] = name === SCORE ? String(Number(text)) : text;
        return 'true';
      },
      LMSCommit: commit,
      LMSFinish: commit,
    };
  }

  /** Delivers the commits of `send` in reverse order. */
  reverse(send: () => void): void {
    this.#held = [];
    send();
    for (const changed of this.#held) this.#receive(changed);
    this.#held = undefined;
  }

  #receive(changed: Record<string, string>): void {
    Object.assign(this.stored, changed);
    if (SCORE in changed) this.grades.push(Number(Number(changed[SCORE]).toFixed(2)));
  }
}

/** Models openedx-scorm-xblock: the page can't read the score or the status, and only a completed activity publishes its score. */
export class OpenEdx extends Course {
  launch(): ScormApi {
    const { stored, grades } = this;
    const values = { ...stored };
    return {
      ...ACCEPTING,
      LMSGetValue: (name) => ([SCORE, STATUS].includes(name) ? '' : values[name]),
      LMSSetValue(name, value) {
        stored[name] = values[name] = value;
        if ([SCORE, STATUS].includes(name) && stored[STATUS] === 'completed') grades.push(Number(stored[SCORE] ?? 0));
        return 'true';
      },
    };
  }
}

/** Models scorm-again's default: each commit, and finishing, stores every value. */
export class WholeModel extends Course {
  launch(): ScormApi {
    const values: Record<string, string> = { [STATUS]: 'not attempted', ...this.stored };
    const commit = (): string => {
      Object.assign(this.stored, values);
      if (SCORE in values) this.grades.push(Number(Number(values[SCORE]).toFixed(2)));
      return 'true';
    };
    return {
      ...ACCEPTING,
      LMSGetValue: (name) => values[name],
      LMSSetValue(name, value) {
        values[name] = value;
        return 'true';
      },
      LMSCommit: commit,
      LMSFinish: commit,
    };
  }
}

/** Models lp_ajax_save_item.php with "force commit": a visit that sets no status completes the activity, which then ignores writes. */
export class Chamilo extends Course {
  launch(): ScormApi {
    const { stored } = this;
    const values: Record<string, string> = { [STATUS]: 'not attempted', ...stored };
    let hasSetStatus = false;
    return {
      ...ACCEPTING,
      LMSGetValue: (name) => values[name],
      LMSSetValue(name, value) {
        hasSetStatus ||= name === STATUS;
        values[name] = value;
        if (stored[STATUS] !== 'completed') stored[name] = value;
        return 'true';
      },
      LMSFinish() {
        if (!hasSetStatus) stored[STATUS] = 'completed';
        return 'true';
      },
    };
  }
}
