// An experiment as plain data. docs/experiments.md describes its text.
import type { FieldEdit } from '../../api/field-edit.ts';
import type { JsonObject, Micros } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import type { Lesson, Script } from '../lesson.ts';

export const VARIANT_IDS = ['A', 'B', 'C'] as const;

export const SCORES = ['failed', 'slow', 'latency', 'rejected-writes', 'recovery', 'leaderless', 'not-ready'] as const;
/** The measure that decides an experiment. Less is better. */
export type Score = (typeof SCORES)[number];

/** One of the lines that make a variant different. */
export interface DifferenceLine {
  readonly kind: 'added' | 'removed' | 'command' | 'note';
  readonly text: string;
}

/** A `change` or `remove` line of a file. */
export interface Change {
  readonly line: number;
  /** `deployment/shop` */
  readonly target: string;
  readonly edit: FieldEdit;
  /** Where it begins among the variant's `lines`. */
  readonly firstLine: DifferenceLine | undefined;
}

export interface Variant {
  readonly name: string;
  /** The line of its block, if it has one. */
  readonly line?: number;
  readonly lines: readonly DifferenceLine[];
  /** They override the experiment's machines. */
  readonly machines: JsonObject;
  /** The laptop applies them whenever it writes these objects. */
  readonly edits: readonly FieldEdit[];
  /** The lines of the file that the edits came from. */
  readonly changes?: readonly Change[];
  /** It runs after the shared setup. */
  readonly script: Script;
  /** The variant continues this run, as the sides of a What if do. */
  readonly recording?: Recording | undefined;
}

/** A button that runs a script in all clusters. */
export interface Action {
  readonly label: string;
  readonly script: Script;
}

/** `A.failed > 2 * B.failed`. A term without a variant is a constant, in the score's unit. */
export interface Term {
  readonly factor: number;
  readonly of?: { readonly variant: number; readonly score: Score };
}

export interface Claim {
  readonly line: number;
  readonly text: string;
  readonly left: Term;
  readonly operator: '<' | '<=' | '==' | '>=' | '>';
  readonly right: Term;
}

/** The author's explanation. The page only shows it if the runs bear out all its claims. */
export interface Conclusion {
  readonly line: number;
  readonly text: string;
  readonly claims: readonly Claim[];
}

export interface Experiment {
  readonly question: string;
  /** A sentence or two of Markdown. May be empty. */
  readonly intro: string;
  readonly view: Lesson['view'];
  readonly score: Score;
  /** The clock's speed while an action runs. */
  readonly speed: number;
  /** The machines, files and setup that all variants share. Undefined: each variant has a recording. */
  readonly lesson: Lesson | undefined;
  /** Scores count from this time. Default: the end of the setup. */
  readonly from?: Micros | undefined;
  /** Two or three. */
  readonly variants: readonly Variant[];
  /** In the order in which the class takes them. */
  readonly actions: readonly Action[];
  readonly conclusions: readonly Conclusion[];
}
