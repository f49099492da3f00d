import type { TerminalOutput } from '../../cli/terminal/messages.ts';
import { inputs } from '../session/inputs.ts';
import { tell } from '../session/messages.ts';
import type { Run, TraceListener } from '../session/run.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { isPhoneNow } from '../widgets/panes/phone.ts';

/** Sessions that were sent a line, which they may not have echoed yet. */
const reserved = new WeakMap<Run, Set<number>>();

/** The commands refer to files in the home directory. */
const isAtHome = (turn: TerminalOutput | undefined): boolean =>
  turn === undefined ||
  (turn.kind === 'prompt' && !turn.nested && !turn.continues && turn.place.cwd === turn.place.home);

/**
 * Runs commands until one fails, as a single input so that Undo takes them back together. If the front terminal is busy or logged in
 * elsewhere, another one takes them: waiting could deadlock, because the running command may need the part that these add. Returns false
 * if a command failed, which the user hears as "`task` failed".
 */
export async function runOnLaptop(shown: Run, commands: readonly string[], task: string): Promise<boolean> {
  const line = commands.join(' &&\n  ');
  const run = shown.acting(inputs.line(0, line));
  if (run === undefined) return true;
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
  const status = await exitStatusOf(run, session, line);
  taken.delete(session);
  if (status !== 0) tell(run, `${task} failed. Terminal ${session} shows why.`, true);
  return status === 0;
}

/** Types a line and waits for the next prompt. If the run rejects the input, it has told the user why, and the result is 0. */
function exitStatusOf({ terminals, listeners, control }: Run, session: number, line: string): Promise<number> {
  const before = terminals.lastTurn(session);
  let status = 0;
  return new Promise((resolve) => {
    const end = (): void => {
      listeners.delete(listener);
      resolve(status);
    };
    const listener: TraceListener = {
      see(event) {
        if (event.kind === 'note' && event.note.type === 'command.end' && event.note.session === session)
          status = event.note.status;
      },
      reached() {
        const turn = terminals.lastTurn(session);
        if (turn !== before && turn?.kind === 'prompt') end();
      },
    };
    listeners.add(listener);
    void control.type(session, line).then((isSent) => isSent || end());
  });
}
