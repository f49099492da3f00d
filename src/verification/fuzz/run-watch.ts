import { isCollection } from '../../observe/invariants/collected-have-no-owner.ts';
import { createStore, foldStore } from '../../observe/store/store.ts';
import { isObject } from '../../lib/json.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { isWriteRequest, labelText } from '../../observe/selectors/message-labels.ts';

/** Keys that always change: heartbeats and events. */
const HEARTBEATS = /^\/registry\/(leases|masterleases|events|minions)\/|^compact_rev_key$/;

/** Requests of a controller manager outside its control loops: its lease and its events. */
const ACTS = /^\/apis?\/(?!.*\/(leases|events|token|tokenreviews|subjectaccessreviews)(\/|\?|$))/;
/** An idle cluster has no requests, so a few are enough for a report. */
const MOST_REQUESTS = 20;

/** Records what the final checks need beyond the view: the last write of each key and the tables of every host. */
export class RunWatch {
  /** The last write of every key except heartbeats. */
  readonly #written = new Map<string, Micros>();
  readonly #renewed = new Map<string, Micros>();
  readonly #tables = new Map<string, unknown>();
  /** Machines that the cloud has created (true) or taken away (false). */
  readonly #machines = new Map<string, boolean>();
  /** Number of deletions by the garbage collector. */
  collected = 0;
  /** Number of packets that faults on Pods delayed, dropped or answered. */
  faultHits = 0;
  /** Recent write requests of the controller managers, including those without effect. */
  readonly #requests: { readonly at: Micros; readonly text: string }[] = [];
  readonly #managers = new Set<string>();
  readonly #acquired = new Map<string, Micros>();
  readonly #store = createStore();

  fold(events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'cause' && isCollection(event.action)) this.collected++;
      if (event.kind === 'process' && event.state === 'started' && event.program === 'kube-controller-manager')
        this.#managers.add(event.process);
      if (event.kind === 'fault-hit') this.faultHits++;
      if (event.kind === 'packet') this.#packet(event);
      if (event.kind === 'note' && event.note.type === 'lease' && event.note.state === 'acquired')
        this.#acquired.set(event.note.lease, event.at);
      if (event.kind === 'machine') this.#machine(event);
      if (event.kind === 'tables') this.#tables.set(event.host, event.tables);
      if (event.kind !== 'note') continue;
      for (const { key } of foldStore(this.#store, event.at, event.note)) {
        if (key.startsWith('/registry/leases/kube-system/')) this.#renewed.set(key, event.at);
        if (!HEARTBEATS.test(key)) this.#written.set(key, event.at);
      }
    }
  }

  #machine({ host, state }: TraceEvent & { readonly kind: 'machine' }): void {
    this.#machines.set(host, state === 'created');
    if (state === 'deleted') this.#tables.delete(host);
  }

  /** The machines that exist now, if these existed at the start. */
  machinesAfter(names: readonly string[]): readonly string[] {
    const created = [...this.#machines].filter(([name, exists]) => exists && !names.includes(name));
    return [...names.filter((name) => this.#machines.get(name) !== false), ...created.map(([name]) => name)];
  }

  #packet({ at, from, label }: TraceEvent & { readonly kind: 'packet' }): void {
    if (!isWriteRequest({ label }) || !this.#managers.has(from) || !ACTS.test(label?.target ?? '')) return;
    this.#requests.push({ at, text: `${from} ${labelText(label)}` });
    if (this.#requests.length > MOST_REQUESTS) this.#requests.shift();
  }

  /** Some of the last write requests since that time. */
  requestedSince(at: Micros): string[] {
    return this.#requests.filter((request) => request.at > at).map(({ text }) => text);
  }

  /** Whether a process has acquired this lease since that time: `kube-system/kube-scheduler`. */
  acquiredSince(lease: string, at: Micros): boolean {
    return (this.#acquired.get(lease) ?? -1) > at;
  }

  /** Keys written since then. */
  writtenSince(at: Micros): string[] {
    return [...this.#written].filter(([, when]) => when > at).map(([key]) => key);
  }

  leaseHeld(lease: string, now: Micros): boolean {
    return (this.#renewed.get(`/registry/leases/kube-system/${lease}`) ?? -1) > now - 15 * SECOND;
  }

  /** `ip:port` of every DNAT to a pod, by host. */
  targets(): ReadonlyMap<string, ReadonlySet<string>> {
    const found = new Map<string, Set<string>>();
    for (const [host, tables] of this.#tables) {
      const targets = new Set<string>();
      collect(tables, targets);
      if (targets.size > 0) found.set(host, targets);
    }
    return found;
  }
}

/** Rules that lead to a machine's own address serve the API server, not pods. */
const MACHINES = '10.0.';

function collect(value: unknown, into: Set<string>): void {
  if (Array.isArray(value)) for (const item of value) collect(item, into);
  if (!isObject(value)) return;
  const { kind, to } = value;
  if (kind === 'dnat' && typeof to === 'string' && !to.startsWith(MACHINES)) into.add(to);
  for (const item of Object.values(value)) collect(item, into);
}
