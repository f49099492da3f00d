import type { Run } from '../session/run.ts';

/** Lines that probably open an editor. A wrong guess only delays the keys until the next prompt. */
const OPENS_EDITOR = [
  /(?:^|[;&|]|\b(?:sudo|ssh|do|then)\b.*[\s'"])\s*(?:[\w/]*\/)?(?:vim?|nano|\$EDITOR)\s/,
  /\b(?:k|kubectl)\b.*\s(?:--)?edit\b/,
];
/** Milliseconds for which keys wait when a running program may be the one that wants them. */
const HOLD_TIMEOUT = 2_000;

/**
 * Holds keys while it isn't clear who will read them. The page normally sends each line as soon as it is finished, so a `:wq` typed
 * right after `vi x` would be run by the shell. The editor takes its keys from the same queue, and the shell gets the rest.
 */
export class TypeAhead {
  readonly #run: Pick<Run, 'terminals' | 'view'>;
  readonly #session: number;
  readonly #deliver: (key: string) => void;
  readonly #queue: string[];
  #isHolding = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(run: Pick<Run, 'terminals' | 'view'>, session: number, deliver: (key: string) => void) {
    this.#run = run;
    this.#session = session;
    this.#deliver = deliver;
    this.#queue = run.terminals.keyQueue(session);
  }

  get isEditing(): boolean {
    return this.#run.terminals.edits.getState().some(({ session }) => session === this.#session);
  }

  get isHolding(): boolean {
    return this.#isHolding || this.isEditing;
  }

  press(key: string): void {
    if (key === '\x03') {
      this.#queue.length = 0;
      this.release();
    }
    if (key === '\x03' || !this.isHolding) return this.#deliver(key);
    // Someone who has left the editor for the terminal doesn't mean these keys for it.
    if (this.#run.terminals.readyEditors.has(this.#session)) return;
    this.#queue.push(key);
    if (this.isEditing) this.#run.view.getState().set({ edited: true });
  }

  /** `isCommand`: the shell is reading the line now, so a prompt or an editor will follow. */
  sawLine(text: string, isCommand: boolean): void {
    if (!OPENS_EDITOR.some((pattern) => pattern.test(text))) return;
    if (isCommand) this.hold();
    else this.holdBriefly();
  }

  hold(): void {
    clearTimeout(this.#timer);
    this.#isHolding = true;
  }

  holdBriefly(timeout = HOLD_TIMEOUT): void {
    this.hold();
    this.#timer = setTimeout(() => this.release(), timeout);
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  release(): void {
    clearTimeout(this.#timer);
    this.#isHolding = false;
    while (!this.isHolding && this.#queue.length > 0) this.#deliver(this.#queue.shift() ?? '');
  }
}
