import type { BrowserInput } from '../../api/browser.ts';
import { Internet, type Visit } from '../../api/visitors.ts';
import { Dashboard, gatewayInputText, type GatewayInput } from '../../api/protocols/gateway.ts';
import type { TerminalInput, VimWrite } from '../../cli/terminal/messages.ts';
import type { InputAction } from '../../sim/session.ts';

/** A web server. The file image.yaml on the laptop explains the fields. */
export interface ProvidedImage {
  readonly image: string;
  readonly ports: readonly number[];
}

/**
 * Every input that the page can give to a run. A recording holds them, and a replay must come out the same:
 * inputs.full.test.ts makes each of them.
 */
export const inputs = {
  /** The words that follow `fault` in a terminal. */
  fault: (command: string): InputAction => ({ kind: 'fault', command }),
  /** Somebody on the internet opens an address, once or regularly. */
  visit: (visit: Visit): InputAction => text(Internet.process, visit),
  /** Ends the regular visits to an address. */
  stopVisits: (url: string): InputAction => text(Internet.process, { stop: url }),
  /** The registry gets an image that nobody has published. Saved runs have this input; the page types `stand-in` instead. */
  image: (image: ProvidedImage): InputAction => text('registry/registry', image),
  line: (session: number, line: string): InputAction => terminal({ session, kind: 'line', text: line }),
  interrupt: (session: number): InputAction => terminal({ session, kind: 'interrupt' }),
  eof: (session: number): InputAction => terminal({ session, kind: 'eof' }),
  /** The answer to what a program in the terminal asked of the page. */
  answer: (session: number, answer: string | undefined, write?: VimWrite): InputAction =>
    terminal({ session, kind: 'answer', ...(answer === undefined ? {} : { text: answer }), ...(write && { write }) }),
  browser: (input: BrowserInput): InputAction => terminal({ session: 0, kind: 'browser', input }),
  /** A request of the dashboard, or its end. */
  request: (input: GatewayInput): InputAction => ({
    kind: 'text',
    process: Dashboard.process,
    text: gatewayInputText(input),
  }),
  file: (path: string, content: string, imported = false): InputAction =>
    terminal({ session: 0, kind: 'file', path, text: content, ...(imported && { imported }) }),
};

function terminal(message: TerminalInput): InputAction {
  return text('laptop/terminal', message);
}

function text(process: string, message: object): InputAction {
  return { kind: 'text', process, text: JSON.stringify(message) };
}
