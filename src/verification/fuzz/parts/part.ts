import type { Micros, Random } from '../../../sim/env.ts';
import type { Input } from '../../../sim/session.ts';
import type { Topology } from '../../../cluster/topology.ts';

/** Something that happens in some of the runs. */
export interface Part {
  /** Names the part's random numbers. So a change of one part does not change the others. */
  readonly name: string;
  /** One of this many runs has the part. */
  readonly oneIn: number;
  /** Clusters without this have no such part. */
  readonly needs?: (topology: Topology) => boolean;
  readonly inputs: (run: PartOfRun) => readonly Input[];
}

export interface PartOfRun {
  readonly random: Random;
  readonly topology: Topology;
  /** The part's own session of the terminal. */
  readonly session: number;
  /** The part may begin. */
  readonly boot: Micros;
  /** All faults end now. */
  readonly calm: Micros;
  /** Times after the faults at which the operator repairs what healing cannot. The first attempt may fail. */
  readonly tidy: readonly Micros[];
}
