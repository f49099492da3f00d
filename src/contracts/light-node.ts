// What a light worker's machine tells its kubelet, and what users are told about such a node.
import type { DescribedMachine } from './snapshot.ts';

/** The kubelet's argument `light`. Without labels, taints and allocatable, the Node is like a full one with the same flags. */
export type LightSettings = Partial<Pick<DescribedMachine, 'labels' | 'taints' | 'allocatable'>> & {
  /** The cluster's ranges for Pods and Services. */
  readonly networks: readonly string[];
  /** UIDs of the Pods that weren't Ready in a snapshot. The cause is unknown, so they stay as they are. */
  readonly unready?: readonly string[];
};

/** `kubectl get nodes -o wide` and `describe` show these fields of `nodeInfo`. */
export const LIGHT_INFO = { osImage: 'Light node (nothing runs in its Pods)', containerRuntimeVersion: 'light://none' };

export const lightNodeText = (node: string): string =>
  `${node} is a light node. Kubarium reports the status of its Pods, but nothing runs in them.`;
