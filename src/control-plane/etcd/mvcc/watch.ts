// Watchers, either up to date or behind. Models server/storage/mvcc (watchable_store.go).
import type { KeyValue, WatchEvent } from '../../../api/protocols/etcd.ts';
import { memoize } from '../../../lib/memoize.ts';
import { compareStrings } from '../../../lib/order.ts';
import { FROM_KEY } from './store.ts';
import type { Store } from './store.ts';
import type { Change } from './revision.ts';

/** Most revisions in one message to a watcher that is behind. */
const MAX_REVISIONS_PER_BATCH = 1000;
/** Most watchers that one round updates. */
const MAX_WATCHERS_PER_SYNC = 512;

export interface WatchOptions {
  readonly key: string;
  readonly rangeEnd?: string;
  /** 0 or absent: only future changes. */
  readonly startRevision?: number;
  readonly prevKv?: boolean;
  readonly filters?: readonly ('NOPUT' | 'NODELETE')[];
}

export type WatchDelivery =
  | { readonly kind: 'events'; readonly revision: number; readonly events: readonly WatchEvent[] }
  | { readonly kind: 'compacted'; readonly revision: number; readonly compactRevision: number };

export interface Watcher {
  readonly options: WatchOptions;
  /** The next revision to deliver. */
  minRevision: number;
  readonly deliver: (delivery: WatchDelivery) => void;
}

export class WatchHub {
  private store: Store;
  private readonly syncedByKey = new Map<string, Set<Watcher>>();
  private readonly syncedRanges = new Set<Watcher>();
  /** The range watchers of a key. Most keys of a folder have the same few, so the others are ruled out once per folder. */
  private watchersOf = this.findWatchers();
  private readonly unsynced = new Set<Watcher>();
  /** Watchers that have not received their part of the present revision yet. */
  private readonly waiting = new Set<Watcher>();

  constructor(store: Store) {
    this.store = store;
  }

  get needsSync(): boolean {
    return this.unsynced.size > 0;
  }

  watch(options: WatchOptions, deliver: (delivery: WatchDelivery) => void): Watcher {
    const start = options.startRevision ?? 0;
    const now = this.store.revision;
    const watcher: Watcher = { options, minRevision: start > 0 ? start : now + 1, deliver };
    if (watcher.minRevision > now) this.addSynced(watcher);
    else this.unsynced.add(watcher);
    return watcher;
  }

  cancel(watcher: Watcher): void {
    this.unsynced.delete(watcher);
    if (this.syncedRanges.delete(watcher)) this.watchersOf = this.findWatchers();
    const { key } = watcher.options;
    const sameKey = this.syncedByKey.get(key);
    sameKey?.delete(watcher);
    if (sameKey?.size === 0) this.syncedByKey.delete(key);
  }

  isSynced(watcher: Watcher): boolean {
    return !this.unsynced.has(watcher) && !this.waiting.has(watcher);
  }

  /** Sends one revision's changes to all watchers that are up to date. */
  notify(changes: readonly Change[]): void {
    const events = new Map<Watcher, WatchEvent[]>();
    for (const change of changes) {
      for (const watcher of this.syncedByKey.get(change.key) ?? []) collect(this.store, events, watcher, change);
      for (const watcher of this.watchersOf(change.key)) collect(this.store, events, watcher, change);
    }
    const revision = changes[0]?.main ?? this.store.revision;
    for (const watcher of events.keys()) this.waiting.add(watcher);
    for (const [watcher, list] of events) {
      this.waiting.delete(watcher);
      watcher.minRevision = revision + 1;
      watcher.deliver({ kind: 'events', revision, events: list });
    }
  }

  /** Sends older changes to the watchers that are behind. Upstream does this every 100 ms. */
  sync(): void {
    const now = this.store.revision;
    for (const watcher of [...this.unsynced].slice(0, MAX_WATCHERS_PER_SYNC)) {
      this.unsynced.delete(watcher);
      if (watcher.minRevision < this.store.compactRevision) {
        watcher.deliver({ kind: 'compacted', revision: now, compactRevision: this.store.compactRevision });
        continue;
      }
      this.catchUp(watcher, now);
    }
  }

  private catchUp(watcher: Watcher, now: number): void {
    const events = new Map<Watcher, WatchEvent[]>();
    let revisions = 0;
    let last = 0;
    let next = now + 1;
    for (const change of this.store.changesBetween(watcher.minRevision, now)) {
      if (!isInRange(change.key, watcher.options)) continue;
      if (change.main !== last && ++revisions > MAX_REVISIONS_PER_BATCH) {
        next = change.main;
        break;
      }
      last = change.main;
      collect(this.store, events, watcher, change);
    }
    watcher.minRevision = next;
    if (next > now) this.addSynced(watcher);
    else this.unsynced.add(watcher);
    const list = events.get(watcher);
    if (list !== undefined) watcher.deliver({ kind: 'events', revision: now, events: list });
  }

  /** Another member's snapshot replaced the store, so every watcher checks for missed changes. */
  restore(store: Store): void {
    this.store = store;
    for (const watchers of this.syncedByKey.values()) for (const watcher of watchers) this.unsynced.add(watcher);
    for (const watcher of this.syncedRanges) this.unsynced.add(watcher);
    this.syncedByKey.clear();
    this.syncedRanges.clear();
    this.watchersOf = this.findWatchers();
  }

  private findWatchers(): (key: string) => readonly Watcher[] {
    const inFolder = memoize((folder) => [...this.syncedRanges].filter(({ options }) => overlaps(folder, options)));
    return (key) => inFolder(key.slice(0, key.lastIndexOf('/') + 1)).filter(({ options }) => isInRange(key, options));
  }

  private addSynced(watcher: Watcher): void {
    const { key, rangeEnd } = watcher.options;
    if (rangeEnd !== undefined && rangeEnd !== '') {
      this.syncedRanges.add(watcher);
      this.watchersOf = this.findWatchers();
      return;
    }
    const sameKey = this.syncedByKey.get(key);
    if (sameKey === undefined) this.syncedByKey.set(key, new Set([watcher]));
    else sameKey.add(watcher);
  }
}

export function isInRange(
  key: string,
  { key: from, rangeEnd }: { readonly key: string; readonly rangeEnd?: string },
): boolean {
  if (rangeEnd === undefined || rangeEnd === '') return key === from;
  return compareStrings(key, from) >= 0 && (rangeEnd === FROM_KEY || compareStrings(key, rangeEnd) < 0);
}

/** Whether the range may contain a key with this prefix. */
function overlaps(prefix: string, range: WatchOptions): boolean {
  return range.key.startsWith(prefix) || isInRange(prefix, range);
}

function collect(store: Store, events: Map<Watcher, WatchEvent[]>, watcher: Watcher, change: Change): void {
  if (change.main < watcher.minRevision) return;
  const type = change.kv === undefined ? 'DELETE' : 'PUT';
  if (watcher.options.filters?.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE') === true) return;
  // The key's value one revision earlier, unless it is compacted.
  const readable = watcher.options.prevKv === true && change.main > store.compactRevision;
  const prevKv = readable ? store.get(change.key, change.main - 1) : undefined;
  const event: WatchEvent = {
    type,
    kv: change.kv ?? tombstone(change),
    ...(prevKv === undefined ? {} : { prevKv }),
    ...(change.cause === undefined ? {} : { cause: change.cause }),
  };
  const list = events.get(watcher);
  if (list === undefined) events.set(watcher, [event]);
  else list.push(event);
}

function tombstone({ key, main }: Change): KeyValue {
  return { key, value: '', createRevision: 0, modRevision: main, version: 0 };
}
