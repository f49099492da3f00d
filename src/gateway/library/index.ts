// The package's library: `import { createCluster } from 'kubarium'`.
import { RunningCluster } from './running-cluster.ts';
import type { Cluster, ClusterOptions } from './types.ts';

export type { Cluster, ClusterOptions, Duration, Kubeconfig, TimeoutOptions } from './types.ts';

/** Boots a cluster. Resolves when every node is Ready. */
export function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  return RunningCluster.boot(options);
}
