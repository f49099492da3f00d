import type { Pod } from '../../api/types.gen.ts';
import type { NodeInfo } from './node-info.ts';

/** The nodes during one scheduling cycle. */
export interface Snapshot {
  readonly nodes: readonly NodeInfo[];
  /** Pods that wait for victims on a node and are at least as important as the incoming pod, by the node's name. */
  readonly nominated: ReadonlyMap<string, readonly Pod[]>;
  /** Number of nodes with an image, by image name. */
  readonly imageHolders: ReadonlyMap<string, number>;
  /** Whether a Service, ReplicaSet or similar selects both pods (for the default spreading constraints). */
  readonly selectsPod: (pod: Pod, other: Pod) => boolean;
  /** Whether any object selects the pod. */
  readonly hasSelector: (pod: Pod) => boolean;
}
