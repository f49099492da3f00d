import type { Objects } from '../store/stored.ts';

/** A statement about the committed objects. Users write it as its name and one word: `ready-pods 6`. */
export interface Condition {
  readonly name: string;
  /** The word after the name. */
  readonly takes: 'COUNT' | 'NODE';
  holds(cluster: Objects, word: string): boolean;
}
