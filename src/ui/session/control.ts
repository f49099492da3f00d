import type { DoorInput } from '../../api/protocols/door.ts';
import type { Visit } from '../../api/visitors.ts';
import type { InputAction, Session, Speed } from '../../sim/session.ts';
import type { RunStores } from '../stores/run-state.ts';
import { injectFault, tellFault } from './faults.ts';
import { inputs, type ProvidedImage } from './inputs.ts';
import { messageOf, refusedInPast, REPLAYING } from './messages.ts';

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
  provide(image: ProvidedImage): Promise<boolean>;
  /** A request of the dashboard. */
  request(input: DoorInput): Promise<boolean>;
  file(path: string, text: string): Promise<boolean>;
  /** The answer to a command that waits for the page: an edited text, a download or the error of a fault. */
  answer(session: number, text: string | undefined): Promise<boolean>;
}

export function createControl(run: RunStores): Control {
  const send = (input: InputAction): Promise<boolean> =>
    ask(run, (session) =>
      run.state.getState().replaying ? Promise.reject(new Error(REPLAYING)) : session.input(input),
    );
  const change = async (input: InputAction): Promise<boolean> => !refusedInPast(run) && send(input);
  return {
    toggle: () => ask(run, (session) => session.toggle()),
    step: () => ask(run, (session) => session.step()),
    setSpeed: (speed) => ask(run, (session) => session.setSpeed(speed)),
    async fault(command) {
      if (!refusedInPast(run)) tellFault(run, command, await injectFault(run, command));
    },
    type: (session, line) => send(inputs.line(session, line)),
    interrupt: (session) => send(inputs.interrupt(session)),
    endOfInput: (session) => send(inputs.eof(session)),
    visit: (visit) => change(inputs.visit(visit)),
    stopVisits: (url) => change(inputs.stopVisits(url)),
    provide: (image) => change(inputs.image(image)),
    request: (input) => send(inputs.request(input)),
    file: (path, text) => change(inputs.file(path, text)),
    answer: (session, text) => send(inputs.answer(session, text)),
  };
}

/** Sends a request to the session and shows its errors. */
async function ask({ state, view }: RunStores, action: (session: Session) => Promise<unknown>): Promise<boolean> {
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
