/** A spreadsheet runs a cell that starts like a formula. In many countries, it also starts a cell after a semicolon. */
export function cellOf(text: string): string {
  return `"${text.replace(/(^|;)(?=[\s"]*[=+\-@])/g, "$1'").replaceAll('"', '""')}"`;
}

/** Excel reads a file without this mark in the system's old encoding. */
const BYTE_ORDER_MARK = '\ufeff';

/** A file of tables, with an empty line between them. */
export function csvText(tables: readonly (readonly string[])[][], separator = ','): string {
  const texts = tables.map((lines) => lines.map((cells) => `${cells.map(cellOf).join(separator)}\r\n`).join(''));
  return BYTE_ORDER_MARK + texts.join('\r\n');
}
