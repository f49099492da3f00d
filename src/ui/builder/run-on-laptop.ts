import type { TerminalOutput } from '../../cli/terminal/messages.ts';
import { inputs } from '../session/inputs.ts';
import { tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { isPhoneNow } from '../widgets/panes/phone.ts';

/** Sessions that were sent a line, which they may not have echoed yet. */
const reserved = new WeakMap<Run, Set<number>>();

/** The commands refer to files in the home directory. */
const isAtHome = (turn: TerminalOutput | undefined): boolean =>
  turn === undefined || (turn.kind === 'prompt' && turn.text === 'laptop:~$ ');

/**
 * Runs commands until one fails, as a single input so that Undo takes them back together. If the front terminal is busy or logged in
 * elsewhere, another one takes them: waiting could deadlock, because the running command may need the part that these add.
 */
export async function runOnLaptop(shown: Run, commands: readonly string[]): Promise<void> {
  const line = commands.join(' &&\n  ');
  const run = shown.acting(inputs.line(0, line));
  if (run === undefined) return;
  const { terminals, view } = run;
  const taken = reserved.get(run) ?? new Set();
  const { session: front, sessions, set } = view.getState();
  const free = [front, ...sessions].find((id) => !taken.has(id) && isAtHome(terminals.lastTurn(id)));
  const session = free ?? Math.max(...sessions) + 1;
  reserved.set(run, taken.add(session));
  set({ sessions: [...new Set([...sessions, session])], left: { kind: 'terminal', session }, large: false });
  if (isPhoneNow()) tell(run, `Terminal ${session}: ${commands.at(-1)}`);
  else {
    openPanel('dock', true);
    if (session !== front) tell(run, `Terminal ${front} is in use, so this runs in Terminal ${session}.`);
  }
  const before = terminals.lastTurn(session);
  const hasEnded = (): boolean => {
    const turn = terminals.lastTurn(session);
    return turn !== before && turn?.kind === 'prompt';
  };
  if (await run.control.type(session, line)) while (!hasEnded()) await nextBatch(run);
  taken.delete(session);
}

function nextBatch({ trace }: Run): Promise<void> {
  return new Promise((resolve) => {
    const stop = trace.subscribe(() => {
      stop();
      resolve();
    });
  });
}
