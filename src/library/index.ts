// The package's library: `import { createCluster } from 'kubarium'`.
import { programs } from '../cluster/programs.ts';
import { parseRecording } from '../recording/recording.ts';
import { replayRecording } from '../recording/replay.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { RunningCluster } from './running-cluster.ts';
import type { Cluster, ClusterOptions, ReplayResult } from './types.ts';

export type { Cluster, ClusterOptions, Duration, Kubeconfig, ReplayResult, TimeoutOptions } from './types.ts';

/** Boots a cluster. Resolves when every node is Ready. */
export function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  return RunningCluster.boot(options);
}

/** Replays the text of a saved run, and compares the results. Rejects a text that is no recording. */
export async function replay(text: string): Promise<ReplayResult> {
  return replayRecording(parseRecording(text), createInThread(programs));
}
