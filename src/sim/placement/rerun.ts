import { assert } from '../../lib/assert.ts';
import type { Micros } from '../env.ts';
import { withMutes } from '../kernel/inputs.ts';
import { Kernel, type KernelOptions } from '../kernel/kernel.ts';

/** Repeats a run from its inputs with a second kernel, so that another placement gets all its steps again. */
export class Rerun {
  readonly #original: Kernel;
  readonly #kernel: Kernel;
  /** The second kernel has all inputs before this time. */
  #target: Micros = 0;

  /** `options` are the original's, with the other placement. */
  constructor(original: Kernel, options: KernelOptions) {
    this.#original = original;
    this.#kernel = new Kernel({ ...options, inputs: [] });
  }

  /** The fraction of the run's events that have been replayed. */
  get progress(): number {
    return this.#kernel.deliveries / Math.max(1, this.#original.deliveries);
  }

  /** Executes one window. Returns false if none remains before the target. */
  step(): boolean | Promise<boolean> {
    return this.#kernel.window(this.#target);
  }

  /**
   * Call this after the last step, between two of the original's windows. Returns true if both are at the same time. Otherwise it moves the
   * target up to the original's current time.
   */
  hasArrived(): boolean {
    assert(this.#kernel.horizon === this.#target, 'a rerun is compared before it has reached its target');
    const { horizon, inputs } = this.#original;
    if (horizon === this.#target) {
      if (this.#kernel.hash() === this.#original.hash()) return true;
      throw new Error('The run diverged when it was replayed for the Web Workers. This is a bug in Kubarium.');
    }
    for (const input of withMutes(inputs))
      if (input.at >= this.#target && input.at < horizon) this.#kernel.addInput(input);
    this.#target = horizon;
    return false;
  }
}
