import { DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { defaultTopology, topologyJson } from '../cluster/topology.ts';
import { SECOND } from '../sim/env.ts';
import type { ProvedRun } from './replay.ts';

const SMALL = { ...defaultTopology, controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: false };

/** A small cluster's run with a line typed at each of these seconds. Making it takes no simulation. */
export const typedRun = (lines: Record<number, string>): ProvedRun => ({
  seed: 1,
  epoch: DEFAULT_EPOCH,
  topology: topologyJson(SMALL),
  inputs: Object.entries(lines).map(([second, text]) => ({
    at: Number(second) * SECOND,
    kind: 'text',
    process: 'laptop/terminal',
    text: JSON.stringify({ session: 1, kind: 'line', text }),
  })),
});
