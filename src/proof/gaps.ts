// A run without its quiet gaps replays much sooner, but it is another run: timers, leaks and back-offs get less time.
// Use it only to decide what to try first in the full run.
import { SECOND, type Micros } from '../sim/env.ts';
import { actionsOf } from './actions.ts';
import type { ProvedRun } from './replay.ts';

/** The time that is kept after the boot or a change, so that it can take effect. */
const SETTLE = 30 * SECOND;
/** The last change gets longer, because the problem still has to appear. */
const LAST_SETTLE = 75 * SECOND;
/** The time that is kept after any other input. */
const PAUSE = 2 * SECOND;

/** The run up to `end`, with the same inputs at earlier times. Undefined: it would still be over half of `length`. */
export function withoutGaps(
  run: ProvedRun,
  end: Micros,
  length = end,
): { readonly run: ProvedRun; readonly end: Micros } | undefined {
  const changes = new Set(actionsOf(run.inputs).flatMap(({ isReadOnly, inputs }) => (isReadOnly ? [] : inputs)));
  let [removed, previous, changedAt] = [0, 0, 0];
  const moved = (at: Micros, settle: Micros): Micros => {
    const quietFrom = Math.max(changedAt + removed + settle, previous + PAUSE);
    removed += Math.max(0, at - quietFrom);
    previous = at;
    return at - removed;
  };
  const inputs = run.inputs.map((input, index) => {
    const at = moved(input.at, SETTLE);
    if (changes.has(index)) changedAt = at;
    return { ...input, at };
  });
  const shortEnd = moved(end, LAST_SETTLE);
  return shortEnd <= length / 2 ? { run: { ...run, inputs }, end: shortEnd } : undefined;
}
