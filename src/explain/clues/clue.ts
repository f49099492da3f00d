import type { Step } from '../why.ts';

/** A fact about a failing object that its own status doesn't show. */
export interface Clue {
  /** One or more sentences. Any lines after the first are quoted from a log. */
  readonly says: string;
  /** The steps that led to the fact, if it explains the failure. */
  readonly causes?: readonly Step[] | undefined;
  /** It only quotes a log, which may not say what is wrong. */
  readonly isLog?: true;
}

export const quotedLog = (who: string, lines: readonly string[]): Clue[] =>
  lines.length === 0 ? [] : [{ says: [`${who} logged:`, ...lines].join('\n'), isLog: true }];
