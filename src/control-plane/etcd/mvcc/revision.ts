// Stores the changes of each key. Models server/storage/mvcc (revision.go, key_index.go).
import type { KeyValue } from '../../../api/protocols/etcd.ts';

export interface Change {
  readonly main: number;
  readonly sub: number;
  readonly key: string;
  /** undefined: a tombstone, which ends a generation of the key. */
  readonly kv: KeyValue | undefined;
  /** Cause id of the request. */
  readonly cause: string | undefined;
}

/** All changes of one key since the last compaction, oldest first. A tombstone ends each generation but the last. */
export class KeyIndex {
  private changes: Change[] = [];

  get empty(): boolean {
    return this.changes.length === 0;
  }

  add(change: Change): void {
    // Most keys change only once, and V8 reserves room for 17 elements at the first push.
    if (this.empty) this.changes = [change];
    else this.changes.push(change);
  }

  latest(): KeyValue | undefined {
    return this.changes.at(-1)?.kv;
  }

  /** The key at the given main revision. */
  at(main: number): KeyValue | undefined {
    return this.changes[this.positionAt(main)]?.kv;
  }

  /**
   * Drops the changes that no reader at `main` or later can see: all before the last change up to `main`, and that change too if it is a
   * tombstone.
   */
  compact(main: number): void {
    const at = this.positionAt(main);
    if (at < 0) return;
    this.changes = this.changes.slice(this.changes[at]?.kv === undefined ? at + 1 : at);
  }

  keeps(change: Change): boolean {
    return this.changes[this.positionAt(change.main)] === change;
  }

  private positionAt(main: number): number {
    const last = this.changes.length - 1;
    if (last < 0 || (this.changes[last]?.main ?? 0) <= main) return last;
    let low = 0;
    let high = last;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.changes[middle]?.main ?? 0) <= main) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
