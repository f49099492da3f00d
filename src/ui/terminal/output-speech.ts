/** Milliseconds for which a running command's output is collected before it is spoken. */
const BATCH_TIME = 700;
/** Output after this many milliseconds of silence is news again, as in `kubectl get pods -w`. */
const QUIET_TIME = 10_000;
const MAX_LINES = 12;
/** Errors come last, so the end of a long output is spoken too. */
const TAIL_LINES = 3;
const MAX_LINE_LENGTH = 600;

/** Punctuation makes a voice pause between the cells and rows of a table. */
export function spokenLine(line: string): string {
  const text = line.trim().replaceAll(/(:?)(?:\s{2,}|\t)/g, (_, colon) => (colon ? ': ' : ', '));
  return /[.,:;!?]$/.test(text) ? text : `${text}.`;
}

/** Decides how much of a command's output is spoken: its first lines as they arrive, and its last ones when it ends. */
export class OutputSpeech {
  readonly #say: (text: string) => void;
  #batch: string[] = [];
  #tail: string[] = [];
  #lineCount = 0;
  /** An unfinished line, such as a program's question. */
  #partial = '';
  #hasWarned = false;
  #printedAt = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(say: (text: string) => void) {
    this.#say = say;
  }

  print(lines: readonly string[], partial = ''): void {
    if (Date.now() - this.#printedAt > QUIET_TIME) this.restart();
    this.#printedAt = Date.now();
    for (const line of lines) (++this.#lineCount <= MAX_LINES ? this.#batch : this.#tail).push(line);
    this.#tail = this.#tail.slice(-TAIL_LINES);
    this.#partial = partial.trim();
    this.#timer ??= setTimeout(() => this.#speakSoFar(), BATCH_TIME);
  }

  /** The user has entered a line, and wants to hear the response. */
  restart(): void {
    this.#lineCount = this.#batch.length;
    this.#tail = [];
    this.#hasWarned = false;
  }

  /** `newPrompt` is empty unless the command has changed the prompt, as `ssh` does. */
  end(newPrompt = ''): void {
    const skipped = this.#lineCount - MAX_LINES - this.#tail.length;
    const gap = skipped > 0 ? `Skipping ${skipped} of ${this.#lineCount} lines, which Alt+Up Arrow reviews` : '';
    const isSilent = this.#lineCount === 0 && this.#partial === '' && newPrompt === '';
    const rest = [gap, ...this.#tail, this.#partial, newPrompt];
    const hasNews = [...this.#batch, ...rest].some(Boolean);
    this.#speak(hasNews ? rest : [isSilent ? 'No output' : 'Command ended']);
    this.restart();
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #speakSoFar(): void {
    // A line that keeps growing, such as a progress bar, uses up the allowance too.
    if (this.#partial !== '' && this.#lineCount <= MAX_LINES) this.#lineCount++;
    const isMuted = this.#lineCount > MAX_LINES;
    const warning = 'Further output is not spoken. Alt+Up Arrow reviews it, and Control+C stops the command';
    const question = /[:?\]]$/.test(this.#partial) ? this.#partial : '';
    this.#speak(this.#hasWarned ? [question] : [this.#partial, isMuted ? warning : '']);
    this.#hasWarned = isMuted;
  }

  #speak(rest: readonly string[]): void {
    const lines = [...this.#batch, ...rest].filter(Boolean);
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#batch = [];
    this.#partial = '';
    if (lines.length > 0) this.#say(lines.map(shortened).map(spokenLine).join(' '));
  }
}

const shortened = (line: string): string =>
  line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH)} (line shortened)` : line;
