import type { KubeObject } from '../../api/types.gen.ts';
import type { Topology } from '../topology.ts';

/** Software that every cluster has from the start, as ordinary objects. */
export interface Addon {
  readonly name: string;
  /** In the order of their creation. */
  objects(topology: Topology): readonly KubeObject[];
  /** Merge patches that kubeadm applies as soon as the named nodes take pods. */
  later?(topology: Topology): { readonly nodes: readonly string[]; readonly patches: readonly KubeObject[] };
}
