import { MINUTE, SECOND, type Micros, type Random } from '../../sim/env.ts';
import { createRandom } from '../../sim/random.ts';
import type { Input } from '../../sim/session.ts';
import { defaultTopology, type Topology } from '../../cluster/topology.ts';
import { APP_SESSIONS, tidy, workload } from './apps.ts';
import { faults, type FaultStyle } from './faults.ts';
import { parts } from './parts/index.ts';
import { oneOf, opened } from './typing.ts';

/** The plan of a seed: topology, workload and faults, all drawn before the run. */
export interface RandomPlan {
  readonly seed: number;
  readonly style: FaultStyle;
  readonly topology: Topology;
  readonly inputs: readonly Input[];
  /** All faults end now, and the cluster must recover. */
  readonly calm: Micros;
}

export const BOOT: Micros = 45 * SECOND;
/** Times after the faults at which the operator repairs what healing cannot. */
const TIDY: readonly Micros[] = [60 * SECOND, 120 * SECOND];

export function planOf(
  seed: number,
  minutes: number,
  style: FaultStyle = 'any',
  version = defaultTopology.version,
): RandomPlan {
  const random = createRandom(seed, 'plan');
  const topology: Topology = { ...machines(random), ...cloud(createRandom(seed, 'cloud')), version };
  const calm = minutes * MINUTE;
  const inputs = [
    ...workload(random, topology, BOOT, calm),
    ...faults(random, topology, BOOT, calm, style),
    { at: calm, kind: 'fault', command: 'heal all' } as const,
    ...TIDY.flatMap((after) => tidy(topology, calm + after)),
    ...(style === 'any' ? inputsOfParts(seed, topology, calm) : []),
  ];
  return { seed, style, topology, inputs: inputs.sort((a, b) => a.at - b.at), calm };
}

function machines(random: Random): Topology {
  return {
    ...defaultTopology,
    // A member of etcd costs as much as ten workers, so five are rare.
    controlPlanes: oneOf(random, [1, 1, 3, 3, 3, 3, 3, 3, 3, 5], 3),
    workers: oneOf(random, [1, 2, 2, 3, 3, 4, 5, 10], 3),
    controlPlaneNodes: random.chance(3, 4),
    etcd: random.chance(1, 3) ? 'external' : 'stacked',
    etcdMembers: oneOf(random, [1, 3, 3, 3, 3, 5], 3),
  };
}

function cloud(random: Random): Pick<Topology, 'cloud' | 'zones'> {
  return { cloud: random.chance(1, 2), zones: oneOf(random, [1, 2, 3], 1) };
}

function inputsOfParts(seed: number, topology: Topology, calm: Micros): Input[] {
  return parts.flatMap(({ name, oneIn, needs, inputs }, index) => {
    const random = createRandom(seed, name);
    if (needs?.(topology) === false || !random.chance(1, oneIn)) return [];
    const session = APP_SESSIONS + 1 + index;
    const tidied = TIDY.map((after) => calm + after);
    return [opened(BOOT, session), ...inputs({ random, topology, session, boot: BOOT, calm, tidy: tidied })];
  });
}
