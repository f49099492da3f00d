// Chooses workers on which the application fits.
import { podRequests } from '../../api/pods.ts';
import type { Container, PodSpec } from '../../api/types.gen.ts';
import { list, str, stringMap } from '../../cli/kubectl/object.ts';
import { CORES, MEMORY_SIZE } from '../../sim/hardware.ts';
import type { DrillSettings } from './application.ts';
import type { Assumptions } from './assumptions.ts';
import { GIBIBYTE, MAX_CPUS, MAX_GIBIBYTES, type DrillFile } from './drill-file.ts';
import type { ValidatedObject } from './objects.ts';

export interface PodDemand {
  readonly requests: Readonly<Record<string, number>>;
  readonly pods: number;
  readonly isDaemon: boolean;
}

/** In the scheduler's units, except `max`. `reserved` is for the system's Pods and the eviction threshold. */
const RESOURCES = {
  cpu: { unit: 1000, standard: CORES * 1000, reserved: 100, max: MAX_CPUS },
  memory: { unit: GIBIBYTE, standard: MEMORY_SIZE, reserved: GIBIBYTE / 4, max: MAX_GIBIBYTES },
};

/** A missing request defaults to the limit, and then to the namespace's LimitRange. */
export function effectiveRequests(
  spec: PodSpec,
  namespace: string,
  objects: readonly ValidatedObject[],
): PodDemand['requests'] {
  const range = objects
    .filter((object) => object.kind === 'LimitRange' && object.namespace === namespace)
    .flatMap(({ value }) => list(value, 'spec', 'limits'))
    .find((limit) => str(limit, 'type') === 'Container');
  const defaults = {
    ...stringMap(range, 'max'),
    ...stringMap(range, 'default'),
    ...stringMap(range, 'defaultRequest'),
  };
  const filled = ({ resources, ...container }: Container): Container => ({
    ...container,
    resources: { requests: { ...defaults, ...resources?.limits, ...resources?.requests } },
  });
  return podRequests({
    ...spec,
    containers: spec.containers.map(filled),
    initContainers: (spec.initContainers ?? []).map(filled),
  });
}

/** Undefined: standard machines are large enough. */
function neededSize(
  resource: keyof typeof RESOURCES,
  demands: readonly PodDemand[],
  workers: number,
): number | undefined {
  const { unit, standard, reserved, max } = RESOURCES[resource];
  const amountOf = ({ requests }: PodDemand): number => requests[resource] ?? 0;
  const overhead = demands.filter(({ isDaemon }) => isDaemon).reduce((sum, demand) => sum + amountOf(demand), reserved);
  const amounts = demands
    .filter(({ isDaemon }) => !isDaemon)
    .flatMap((demand) => Array.from({ length: demand.pods }, () => amountOf(demand)));
  const fullest = (machines: number): number => {
    const loads = Array.from({ length: machines }, () => overhead);
    for (const amount of amounts) {
      const least = Math.min(...loads);
      loads[loads.indexOf(least)] = least + amount;
    }
    return Math.max(...loads);
  };
  if (fullest(workers) <= standard) return undefined;
  // The drill's own choice of size must not fail a drain or a rollout, so half of the workers can hold everything.
  const needed = fullest(Math.ceil(workers / 2)) + Math.max(0, ...amounts);
  let size = Math.ceil(standard / unit);
  while (size * unit < needed && size < max) size *= 2;
  return size;
}

export function withMachineSize(
  { settings, size }: DrillFile,
  demands: readonly PodDemand[],
  assumptions: Assumptions,
): DrillSettings {
  const cpus = size.cpus ?? neededSize('cpu', demands, settings.workers);
  const memoryGi = size.memoryGi ?? neededSize('memory', demands, settings.workers);
  if (cpus === undefined && memoryGi === undefined) return settings;
  const standardGi = Math.ceil(MEMORY_SIZE / GIBIBYTE);
  const machineSize = { cpus: cpus ?? CORES, memoryGi: memoryGi ?? standardGi };
  assumptions.add(
    'cluster',
    `Each worker offers ${machineSize.cpus} CPUs and ${machineSize.memoryGi}Gi to the scheduler (machines.cpu and machines.memory in the drill file), but load is simulated on ${CORES} CPUs and ${standardGi}Gi`,
  );
  return { ...settings, machineSize };
}
