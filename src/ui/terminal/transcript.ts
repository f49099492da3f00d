import type { TerminalOutput } from '../../cli/terminal/messages.ts';
import type { LineState } from '../../lib/line-editor.ts';
import { announce } from '../base/announce.ts';
import { OutputSpeech, spokenLine } from './output-speech.ts';
import { bare } from './screen-style.ts';

export const TERMINAL_HELP = 'Alt+Up Arrow reviews the output. F6 goes to the next pane.';

const MAX_LINES = 1_000;
const MAX_LINE_LENGTH = 4_000;
/** Milliseconds. Most lines of a flood are dropped before they become elements. */
const DRAW_DELAY = 300;
const REVIEW_KEYS = ['ArrowUp', 'ArrowDown', 'PageUp', 'PageDown'];
const EDITING_KEY = /^(Arrow|Backspace|Delete|End|Home|Tab)/;
/** The `keyCode` of a key that an input method or a phone's keyboard handles. */
const INPUT_METHOD_KEY = 229;

/** A terminal for screen readers: a hidden log with a heading for each command, announcements, and keys that read the log. */
export class Transcript {
  readonly element = document.createElement('div');
  readonly #speech = new OutputSpeech(announce);
  #undrawn: { readonly tag: 'h2' | 'div'; readonly text: string }[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #partial = '';
  #prompt: string;
  #isRunning = false;
  /** The running command began or printed something while the terminal was speaking. */
  #isHeard = false;
  #reviewed: Element | undefined;

  constructor(session: number, prompt: string) {
    this.#prompt = prompt;
    this.element.className = 'visually-hidden';
    this.element.style.whiteSpace = 'pre';
    this.element.setAttribute('role', 'log');
    this.element.setAttribute('aria-live', 'off');
    this.element.setAttribute('aria-label', `Terminal ${session} output`);
  }

  add(message: TerminalOutput, isSpoken: boolean): void {
    if (message.kind !== 'prompt') this.#isHeard = isSpoken;
    if (message.kind === 'output') {
      const lines = bare(this.#partial + message.text).split(/[\r\n]/);
      this.#partial = lines.pop()?.slice(0, MAX_LINE_LENGTH) ?? '';
      const filled = lines.filter((line) => line.trim() !== '');
      this.#append('div', filled);
      if (isSpoken) this.#speech.print(filled, this.#partial);
    } else if (message.kind === 'echo') {
      const line = (this.#isRunning ? this.#partial : this.#prompt) + message.text;
      if (line !== '') this.#append('h2', [line]);
      this.#partial = '';
      this.#isRunning = true;
      this.#reviewed = undefined;
      this.#speech.restart();
    } else if (message.kind === 'prompt') {
      if (this.#partial !== '') this.#append('div', [this.#partial]);
      if (isSpoken && this.#isHeard) this.#speech.end(message.text === this.#prompt ? '' : message.text);
      this.#partial = '';
      this.#isRunning = false;
      this.#isHeard = false;
      this.#prompt = message.text;
    }
  }

  /** Alt with Up or Down reads a line, and with Page Up or Page Down a command. Returns true if it has used the key. */
  review(event: KeyboardEvent): boolean {
    if (!event.altKey || !REVIEW_KEYS.includes(event.key)) return false;
    event.preventDefault();
    if (event.type !== 'keydown') return true;
    this.#draw();
    const lines = [...this.element.children];
    const at = this.#reviewed === undefined ? lines.length : lines.indexOf(this.#reviewed);
    const isUp = event.key.endsWith('Up');
    const ahead = isUp ? lines.slice(0, Math.max(0, at)).reverse() : lines.slice(at + 1);
    const next = ahead.find((line) => event.key.startsWith('Arrow') || line.matches('h2'));
    this.#reviewed = next ?? (isUp ? this.#reviewed : undefined);
    announce(next ? spokenLine(next.textContent) : `${isUp ? 'Start' : 'End'} of the output.`);
    return true;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#speech.dispose();
    this.element.remove();
  }

  #append(tag: 'h2' | 'div', lines: readonly string[]): void {
    for (const line of lines.slice(-MAX_LINES)) this.#undrawn.push({ tag, text: line.slice(0, MAX_LINE_LENGTH) });
    this.#undrawn.splice(0, this.#undrawn.length - MAX_LINES);
    this.#timer ??= setTimeout(() => this.#draw(), DRAW_DELAY);
  }

  #draw(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const { tag, text } of this.#undrawn.splice(0))
      this.element.appendChild(document.createElement(tag)).textContent = text;
    for (const old of [...this.element.children].slice(0, -MAX_LINES)) old.remove();
  }
}

/**
 * Some screen readers echo the text that a key inserts, and xterm cancels most keys before they insert any. If it skips a character's
 * keydown, it takes the character from the keypress, which it doesn't cancel. Returns true for such a keydown.
 */
export function leaveToTextField(event: KeyboardEvent, field: HTMLTextAreaElement | undefined): boolean {
  if (event.type !== 'keydown' || event.isComposing || event.keyCode === INPUT_METHOD_KEY) return false;
  if (event.key.length === 1 && !event.ctrlKey && !event.altKey && !event.metaKey) return true;
  // The field doesn't follow edits, so its text would no longer match the line.
  if (field && (event.ctrlKey || EDITING_KEY.test(event.key))) field.value = '';
  return false;
}

/** xterm's text field has only the latest typing, so a screen reader can't see deletions, the history or the cursor. */
export function announceEdit(key: string, before: LineState, after: LineState): void {
  if (!/^[\0-\x1f\x7f]/.test(key) && after.search === undefined) return;
  const spelled = (character = 'end of line'): string => (character === ' ' ? 'space' : character);
  if (after.text === before.text) {
    if (after.cursor !== before.cursor) announce(spelled(after.text[after.cursor]));
  } else if (key === '\x7f' && after.search === undefined) announce(spelled(before.text[after.cursor]));
  else announce(after.text || 'blank');
}
