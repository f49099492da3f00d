import { useMemo } from 'react';
import { RELEASES, type KubernetesRelease } from '../../api/releases.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { servedRelease } from '../../observe/selectors/component-versions.ts';
import { useRun, useTrace } from './use-run.ts';

/** The cluster's release at the displayed moment. Before any API server has run, it is the one that the machines came with. */
export function useRelease(): KubernetesRelease {
  const { topology } = useRun().options;
  const initial = useMemo(() => RELEASES[parseTopology(topology).version], [topology]);
  return useTrace(({ model }) => servedRelease(model.world) ?? initial);
}
