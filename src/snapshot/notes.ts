import type { SnapshotNote } from '../contracts/snapshot.ts';
import { listed } from '../observe/selectors/words.ts';

const MAX_NAMES = 6;
/** The names of skipped objects haven't been validated. */
const MAX_NAME_LENGTH = 320;

/** Collects notes. Those with the same text become one, followed by the names that it applies to. */
export class Notes {
  readonly #notes = new Map<string, { readonly kind: SnapshotNote['kind']; readonly names: Set<string> }>();

  add(kind: SnapshotNote['kind'], text: string, name?: string): void {
    const note = this.#notes.get(text) ?? { kind, names: new Set() };
    this.#notes.set(text, note);
    if (name !== undefined) note.names.add(name.slice(0, MAX_NAME_LENGTH));
  }

  list(): SnapshotNote[] {
    return [...this.#notes].map(([text, { kind, names }]) => ({
      kind,
      text: names.size === 0 ? text : `${text}: ${listed([...names], MAX_NAMES)}.`,
    }));
  }
}
