import { Cluster } from '../cluster/cluster.ts';
import { programs } from '../cluster/programs.ts';
import { parseTopology } from '../cluster/topology.ts';
import type { GodView } from '../observe/god-view.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import type { Recording } from '../sim/session.ts';
import type { Probe } from './probes.ts';

export type ProvedRun = Pick<Recording, 'seed' | 'topology' | 'epoch' | 'inputs' | 'choices'>;

/** `replayWith` for a given run. */
export type Replay = <T>(
  probesOf: (view: GodView) => readonly Probe[],
  decide: (now: Micros, view: GodView) => T | undefined,
) => Promise<T>;

export const replayOf =
  (run: ProvedRun): Replay =>
  (probesOf, decide) =>
    replayWith(run, probesOf, decide);

/** Runs a cluster second by second until `decide` returns something. */
export async function replayWith<T>(
  { seed, epoch, choices, inputs, topology }: ProvedRun,
  probesOf: (view: GodView) => readonly Probe[],
  decide: (now: Micros, view: GodView) => T | undefined,
): Promise<T> {
  const placement = createInThread(programs);
  const cluster = new Cluster({
    seed,
    epoch,
    inputs,
    choices,
    placement,
    topology: parseTopology(topology),
    onTrace(events) {
      for (const event of events) for (const probe of probes) probe.see(event);
    },
  });
  const probes = probesOf(cluster.view);
  cluster.kernel.world.trace.only = new Set(probes.flatMap(({ reads }) => reads));
  try {
    for (;;) {
      await cluster.runFor(SECOND);
      for (const probe of probes) probe.tick?.(cluster.now);
      const decision = decide(cluster.now, cluster.view);
      if (decision !== undefined) return decision;
    }
  } finally {
    placement.stop();
  }
}
