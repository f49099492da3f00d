import type { Effect } from '../../proof/effect.ts';
import { findChange } from '../../proof/fields/find-change.ts';
import type { Goal } from '../../proof/fields/goal.ts';
import type { FieldSearch } from '../../proof/fields/tested-change.ts';
import type { Progress, Proof } from '../../proof/proof.ts';
import { prove, type ProveOptions } from '../../proof/prove.ts';
import { choicesFor } from '../../recording/choices.ts';
import type { Recording } from '../../sim/session.ts';

type Listener = (progress: Progress) => unknown;

/** Milliseconds between two reports. Each one draws the card again. */
const PROGRESS_INTERVAL = 100;

function throttled(listener: Listener): (progress: Progress) => void {
  let told = -Infinity;
  return (progress) => {
    if (performance.now() - told < PROGRESS_INTERVAL) return;
    told = performance.now();
    listener(progress);
  };
}

/** Runs in a worker of the pool. */
export async function proveInWorker(
  recording: Recording,
  effect: Effect,
  options: ProveOptions,
  listener: Listener,
): Promise<Proof> {
  const choices = await choicesFor(recording);
  return prove({ ...recording, choices }, effect, { ...options, onProgress: throttled(listener) });
}

export async function findChangeInWorker(recording: Recording, goal: Goal, listener: Listener): Promise<FieldSearch> {
  return findChange({ ...recording, choices: await choicesFor(recording) }, goal, { onProgress: throttled(listener) });
}
