import { SECOND, type Micros } from '../../sim/env.ts';
import type { EtcdChange, TraceEvent } from '../../sim/trace.ts';
import { UNGUARDED, type Guard } from '../guard.ts';
import { followRestore, type Restore } from '../store/restore.ts';
import { PREFIX, type Stored } from '../store/stored.ts';
import { NOTICE_RULES } from './index.ts';
import type { Finding, Notice, NoticeRule, Watcher } from './notice.ts';

const QUIET = 2 * SECOND;
const MAX_TOPICS = 2_000;
const PREFIXES: readonly string[] = Object.values(PREFIX);

interface Watch {
  readonly rule: NoticeRule;
  readonly watcher: Watcher;
}

/** Finds the notices of one run. The same trace gives the same notices, however it is cut into batches. */
export class NoticeFinder {
  readonly #listener: (notice: Notice) => void;
  readonly #guard: Guard;
  readonly #objects = new Map<string, Stored>();
  /** By the prefixes, kinds of records and types of notes that they read. */
  readonly #readers = new Map<string, Watch[]>();
  readonly #ticking: readonly Watch[];
  /** The time of each topic's last finding, oldest first. */
  readonly #topics = new Map<string, Micros>();
  #revision = 0;
  #nextTick = 0;
  #restore: Restore | undefined;

  constructor(listener: (notice: Notice) => void, rules = NOTICE_RULES, guard = UNGUARDED) {
    this.#guard = guard;
    this.#listener = listener;
    const watches = rules.map((rule) => ({ rule, watcher: rule.watch({ objects: this.#objects }) }));
    this.#ticking = watches.filter(({ watcher }) => watcher.tick !== undefined);
    for (const watch of watches)
      for (const name of [watch.rule.prefix ?? [], watch.rule.reads ?? []].flat())
        this.#readers.set(name, [...(this.#readers.get(name) ?? []), watch]);
  }

  see(event: TraceEvent): void {
    const { at } = event;
    if (at >= this.#nextTick) this.tick(at);
    if (event.kind === 'note' && event.note.type === 'etcd.apply' && event.note.revision > this.#revision) {
      // Every member applies every entry. Only the first one counts.
      this.#revision = event.note.revision;
      for (const change of event.note.changes) this.#write(at, change);
    }
    if (event.kind === 'note' && event.note.type === 'etcd.restored') {
      const { restore, changes } = followRestore(this.#restore, event.note, this.#objects);
      this.#restore = restore;
      if (changes !== undefined) this.#revision = event.note.revision;
      for (const change of changes ?? []) this.#write(at, change);
    }
    const readers = this.#readers.get(event.kind === 'note' ? event.note.type : event.kind);
    if (readers !== undefined)
      for (const { rule, watcher } of readers) this.#report(rule, at, () => watcher.record?.(event));
  }

  /** `see` calls it once a second. A caller whose trace has silent seconds must call it too. */
  tick(at: Micros): void {
    this.#nextTick = at - (at % SECOND) + SECOND;
    for (const { rule, watcher } of this.#ticking) this.#report(rule, at, () => watcher.tick?.(at));
  }

  #write(at: Micros, { key, value }: EtcdChange): void {
    const prefix = PREFIXES.find((one) => key.startsWith(one));
    if (prefix === undefined) return;
    const change = { key, before: this.#objects.get(key), after: value === undefined ? undefined : { key, value } };
    if (change.after === undefined) this.#objects.delete(key);
    else this.#objects.set(key, change.after);
    for (const { rule, watcher } of this.#readers.get(prefix) ?? [])
      this.#report(rule, at, () => watcher.change?.(change));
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
