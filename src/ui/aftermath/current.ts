import type { Snapshot } from '../../contracts/snapshot.ts';
import { aftermathHeadline } from '../../explain/aftermath/summary.ts';
import { withFailedCommand } from '../../explain/headline/failed-command.ts';
import { sentences, type Headline, type Moment } from '../../explain/headline/headline.ts';
import { headlineOf } from '../../explain/headline/index.ts';
import { visitsText } from '../../explain/headline/visits.ts';
import { aftermathOf } from '../../observe/aftermath/index.ts';
import type { Aftermath } from '../../observe/aftermath/types.ts';
import { storeObstacle } from '../../observe/diagnosis/obstacle.ts';
import type { World } from '../../observe/model/world.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Run } from '../session/run.ts';
import { currentVeil } from '../stores/guide.ts';

/** Judging reads every Pod, so a running cluster is judged once in this time. */
const periodOf = ({ pods }: World): Micros => 2 * SECOND * Math.max(1, Math.round(pods.size / 1_000));

/** Once it has settled, only a write to one of these or a fault can change the outcome. */
const KINDS = [PREFIX.pods, PREFIX.nodes, PREFIX.poddisruptionbudgets, PREFIX.deployments, PREFIX.jobs];

interface Judged {
  readonly time: Micros;
  readonly faults: string;
  readonly writes: string;
  readonly aftermath: Aftermath | undefined;
}

const judged = new WeakMap<World, Judged>();

/** The aftermath at the displayed moment, unless a lesson or a mystery hides it. */
export function shownAftermath({ trace, state, options }: Run): Aftermath | undefined {
  const { model, status } = trace.getState();
  const { world, history } = model;
  const isMoving = status.running || state.getState().skipping;
  const time = isMoving ? Math.floor(world.now / periodOf(world)) : world.now;
  const faults = `${world.faults.size} ${history.faults.items.length}`;
  const writes = [history.commands.items.at(-1)?.at, ...KINDS.map((kind) => world.changed.get(kind))].join();
  let known = judged.get(world);
  const isCurrent = known?.time === time || (known?.aftermath?.settled === true && known.writes === writes);
  if (known?.faults !== faults || !isCurrent) {
    const epoch = options.recording?.epoch ?? options.epoch;
    const snapshot = options.topology['snapshot'] as Snapshot | undefined;
    judged.set(world, (known = { time, faults, writes, aftermath: aftermathOf({ world, history, epoch }, snapshot) }));
  }
  const veil = currentVeil();
  return veil === undefined || (veil === 'future' && known.aftermath?.settled) ? known.aftermath : undefined;
}

/** The status line gives the verdict until everything is healed and has settled, unless the control plane itself is down. */
export function withAftermath(run: Run, moment: Moment): Headline {
  const aftermath = shownAftermath(run);
  const isOver = aftermath?.settled && aftermath.disruptions.every(({ until }) => until !== undefined);
  if (aftermath === undefined || isOver || storeObstacle(moment.world)) return headlineOf(moment);
  const headline = aftermathHeadline(aftermath, moment.now);
  return withFailedCommand(moment, { ...headline, more: sentences(headline.more, visitsText(moment)) });
}
