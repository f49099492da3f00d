// A CSV file whose cells can be replaced without changing any other byte, whatever its encoding and quoting.
import { strFromU8, strToU8 } from 'fflate';
import Papa from 'papaparse';
import { must } from '../../../lib/assert.ts';
import { HomeworkError } from '../fields.ts';

export const MAX_SHEET = 10_000_000;
export const DELIMITERS = { ',': 'commas', ';': 'semicolons', '\t': 'tabs' } as const;
type Delimiter = keyof typeof DELIMITERS;

/** What Excel uses for "CSV" in different regions. None has a delimiter's or a quote's byte inside a character. */
const CODE_PAGES = [
  ...[1252, 1250, 1251, 1253, 1254, 1255, 1256, 1257, 1258, 874].map((number) => `windows-${number}`),
  ...['shift_jis', 'gbk', 'big5', 'euc-kr', 'macintosh'],
];
/** A byte order mark, and the line with which Excel can be told the delimiter. */
const PREAMBLE = /^(?:\ufeff|\xef\xbb\xbf)?("?sep=[,;\t]"?[,;\t]*)?[\r\n]*/i;

export interface Cell {
  /** Decoded and trimmed. */
  readonly text: string;
  /** Offsets into `Sheet.source`, including the quotes. */
  readonly start: number;
  readonly end: number;
}

export interface Sheet {
  /** One character for each byte, or for each code unit of UTF-16. */
  readonly source: string;
  readonly encoding: string;
  readonly delimiter: Delimiter;
  readonly hasSepLine: boolean;
  /** Without empty rows. */
  readonly rows: readonly (readonly Cell[])[];
}

/** A file doesn't declare its code page, so this takes the one in which it contains most `names`. Throws HomeworkError. */
export function readSheet(bytes: Uint8Array, names: readonly string[]): Sheet {
  if (bytes.length > MAX_SHEET) throw new HomeworkError(`The gradebook is larger than ${MAX_SHEET / 1e6} MB.`);
  const encoding = detectEncoding(bytes, names);
  const decoder = new TextDecoder(encoding, { ignoreBOM: true });
  const isUtf16 = encoding.startsWith('utf-16');
  const source = isUtf16 ? decoder.decode(bytes) : strFromU8(bytes, true);
  if (source.includes('\0')) throw new HomeworkError(`The gradebook isn't a CSV file. Save it as "CSV UTF-8".`);
  const [preamble, sepLine] = must(PREAMBLE.exec(source));
  const decode = (raw: string): string => (isUtf16 ? raw : decodeAll(decoder, strToU8(raw, true)));
  return { source, encoding, hasSepLine: sepLine !== undefined, ...readRows(source, preamble.length, decode) };
}

/** Streaming avoids a shortcut in some versions of Node, which reads Windows-1252 as Latin-1. */
const decodeAll = (decoder: InstanceType<typeof TextDecoder>, bytes: Uint8Array): string =>
  decoder.decode(bytes, { stream: true }) + decoder.decode();

function detectEncoding(bytes: Uint8Array, names: readonly string[]): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const reencoded = strToU8(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes));
  if (bytes.every((byte, i) => byte === reencoded[i])) return 'utf-8';
  const wordsOf = (text: string): Set<string> =>
    new Set(
      text
        .normalize()
        .toLowerCase()
        .match(/\p{L}+/gu),
    );
  const expected = [...wordsOf(names.join(' '))].filter((word) => /[^a-z]/.test(word));
  const hits = CODE_PAGES.map((codePage) => {
    const words = wordsOf(decodeAll(new TextDecoder(codePage), bytes));
    return expected.filter((word) => words.has(word)).length;
  });
  return must(CODE_PAGES[hits.indexOf(Math.max(...hits))]);
}

function readRows(source: string, offset: number, decode: (raw: string) => string): Pick<Sheet, 'rows' | 'delimiter'> {
  const body = source.slice(offset);
  // Both platforms start with a plain heading. Counting delimiters would be misled by decimal commas and "Last, First".
  const delimiter = (/[,;\t]/.exec(body)?.[0] ?? ',') as Delimiter;
  const rows: Cell[][] = [];
  let position = offset;
  const locate = (value: string): Cell => {
    const start = position;
    const raw = source[start] === '"' ? `"${value.replaceAll('"', '""')}"` : value.replace(/\r$/, '');
    position = source.indexOf(delimiter, start + raw.length) + 1;
    return { text: decode(value).trim(), start, end: start + raw.length };
  };
  Papa.parse<string[]>(body, {
    delimiter,
    // Splitting at LF also handles files that mix it with CRLF.
    newline: /^[^\r\n]*\r(?!\r?\n)/.test(body) ? '\r' : '\n',
    step({ data, errors: [error], meta }) {
      if (error) throw new HomeworkError(`Row ${rows.length + 1} of the gradebook is invalid CSV: ${error.message}.`);
      rows.push(data.map(locate));
      position = offset + meta.cursor;
    },
  });
  return { delimiter, rows: rows.filter((cells) => cells.some(({ text }) => text !== '')) };
}

/** The cells' new values, which must be ASCII. */
type Values = ReadonlyMap<Cell, string>;

export function writeSheet(sheet: Sheet, values: Values): Uint8Array<ArrayBuffer> {
  let text = '';
  let position = 0;
  for (const cell of [...values.keys()].sort((a, b) => a.start - b.start)) {
    text += sheet.source.slice(position, cell.start) + writeCell(sheet, cell, values);
    position = cell.end;
  }
  return encode(text + sheet.source.slice(position), sheet.encoding);
}

/** Writes only these columns of the header and of the rows that have a new value. */
export function writeExcerpt(sheet: Sheet, values: Values, columns: readonly number[]): Uint8Array<ArrayBuffer> {
  const { source, rows, delimiter, encoding } = sheet;
  let text = source.slice(0, rows[0]?.[0]?.start);
  for (const row of rows.filter((cells, i) => i === 0 || cells.some((cell) => values.has(cell)))) {
    const cells = row.filter((_, i) => columns.includes(i)).map((cell) => writeCell(sheet, cell, values));
    const lineEnd = /\r*\n|\r/.exec(source.slice(row.at(-1)?.end))?.[0] ?? '';
    text += cells.join(delimiter) + lineEnd;
  }
  return encode(text, encoding);
}

function writeCell({ source, delimiter }: Sheet, cell: Cell, values: Values): string {
  const [original, value] = [source.slice(cell.start, cell.end), values.get(cell)];
  return value === undefined ? original : Papa.unparse([[value]], { delimiter, quotes: original.startsWith('"') });
}

function encode(text: string, encoding: string): Uint8Array<ArrayBuffer> {
  if (!encoding.startsWith('utf-16')) return new Uint8Array(strToU8(text, true));
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), encoding === 'utf-16le');
  return new Uint8Array(view.buffer);
}

/** Reads `7.5`, `7,50` or `1.000,00`. As in Canvas's importer, the last separator is the decimal one. */
export function parseNumber(text: string): number | undefined {
  if (!/^-?\d[\d.,\s]{0,20}$/.test(text)) return undefined;
  return Number(text.replace(/\s|[.,](?=.*[.,])/g, '').replace(',', '.'));
}
