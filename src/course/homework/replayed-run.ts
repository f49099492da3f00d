import { Cluster } from '../../cluster/cluster.ts';
import { READ } from '../../observe/queries/facts.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { drainTrace } from '../../sim/kernel/trace.ts';
import type { Placement } from '../../sim/placement/placement.ts';
import type { Recording } from '../../sim/session.ts';
import { MINUTE, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Judge } from '../judge.ts';
import { HomeworkError } from './fields.ts';

/** A cluster that has all recorded inputs. */
export interface Replay {
  readonly cluster: Cluster;
  /** Resolves when the judge has seen all records before this time. */
  runTo(at: Micros): Promise<void>;
}

interface ReplayOptions {
  readonly see: (event: TraceEvent) => void;
  readonly placement: Placement;
  readonly maxRun: Micros;
}

export function replayOf(recording: Recording, judge: Judge, { see, placement, maxRun }: ReplayOptions): Replay {
  const { seed, epoch, inputs, choices } = recording;
  const topology = parseTopology(recording.topology);
  const onTrace = (events: readonly TraceEvent[]): void => events.forEach(see);
  const cluster = new Cluster({ seed, epoch, inputs, choices, topology, placement, onTrace });
  const { trace } = cluster.kernel.world;
  trace.only = new Set([...READ, 'packet']);
  return {
    cluster,
    async runTo(at) {
      if (at > maxRun)
        throw new HomeworkError(`The run exceeds the ${maxRun / MINUTE}-minute limit on simulated time.`);
      await cluster.runUntilTime(at);
      // A paused page has also seen the last records.
      const last = drainTrace(trace, cluster.now, true);
      cluster.view.fold(last);
      onTrace(last);
      judge.reach(cluster.now);
    },
  };
}
