import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { UNGUARDED, type Guard } from '../guard.ts';
import { isSnapshotRestore } from '../store/snapshot-start.ts';
import { createStore, foldStore, NO_CHANGES, type Change } from '../store/store.ts';
import { kindPrefix } from '../store/stored.ts';
import { NOTICE_RULES } from './index.ts';
import type { Finding, Notice, NoticeRule, Watcher } from './notice.ts';

const QUIET = 2 * SECOND;
const MAX_TOPICS = 2_000;

interface Watch {
  readonly rule: NoticeRule;
  watcher: Watcher;
}

/** Finds the notices of one run. The same trace gives the same notices, however it is cut into batches. */
export class NoticeFinder {
  readonly store = createStore();
  readonly #listener: (notice: Notice) => void;
  readonly #guard: Guard;
  /** By the prefixes, kinds of records and types of notes that they read. */
  readonly #readers = new Map<string, Watch[]>();
  readonly #ticking: readonly Watch[];
  /** The time of each topic's last finding, oldest first. */
  readonly #topics = new Map<string, Micros>();
  #nextTick = 0;

  constructor(listener: (notice: Notice) => void, rules = NOTICE_RULES, guard = UNGUARDED) {
    this.#guard = guard;
    this.#listener = listener;
    const watches = rules.map((rule) => ({ rule, watcher: rule.watch(this.store) }));
    this.#ticking = watches.filter(({ watcher }) => watcher.tick !== undefined);
    for (const watch of watches)
      for (const name of [watch.rule.prefix ?? [], watch.rule.reads ?? []].flat())
        this.#readers.set(name, [...(this.#readers.get(name) ?? []), watch]);
  }

  /** Returns the record's changes of `store`. */
  see(event: TraceEvent): readonly Change[] {
    const { at } = event;
    if (at >= this.#nextTick) this.tick(at);
    const { revision } = this.store;
    const changes = event.kind === 'note' ? foldStore(this.store, at, event.note) : NO_CHANGES;
    // The objects of a cluster that has been reset disappear together, which is no news about any of them.
    const isNewCluster = event.kind === 'note' && event.note.type !== 'etcd.restored' && this.store.revision < revision;
    if (isNewCluster)
      for (const watch of [...this.#readers.values()].flat()) watch.watcher = watch.rule.watch(this.store);
    // The watchers learn the objects of a snapshot, but none of them is news.
    const isSilent = isSnapshotRestore(event);
    for (const change of isNewCluster ? NO_CHANGES : changes)
      for (const { rule, watcher } of this.#readers.get(kindPrefix(change.key)) ?? [])
        this.#report(rule, at, () => {
          const finding = watcher.change?.(change);
          return isSilent ? undefined : finding;
        });
    const readers = this.#readers.get(event.kind === 'note' ? event.note.type : event.kind);
    if (readers !== undefined)
      for (const { rule, watcher } of readers) this.#report(rule, at, () => watcher.record?.(event));
    return changes;
  }

  /** `see` calls it once a second. A caller whose trace has silent seconds must call it too. */
  tick(at: Micros): void {
    this.#nextTick = at - (at % SECOND) + SECOND;
    for (const { rule, watcher } of this.#ticking) this.#report(rule, at, () => watcher.tick?.(at));
  }

  #report({ kind, severity, quiet = QUIET }: NoticeRule, at: Micros, find: () => Finding | undefined): void {
    const finding = this.#guard(`The notice "${kind}"`, find);
    if (finding === undefined) return;
    const { subject, text } = finding;
    const topic = `${kind} ${finding.topic ?? text}`;
    const last = this.#topics.get(topic);
    this.#topics.delete(topic);
    this.#topics.set(topic, at);
    if (this.#topics.size > MAX_TOPICS) this.#topics.delete(this.#topics.keys().next().value ?? '');
    if (last === undefined || at - last >= quiet) this.#listener({ at, kind, severity, subject, text });
  }
}
