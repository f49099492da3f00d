import type { Micros } from '../sim/env.ts';
import type { UserAction } from './actions.ts';
import type { Reference } from './measure.ts';
import type { Findings } from './search.ts';

/** The result of `prove`. It is plain data. Its lists of numbers are positions in `actions`. */
export interface Proof extends Findings {
  readonly at: Micros;
  /** The user's actions up to `at`. */
  readonly actions: readonly UserAction[];
  /** Undefined: the unchanged run does not show the effect. */
  readonly reference: Reference | undefined;
  /** The proof has tried only this action. */
  readonly tried?: number | undefined;
  /** Empty: the proof is sure. */
  readonly doubts: readonly Doubt[];
}

/**
 * - `not-shown`: the unchanged run does not show the effect.
 * - `small`: the effect is very short.
 * - `close`: a part of the effect stays without a cause.
 * - `race`: a command that only reads seems to be a cause.
 * - `limit`: the search has stopped early.
 */
export type Doubt = 'not-shown' | 'small' | 'close' | 'race' | 'limit';

export interface Progress {
  /** Counts from 1, which is the unchanged run. */
  readonly run: number;
  /** The texts of the actions that this run leaves out. */
  readonly without: readonly string[];
  readonly now: Micros;
  readonly until: Micros;
  /** The replay has its quiet gaps cut out. It doesn't count, so `run` is that of the last full replay. */
  readonly isShortened?: boolean;
}

/** The actions to blame, in the order of their time. If nothing broke the scene, it was built that way. */
export function causesOf({ needed, ways, scene, tried }: Proof): number[] {
  const causes = [...new Set([...needed, ...ways.flat()])].sort((a, b) => a - b);
  return causes.length === 0 && tried === undefined ? [...scene] : causes;
}
