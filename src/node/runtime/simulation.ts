import { isObject, readJson } from '../../lib/json.ts';
import type { TraceNote } from '../../sim/trace.ts';
import type { Workload } from '../../unix/task.ts';
import { originOf } from '../../oci/catalogue.ts';
import type { CatalogueEntry } from '../../oci/releases.ts';
import { STAND_IN } from '../../oci/stand-in-notice.ts';
import type { ContainerRecord } from './records.ts';

type Simulation = Pick<Extract<TraceNote, { type: 'container' }>, 'simulated' | 'standInPorts'>;

/** Programs of images that contain only a shell and tools. Kubarium executes their commands. */
const EXECUTED =
  /^(?:alpine|bash|busybox|curl|debian|dnsutils|kubectl|kubectl-only|pause|scratch|languages\/(?!php|python).*)$/;

/** Tells how Kubarium simulates a container. The cluster's own components are no imitations. */
export function simulationOf(
  family: CatalogueEntry['family'] | undefined,
  standInPorts?: readonly number[],
): Simulation {
  if (standInPorts !== undefined) return { simulated: 'stand-in', standInPorts };
  if (family === undefined || family.ownWorker !== undefined || EXECUTED.test(family.program)) return {};
  return { simulated: family.program === STAND_IN ? 'stand-in' : 'model' };
}

/** The facts that a stand-in shows and uses. */
export function workloadOf(
  { config, image }: ContainerRecord,
  family: CatalogueEntry['family'],
  hostname: string,
): Workload {
  const { ports } = family.config;
  const declared = readJson(config.annotations['io.kubernetes.container.ports'] ?? '[]');
  const podPorts = (Array.isArray(declared) ? declared : []).flatMap((port: unknown) =>
    isObject(port) && port['protocol'] !== 'UDP' ? Number(port['containerPort']) : [],
  );
  const pod = config.labels['io.kubernetes.pod.name'] ?? hostname;
  return {
    pod,
    image,
    origin: originOf(family),
    podPorts,
    ...(ports === undefined ? {} : { imagePorts: ports }),
    ...(config.runsToCompletion && { runsToCompletion: true }),
  };
}
