// Arranges the entries of an object in lines and columns, as Node's console does.

const LINE_WIDTH = 80;
const MAX_COLUMNS = 12;
/** A character is about this many times as high as wide. */
const CHARACTER_SHAPE = 2.5;

export const MAX_ENTRIES = 100;

export interface Layout {
  readonly open: string;
  readonly close: string;
  /** The text of a function, an error or a date before its entries. */
  readonly base: string;
  readonly indentation: number;
  /** Objects with three or more levels inside never fit on one line. */
  readonly isShallow: boolean;
}

/**
 * Puts the short elements of a long array into columns. Undefined: they get a line each. `last` stands below them: "... 5 more items".
 */
export function inColumns(
  elements: readonly string[],
  indentation: number,
  areNumbers: boolean,
  last?: string,
): string[] | undefined {
  const total = elements.reduce((sum, text) => sum + text.length + 2, 0);
  const widest = Math.max(...elements.map((text) => text.length)) + 2;
  if (widest * 3 + indentation >= LINE_WIDTH || (total / widest <= 5 && widest > 8)) return undefined;
  const bias = Math.sqrt(widest - total / (elements.length + Number(last !== undefined)));
  const width = Math.max(widest - 3 - bias, 1);
  const square = Math.round(Math.sqrt(CHARACTER_SHAPE * width * elements.length) / width);
  const count = Math.min(square, Math.floor((LINE_WIDTH - indentation) / widest), MAX_COLUMNS);
  if (count <= 1) return undefined;
  const widths: number[] = [];
  elements.forEach((text, i) => (widths[i % count] = Math.max(widths[i % count] ?? 0, text.length)));
  const rows: string[] = [];
  for (let start = 0; start < elements.length; start += count) {
    const cells = elements.slice(start, start + count).map((text, column, { length }) => {
      const room = widths[column] ?? 0;
      if (column === length - 1) return areNumbers ? text.padStart(room) : text;
      return areNumbers ? `${text.padStart(room)}, ` : `${text}, `.padEnd(room + 2);
    });
    rows.push(cells.join(''));
  }
  return last === undefined ? rows : [...rows, last];
}

export function arrange(entries: readonly string[], { open, close, base, indentation, isShallow }: Layout): string {
  const start = base === '' ? open : `${base} ${open}`;
  const width = entries.reduce((sum, text) => sum + text.length + 2, indentation + open.length + base.length + 10);
  if (isShallow && width <= LINE_WIDTH) {
    const line = `${start} ${entries.join(', ')} ${close}`;
    if (!line.includes('\n')) return line;
  }
  const newline = `\n${' '.repeat(indentation)}`;
  return `${start}${newline}  ${entries.join(`,${newline}  `)}${newline}${close}`;
}

const ESCAPES: Readonly<Record<string, string>> = { '\b': 'b', '\t': 't', '\n': 'n', '\f': 'f', '\r': 'r', '\\': '\\' };

export function quoted(text: string): string {
  const quote = ["'", '"', '`'].find((mark) => !text.includes(mark) && (mark !== '`' || !text.includes('${'))) ?? "'";
  const escaped = text.replace(/[^ -~\xa0-\uffff]|[\\']/g, (character) => {
    if (character === "'") return quote === "'" ? "\\'" : character;
    return `\\${ESCAPES[character] ?? `x${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`}`;
  });
  return `${quote}${escaped}${quote}`;
}

/** A long text gets one line for each of its own. */
export function quotedLines(text: string, indentation: number): string {
  if (text.length <= 16 || text.length <= LINE_WIDTH - indentation - 4) return quoted(text);
  return (text.match(/[^\n]*\n|[^\n]+/g) ?? []).map(quoted).join(` +\n${' '.repeat(indentation + 2)}`);
}
