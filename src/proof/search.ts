import { shrink } from '../lib/shrink.ts';
import type { Result } from './measure.ts';

/** A run without some actions. All numbers here are positions in the list of actions. */
export interface Trial extends Result {
  readonly without: readonly number[];
}

export interface Findings {
  /** Without any one of these, the effect is gone. */
  readonly needed: readonly number[];
  /** Each of these groups is enough, together with the needed actions. Empty: there is only one way. */
  readonly ways: readonly (readonly number[])[];
  /** Without any one of these, nothing could break. */
  readonly scene: readonly number[];
  /** False: the search has stopped at a limit. */
  readonly isComplete: boolean;
  readonly trials: readonly Trial[];
}

/** Guesses that decide only the order of the trials. */
export interface Hints {
  readonly count: number;
  /** The most likely cause comes first. */
  readonly suspects: readonly number[];
  readonly readOnly: readonly number[];
}

/** Replays the run without some actions. `upcoming`: the trials that follow, whatever this one shows. */
type Runner = (without: readonly number[], upcoming: readonly (readonly number[])[]) => Promise<Result>;

export const MAX_TRIALS = 60;
export const MAX_WAYS = 4;
export const MAX_SUSPECTS = 8;

/** Finds the actions that an effect needs. The run with all actions must show the effect. */
export function search(hints: Hints, run: Runner, maxTrials = MAX_TRIALS): Promise<Findings> {
  return new Search(hints, run, maxTrials).findings();
}

class Search {
  readonly #hints: Hints;
  readonly #run: Runner;
  readonly #maxTrials: number;
  readonly #all: readonly number[];
  readonly #trials = new Map<string, Trial>();
  readonly #needed: number[] = [];
  readonly #scene: number[] = [];
  #isComplete = true;

  constructor(hints: Hints, run: Runner, maxTrials: number) {
    this.#maxTrials = maxTrials;
    this.#hints = hints;
    this.#run = run;
    this.#all = Array.from({ length: hints.count }, (_, index) => index);
  }

  async findings(): Promise<Findings> {
    // Each suspect leaves the whole run alone. In a smaller set, one action can hide that the real run needed another.
    const suspects = this.#hints.suspects.slice(0, MAX_SUSPECTS);
    for (const [index, suspect] of suspects.entries()) {
      if (!this.#hasTrials()) break;
      const upcoming = suspects.slice(index + 1, this.#maxTrials).map((next) => [next]);
      const result = await this.#without([suspect], upcoming);
      if (!result.isClose) this.#classify(suspect, result);
    }
    const first = await this.#way([]);
    const ways = first.length === 0 ? [] : await this.#allWays(first);
    const [needed, scene] = [sorted(this.#needed), sorted(this.#scene)];
    return { needed, ways, scene, isComplete: this.#isComplete, trials: [...this.#trials.values()] };
  }

  /** Returns false if the effect does not depend on the action. */
  #classify(action: number, { outcome }: Result): boolean {
    if (outcome === 'absent') this.#needed.push(action);
    if (outcome === 'no-scene') this.#scene.push(action);
    return outcome !== 'present';
  }

  /** The causes that make the known actions enough, and that others can replace. It uses none of the `barred` actions. */
  async #way(barred: readonly number[]): Promise<number[]> {
    const known = [...this.#needed, ...this.#scene];
    const extra = await this.#smallest(known, minus(this.#all, [...known, ...barred]));
    const way: number[] = [];
    for (const action of extra) {
      if (!this.#hasTrials() || this.#classify(action, await this.#without([action]))) continue;
      const { outcome } = await this.#only([...known, ...minus(extra, [action])]);
      (outcome === 'no-scene' ? this.#scene : way).push(action);
    }
    return sorted(way);
  }

  /** A smallest part of `rest` that gives the effect together with `known`. All of `rest` gives it. */
  async #smallest(known: readonly number[], rest: readonly number[]): Promise<readonly number[]> {
    const isEnough = async (more: readonly number[]): Promise<boolean> =>
      this.#hasTrials() && (await this.#only([...known, ...more])).outcome === 'present';
    const { suspects, readOnly } = this.#hints;
    let pool = rest;
    for (const guess of [[], minus(rest, minus(rest, suspects)), minus(rest, readOnly)]) {
      if (!(await isEnough(guess))) continue;
      pool = guess;
      break;
    }
    const picked = (kept: readonly number[]): number[] => pool.filter((_, index) => kept.includes(index));
    return picked(await shrink(pool.length, (kept) => isEnough(picked(kept)), MAX_TRIALS));
  }

  /** Leaves out one action of each known way. If the effect stays, there is another way. */
  async #allWays(first: readonly number[]): Promise<(readonly number[])[]> {
    const ways = [first];
    const queue = first.map((action) => [action]);
    for (const barred of queue) {
      if (!this.#hasTrials()) break;
      if ((await this.#without(barred)).outcome !== 'present') continue;
      let way = ways.find((one) => minus(one, barred).length === one.length);
      if (way === undefined && ways.length === MAX_WAYS) {
        this.#isComplete = false;
        break;
      }
      way ??= await this.#way(barred);
      if (way.length > 0 && !ways.includes(way)) ways.push(way);
      queue.push(...way.map((action) => [...barred, action]));
    }
    return ways.toSorted((a, b) => (a[0] ?? 0) - (b[0] ?? 0) || (a[1] ?? 0) - (b[1] ?? 0));
  }

  #hasTrials(): boolean {
    if (this.#trials.size >= this.#maxTrials) this.#isComplete = false;
    return this.#isComplete;
  }

  #only(kept: readonly number[]): Promise<Result> {
    return this.#without(minus(this.#all, kept));
  }

  async #without(actions: readonly number[], upcoming: readonly (readonly number[])[] = []): Promise<Result> {
    if (actions.length === 0) return { outcome: 'present', amount: 0, isClose: false };
    const without = sorted(actions);
    const trial = this.#trials.get(without.join()) ?? { ...(await this.#run(without, upcoming)), without };
    this.#trials.set(without.join(), trial);
    return trial;
  }
}

function minus(list: readonly number[], others: readonly number[]): number[] {
  const left = new Set(others);
  return list.filter((one) => !left.has(one));
}

function sorted(list: readonly number[]): number[] {
  return list.toSorted((a, b) => a - b);
}
