// Undo takes back one step, such as a heal or a saved file. "Without it?" removes a whole action, as a proof does.
import { Dashboard, GatewayHost, parseGatewayInput } from '../../../api/protocols/gateway.ts';
import { Internet, parseVisitorsInput } from '../../../api/visitors.ts';
import { parseInput, SETUP_SESSION } from '../../../cli/terminal/messages.ts';
import { actionsOf, browserActionText, messageOf, type UserAction } from '../../../proof/actions.ts';
import type { Micros } from '../../../sim/env.ts';
import type { Input, InputAction } from '../../../sim/session.ts';
import { shownNames } from '../../../observe/model/shown-names.ts';
import { TERMINAL } from '../../stores/trace-store.ts';
import type { Run } from '../run.ts';

export interface LastAction {
  readonly at: Micros;
  readonly text: string;
}

const MAX_TEXT_LENGTH = 80;

export function actionsIn({ work, trace }: Run): UserAction[] {
  const { items, dropped } = trace.getState().live.model.history.commands;
  const started = items.flatMap(({ at, action }) =>
    action.by === 'terminal' && !action.nested ? [{ at, line: action.line }] : [],
  );
  return actionsOf(work.recording()?.inputs ?? [], dropped === 0 ? started : undefined);
}

export function titleOf({ text }: UserAction): string {
  return oneLine(text.startsWith('fault ') ? shownNames(text.slice('fault '.length)) : text);
}

function oneLine(whole: string): string {
  const text = whole.trim().replaceAll(/\s+/g, ' ');
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH - 1)}…` : text;
}

/** A lesson typed it into a terminal that the student can't see. */
export const isHiddenInput = (input: Input): boolean => (messageOf(input)?.session ?? 0) >= SETUP_SESSION;

/** The last thing that the user did after a time, and after the lesson's last hidden command. Undo goes back before it. */
export function lastAction(inputs: readonly Input[], after: Micros): LastAction | undefined {
  for (let i = inputs.length - 1; i >= 0; i--) {
    const input = inputs[i];
    if (input === undefined || input.at <= after || isHiddenInput(input)) return undefined;
    const text = actionText(input);
    if (text !== undefined && !isTypedFault(inputs, i)) return { at: input.at, text };
  }
  return undefined;
}

/** The page injects the fault of a typed `fault` command, and then answers the terminal. The typed line is the action. */
function isTypedFault(inputs: readonly Input[], index: number): boolean {
  if (inputs[index]?.kind !== 'fault') return false;
  for (let i = index + 1; i < inputs.length; i++) {
    const input = inputs[i];
    if (input?.kind === 'fault') return false;
    const message = input?.kind === 'text' && input.process === TERMINAL ? parseInput(input.text) : undefined;
    if (message?.kind === 'answer') return message.text === undefined;
  }
  return false;
}

/** Undefined: the input is no action of its own. It only reads, or it belongs to a command that runs. */
export function actionText(input: InputAction): string | undefined {
  return oneLine(wholeText(input) ?? '') || undefined;
}

function wholeText(input: InputAction): string | undefined {
  if (input.kind === 'fault') return shownNames(input.command);
  if (input.kind === 'signal') return `${input.signal} to ${input.process}`;
  if (input.kind !== 'text') return undefined;
  switch (input.process) {
    case TERMINAL: {
      const message = parseInput(input.text);
      if (message?.kind === 'browser') return browserActionText(message.input);
      return message?.kind === 'line' ? message.text : message?.kind === 'file' ? `save ${message.path}` : undefined;
    }
    case Dashboard.process:
    case GatewayHost.process: {
      const request = parseGatewayInput(input.text);
      const writes = request?.t === 'request' && !['GET', 'HEAD', 'OPTIONS'].includes(request.method);
      return writes ? `${request.method} ${request.path.split('?')[0]}` : undefined;
    }
    case Internet.process: {
      const visit = parseVisitorsInput(input.text);
      return visit && ('stop' in visit ? `stop requests to ${visit.stop}` : `visit ${visit.url}`);
    }
    default:
      return `input to ${input.process}`;
  }
}
