// Reads the three styles of YAML's scalars. `parent` is the column of the block collection around the scalar, or -1.
import type { YamlCursor } from './cursor.ts';

const BLANKS = /[ \t\n]*/y;

/** One line break becomes a space. Of several, the first one disappears. */
function folded(blanks: string): string {
  return blanks.includes('\n') ? breaksOf(blanks).slice(1) || ' ' : blanks;
}

const breaksOf = (blanks: string): string => blanks.replaceAll(/[ \t]/g, '');

/** Also consumes the blanks after the text. `endsLine`: they have a line break. */
export function plainText(cursor: YamlCursor, parent: number, inFlow: boolean): { text: string; endsLine: boolean } {
  const end = inFlow ? /[ \t\n,?[\]{}]|:(?![^ \t\n])/g : /[ \t\n]|:(?![^ \t\n])/g;
  let [text, blanks] = ['', ''];
  do {
    const word = cursor.takeUntil(end);
    if (word === '') break;
    text += folded(blanks) + word;
    blanks = cursor.take(/[ \t]*/y);
    while (cursor.char() === '\n') {
      blanks += cursor.take(/[\n ]*/y);
      if (cursor.char() === '\t' && cursor.column <= parent)
        throw cursor.error('found a tab character that violates indentation');
      blanks += cursor.take(/[ \t]*/y);
    }
  } while ((inFlow || cursor.column > parent) && cursor.char() !== '#' && !cursor.seesDocumentMarker());
  return { text, endsLine: blanks.includes('\n') };
}

/** The specification requires indented continuation lines. go-yaml does not. */
export function quotedText(cursor: YamlCursor): string {
  const quote = cursor.advance();
  const special = quote === '"' ? /[ \t\n"\\]/g : /[ \t\n']/g;
  for (let text = ''; ;) {
    if (cursor.seesDocumentMarker()) throw cursor.error('found unexpected document indicator');
    text += cursor.takeUntil(special);
    if (cursor.char() === '') throw cursor.error('found unexpected end of stream');
    if (cursor.char() === '\\') text += escaped(cursor);
    else if (cursor.char() !== quote) text += folded(cursor.take(BLANKS));
    else if (cursor.take(/''|['"]/y) === "''") text += "'";
    else return text;
  }
}

const ESCAPE_LETTERS = [...'0abt\tnvfre "\'\\N_LP'];
const ESCAPED = '\0\x07\b\t\t\n\v\f\r\x1b "\'\\\x85\xa0\u2028\u2029';

function escaped(cursor: YamlCursor): string {
  cursor.advance();
  if (cursor.char() === '\n') return breaksOf(cursor.take(BLANKS)).slice(1);
  if (!cursor.sees(/[xuU]/y)) {
    const char = ESCAPED[ESCAPE_LETTERS.indexOf(cursor.advance())];
    if (char === undefined) throw cursor.error('found unknown escape character');
    return char;
  }
  const code = parseInt(cursor.take(/x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}/y).slice(1), 16);
  if (Number.isNaN(code)) throw cursor.error('did not find expected hexdecimal number');
  if ((code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff)
    throw cursor.error('found invalid Unicode character escape code');
  return String.fromCodePoint(code);
}

/** The lines after `|` or `>`. */
export function blockText(cursor: YamlCursor, parent: number): string {
  const header = cursor.take(/[|>](?:[-+]\d?|\d[-+]?)?/y);
  if (header.includes('0')) throw cursor.error('found an indentation indicator equal to 0');
  cursor.take(/[ \t]*(?:#[^\n]*)?/y);
  if (cursor.sees(/[^\n]/y)) throw cursor.error('did not find expected comment or line break');
  cursor.advance();
  const given = Math.max(parent, 0) + Number(/\d/.exec(header)?.[0] ?? Infinity);
  const first = emptyLines(cursor, given);
  const indent = given === Infinity ? Math.max(first.widest, parent + 1, 1) : given;
  let [text, lineEnd, breaks, couldFold] = ['', '', first.breaks, false];
  while (cursor.column === indent && cursor.char() !== '') {
    const canFold = header.startsWith('>') && !cursor.sees(/[ \t]/y);
    text += (couldFold && canFold ? breaks || ' ' : lineEnd + breaks) + cursor.takeUntil(/\n/g);
    couldFold = canFold;
    lineEnd = cursor.advance();
    breaks = emptyLines(cursor, indent).breaks;
  }
  return text + (header.includes('-') ? '' : lineEnd) + (header.includes('+') ? breaks : '');
}

/** Consumes empty lines and the indentation of the next line. */
function emptyLines(cursor: YamlCursor, indent: number): { breaks: string; widest: number } {
  for (let [breaks, widest] = ['', 0]; ; breaks += cursor.advance()) {
    while (cursor.column < indent && cursor.char() === ' ') cursor.advance();
    widest = Math.max(widest, cursor.column);
    if (cursor.column < indent && cursor.char() === '\t')
      throw cursor.error('found a tab character where an indentation space is expected');
    if (cursor.char() !== '\n') return { breaks, widest };
  }
}
