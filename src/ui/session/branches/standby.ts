import { must } from '../../../lib/assert.ts';
import { MILLISECOND, SECOND, type Micros } from '../../../sim/env.ts';
import type { Input } from '../../../sim/session.ts';
import type { Hub } from '../hub.ts';
import type { Run } from '../run.ts';
import type { Mark } from '../work.ts';
import { alone } from './branch.ts';
import { Replay } from './replay.ts';

export type StandbyState = 'none' | 'working' | 'ready';

/** The action that Undo would take back, in its run. */
export interface Aim {
  readonly at: Micros;
  readonly inputs: readonly Input[];
  readonly marks: readonly Mark[];
  readonly open: () => Replay;
  /** The standby looks at the shown run again after this much of the replay. */
  readonly step: Micros;
  /** The shown run needs the processor. */
  readonly isBusy: () => boolean;
}

/** While the run itself is being replayed, the standby works beside it on another processor. */
export function aimAt({ work, trace, state, options }: Run, at: Micros, hub: Hub): Aim {
  const { replaying } = state.getState();
  const recording = alone(must(work.recording()));
  return {
    at,
    inputs: recording.inputs,
    marks: work.marks,
    open: () => new Replay(hub, { ...options, hasOwnHub: replaying }, recording),
    step: replaying ? PARALLEL_STEP : STEP,
    isBusy() {
      const { running, behind } = trace.getState().live.status;
      return running && behind && !replaying;
    },
  };
}

/** A branch starts to observe a little before its first moment, so the standby waits this much earlier. */
const LEAD: Micros = 200 * MILLISECOND;
const STEP: Micros = 2 * SECOND;
/** Each step waits for the page's thread, which is busy with the replay. */
const PARALLEL_STEP: Micros = 30 * SECOND;
/** Milliseconds for which the standby lets an action's direct effects, or a busy run, go first. */
const DELAY = 400;

/** One spare replay that waits just before the last action. It has no timer and does no work while it waits. */
export class Standby {
  readonly #listener: (state: StandbyState) => void;
  #replay: Replay | undefined;
  #aim: Aim | undefined;
  #isWorking = false;
  /** Ends the wait for a step. A closed run never answers. */
  #dropped: (() => void) | undefined;

  constructor(listener: (state: StandbyState) => void) {
    this.#listener = listener;
  }

  /** Undefined: there is nothing to undo. */
  aim(aim: Aim | undefined): void {
    this.#aim = aim;
    if (aim === undefined) this.#drop();
    this.#listener(aim === undefined ? 'none' : 'working');
    if (aim !== undefined && !this.#isWorking) void this.#work();
  }

  /** Hands the replay over if it is on the way to this time of a run with these inputs. */
  take(inputs: readonly Input[], at: Micros): Replay | undefined {
    const replay = this.#replay?.leadsTo(inputs, at) === true ? this.#replay : undefined;
    if (replay !== undefined) this.#replay = undefined;
    this.aim(undefined);
    return replay;
  }

  #drop(): void {
    this.#replay?.close();
    this.#replay = undefined;
    this.#dropped?.();
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    try {
      await delay();
      for (let aim = this.#aim; aim !== undefined; aim = this.#aim) {
        if (aim.isBusy()) await delay();
        else if ((await this.#step(aim)) && aim === this.#aim) return this.#listener('ready');
      }
    } catch {
      // Undo then replays the run itself, and shows the error if it comes again.
      this.aim(undefined);
    } finally {
      this.#isWorking = false;
    }
  }

  /** Resolves to true when the replay is at its place. */
  async #step({ at, inputs, marks, open, step }: Aim): Promise<boolean> {
    const place = Math.max(0, at - LEAD);
    const earlier = inputs.filter((input) => input.at < place);
    if (this.#replay?.leadsTo(earlier, place) === false) this.#drop();
    const replay = (this.#replay ??= open());
    const to = Math.min(place, replay.position + step);
    await new Promise((resolve, reject) => {
      this.#dropped = () => resolve(undefined);
      Promise.all([replay.extend(earlier), replay.reach(to, marks)]).then(resolve, reject);
    });
    return to === place;
  }
}

const delay = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, DELAY));
