import type { Inside } from '../../observe/model/cutaways.ts';
import type { Highlight } from '../../observe/model/follow-step.ts';
import type { Micros } from '../../sim/env.ts';
import type { Model } from '../stores/trace-store.ts';

export type Facts = Pick<Model, 'world' | 'history' | 'journal'>;

/** What the class sees at a stop: a cutaway, or the map with a highlight. */
export interface Slide {
  readonly title: string;
  readonly text: string;
  readonly inside?: Inside | undefined;
  readonly lit?: Highlight | undefined;
  /** The moment to show. Default: when the tour reached the stop. */
  readonly at?: Micros;
}

export interface Stop {
  /** A line for the terminal, which runs when the tour first comes here. */
  readonly command?: (facts: Facts) => string;
  /** Undefined until the trace shows what the slide claims. The cluster runs until then. */
  readonly slide: (facts: Facts) => Slide | undefined;
}
