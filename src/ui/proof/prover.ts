import { choicesFor } from '../../cluster/choices.ts';
import type { Named } from '../../cluster/proof/actions.ts';
import type { Effect } from '../../cluster/proof/effect.ts';
import type { Progress, Proof } from '../../cluster/proof/proof.ts';
import { prove } from '../../cluster/proof/prove.ts';
import type { Recording } from '../../sim/session.ts';

/** Milliseconds between two reports. Each one draws the card again. */
const PROGRESS_INTERVAL = 100;

/** Runs in a worker of the pool. */
export async function proveInWorker(
  recording: Recording,
  effect: Effect,
  only: Named | undefined,
  listener: (progress: Progress) => unknown,
): Promise<Proof> {
  let told = -Infinity;
  const onProgress = (progress: Progress): void => {
    if (performance.now() - told < PROGRESS_INTERVAL) return;
    told = performance.now();
    listener(progress);
  };
  const choices = await choicesFor(recording);
  return prove({ ...recording, choices }, effect, { only, onProgress });
}
