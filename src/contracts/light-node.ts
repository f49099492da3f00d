// What a light worker's machine tells its kubelet, and what users are told about such a node.
import type { DescribedMachine } from './snapshot.ts';

/** The kubelet's argument `light`. Without any field, the Node is like a full one with the same flags. */
export type LightSettings = Partial<Pick<DescribedMachine, 'labels' | 'taints' | 'allocatable'>> & {
  /** UIDs of the Pods that weren't Ready in a snapshot. The cause is unknown, so they stay as they are. */
  readonly unready?: readonly string[];
  /** The pressure conditions that were true in a snapshot. */
  readonly pressures?: readonly string[];
};

export const lightNodeText = (node: string): string =>
  `${node} is a light node. Kubarium reports the status of its Pods, but nothing runs in them.`;
