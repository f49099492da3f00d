// A tab that runs out of memory crashes without warning, so the page asks the user before a run gets there.
import { bootBytes, maxWorkersIn, USABLE_SHARE } from '../../cluster/memory-estimate.ts';
import { parseTopology, type Topology } from '../../cluster/topology.ts';
import type { Session } from '../../sim/session.ts';
import type { Footprint } from './hub.ts';
import type { Run } from './run.ts';
import { noteUsage, tabLimit } from './tab-memory.ts';

/** The code of the page and the hub. */
const CODE_BYTES = 40_000_000;
/** The page's own model and history, relative to the footprint of the run that it shows. */
const PAGE_SHARE = 0.4;
/** A large cluster takes this many times as much as in Node, because its threads can't share objects. */
const BOOT_FACTOR = 2;
/** After "Continue anyway", the next warning comes when the run has grown by this factor. */
const NEXT_WARNING = 1.15;

/** The bytes up to which the user has accepted the risk. */
const accepted = new WeakMap<Run, number>();

/** Resolves to whether the run may start. */
export async function confirmSize(run: Run): Promise<boolean> {
  const bytes = BOOT_FACTOR * bootBytes(parseTopology(run.options.topology));
  return fits(run, bytes) || warn(run, bytes, true);
}

/** Leaves most of the memory for workloads. */
export function suggestedWorkers(topology: Topology): number {
  return Math.max(1, maxWorkersIn(tabLimit().bytes / 4 / BOOT_FACTOR, topology));
}

/** Pauses a run that has grown close to the limit. */
export async function checkGrowth(run: Run, session: Session, { own, all }: Footprint): Promise<void> {
  const bytes = CODE_BYTES + all + own * PAGE_SHARE;
  noteUsage(bytes);
  const { memoryWarning, arriving, isRestoring } = run.state.getState();
  // A branch on its way only repeats what has fitted before.
  if (fits(run, bytes) || memoryWarning !== undefined || (arriving !== undefined && !isRestoring)) return;
  const answered = warn(run, bytes, false);
  void run.playhead.stopSkip(true);
  await session.pause();
  if (await answered) await session.resume();
}

function fits(run: Run, bytes: number): boolean {
  return bytes <= (accepted.get(run) ?? tabLimit().bytes * USABLE_SHARE);
}

function warn(run: Run, bytes: number, isBeforeStart: boolean): Promise<boolean> {
  let resolve: (proceeds: boolean) => void;
  const answered = new Promise<boolean>((done) => (resolve = done));
  const answer = (proceeds: boolean): void => {
    if (proceeds) accepted.set(run, bytes * NEXT_WARNING);
    run.state.setState({ memoryWarning: undefined });
    resolve(proceeds);
  };
  run.state.setState({ memoryWarning: { isBeforeStart, bytes, answer, answered } });
  return answered;
}
