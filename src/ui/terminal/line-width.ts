import type { CellCount } from './cells.ts';

/** A wider table wraps. */
export const MAX_COLUMNS = 700;
/** The head of a table of kubectl, helm, crictl or docker. */
const TABLE_HEAD = /^[A-Z][A-Z\d ()%/_.:-]* {2}[A-Z][A-Z\d ()%/_.:-]*$/;
const TAB_WIDTH = 8;

/** Helm separates its columns with tabs. */
const expandTabs = (text: string): string =>
  text.split('\t').reduce((line, cell) => line + ' '.repeat(TAB_WIDTH - (line.length % TAB_WIDTH)) + cell);

/**
 * Chooses the terminal's width, so that it never both clips and wraps a line. The newest line that does not fit the pane decides. A table makes
 * the terminal as wide as its longest line, and the pane scrolls sideways. Any other text wraps at the pane's edge.
 */
export class LineWidth {
  /** The columns that the pane shows. */
  pane = 80;
  #longest = 0;
  #isInTable = false;
  #scrolls = false;
  readonly #cellsOf: CellCount;

  constructor(cellsOf: CellCount) {
    this.#cellsOf = cellsOf;
  }

  get columns(): number {
    return this.#scrolls ? Math.max(this.pane, this.#longest + 1) : this.pane;
  }

  /** A finished line of output, without colours. */
  print(text: string): void {
    const line = expandTabs(text);
    this.#isInTable ||= TABLE_HEAD.test(line);
    const cells = this.#cellsOf(line);
    const fits = cells < MAX_COLUMNS;
    if (fits) this.#longest = Math.max(this.#longest, cells);
    if (cells > this.pane) this.#scrolls = this.#isInTable && fits;
  }

  /** The line with the cursor has this length. The user must see its end. */
  type(length: number): void {
    if (length < this.pane) return;
    this.#scrolls = false;
    if (length < MAX_COLUMNS) this.#longest = Math.max(this.#longest, length);
  }

  /** A command has ended, and its table with it. */
  prompt(): void {
    this.#isInTable = false;
  }

  /** A line wraps although the pane scrolls. */
  wrap(): void {
    this.#scrolls = false;
  }
}
