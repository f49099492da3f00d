import { hex, isPrintable, quote } from './quote.ts';

type Literal = 'bool' | 'character' | 'number' | 'string';
type Word = 'field' | 'identifier' | 'keyword' | 'variable';

export interface Token {
  readonly kind: Literal | Word | 'text' | 'open' | 'close' | 'space' | 'symbol' | 'error' | 'eof';
  /** For an error, its message. */
  readonly text: string;
  readonly at: number;
}

const KEYWORDS = new Set('. block break continue define else end if nil range template with'.split(' '));
const WORD = /[.$][\p{L}\p{Nd}_]*|[\p{L}\p{Nd}_]+/uy;
const NUMBER =
  /[-+]?(?:0x[\da-f_]*(?:\.[\da-f_]*)?(?:p[-+]?[\d_]*)?|0o[0-7_]*|0b[01_]*|[\d_]*(?:\.[\d_]*)?(?:e[-+]?[\d_]*)?)i?/iy;

const isSpace = (char: string | undefined): boolean => char === ' ' || char === '\n' || char === '\t' || char === '\r';
const isDigit = (char: string): boolean => char >= '0' && char <= '9';

/** Yields tokens until the end or the first error, and returns that last token. */
export function* lex(text: string): Generator<Token, Token> {
  for (let at = 0; ;) {
    const open = text.indexOf('{{', at);
    const trims = open >= 0 && text[open + 2] === '-' && isSpace(text[open + 3]);
    let end = open < 0 ? text.length : open;
    while (trims && end > at && isSpace(text[end - 1])) end--;
    if (end > at) yield { kind: 'text', text: text.slice(at, end), at };
    if (open < 0) return { kind: 'eof', text: '', at: text.length };
    at = open + (trims ? 4 : 2);

    if (text.startsWith('/*', at)) {
      const close = text.indexOf('*/', at + 2);
      if (close < 0) return error('unclosed comment', at);
      if (!closesAt(text, close + 2)) return error('comment ends before closing delimiter', at);
      at = close + 2;
    } else {
      yield { kind: 'open', text: '{{', at: open };
      let parentheses = 0;
      while (!closesAt(text, at)) {
        const token = actionToken(text, at);
        if (token.kind === 'error') return token;
        if (token.text === '(') parentheses++;
        if (token.text === ')' && --parentheses < 0) return error('unexpected right paren', at);
        yield token;
        at += token.text.length;
      }
      if (parentheses > 0) return error('unclosed left paren', at);
      yield { kind: 'close', text: '}}', at };
    }

    const trimsAfter = text[at] !== '}';
    at += trimsAfter ? 4 : 2;
    while (trimsAfter && isSpace(text[at])) at++;
  }
}

const error = (message: string, at: number): Token => ({ kind: 'error', text: message, at });

function closesAt(text: string, at: number): boolean {
  return isSpace(text[at]) ? text.startsWith('-}}', at + 1) : text.startsWith('}}', at);
}

function actionToken(text: string, at: number): Token {
  const char = text.charAt(at);
  if (char === '') return error('unclosed action', at);
  if (isSpace(char)) {
    let end = at + 1;
    while (isSpace(text[end]) && !closesAt(text, end)) end++;
    return { kind: 'space', text: text.slice(at, end), at };
  }
  if (char === '"' || char === "'" || char === '`') return quoted(text, at);
  if (char === ':') return text[at + 1] === '=' ? { kind: 'symbol', text: ':=', at } : error('expected :=', at);
  if (char === '-' || char === '+' || isDigit(char === '.' ? text.charAt(at + 1) : char)) {
    const number = matchAt(NUMBER, text, at);
    const next = text.charAt(at + number.length);
    if (/[-+\p{L}\d_]/u.test(next)) return error(`bad number syntax: ${quote(number + next)}`, at);
    return { kind: 'number', text: number, at };
  }
  const word = matchAt(WORD, text, at);
  if (word === '') {
    if (char > ' ' && char <= '~') return { kind: 'symbol', text: char, at };
    return error(`unrecognized character in action: ${characterName(text, at)}`, at);
  }
  const end = at + word.length;
  if (!' \t\r\n.,|:()'.includes(text.charAt(end)) && !text.startsWith('}}', end))
    return error(`bad character ${characterName(text, end)}`, at);
  return { kind: wordKind(word), text: word, at };
}

function wordKind(word: string): Token['kind'] {
  if (word[0] === '.' && word.length > 1) return 'field';
  if (word[0] === '$') return 'variable';
  if (KEYWORDS.has(word)) return 'keyword';
  return word === 'true' || word === 'false' ? 'bool' : 'identifier';
}

function quoted(text: string, at: number): Token {
  const mark = text[at];
  for (let end = at + 1; end < text.length; end++) {
    if (text[end] === mark) return { kind: mark === "'" ? 'character' : 'string', text: text.slice(at, end + 1), at };
    if (mark === '`') continue;
    if (text[end] === '\\') end++;
    if (text[end] === '\n') break;
  }
  if (mark === "'") return error('unterminated character constant', at);
  return error(`unterminated ${mark === '`' ? 'raw ' : ''}quoted string`, at);
}

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.test(text) ? text.slice(at, pattern.lastIndex) : '';
}

function characterName(text: string, at: number): string {
  const code = text.codePointAt(at) ?? 0;
  const char = String.fromCodePoint(code);
  return `U+${hex(code, 4).toUpperCase()}${isPrintable(char) ? ` '${char}'` : ''}`;
}

/** A token as Go's errors show it. */
export function tokenText({ kind, text }: Token): string {
  if (kind === 'eof') return 'EOF';
  if (kind === 'keyword') return `<${text}>`;
  return text.length > 10 ? `${quote(text.slice(0, 10))}...` : quote(text);
}
