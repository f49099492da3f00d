import type { Compare, Deleted, RequestOp } from '../../../api/protocols/etcd.ts';

/** A new object's name and uid are right only if etcd's counts are those that the server has assumed. */
export interface Assumption {
  readonly compare: readonly Compare[];
  /** Asks for the true counts. */
  readonly otherwise: RequestOp;
}

/** This server's knowledge of how often each key was deleted. It may be outdated, so etcd checks it with each creation. */
export class Deletions {
  readonly #counts = new Map<string, number>();
  #restores = 0;

  /** How often etcd was restored from a snapshot, which takes the counts back. */
  get restores(): number {
    return this.#restores;
  }

  of(key: string): number {
    return this.#counts.get(key) ?? 0;
  }

  /** Tells the objects apart that have had this key: `pods/default/web-0 2`. */
  subjectOf(key: string): string {
    return `${shortKey(key)} ${this.of(key)}${this.#restores === 0 ? '' : ` restore ${this.#restores}`}`;
  }

  sawDeletion(key: string): void {
    this.#counts.set(key, this.of(key) + 1);
  }

  /** A failed check reports all keys with the `prefix`. */
  assume(key: string, prefix = key): Assumption {
    return {
      compare: [
        { key, target: 'DELETIONS', result: 'EQUAL', value: this.of(key) },
        { key, target: 'RESTORES', result: 'EQUAL', value: this.#restores },
      ],
      otherwise: { range: { key, countOnly: true, deletedWith: prefix } },
    };
  }

  learn(key: string, { counts, restores }: Deleted): void {
    if (restores !== this.#restores) this.#counts.clear();
    this.#restores = restores;
    this.#counts.delete(key);
    for (const [each, count] of counts) this.#counts.set(each, count);
  }
}

export function shortKey(key: string): string {
  return key.replace('/registry/', '');
}
