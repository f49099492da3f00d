import type { VimMessage, VimWrite } from '../../../cli/terminal/messages.ts';
import type { Code } from '../monaco.ts';
import { Vim, VimBuffer } from './buffer.ts';
import { keyName, textOf } from './keys.ts';
import { VimError } from './options.ts';

/** The command that opened the editor. */
export interface VimHost {
  /** The file's text, without its final newline. */
  savedText(): string;
  /** Without `write`, vim quits. */
  answer(text?: string, write?: VimWrite): void;
}

interface Prompt {
  /** `:`, `/` or `?`. */
  readonly prefix: string;
  readonly submit: (text: string) => void;
  text: string;
  /** How many entries the Up key has gone back in the history. */
  recalled: number;
}

const MAX_HISTORY = 100;
let history: readonly Prompt[] = [];

/** Monaco names these commands `cursorUp` and so on. */
const MOVES = /^<(Up|Down|Left|Right|Home|End|PageUp|PageDown)>$/;

/** One open file. The command line is plain state instead of monaco-vim's input element, so keys that were typed ahead work there too. */
export class VimEditor extends VimBuffer {
  declare attached: boolean;
  declare readonly curOp: { isVimOp: boolean };
  readonly host: VimHost;
  message: VimMessage = { text: '' };
  prompt: Prompt | undefined;

  constructor(code: Code, host: VimHost) {
    super(code);
    this.host = host;
    this.attach();
    // This switches off the adapter's own key listener.
    this.attached = false;
  }

  get mode(): string {
    const { insertMode, visualMode, visualLine, visualBlock } = this.state.vim;
    if (this.prompt !== undefined) return 'COMMAND';
    if (insertMode) return this.replaceMode === true ? 'REPLACE' : 'INSERT';
    return !visualMode ? 'NORMAL' : visualLine ? 'VISUAL LINE' : visualBlock ? 'VISUAL BLOCK' : 'VISUAL';
  }

  get isModified(): boolean {
    return this.model.getValue() !== this.host.savedText();
  }

  press(key: string): void {
    const name = keyName(key);
    // At other times the mouse moves the cursor, and its selections start visual mode.
    this.curOp.isVimOp = true;
    this.startLine = this.getLine(this.getCursor().line);
    try {
      if (this.prompt !== undefined) this.#pressInPrompt(this.prompt, key, name);
      else if (this.state.vim.insertMode) this.#pressInInsertMode(key, name);
      else if (key.length > 1 && textOf(key) !== undefined) this.typeKey(key);
      // The keymap's `c` would also remove the selection's last line break.
      else Vim.handleKey(this, this.mode === 'VISUAL LINE' && /^[cs]$/.test(name) ? 'R' : name);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      this.message = { text: error.message, isError: true };
    }
    if (this.mode === 'NORMAL') {
      const { line, ch } = this.getCursor();
      this.setCursor(line, Math.min(ch, this.getLine(line).length - 1));
      this.editor.pushUndoStop();
    }
    this.curOp.isVimOp = false;
  }

  #pressInInsertMode(key: string, name: string): void {
    const recorded = Vim.getVimGlobalState_().macroModeState.lastInsertModeChanges;
    const move = MOVES.exec(name)?.[1];
    this.message = { text: '' };
    if (['<Esc>', '<C-t>', '<C-d>'].includes(name)) Vim.handleKey(this, name);
    else if (/^<C-[^hiuw{]>$/.test(name)) throw new VimError(`Kubarium's vim doesn't have ${name} in insert mode`);
    else if (move === undefined) {
      this.typeKey(key);
      recorded.changes.push(key);
    } else {
      this.editor.trigger('vim', `cursor${move}`, {});
      recorded.changes = [];
    }
  }

  #pressInPrompt(prompt: Prompt, key: string, name: string): void {
    if (name === '<Up>' || name === '<Down>') {
      const entries = history.filter(({ prefix }) => prefix === prompt.prefix);
      prompt.recalled = Math.max(0, Math.min(entries.length, prompt.recalled + (name === '<Up>' ? 1 : -1)));
      prompt.text = entries[entries.length - prompt.recalled]?.text ?? '';
    } else if (name === '<C-u>') prompt.text = '';
    else if (name === '<BS>' && prompt.text !== '') prompt.text = prompt.text.replace(/.$/u, '');
    else if (['<CR>', '<Esc>', '<BS>'].includes(name)) {
      this.prompt = undefined;
      if (name === '<CR>') this.#submit(prompt);
      else Vim.handleKey(this, '<Esc>');
    } else prompt.text += textOf(key)?.replaceAll(/[\r\n]/g, '') ?? '';
  }

  #submit(prompt: Prompt): void {
    const { prefix, text, submit } = prompt;
    history = [...history, prompt].slice(-MAX_HISTORY);
    if (prefix === ':') return text.trim() === '' ? undefined : submit(text.trimStart());
    const pattern = this.usePattern(text);
    submit(pattern.source);
    if (this.findAll(pattern).length === 0) throw new VimError(`E486: Pattern not found: ${this.lastPattern}`);
  }

  write(write: VimWrite): void {
    const text = this.model.getValue();
    this.message = { text: 'Writing…' };
    this.host.answer(text === '' ? '' : text + this.model.getEOL(), write);
  }

  applySettings(): void {
    const { cursorline, list, number, relativenumber, tabstop, wrap } = this.settings;
    this.model.updateOptions({ tabSize: tabstop });
    this.editor.updateOptions({
      lineNumbers: relativenumber ? 'relative' : number ? 'on' : 'off',
      renderLineHighlight: cursorline ? 'line' : 'none',
      renderWhitespace: list ? 'all' : 'none',
      wordWrap: wrap ? 'on' : 'off',
    });
  }

  /** Without `submit`, the keymap only announces that it is recording a macro. */
  override openDialog(label: Node, submit: Prompt['submit'] | null, { value = '' }): void {
    this.message = { text: '' };
    if (submit !== null) this.prompt = { prefix: label.textContent?.[0] ?? '', text: value, recalled: 0, submit };
  }

  override openNotification({ textContent }: Node): void {
    const unknown = /^Not an editor command ":(.*)"$/.exec(textContent ?? '')?.[1];
    this.message = { text: unknown === undefined ? (textContent ?? '') : unknownCommand(unknown), isError: true };
  }

  override smartIndent(): void {
    this.message = { text: "Kubarium's vim doesn't have =. Indent with > and <.", isError: true };
  }
}

export const unknownCommand = (command: string): string =>
  `E492: Not an editor command: ${command} (Kubarium's vim only has the common ones)`;
