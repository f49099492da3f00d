import { INTERRUPTED, type TerminalOutput, type TerminalRequest } from '../../cli/terminal/messages.ts';
import { isObject } from '../../lib/json.ts';
import type { Micros } from '../../sim/env.ts';
import type { ViewStore } from '../stores/view-store.ts';

/** Hears what a terminal session prints, and when. */
export type TerminalListener = (message: TerminalOutput, at: Micros) => void;
type Answerer<K extends TerminalRequest['kind']> = (
  request: Extract<TerminalRequest, { readonly kind: K }>,
  session: number,
) => void;

/** The parts of the page that carry out the requests of commands. The editor loads late. */
export interface Answerers {
  edit?: Answerer<'edit'>;
  fault?: Answerer<'fault'>;
  download?: Answerer<'clone' | 'download'>;
  /** After Ctrl-C, the terminal waits for no answer. */
  cancel?: (session: number) => void;
}

/** Types into a terminal's screen. */
export interface Typist {
  lines(lines: readonly string[]): void;
  /** Keys that the user pressed elsewhere. The screen takes the focus for the following ones. */
  keys(keys: string): void;
}

const MAX_MISSED = 500;

/** Connects the terminal program of one run with the screens and the editor of the page. */
export class Terminals {
  readonly #view: ViewStore;
  readonly #listeners = new Map<number, TerminalListener>();
  /** Output from before the terminal's screen existed. */
  readonly #missed = new Map<number, (readonly [TerminalOutput, Micros])[]>();
  /** Requests without an answer, by session. */
  readonly #open = new Map<number, TerminalRequest>();
  readonly #answerers: Answerers = {};
  /** A recording is playing. Its inputs contain the answers. */
  #recorded = false;
  #typist: Typist | undefined;
  #untyped: readonly string[] = [];
  #unpressed = '';

  constructor(view: ViewStore) {
    this.#view = view;
  }

  join(session: number, listener: TerminalListener): () => void {
    this.#listeners.set(session, listener);
    for (const [message, at] of this.#missed.get(session) ?? []) listener(message, at);
    this.#missed.delete(session);
    return () => void this.#listeners.delete(session);
  }

  answerWith(answerers: Answerers): void {
    Object.assign(this.#answerers, answerers);
    this.#answerAll();
  }

  /** While a recording plays, the page leaves the answers to it. It answers what is still open at the end. */
  playsRecording(plays: boolean): void {
    this.#recorded = plays;
    this.#answerAll();
  }

  /** The front terminal registers itself. */
  setTypist(typist: Typist | undefined): void {
    this.#typist = typist;
    if (typist !== undefined && this.#untyped.length > 0) this.type([]);
    if (typist !== undefined && this.#unpressed !== '') this.press('');
  }

  /** Passes keys to the front terminal, as soon as there is one. */
  press(keys: string): void {
    const all = this.#unpressed + keys;
    this.#unpressed = this.#typist === undefined ? all : '';
    this.#typist?.keys(all);
  }

  /** Types lines into the front terminal, as soon as there is one. */
  type(lines: readonly string[]): void {
    const all = [...this.#untyped, ...lines];
    this.#untyped = this.#typist === undefined ? all : [];
    this.#typist?.lines(all);
  }

  /** Reads an `output` record of the terminal program: lines of JSON. */
  hear(text: string, at: Micros): void {
    for (const line of text.split('\n')) {
      const message = parse(line);
      if (message === undefined) continue;
      const { session } = message;
      this.#open.delete(session);
      if (isRequest(message)) {
        this.#open.set(session, message);
        this.#answerAll();
        continue;
      }
      if (message.kind === 'output' && message.text === INTERRUPTED) this.#answerers.cancel?.(session);
      const listener = this.#listeners.get(session);
      if (listener !== undefined) listener(message, at);
      else this.#keep(message, at);
    }
  }

  #keep(message: TerminalOutput, at: Micros): void {
    const { session } = message;
    this.#missed.set(session, [...(this.#missed.get(session) ?? []), [message, at] as const].slice(-MAX_MISSED));
    // A recording brings its terminals along.
    const { sessions, set } = this.#view.getState();
    if (!sessions.includes(session)) set({ sessions: [...sessions, session] });
  }

  #answerAll(): void {
    if (this.#recorded) return;
    const { edit, fault, download } = this.#answerers;
    for (const [session, request] of this.#open) {
      if (request.kind === 'fault') fault?.(request, session);
      else if (request.kind !== 'edit') download?.(request, session);
      else if (edit === undefined) {
        this.#view.getState().set({ left: { kind: 'editor' }, edited: true });
        continue;
      } else edit(request, session);
      this.#open.delete(session);
    }
  }
}

const isRequest = (message: TerminalOutput): message is TerminalOutput & TerminalRequest =>
  !['echo', 'exit', 'output', 'prompt'].includes(message.kind);

function parse(line: string): TerminalOutput | undefined {
  if (line === '') return undefined;
  const value: unknown = JSON.parse(line);
  return isObject(value) && typeof value['session'] === 'number' ? (value as unknown as TerminalOutput) : undefined;
}
