import type { Micros } from '../../../sim/env.ts';
import type { Input, Recording } from '../../../sim/session.ts';
import { isSame } from '../../../observe/selectors/shared-inputs.ts';
import type { HubRun, HubWorker, Listener, OpenOptions } from '../hub.ts';
import type { Mark } from '../work.ts';

/** A run in the hub that repeats recorded inputs. It sends no trace until a branch takes it over. */
export class Replay {
  readonly opened: Promise<HubRun>;
  listener: Listener | undefined;
  /** The replay's hash differed from the one that the original run had at this time. */
  differsAt: Micros | undefined;
  /** The run is at this time, or on its way there. */
  #position: Micros = 0;
  readonly #inputs: Input[] = [];

  /** The replay takes the seed, the topology and the choices from `recording`. `extend` gives it the inputs. */
  constructor(hub: Pick<HubWorker, 'open'>, options: OpenOptions, recording: Recording) {
    this.opened = hub.open(
      // A fixed placement would start all workers at once.
      { ...options, fixed: false, unobserved: true, recording: { ...recording, inputs: [] } },
      async (batch, status) => this.listener?.watch(batch, status),
      (report) => this.listener?.report(report),
    );
  }

  get position(): Micros {
    return this.#position;
  }

  /** The replay can become a run with these inputs, and has not passed this time. */
  leadsTo(inputs: readonly Input[], at: Micros): boolean {
    const next = inputs[this.#inputs.length]?.at ?? Infinity;
    return this.#position <= Math.min(at, next) && this.#inputs.every((input, i) => isSame(input, inputs[i]));
  }

  /** `inputs`: all inputs from the start of the run on. */
  async extend(inputs: readonly Input[]): Promise<void> {
    const added = inputs.slice(this.#inputs.length);
    for (const input of added) this.#inputs.push(input);
    if (added.length > 0) await (await this.opened).schedule(added);
  }

  /** Runs until a time. On the way, it compares its hash with the last of the original run's marks. */
  async reach(at: Micros, marks: readonly Mark[]): Promise<void> {
    const from = this.#position;
    this.#position = Math.max(from, at);
    const { session } = await this.opened;
    const mark = marks.findLast((one) => one.at <= at);
    if (mark !== undefined && mark.at > from) {
      await session.runUntil(mark.at);
      const { now, hash } = await session.status();
      if (now === mark.at && hash !== mark.hash) this.differsAt ??= now;
    }
    await session.runUntil(at);
    const { error } = await session.status();
    if (error !== undefined) throw new Error(error);
  }

  close(): void {
    // `reach` has rejected if the replay did not open.
    this.opened.then((opened) => opened.close()).catch(() => undefined);
  }
}
