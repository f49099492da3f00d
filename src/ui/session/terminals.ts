import { createStore } from 'zustand';
import { INTERRUPTED, SETUP_SESSION, type TerminalOutput, type TerminalRequest } from '../../cli/terminal/messages.ts';
import { isObject } from '../../lib/json.ts';
import type { LineState } from '../../lib/line-editor.ts';
import type { Micros } from '../../sim/env.ts';
import type { ViewStore } from '../stores/view-store.ts';

/** Hears what a terminal session prints, and when. */
export type TerminalListener = (message: TerminalOutput, at: Micros) => void;
type Answerer<K extends TerminalRequest['kind']> = (
  request: Extract<TerminalRequest, { readonly kind: K }>,
  session: number,
) => void;

/** A file that a command has open in the editor. Its `id` stays the same after `:w`. */
export type OpenEdit = Extract<TerminalOutput, { readonly kind: 'edit' }> & { readonly id: number };

/** The parts of the page that carry out the other requests of commands. */
export interface Answerers {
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

/** A terminal's screen shows about this much. */
const MAX_KEPT_MESSAGES = 2_000;
const MAX_KEPT_CHARACTERS = 1_000_000;

export interface Heard {
  readonly message: TerminalOutput;
  readonly at: Micros;
}

/** A session's latest prompt, or the echo of the line that it is running. `sent`: the echo is due. Undefined: it hasn't been used. */
export type Turn = Heard | 'sent' | undefined;

export function promptOf(turn: Turn): Extract<TerminalOutput, { readonly kind: 'prompt' }> | undefined {
  return typeof turn === 'object' && turn.message.kind === 'prompt' ? turn.message : undefined;
}

interface Log {
  readonly heard: Heard[];
  characters: number;
}

/** Connects the terminal program of one run with the screens and the editor of the page. */
export class Terminals {
  /** The half-typed line and the history of each screen. All branches share them. */
  typed = new Map<number, LineState>();
  /** The lines of buttons that a screen has yet to add to its history. */
  readonly buttonLines = new Set<string>();
  /** Empty while a recording plays. */
  readonly edits = createStore<readonly OpenEdit[]>(() => []);
  /** The sessions whose editor has loaded. */
  readonly readyEditors = new Set<number>();
  /** The editor was closed until a command needed it. */
  hasOpenedEditor = false;
  readonly #keyQueues = new Map<number, string[]>();
  readonly #view: ViewStore;
  readonly #listeners = new Map<number, TerminalListener>();
  /** The newest messages of each session. A new screen starts with them. */
  readonly #logs = new Map<number, Log>();
  /** Requests without an answer, by session. */
  readonly #open = new Map<number, TerminalRequest>();
  /** Requests that the editor has, by session. */
  readonly #edited = new Map<number, OpenEdit>();
  /** The sessions that haven't echoed their latest line. */
  readonly #unechoed = new Set<number>();
  #nextEditId = 0;
  readonly #answerers: Answerers = {};
  /** A recording is playing. Its inputs contain the answers. */
  #recorded = false;
  /** The screens have the output before this time from a saved picture. */
  #shownBefore: Micros = 0;
  #typist: Typist | undefined;
  #untyped: readonly string[] = [];
  #unpressed = '';

  constructor(view: ViewStore) {
    this.#view = view;
  }

  join(session: number, listener: TerminalListener): () => void {
    this.#listeners.set(session, listener);
    for (const { message, at } of this.#logs.get(session)?.heard ?? []) this.#tell(listener, message, at);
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
    this.#publishEdits();
  }

  /** Keys that neither the shell nor the editor has read yet. */
  keyQueue(session: number): string[] {
    const queue = this.#keyQueues.get(session) ?? [];
    this.#keyQueues.set(session, queue);
    return queue;
  }

  /** Closes the editor without waiting for the laptop, which may be paused. */
  closeEdit({ session, id }: OpenEdit): void {
    if (this.#edited.get(session)?.id === id) this.#edited.delete(session);
    this.#publishEdits();
  }

  #publishEdits(): void {
    const edits = this.#recorded ? [] : [...this.#edited.values()];
    this.edits.setState(edits, true);
    const { edited, set } = this.#view.getState();
    if (edits.length === 0 || edited) return;
    this.hasOpenedEditor = true;
    set({ edited: true });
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

  lastTurn(session: number): Turn {
    if (this.#unechoed.has(session)) return 'sent';
    const heard = this.#logs.get(session)?.heard ?? [];
    return heard.findLast(({ message: { kind } }) => kind === 'prompt' || kind === 'echo') ?? heard[0];
  }

  /** A line is on its way to the laptop. `sending` resolves to false if the run rejects it. */
  expectEcho(session: number, sending: Promise<boolean>): void {
    this.#unechoed.add(session);
    void sending.then((isSent) => isSent || this.#unechoed.delete(session));
  }

  /** Reads an `output` record of the terminal program: lines of JSON. */
  hear(text: string, at: Micros): void {
    for (const line of text.split('\n')) {
      const message = parse(line);
      if (message !== undefined) this.#take({ message, at });
    }
  }

  outputBefore(before: Micros): Heard[] {
    return [...this.#logs.values()].flatMap(({ heard }) => heard.filter(({ at }) => at < before));
  }

  /** Takes what the terminals of another branch printed before a time. */
  copyOutput(parent: Terminals, before: Micros): void {
    for (const one of parent.outputBefore(before)) this.#take(one);
  }

  /** Shows the output of a saved picture, which the replay then doesn't print again. */
  showOutput(heard: readonly Heard[], before: Micros): void {
    for (const one of heard) this.#keep(one);
    this.#shownBefore = before;
  }

  /** A command is running in some terminal, or was in the background at its last prompt. */
  get isBusy(): boolean {
    return [...this.#logs.keys(), ...this.#unechoed].some((session) => {
      const turn = this.lastTurn(session);
      const hasExited = this.#logs.get(session)?.heard.at(-1)?.message.kind === 'exit';
      return !hasExited && (promptOf(turn) === undefined || promptOf(turn)?.hasJobs === true);
    });
  }

  /** An input has answered the session at this time, so an earlier request is not open. */
  wasAnswered(session: number, at: Micros): void {
    if ((this.#logs.get(session)?.heard.at(-1)?.at ?? 0) <= at) this.#open.delete(session);
  }

  #take({ message, at }: Heard): void {
    const { session } = message;
    this.#open.delete(session);
    const isShown = at < this.#shownBefore;
    if (message.kind === 'echo' && !isShown) this.#unechoed.delete(session);
    if (!isShown) this.#keep({ message, at });
    if (message.kind === 'edit' || message.kind === 'editor-closed') {
      if (message.kind === 'editor-closed') this.#edited.delete(session);
      else this.#edited.set(session, { ...message, id: this.#edited.get(session)?.id ?? this.#nextEditId++ });
      return this.#publishEdits();
    }
    if (isRequest(message)) {
      this.#open.set(session, message);
      return this.#answerAll();
    }
    if (isShown) return;
    if (message.kind === 'output' && message.text === INTERRUPTED) this.#answerers.cancel?.(session);
    const listener = this.#listeners.get(session);
    if (listener !== undefined) return this.#tell(listener, message, at);
    if (session >= SETUP_SESSION) return;
    // A recording brings its terminals along.
    const { sessions, set } = this.#view.getState();
    if (!sessions.includes(session)) set({ sessions: [...sessions, session] });
  }

  #tell(listener: TerminalListener, message: TerminalOutput, at: Micros): void {
    if (message.kind === 'exit') this.#logs.delete(message.session);
    if (!isRequest(message)) listener(message, at);
  }

  #keep(one: Heard): void {
    const log = this.#logs.get(one.message.session) ?? { heard: [], characters: 0 };
    this.#logs.set(one.message.session, log);
    log.heard.push(one);
    log.characters += sizeOf(one);
    while (log.heard.length > MAX_KEPT_MESSAGES || (log.characters > MAX_KEPT_CHARACTERS && log.heard.length > 2))
      log.characters -= sizeOf(log.heard.shift());
  }

  #answerAll(): void {
    if (this.#recorded) return;
    const { fault, download } = this.#answerers;
    for (const [session, request] of this.#open) {
      if (request.kind === 'fault') fault?.(request, session);
      else if (request.kind !== 'edit') download?.(request, session);
      this.#open.delete(session);
    }
  }
}

const sizeOf = (one: Heard | undefined): number => (one?.message.kind === 'output' ? one.message.text.length : 0);

const isRequest = (message: TerminalOutput): message is TerminalOutput & TerminalRequest =>
  !['echo', 'editor-closed', 'exit', 'output', 'prompt'].includes(message.kind);

function parse(line: string): TerminalOutput | undefined {
  if (line === '') return undefined;
  const value: unknown = JSON.parse(line);
  return isObject(value) && typeof value['session'] === 'number' ? (value as unknown as TerminalOutput) : undefined;
}
