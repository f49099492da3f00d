import type { Application } from './application/application.ts';
import { DrillRun } from './drill-run.ts';

/** The control plane is as small as it can be, since no failure hits only a part of it. */
export function newDrillRun(
  { version, settings: { workers, zones, machineSize } }: Application,
  seed: number,
): DrillRun {
  const topology = { version, controlPlanes: 1, controlPlaneNodes: false, cloud: true, zones, workers: workers + 1 };
  return new DrillRun({ ...topology, ...(machineSize && { workerSize: machineSize }) }, seed);
}
