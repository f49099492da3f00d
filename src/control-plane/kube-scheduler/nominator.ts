import type { Pod } from '../../api/types.gen.ts';
import { priorityOf, uidOf } from './pods.ts';
import type { Snapshot } from './snapshot.ts';

interface Nomination {
  readonly pod: Pod;
  readonly node: string;
}

/** Pods that wait for a node on which victims of preemption still terminate (Models backend/queue/nominator.go). */
export class Nominator {
  readonly #nominations = new Map<string, Nomination>();

  add(pod: Pod, node: string): void {
    this.#nominations.set(uidOf(pod), { pod, node });
  }

  delete(pod: Pod): void {
    this.#nominations.delete(uidOf(pod));
  }

  /** Follows the pod's status, which another scheduler may have written. The status may lag behind a new nomination. */
  update(pod: Pod, old: Pod | undefined): void {
    const node = pod.status?.nominatedNodeName ?? '';
    const before = old?.status?.nominatedNodeName ?? '';
    const known = this.#nominations.get(uidOf(pod));
    if (node !== '') this.add(pod, node);
    else if (before !== '') this.delete(pod);
    else if (known !== undefined) this.add(pod, known.node);
  }

  /** Adds the pods that are at least as important as the incoming one. */
  addTo(snapshot: Snapshot, pod: Pod): Snapshot {
    if (this.#nominations.size === 0) return snapshot;
    const nominated = new Map<string, Pod[]>();
    for (const { pod: other, node } of this.#nominations.values()) {
      if (uidOf(other) === uidOf(pod) || priorityOf(other) < priorityOf(pod)) continue;
      nominated.set(node, [...(nominated.get(node) ?? []), other]);
    }
    return { ...snapshot, nominated };
  }

  /** Pods on the node that are less important than this one. */
  lessImportant(pod: Pod, node: string): readonly Pod[] {
    return [...this.#nominations.values()]
      .filter((other) => other.node === node && priorityOf(other.pod) < priorityOf(pod))
      .map((other) => other.pod);
  }
}
