import { GatewayHost } from '../api/protocols/gateway.ts';
import { GodView } from '../observe/god-view.ts';
import { areNodesReady, nodeCount, readyNodes } from '../cluster/cluster.ts';
import { programs as everyProgram } from '../cluster/programs.ts';
import { provisionRestored } from '../cluster/snapshot/restore.ts';
import { topologyJson, type Topology } from '../cluster/topology.ts';
import type { Micros, ProgramTable } from '../sim/env.ts';
import { createSession } from '../sim/hub.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { tapNotes, tapOutput, type NoteTap } from '../sim/placement/tap.ts';
import type { Input, Session, Speed } from '../sim/session.ts';
import { checkClusterFits, createHeapCheck } from './heap-limit.ts';

export interface BehindOptions {
  readonly topology: Topology;
  readonly seed: number;
  readonly epoch: Micros;
  /** Receives the gateway's output. */
  readonly hear: (text: string) => void;
  /** For bootUntilReady. */
  readonly notes?: NoteTap;
  /** At speed 1, the run catches up with this time. */
  readonly realTime?: () => Micros;
  readonly inputs?: readonly Input[];
  /** Replaces the default programs. */
  readonly programs?: ProgramTable | undefined;
}

/** Creates a run in this thread and passes its gateway's output on. */
export function createRun(options: BehindOptions): Session {
  const { topology, seed, epoch, hear, inputs, programs = everyProgram, notes = { hear: undefined } } = options;
  checkClusterFits(topology);
  return createSession({
    check: createHeapCheck(),
    seed,
    epoch,
    machines: provisionRestored(topology, seed, epoch),
    topology: topologyJson(topology),
    ...(options.realTime === undefined ? {} : { realTime: options.realTime }),
    placement: tapNotes(tapOutput(createInThread(programs), GatewayHost.program, hear), notes),
    ...(inputs === undefined ? {} : { inputs }),
  });
}

/** Interval at which a booting run is checked for errors. */
const LOOK_INTERVAL_MS = 200;

export type BootListener = (readyNodes: number, nodes: number) => void;

/** Runs at full speed until every node is Ready. The run then continues at that speed. */
export async function bootUntilReady(
  session: Session,
  topology: Topology,
  notes: NoteTap,
  onProgress?: BootListener,
): Promise<void> {
  const view = new GodView();
  let look: NodeJS.Timeout | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      notes.hear = (note) => {
        if (note.type !== 'etcd.apply' && note.type !== 'etcd.restored') return;
        view.hear(note);
        if (areNodesReady(view, topology)) resolve();
      };
      const check = async (): Promise<void> => {
        const { error } = await session.status();
        if (error !== undefined) reject(new Error(error));
        else onProgress?.(readyNodes(view).length, nodeCount(topology));
      };
      look = setInterval(() => void check(), LOOK_INTERVAL_MS);
      void session
        .setSpeed(Infinity)
        .then(() => session.resume())
        .catch(reject);
    });
  } finally {
    clearInterval(look);
    notes.hear = undefined;
  }
}

/** Goes on at the given speed from where the host's clock is `wall`; never behind it, so that clients see no object of the future. */
export async function goOn(session: Session, epoch: Micros, wall: Micros, speed: Speed): Promise<void> {
  if (speed !== Infinity) await session.runUntil(wall - epoch);
  const { error } = await session.status();
  if (error !== undefined) throw new Error(error);
  await session.setSpeed(speed);
  await session.resume();
}
