// Runs the commands of the page's buttons in a terminal, whatever the user is doing in it.
import { LAPTOP_HOME } from '../../cli/terminal/home.ts';
import { SECOND } from '../../sim/env.ts';
import { lineFor, USUAL_ACCESS } from './button-line.ts';
import { inputs } from './inputs.ts';
import { REPLAYING, tell } from './messages.ts';
import type { Run, TraceListener } from './run.ts';
import { promptOf, type Turn } from './terminals.ts';

export interface ButtonOptions {
  /** kubectl uses the current context, because the button shows no object of the cluster. */
  readonly usesContext?: boolean;
  /** Called with the chosen terminal, just before the first line is typed. */
  readonly started?: (session: number) => void;
}

interface Queue {
  /** Resolves when the latest button has a terminal, so that buttons start in the order of their clicks. */
  latest: Promise<unknown>;
  /** The terminals of the buttons that have lines left. */
  readonly reserved: Set<number>;
}

/** Most commands exit within this time, so a button waits that long before it takes another terminal. */
const PATIENCE = 2 * SECOND;
const INTERRUPTED_STATUS = 130;

const queues = new WeakMap<Run, Queue>();

/**
 * Types lines at a prompt of the laptop, preferably in the front terminal. Resolves to the exit status of the last line. If the run
 * rejects a line, it has told the user why, and the result is 0.
 */
export async function runCommands(shown: Run, lines: readonly string[], options: ButtonOptions = {}): Promise<number> {
  const run = shown.acting(inputs.line(0, lines[0] ?? ''));
  if (run === undefined) return 0;
  await run.state.getState().arriving?.done;
  const { session: hub, replaying } = run.state.getState();
  if (hub === undefined || replaying) {
    tell(run, replaying ? REPLAYING : 'The cluster is still starting', replaying);
    return 0;
  }
  const queue = queues.get(run) ?? { latest: Promise.resolve(), reserved: new Set() };
  queues.set(run, queue);
  const reserving = queue.latest.then(() => reserveTerminal(run, queue.reserved));
  queue.latest = reserving;
  const session = await reserving;
  try {
    options.started?.(session);
    // Only the shell's prompt tells what ~/.bashrc has changed.
    if (run.terminals.lastTurn(session) === undefined && run.work.state.getState().files.has('.bashrc'))
      await exitStatusOf(run, session, '');
    let status: number | undefined = 0;
    for (const line of lines) {
      status = await exitStatusOf(run, session, await adapted(run, session, line, options));
      if (status === undefined || status === INTERRUPTED_STATUS) break;
    }
    return status ?? 0;
  } finally {
    queue.reserved.delete(session);
  }
}

/** Waiting for a busy terminal could last for ever, and its command may even need this button's effect. */
async function reserveTerminal(run: Run, reserved: Set<number>): Promise<number> {
  const { terminals, view, trace } = run;
  const isFree = (id: number): boolean => !reserved.has(id) && isAtLaptopPrompt(terminals.lastTurn(id));
  const mayBeFreeSoon = (id: number): boolean => {
    const turn = terminals.lastTurn(id);
    if (turn === 'sent') return true;
    if (terminals.edits.getState().some(({ session }) => session === id)) return false;
    if (turn === undefined || turn.message.kind === 'prompt') return reserved.has(id) && isAtLaptopPrompt(turn);
    return trace.getState().live.status.now < turn.at + PATIENCE;
  };
  await until(run, () => !mayBeFreeSoon(view.getState().session));
  const { session: front, sessions, set } = view.getState();
  const session = [front, ...sessions].find(isFree) ?? Math.max(...sessions) + 1;
  reserved.add(session);
  set({ sessions: [...new Set([...sessions, session])], left: { kind: 'terminal', session }, large: false });
  if (session !== front) tell(run, `Terminal ${front} is in use, so this runs in Terminal ${session}.`);
  return session;
}

function isAtLaptopPrompt(turn: Turn): boolean {
  const prompt = promptOf(turn);
  return turn === undefined || (prompt !== undefined && !prompt.nested && !prompt.continues);
}

async function adapted(run: Run, session: number, line: string, { usesContext }: ButtonOptions): Promise<string> {
  const place = promptOf(run.terminals.lastTurn(session))?.place ?? LAPTOP_HOME;
  if (usesContext === true || !line.includes('kubectl ')) return lineFor(line, place, USUAL_ACCESS);
  const { kubectlAccess } = await import('./kubectl-access.ts');
  const { localCluster } = run.trace.getState().live.model.world;
  const read = async (paths: readonly string[]) => run.state.getState().session?.listFiles(place.host, paths);
  return lineFor(line, place, await kubectlAccess(place, localCluster, read));
}

/** Types a line and waits for the next prompt. Undefined: the run has rejected the line. */
async function exitStatusOf(run: Run, session: number, line: string): Promise<number | undefined> {
  const { terminals, listeners, control } = run;
  let status = 0;
  const listener: TraceListener = {
    see(event) {
      if (event.kind === 'note' && event.note.type === 'command.end' && event.note.session === session)
        status = event.note.status;
    },
    reached: () => undefined,
  };
  listeners.add(listener);
  const sending = control.type(session, line);
  terminals.expectEcho(session, sending);
  terminals.buttonLines.add(line);
  const isSent = await sending;
  const hasEnded = (turn: Turn): boolean => turn === undefined || promptOf(turn) !== undefined;
  if (isSent) await until(run, () => hasEnded(terminals.lastTurn(session)));
  listeners.delete(listener);
  return isSent ? status : undefined;
}

/** Checks now, and after each batch of the trace. */
function until({ listeners }: Run, isMet: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const listener: TraceListener = {
      see: () => undefined,
      reached() {
        if (!isMet()) return;
        listeners.delete(listener);
        resolve();
      },
    };
    if (isMet()) resolve();
    else listeners.add(listener);
  });
}
