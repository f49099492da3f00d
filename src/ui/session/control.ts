import type { BrowserInput } from '../../api/browser.ts';
import type { GatewayInput } from '../../api/protocols/gateway.ts';
import type { Visit } from '../../api/visitors.ts';
import type { VimWrite } from '../../cli/terminal/messages.ts';
import type { InputAction, Session, Speed } from '../../sim/session.ts';
import type { RunStores } from './run-state.ts';
import { injectFault, tellFault } from './faults.ts';
import { inputs } from './inputs.ts';
import { messageOf, REPLAYING } from './messages.ts';

/** Everything that the page can do to a run. Each promise resolves to false if the run did not take the request. */
export interface Control {
  toggle(): Promise<boolean>;
  step(): Promise<boolean>;
  setSpeed(speed: Speed): Promise<boolean>;
  /** The words after `fault`. Says what is true now, or why nothing happened. */
  fault(command: string): Promise<void>;
  /** A finished line of a terminal. */
  type(session: number, line: string): Promise<boolean>;
  interrupt(session: number): Promise<boolean>;
  endOfInput(session: number): Promise<boolean>;
  /** Somebody on the internet opens an address, once or regularly. */
  visit(visit: Visit): Promise<boolean>;
  stopVisits(url: string): Promise<boolean>;
  browse(input: BrowserInput): Promise<boolean>;
  /** A request of the dashboard. */
  request(input: GatewayInput): Promise<boolean>;
  /** `isImported`: the user didn't type it in this run, so Kubarium asks before it shares the file's Secrets. */
  file(path: string, text: string, isImported?: boolean): Promise<boolean>;
  /** The answer to a command that waits for the page: an edited text, a download or the error of a fault. */
  answer(session: number, text: string | undefined, write?: VimWrite): Promise<boolean>;
}

/** `acting` gives the run that takes an action: a new branch if the page shows the past. Undefined: the action is refused. */
export function createControl(run: RunStores, acting: (action: InputAction) => RunStores | undefined): Control {
  const change = async (input: InputAction): Promise<boolean> => {
    const target = acting(input);
    return target !== undefined && send(target, input);
  };
  // These inputs are no actions of their own, so they start no branch.
  const assist = async (input: InputAction): Promise<boolean> =>
    run.state.getState().isReadOnly !== true && send(run, input);
  return {
    toggle: () => ask(run, (session) => session.toggle()),
    step: () => ask(run, (session) => session.step()),
    setSpeed: (speed) => ask(run, (session) => session.setSpeed(speed)),
    async fault(command) {
      const target = acting(inputs.fault(command));
      if (target !== undefined) tellFault(target, command, await injectFault(target, command));
    },
    type: (session, line) => change(inputs.line(session, line)),
    interrupt: (session) => change(inputs.interrupt(session)),
    endOfInput: (session) => change(inputs.eof(session)),
    visit: (visit) => change(inputs.visit(visit)),
    stopVisits: (url) => change(inputs.stopVisits(url)),
    browse: (input) => change(inputs.browser(input)),
    request: (input) => assist(inputs.request(input)),
    file: (path, text, isImported) => change(inputs.file(path, text, isImported)),
    answer: (session, text, write) => assist(inputs.answer(session, text, write)),
  };
}

function send(run: RunStores, input: InputAction): Promise<boolean> {
  return ask(run, (session) =>
    run.state.getState().replaying ? Promise.reject(new Error(REPLAYING)) : session.input(input),
  );
}

/** Sends a request to the session and shows its errors. */
async function ask({ state, view }: RunStores, action: (session: Session) => Promise<unknown>): Promise<boolean> {
  const { arriving } = state.getState();
  if (arriving !== undefined) await arriving.done;
  const { session } = state.getState();
  if (session === undefined) return false;
  try {
    await action(session);
    return true;
  } catch (error) {
    view.getState().set({ toast: { text: messageOf(error), bad: true } });
    return false;
  }
}
