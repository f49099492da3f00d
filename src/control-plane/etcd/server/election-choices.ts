import { choose } from '../../../sim/choices.ts';
import type { Chooser } from '../../../sim/env.ts';

/** The choices of one member in elections. */
export class ElectionChoices {
  readonly #choices: Chooser;
  readonly #member: string;
  #term = -1;
  /** Counts the time-outs that were drawn in this term. */
  #attempt = 0;
  /** In this term, the member has already let another one go first. */
  #yielded = -1;

  constructor(choices: Chooser, member: string) {
    this.#choices = choices;
    this.#member = member;
  }

  /** The random part of an election time-out, below `limit`. */
  timeout(limit: number, term: number): number {
    this.#attempt = term === this.#term ? this.#attempt + 1 : 0;
    this.#term = term;
    return this.#choices.random(`election ${this.#member} ${term} ${this.#attempt}`).below(limit);
  }

  /** If a recording has another candidate for this term that `canWin`, the member waits for one more time-out. */
  mayCampaign(term: number, canWin: (member: string) => boolean): boolean {
    if (this.#yielded === term) return true;
    if (choose(this.#choices, `leader ${term}`, this.#member, canWin) === this.#member) return true;
    this.#yielded = term;
    return false;
  }
}
