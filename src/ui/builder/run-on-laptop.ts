import { runCommands } from '../session/button-commands.ts';
import { tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { isPhoneNow } from '../widgets/panes/phone.ts';

/**
 * Runs commands until one fails, as a single input so that Undo takes them back together. Returns false if a command failed, which the
 * user hears as "`task` failed".
 */
export async function runOnLaptop(run: Run, commands: readonly string[], task: string): Promise<boolean> {
  let terminal = '';
  const started = (session: number): void => {
    terminal = `Terminal ${session}`;
    if (isPhoneNow()) tell(run, `${terminal}: ${commands.at(-1)}`);
    else openPanel('dock', true);
  };
  const status = await runCommands(run, [commands.join(' &&\n  ')], { started });
  if (status !== 0) tell(run, `${task} failed. ${terminal} shows why.`, true);
  return status === 0;
}
