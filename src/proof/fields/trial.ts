// One replay with edited fields, judged by its goal.
import type { FieldEdit } from '../../api/field-edit.ts';
import type { GodView } from '../../observe/god-view.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Probe } from '../probes.ts';
import { replayOf, type ProvedRun, type Replay } from '../replay.ts';
import { Callers } from './callers.ts';
import { GoalProbe, type Goal } from './goal.ts';
import { withEditsInput } from './tested-change.ts';

/** After the user's last change, a trial has this long to meet the goal. */
export const MAX_START = 75 * SECOND;

/** It is plain data, so another thread can run it. */
export interface EditTrial {
  readonly run: ProvedRun;
  readonly goal: Goal;
  readonly edits: readonly FieldEdit[];
  /** The user's last change or request. */
  readonly from: Micros;
  /** For how long the goal must be met. */
  readonly hold: Micros;
}

export interface Verdict {
  readonly metSince: Micros | undefined;
  /** The objects at the end of the replay. */
  readonly view: GodView;
  /** Undefined: the goal is no request. */
  readonly callers: Callers | undefined;
}

/** Whether the edits meet the goal. It replays just enough of the run to tell. */
export async function tryEdits(trial: EditTrial, onSecond?: (now: Micros) => void): Promise<boolean> {
  return (await judge(trial, trial.from, onSecond)).metSince !== undefined;
}

/** The goal must still be met at `earliest`. */
export function judge(trial: EditTrial, earliest: Micros, onSecond?: (now: Micros) => void): Promise<Verdict> {
  const { run, goal, edits, from, hold } = trial;
  const deadline = Math.max(earliest, from + MAX_START);
  return watchGoal(replayOf(withEditsInput(run, edits)), goal, [], (now, { metSince }) => {
    onSecond?.(now);
    if (metSince === undefined) return now < deadline ? undefined : false;
    return (now >= earliest && now - Math.max(metSince, from) >= hold) || undefined;
  });
}

/** Replays until `isMet` has decided. */
export function watchGoal(
  replay: Replay,
  goal: Goal,
  others: readonly Probe[],
  isMet: (now: Micros, probe: GoalProbe) => boolean | undefined,
): Promise<Verdict> {
  let probe: GoalProbe;
  let callers: Callers | undefined;
  return replay(
    (view) => {
      probe = new GoalProbe(goal, view);
      callers = 'key' in goal ? undefined : new Callers(view);
      return [probe, ...(callers ? [callers] : []), ...others];
    },
    (now, view) => {
      const decision = isMet(now, probe);
      return decision === undefined ? undefined : { view, callers, metSince: decision ? probe.metSince : undefined };
    },
  );
}
