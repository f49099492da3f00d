// How long a Pod would take on a full node that has its images, if its program started at once and obeyed SIGTERM.
import type { Container, Pod, Probe } from '../../api/types.gen.ts';
import { secondsOf } from '../../lib/json-int64.ts';
import { SECOND, type Micros } from '../../sim/env.ts';

/** The kubelet sees each change of a container at its next relist. */
const RELIST_PERIOD: Micros = SECOND;

/** Init containers start one after another, and then all others together. */
export const startDelay = ({ spec }: Pod): Micros => (1 + (spec.initContainers?.length ?? 0)) * RELIST_PERIOD;

/** From the containers' start until all probes have passed. */
export function readyDelay({ spec }: Pod): Micros {
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const seconds = containers.flatMap(({ startupProbe, readinessProbe }) => [startupProbe, readinessProbe].map(passes));
  return Math.max(...seconds) * SECOND;
}

/** A probe runs once per period, and skips the runs within its initial delay. */
function passes(probe: Probe | undefined): number {
  const { initialDelaySeconds = 0, periodSeconds = 10, successThreshold = 1 } = probe ?? {};
  return (Math.ceil(initialDelaySeconds / periodSeconds) + successThreshold - 1) * periodSeconds;
}

export function stopDelay({ metadata, spec }: Pod): Micros {
  const grace = secondsOf(metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30);
  const preStop = ({ lifecycle }: Container): number => secondsOf(lifecycle?.preStop?.sleep?.seconds ?? 0);
  return Math.min(grace, Math.max(...spec.containers.map(preStop))) * SECOND + RELIST_PERIOD;
}
