import type { Terminal } from '@xterm/xterm';

/** The cells that a text takes on one row. A Chinese character takes two, and a combining accent none. */
export type CellCount = (text: string) => number;

const NARROW = /^[\0-\x7f]*$/;

/** xterm's public API has no widths, but only its own agree with what it draws. */
export function cellCountOf(terminal: Terminal): CellCount {
  const { _core: core } = terminal as unknown as { _core: { unicodeService: { getStringCellWidth: CellCount } } };
  return (text) => (NARROW.test(text) ? text.length : core.unicodeService.getStringCellWidth(text));
}

interface Wrapped {
  /** The cells up to the text's end. A wide character that doesn't fit its row leaves an empty one. */
  readonly length: number;
  /** The index in the text at which its last row starts. */
  readonly lastRow: number;
}

export function wrapped(text: string, columns: number, cellsOf: CellCount): Wrapped {
  let [rows, column, index, lastRow] = [0, 0, 0, 0];
  for (const character of text) {
    const cells = cellsOf(character);
    if (column + cells > columns) [rows, column, lastRow] = [rows + 1, 0, index];
    column += cells;
    index += character.length;
  }
  return { length: rows * columns + column, lastRow };
}
