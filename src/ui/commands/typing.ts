/** Milliseconds. A second letter within this time makes a word, so keys with lasting effects wait this long. */
export const WORD_GAP = 1_000;

/** Two letters of these are a command however slowly the user types them. */
const COMMANDS =
  `ab alias apt awk base64 bash bc cat cd chmod clear cloud cp crictl curl cut date diff dig docker echo env etcdctl exit
  export fault find for git grep head helm help history if ip jq k3d kill kind kubectl less ls man minikube
  mv nano nc nslookup openssl ping printf ps pwd python rm scp sed sh sleep sort ssh sudo tail tar touch tree uname unset vi visit watch
  wc wget which while whoami yq`.split(/\s+/);

/** `k get`: in a list, K and Space also mean "up" and "mark", so the next letter decides. */
const beginsCommand = (word: string): boolean =>
  /^k [a-il-z]$/.test(word) || (word.length > 1 && COMMANDS.some((command) => command.startsWith(word)));

const isLetter = (key: string): boolean => /^\p{L}$/u.test(key);
const CONTROLS: Readonly<Record<string, string>> = { Enter: '\r', Backspace: '\x7f' };
/** They move the map or the playhead while a fault waits for its target. */
const AIMING = '+-0,.`[]';

/** The meaning of a letter by itself. `list`: the focused list has keys of its own, which users press in quick succession. */
export type Meaning = 'none' | 'fault' | 'other' | 'list';

/**
 * Letters are shortcuts, but people also type commands while the keyboard is outside the terminal. This class tells the two apart. It
 * takes back the effect of a word's first letter and sends the whole line to the terminal.
 */
export class Typing {
  readonly #send: (keys: string) => void;
  #first: { readonly text: string; readonly meaning: Meaning; readonly at: number } | undefined;
  #held: { readonly action: () => void; readonly timer: ReturnType<typeof setTimeout> } | undefined;
  #undo: (() => void) | undefined;
  /** The rest of the line belongs to the terminal, even if it cannot take the focus. */
  #sending = false;

  constructor(send: (keys: string) => void) {
    this.#send = send;
  }

  /** Sees each key before the shortcuts do. True: the key is part of a command, and nothing else may use it. */
  takes(key: string, meaning: Meaning, at: number): boolean {
    if (this.#sending) return this.#sendNext(key);
    if (key === 'Backspace' && this.#first !== undefined) {
      this.#takeBack();
      return true;
    }
    if (key.length > 1) {
      this.end();
      return false;
    }
    const first = this.#first;
    const word = `${first?.text ?? ''}${key}`;
    if (this.#continues(key, at) || (isLetter(key) && meaning === 'none')) {
      const keys = this.#continues(key, at) ? word : key;
      this.#takeBack();
      this.#sending = true;
      this.#send(keys);
      return true;
    }
    if (first?.meaning === 'fault') return false;
    this.end();
    if (isLetter(key)) this.#first = { text: key, meaning, at };
    else if (word === 'k ') this.#first = { text: word, meaning, at };
    return false;
  }

  /** Runs the action of the present key, unless a word follows. */
  hold(action: () => void): void {
    this.#release();
    this.#held = { action, timer: setTimeout(() => this.#release(), WORD_GAP) };
  }

  /** The present key has acted at once. `undo` runs if a word follows. */
  undoWith(undo: () => void): void {
    this.#undo = undo;
  }

  /** The user does something else, so the last letter was a shortcut. */
  end(): void {
    this.#release();
    this.#first = undefined;
    this.#undo = undefined;
    this.#sending = false;
  }

  #continues(key: string, at: number): boolean {
    if (this.#first === undefined) return false;
    const { text, meaning, at: since } = this.#first;
    if (beginsCommand(`${text}${key}`)) return true;
    if (meaning === 'list') return this.#held !== undefined && isLetter(key);
    // Enter would inject the fault, so no pause is long enough here.
    if (meaning === 'fault') return !AIMING.includes(key);
    return at - since < WORD_GAP && key !== text && (isLetter(key) || this.#held !== undefined);
  }

  #sendNext(key: string): boolean {
    const keys = key.length === 1 ? key : CONTROLS[key];
    if (keys !== undefined) this.#send(keys);
    if (keys === undefined || key === 'Enter') this.end();
    return keys !== undefined;
  }

  #release(): void {
    const held = this.#held;
    this.#held = undefined;
    clearTimeout(held?.timer);
    held?.action();
  }

  #takeBack(): void {
    clearTimeout(this.#held?.timer);
    this.#held = undefined;
    this.#undo?.();
    this.end();
  }
}
