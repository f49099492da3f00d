import { removedParts, restoreCommands } from '../../builder/removal.ts';
import { SETUP_SESSION } from '../../cli/terminal/messages.ts';
import type { Script } from '../../course/lesson.ts';
import { commandLine } from '../../course/parse-script.ts';
import { HEAL_ALL } from '../../course/rounds.ts';
import { runScript } from '../../course/script.ts';
import { SECOND } from '../../sim/env.ts';
import { shown } from '../session/boot.ts';
import type { JudgedRun } from './judged-run.ts';

/** Long enough for a machine to boot, or for a restored component to serve the next command. */
const SETTLE = { kind: 'run', line: 1, duration: 15 * SECOND } as const;

/** Undoes the student's experiments, and runs a round's preparation at full speed in a hidden terminal. */
export async function prepareRound(judged: JudgedRun, preparation: Script, isWanted: () => boolean): Promise<void> {
  const { run, judge } = judged;
  const world = () => run.trace.getState().live.model.world;
  run.playhead.backToNow();
  const driver = await judged.drive(isWanted);
  const play = async (script: Script): Promise<void> => {
    await runScript(script, judge, driver, SETUP_SESSION);
    await shown(run.trace, driver.now());
  };
  await run.control.setSpeed(Infinity);
  try {
    if (judge.holds('faults', 0)) await play([HEAL_ALL, SETTLE]);
    for (const part of removedParts(world())) await play([...restoreCommands(world(), part).map(commandLine), SETTLE]);
    await play(preparation);
  } finally {
    await run.control.setSpeed(1);
  }
}
