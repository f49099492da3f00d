import type { Micros } from '../env.ts';
import { withMutes } from '../kernel/inputs.ts';
import { Kernel, type KernelOptions } from '../kernel/kernel.ts';

/** Repeats a run from its inputs with a second kernel, so that another placement gets all its steps again. */
export class Rerun {
  readonly #original: Kernel;
  readonly #kernel: Kernel;
  /** The second kernel has all inputs before this time. */
  #target: Micros = 0;

  /** `options`: those of the original, with the other placement. */
  constructor(original: Kernel, options: KernelOptions) {
    this.#original = original;
    this.#kernel = new Kernel({ ...options, inputs: [] });
  }

  /** The repeated share of the run's events, from 0 to 1. */
  get progress(): number {
    return this.#kernel.deliveries / Math.max(1, this.#original.deliveries);
  }

  /** Executes one window. Returns false if none remains before the target. */
  step(): boolean | Promise<boolean> {
    return this.#kernel.window(this.#target);
  }

  /**
   * Call it after the last step, between two windows of the original. Returns true if both are at the same moment. Otherwise the original's
   * present becomes the target.
   */
  hasArrived(): boolean {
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
