import { labelSelector, includesLabels, matchesLabels, type Selector } from '../../api/selector.ts';
import type { Node, Pod, ReplicaSet, Service } from '../../api/types.gen.ts';
import { compareStrings } from '../../lib/order.ts';
import { nodeInfo, withPods, withUpdatedPod, type NodeInfo } from './node-info.ts';
import { uidOf } from './pods.ts';
import type { Snapshot } from './snapshot.ts';

interface Entry {
  node: Node | undefined;
  readonly pods: Map<string, Pod>;
  info: NodeInfo | undefined;
}

/**
 * Nodes with their bound pods and with assumed pods, whose binding the API has not confirmed (Models pkg/scheduler/backend/cache). It
 * recalculates a node only after a change.
 */
export class SchedulerCache {
  readonly #nodes = new Map<string, Entry>();
  /** Node name by uid of each counted pod. */
  readonly #placed = new Map<string, string>();
  readonly #assumed = new Set<string>();
  readonly #services: () => readonly Service[];
  readonly #replicaSets: () => readonly ReplicaSet[];
  /** The nodes' infos by name, and the number of nodes with each image, as of the last snapshot. */
  readonly #infos: NodeInfo[] = [];
  readonly #imageHolders = new Map<string, number>();
  /** Nodes that have changed since. */
  readonly #changed = new Set<string>();

  constructor(services: () => readonly Service[], replicaSets: () => readonly ReplicaSet[]) {
    this.#services = services;
    this.#replicaSets = replicaSets;
  }

  setNode(node: Node): void {
    const entry = this.#entry(node.metadata.name);
    entry.node = node;
    this.#touch(node.metadata.name, entry);
  }

  removeNode(name: string): void {
    const entry = this.#entry(name);
    entry.node = undefined;
    this.#touch(name, entry);
  }

  /** Adds or updates a pod that is bound according to the API. */
  setPod(pod: Pod): void {
    const uid = uidOf(pod);
    this.#assumed.delete(uid);
    this.#place(pod, pod.spec.nodeName ?? '');
  }

  /** Counts the pod on the node before the API confirms the binding. */
  assume(pod: Pod, node: string): void {
    this.#assumed.add(uidOf(pod));
    this.#place({ ...pod, spec: { ...pod.spec, nodeName: node } }, node);
  }

  isAssumed(pod: Pod): boolean {
    return this.#assumed.has(uidOf(pod));
  }

  /** Removes an assumed pod whose binding failed. */
  forget(pod: Pod): void {
    if (this.#assumed.delete(uidOf(pod))) this.removePod(pod);
  }

  removePod(pod: Pod): void {
    const uid = uidOf(pod);
    const name = this.#placed.get(uid);
    if (name === undefined) return;
    this.#placed.delete(uid);
    this.#assumed.delete(uid);
    const entry = this.#entry(name);
    entry.pods.delete(uid);
    this.#touch(name, entry);
  }

  #place(pod: Pod, name: string): void {
    const uid = uidOf(pod);
    const before = this.#placed.get(uid);
    if (before !== undefined && before !== name) this.removePod(pod);
    this.#placed.set(uid, name);
    const entry = this.#entry(name);
    const old = entry.pods.get(uid);
    entry.pods.set(uid, pod);
    const { info } = entry;
    this.#touch(name, entry, info && (old === undefined ? withPods(info, [pod]) : withUpdatedPod(info, old, pod)));
  }

  #touch(name: string, entry: Entry, info?: NodeInfo): void {
    entry.info = info;
    this.#changed.add(name);
  }

  #entry(name: string): Entry {
    const found = this.#nodes.get(name);
    if (found !== undefined) return found;
    const entry: Entry = { node: undefined, pods: new Map(), info: undefined };
    this.#nodes.set(name, entry);
    return entry;
  }

  /** All nodes by name. Only changed nodes cost time (Models UpdateSnapshot). */
  snapshot(): Snapshot {
    for (const name of this.#changed) this.#refresh(name);
    this.#changed.clear();
    const selectorsOf = memoize((pod: Pod) => this.#selectors(pod));
    return {
      nodes: [...this.#infos],
      nominated: new Map(),
      imageHolders: new Map(this.#imageHolders),
      hasSelector: (pod) => selectorsOf(pod).length > 0,
      selectsPod: (pod, other) => selectorsOf(pod).every((selector) => matchesLabels(selector, other.metadata.labels)),
    };
  }

  #refresh(name: string): void {
    const info = this.#info(this.#entry(name));
    const at = placeOf(this.#infos, name);
    const before = this.#infos[at]?.name === name ? this.#infos[at] : undefined;
    this.#infos.splice(at, before === undefined ? 0 : 1, ...(info === undefined ? [] : [info]));
    if (before?.images === info?.images) return;
    this.#countImages(before, -1);
    this.#countImages(info, 1);
  }

  #countImages(info: NodeInfo | undefined, change: number): void {
    for (const image of info?.images.keys() ?? []) {
      const count = (this.#imageHolders.get(image) ?? 0) + change;
      if (count === 0) this.#imageHolders.delete(image);
      else this.#imageHolders.set(image, count);
    }
  }

  #info(entry: Entry): NodeInfo | undefined {
    if (entry.node === undefined) return undefined;
    entry.info ??= nodeInfo(entry.node, [...entry.pods.values()]);
    return entry.info;
  }

  /** Selectors of the Services and the owner of the pod (Models DefaultSelector of plugins/helper/spread.go). */
  #selectors(pod: Pod): Selector[] {
    const labels = pod.metadata.labels ?? {};
    const found: Selector[] = [];
    for (const service of this.#services()) {
      const selector = service.spec.selector;
      if (
        service.metadata.namespace !== pod.metadata.namespace ||
        selector === undefined ||
        Object.keys(selector).length === 0
      )
        continue;
      if (includesLabels(selector, labels)) found.push(labelSelector({ matchLabels: selector }));
    }
    const owner = pod.metadata.ownerReferences?.find((reference) => reference.controller === true);
    if (owner?.kind === 'ReplicaSet') {
      const set = this.#replicaSets().find((candidate) => candidate.metadata.uid === owner.uid);
      if (set !== undefined) found.push(labelSelector(set.spec.selector));
    }
    return found;
  }
}

/** The index of a node in a sorted list, or the index that a new one gets. */
function placeOf(infos: readonly NodeInfo[], name: string): number {
  let low = 0;
  let high = infos.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compareStrings(infos[middle]?.name ?? '', name) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function memoize<K extends object, V>(of: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    const found = known.get(key);
    if (found !== undefined) return found;
    const value = of(key);
    known.set(key, value);
    return value;
  };
}
