import { VimMode } from 'monaco-vim';
import { must } from '../../../lib/assert.ts';
import { PASTED } from '../../../lib/line-editor.ts';
import { monaco, type Code } from '../monaco.ts';
import { keyName, textOf } from './keys.ts';
import { DEFAULT_OPTIONS, VimError } from './options.ts';
import { expandReplacement, parsePattern, type Pattern } from './patterns.ts';

/** monaco-vim counts lines and columns from 0, and Monaco from 1. */
interface Cursor {
  readonly line: number;
  readonly ch: number;
}
type Ranges = readonly [{ readonly anchor: Cursor; readonly head: Cursor }];

/** monaco-vim publishes no types for its keymap. */
interface Keymap {
  handleKey(buffer: VimBuffer, key: string): unknown;
  handleEx(buffer: VimBuffer, command: string): void;
  map(keys: string, to: string, mode: string): void;
  defineEx<B extends VimBuffer>(name: string, prefix: string, run: (buffer: B, params: ExParams) => void): void;
  defineAction(name: string, run: (buffer: VimBuffer, args: { position: string }) => void): void;
  defineOperator(
    name: string,
    run: (buffer: VimBuffer, args: { linewise?: boolean; registerName?: string }, ranges: Ranges) => Cursor,
  ): void;
  getRegisterController(): {
    pushText(name: string | undefined, operator: string, text: string, linewise: boolean, block?: boolean): void;
  };
  getVimGlobalState_(): { macroModeState: { isRecording: boolean; lastInsertModeChanges: { changes: string[] } } };
}

export interface ExParams {
  readonly line?: number;
  readonly lineEnd?: number;
  readonly argString?: string;
}

export const { Vim } = VimMode as unknown as { readonly Vim: Keymap };

const indentOf = (line: string): string => /^[ \t]*/.exec(line)?.[0] ?? '';

/**
 * monaco-vim's adapter, corrected where its edits differ from vim's. It leaves typing to Monaco, which indents and closes brackets by
 * its own rules, undoes word by word, and can't replay keys. So all text goes in through `typeKey`.
 */
export class VimBuffer extends VimMode {
  declare readonly editor: Code;
  declare readonly replaceMode?: boolean;
  declare readonly state: { vim: Record<'insertMode' | 'visualMode' | 'visualLine' | 'visualBlock', boolean> };
  readonly settings = { ...DEFAULT_OPTIONS };
  /** The cursor's line when the current key was pressed. `O` and `cc` take their indentation from it. */
  startLine = '';
  lastPattern = '';

  get model(): monaco.editor.ITextModel {
    return must(this.editor.getModel());
  }

  /** A key in insert or replace mode. */
  typeKey(key: string): void {
    const edits = (this.editor.getSelections() ?? []).map((selection) => {
      const { text, back = 0, forward = 0 } = this.#effectOf(key, selection.getStartPosition());
      const start = this.model.modifyPosition(selection.getStartPosition(), selection.isEmpty() ? -back : 0);
      const end = this.model.modifyPosition(selection.getEndPosition(), selection.isEmpty() ? forward : 0);
      return { range: monaco.Range.fromPositions(start, end), text };
    });
    this.editor.executeEdits('vim', edits, (applied) =>
      applied.map(({ range }) => monaco.Selection.fromPositions(range.getEndPosition())),
    );
    this.scrollIntoView(this.getCursor());
  }

  #effectOf(key: string, { lineNumber, column }: monaco.Position): { text: string; back?: number; forward?: number } {
    const { expandtab, softtabstop, tabstop } = this.settings;
    const line = this.model.getLineContent(lineNumber);
    const [before, after] = [line.slice(0, column - 1), line.slice(column - 1)];
    const width = softtabstop || tabstop;
    switch (keyName(key)) {
      case '<CR>':
        if (!this.#indents) return { text: '\n' };
        return {
          text: `\n${indentOf(before)}`,
          back: before.trim() ? 0 : before.length,
          forward: indentOf(after).length,
        };
      case '<C-i>':
        return { text: expandtab ? ' '.repeat(width - (before.length % width)) : '\t' };
      case '<BS>':
      case '<C-h>':
        return { text: '', back: softtabstop > 0 && /^ +$/.test(before) ? before.length % width || width : 1 };
      case '<C-u>':
        return { text: '', back: before.trimStart().length || before.length };
      case '<C-w>':
        return { text: '', back: /(?:\w*|[^\w\s]+)\s*$/.exec(before)?.[0].length || 1 };
      case '<Del>':
        return { text: '', forward: after === '' ? this.model.getEOL().length : 1 };
    }
    const text = textOf(key) ?? '';
    return { text, forward: this.replaceMode === true ? Math.min(text.length, after.length) : 0 };
  }

  get #indents(): boolean {
    return this.settings.autoindent && !this.settings.paste;
  }

  openLine(): void {
    this.typeKey(`${PASTED}\n${this.#indents ? indentOf(this.startLine) : ''}`);
  }

  override indentLine(line: number, isRight = true): void {
    const { expandtab, shiftwidth, tabstop } = this.settings;
    if (line > this.lastLine() || (this.getLine(line) === '' && !this.state.vim.insertMode)) return;
    const tab = ' '.repeat(tabstop);
    const width = indentOf(this.getLine(line)).replaceAll('\t', tab).length;
    const spaces = ' '.repeat(Math.max(0, width + (isRight ? 1 : -1) * (shiftwidth || tabstop)));
    const text = expandtab ? spaces : spaces.replaceAll(tab, '\t');
    const range = new monaco.Range(line + 1, 1, line + 1, indentOf(this.getLine(line)).length + 1);
    this.editor.executeEdits('vim', [{ range, text, forceMoveMarkers: true }]);
  }

  yankLines(first: number, last: number, register?: string, operator = 'yank'): void {
    const lines = this.model.getLinesContent().slice(first, last + 1);
    Vim.getRegisterController().pushText(register, operator, `${lines.join('\n')}\n`, true);
  }

  deleteLines(first: number, last: number, register?: string): Cursor {
    this.yankLines(first, last, register, 'delete');
    const start = last < this.lastLine() ? { line: first, ch: 0 } : { line: first - 1, ch: Infinity };
    this.replaceRange('', start, { line: last + 1, ch: 0 });
    const line = Math.min(first, this.lastLine());
    return { line, ch: indentOf(this.getLine(line)).length };
  }

  /** An empty pattern stands for the last one. */
  usePattern(text: string): Pattern {
    this.lastPattern = text || this.lastPattern;
    if (this.lastPattern === '') throw new VimError('E35: No previous regular expression');
    return parsePattern(this.lastPattern, this.settings);
  }

  findAll({ source, matchCase }: Pattern, first = 0, last = this.lastLine()): monaco.editor.FindMatch[] {
    const range = new monaco.Range(first + 1, 1, last + 1, this.getLine(last).length + 1);
    return this.model.findMatches(source, range, true, matchCase, null, true, Infinity);
  }

  /** Returns false if nothing matched. */
  substitute(first: number, last: number, [text = '', replacement = '', flags = '']: readonly string[]): boolean {
    if (/[^giI]/.test(flags)) throw new VimError("Kubarium's vim only has the :s flags g, i and I");
    const pattern = this.usePattern(text);
    const matchCase = flags.includes('I') || (pattern.matchCase && !flags.includes('i'));
    const edits = this.findAll({ ...pattern, matchCase }, first, last)
      .filter(({ range }, i, all) => flags.includes('g') || range.startLineNumber !== all[i - 1]?.range.startLineNumber)
      .map(({ range, matches }) => ({ range, text: expandReplacement(replacement, matches ?? []) }));
    const line = edits.at(-1)?.range.startLineNumber;
    if (line === undefined) return false;
    this.editor.executeEdits('vim', edits);
    this.setCursor(line - 1, indentOf(this.getLine(line - 1)).length);
    return true;
  }

  /** The keymap would always search as if `ignorecase` and `smartcase` were set. */
  override getSearchCursor(query: RegExp, from: Cursor): ReturnType<VimMode['getSearchCursor']> {
    const value = !parsePattern(this.lastPattern, this.settings).matchCase;
    return super.getSearchCursor(Object.defineProperty(query, 'ignoreCase', { value, configurable: true }), from);
  }

  override highlightRanges(ranges: readonly monaco.Range[], className?: string): unknown {
    return super.highlightRanges(this.settings.hlsearch ? ranges : [], className);
  }

  /** `.` and macros pass each recorded key as a string. */
  override replaceSelections(texts: string | readonly string[]): void {
    if (typeof texts === 'string') this.typeKey(texts);
    else super.replaceSelections(texts);
  }

  override getCursor(end?: string): Cursor {
    return super.getCursor(end === 'start' ? 'anchor' : end);
  }

  /** Stops the keymap from recording inserted text, which would miss Backspace. */
  override virtualSelectionMode(): boolean {
    return true;
  }

  /** A whole command is one undo step, so only the end of a key pushes a stop. */
  override pushUndoStop(): void {}

  override addOverlay(): void {}
}

VimMode.commands.newlineAndIndent = (buffer: VimBuffer) => buffer.openLine();
Vim.defineAction('scrollToCursor', (buffer, { position }) => buffer.moveCurrentLineTo(position));
// The keymap's own operator leaves an empty line when it deletes up to the end of the file.
Vim.defineOperator('delete', (buffer, { linewise, registerName }, [{ anchor, head }]) => {
  const { visualBlock } = buffer.state.vim;
  if (linewise === true && !visualBlock) return buffer.deleteLines(anchor.line, head.line - 1, registerName);
  Vim.getRegisterController().pushText(registerName, 'delete', buffer.getSelection(), false, visualBlock);
  buffer.typeKey('');
  return visualBlock ? { line: anchor.line, ch: Math.min(anchor.ch, head.ch) } : anchor;
});
