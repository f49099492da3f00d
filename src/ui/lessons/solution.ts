import type { Script } from '../../course/lesson.ts';
import { runScript, type Driver } from '../../course/script.ts';
import { tell } from '../session/messages.ts';
import type { JudgedRun } from './judged-run.ts';

/** Milliseconds before each input, so that the learner can follow. */
const READING_TIME = 700;

/** Runs a script where the learner sees it. The run is paused afterwards. */
export async function showScript(judged: JudgedRun, script: Script, isWanted: () => boolean): Promise<void> {
  const { run, judge } = judged;
  run.playhead.backToNow();
  const { sessions, set } = run.view.getState();
  // A busy terminal, or a shell on another machine, would get the lines wrong.
  const session = sessions.find((one) => judged.isFree(one)) ?? Math.max(...sessions) + 1;
  set({ sessions: [...new Set([...sessions, session])], left: { kind: 'terminal', session } });
  set({ large: false, largeLeft: false });
  const driver = await judged.drive(isWanted);
  const visible: Driver = {
    ...driver,
    async input(action) {
      await new Promise((resolve) => setTimeout(resolve, READING_TIME));
      await driver.input(action);
      if (action.kind === 'fault') tell(run, `fault ${action.command}`);
    },
  };
  await runScript(script, judge, visible, session);
}
