import { RecentMap } from '../../lib/recent-map.ts';
import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { nameIn, PREFIX } from '../store/stored.ts';
import { MAX_OBJECTS, takesOver, type Exemption } from './invariant.ts';

/** A scheduler has chosen a node. `seen`: the last revision of pods that it knew. */
interface Decision {
  readonly at: Micros;
  readonly seen: number;
}

/**
 * A binding can succeed although the scheduler gets an error. As upstream, the scheduler then gives the pod's room to others, until its
 * watch shows the pod on the node.
 */
export class Bindings implements Exemption {
  /** The last revision of pods that each process has seen. */
  readonly #seen = new RecentMap<string, number>(MAX_OBJECTS);
  /** By the id of their cause. */
  readonly #decisions = new RecentMap<string, Decision>(MAX_OBJECTS);
  /** The time of each pod's last attempt. */
  readonly #tried = new Map<string, Micros>();
  /** A pod stays here for its further attempts, because the scheduler does not report the same failure twice. */
  readonly #failed = new Set<string>();
  readonly #stored = new Map<string, Decision & { readonly revision: number }>();
  #scheduler = '';

  fold(event: TraceEvent): void {
    if (event.kind === 'note' && event.note.type === 'belief' && event.note.resource === 'pods')
      this.#seen.set(event.source, Number(event.note.resourceVersion));
    if (takesOver(event, 'kube-scheduler')) this.#scheduler = event.source;
    if (event.kind !== 'cause') return;
    const { action, at, id, source } = event;
    if (action.by !== 'component' || action.component !== 'scheduler' || action.kind !== 'Pod') return;
    const key = `${PREFIX.pods}${action.namespace ?? ''}/${action.name}`;
    // A report at the instant of the decision nominates the node for a pod that waits for its volumes.
    if (action.verb === 'report' && at > (this.#tried.get(key) ?? at)) this.#failed.add(key);
    if (action.verb !== 'bind') return;
    this.#decisions.set(id, { at, seen: this.#seen.get(source) ?? 0 });
    this.#tried.set(key, at);
  }

  stored(key: string, { at, cause = '' }: TraceEvent, revision: number): void {
    this.#stored.set(key, { ...(this.#decisions.get(cause) ?? { at, seen: 0 }), revision });
  }

  forget(key: string): void {
    this.#tried.delete(key);
    this.#failed.delete(key);
    this.#stored.delete(key);
  }

  /** Those of a node's pods that must fit beside the newly bound one, which is among them. */
  mustFit(key: string, pods: readonly string[]): string[] {
    const decided = (pod: string): Micros => this.#stored.get(pod)?.at ?? 0;
    const rivals = pods.filter((pod) => !this.#gaveAway(key, pod));
    // Later bindings may have overtaken this one.
    const since = rivals.filter((pod) => decided(pod) >= decided(key));
    return rivals.filter((pod) => !since.some((to) => this.#gaveAway(pod, to)));
  }

  /** Whether the scheduler chose the node of `to` between its failed binding of `key` and the news of that binding. */
  #gaveAway(key: string, to: string): boolean {
    if (!this.#failed.has(key)) return false;
    const [lost, next] = [this.#stored.get(key), this.#stored.get(to)];
    return lost !== undefined && next !== undefined && lost.at < next.at && next.seen < lost.revision;
  }

  activeReason(): string | undefined {
    const seen = this.#seen.get(this.#scheduler) ?? 0;
    const pods = [...this.#failed].filter((key) => seen < (this.#stored.get(key)?.revision ?? Infinity)).map(nameIn);
    return pods.length === 0 ? undefined : `The binding of ${pods.join(', ')} failed, but etcd may store it.`;
  }
}
