// Where two branches part. The opening needs it, so it stays apart from the measures.
import type { Micros } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';
import type { Span } from './measures.ts';

interface Line {
  readonly inputs: readonly Input[];
  readonly until: Micros;
}

/** From the first input that two branches do not share, to the end of the shorter branch. */
export function spanOf(a: Line, b: Line): Span {
  const until = Math.min(a.until, b.until);
  let i = 0;
  while (i < a.inputs.length && isSame(a.inputs[i], b.inputs[i])) i++;
  return { from: Math.min(until, a.inputs[i]?.at ?? until, b.inputs[i]?.at ?? until), until };
}

export function isSame(a: Input | undefined, b: Input | undefined): boolean {
  return a === b || (a !== undefined && a.at === b?.at && contentOf(a) === contentOf(b));
}

const contentOf = (input: Input): string => JSON.stringify(input, Object.keys(input).sort());
