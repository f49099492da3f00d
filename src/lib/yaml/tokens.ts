import { YamlCursor } from './cursor.ts';
import { blockText, plainText, quotedText } from './texts.ts';

const SIGNS = ['[', ']', '{', '}', ',', '-', '?', ':'] as const;
type Sign = (typeof SIGNS)[number];
/** `map`, `list` and `dedent` are the brackets of indented collections. Every key follows a `?`, also if the text has none. */
type Layout = 'map' | 'list' | 'dedent' | '%' | '---' | '...' | 'end';
export type TokenKind = Sign | Layout | '&' | '*' | '!' | 'plain' | 'text';

export interface Token {
  readonly kind: TokenKind;
  readonly text: string;
  readonly line: number;
}

/** The start of a node that becomes a key if a colon follows on its line. */
interface Candidate {
  /** The number of tokens before it. */
  readonly index: number;
  readonly offset: number;
  readonly line: number;
  readonly column: number;
  /** It stands in the column of its collection, so it cannot be a value. */
  readonly mustBeKey: boolean;
}

/** YAML's own limit for a key without `?`. */
const MAX_KEY_LENGTH = 1024;

/** Splits YAML into tokens. It reads ahead as far as go-yaml does, because this decides which of two errors users see. */
export class YamlTokens {
  readonly #cursor: YamlCursor;
  readonly #queue: Token[] = [];
  /** The columns of the open indented collections. */
  readonly #columns: number[] = [];
  /** One for the text outside of brackets, and one for each open bracket. */
  readonly #candidates: (Candidate | undefined)[] = [undefined];
  #taken = 0;
  #keyMayStart = true;
  /** The line of the last consumed token. */
  lastLine = 0;

  constructor(text: string) {
    this.#cursor = new YamlCursor(text);
  }

  peek(): Token {
    for (;;) {
      const [first] = this.#queue;
      const level = this.#candidates.findIndex((each) => each?.index === this.#taken);
      if (first !== undefined && (level < 0 || this.#candidate(level) === undefined)) return first;
      this.#read();
    }
  }

  /** Consumes the next token if it has this kind. */
  take(kind: TokenKind): Token | undefined {
    const next = this.peek();
    if (next.kind !== kind) return undefined;
    this.lastLine = next.line;
    this.#taken++;
    return this.#queue.shift();
  }

  get #level(): number {
    return this.#candidates.length - 1;
  }

  get #indent(): number {
    return this.#columns.at(-1) ?? -1;
  }

  #read(): void {
    const cursor = this.#cursor;
    for (;;) {
      cursor.take(this.#level === 0 && this.#keyMayStart ? / *(?:#[^\n]*)?/y : /[ \t]*(?:#[^\n]*)?/y);
      if (cursor.take(/\n+/y) === '') break;
      if (this.#level === 0) this.#keyMayStart = true;
    }
    this.#dedent(cursor.column);
    const char = cursor.char();
    if (char === '' || cursor.seesDocumentMarker() || (char === '%' && cursor.column === 0)) return this.#boundary();
    const sign = SIGNS.find((each) => each === char);
    if (sign === undefined || cursor.sees(this.#level === 0 ? /[-?:][^ \t\n]/y : /-[^ \t\n]/y)) return this.#content();
    if (sign === '-' || sign === '?' || sign === ':') this.#entry(sign);
    else this.#bracketOrComma(sign);
    this.#add(sign, cursor.advance());
  }

  #boundary(): void {
    const cursor = this.#cursor;
    const char = cursor.char();
    // The end of the text also ends its last line.
    if (cursor.column > 0) [cursor.line, cursor.column] = [cursor.line + 1, 0];
    this.#dedent(-1);
    this.#dropCandidate();
    this.#keyMayStart = false;
    if (char === '%' && !cursor.sees(/%(?:YAML|TAG)[ \t]/y)) throw cursor.error('found unknown directive name');
    if (char === '%') this.#add('%', cursor.takeUntil(/\n/g));
    else this.#add(char === '' ? 'end' : char === '-' ? '---' : '...', cursor.advance(3));
  }

  #entry(sign: '-' | '?' | ':'): void {
    const key = sign === ':' ? this.#candidate(this.#level) : undefined;
    if (key === undefined && this.#level === 0 && !this.#keyMayStart) {
      const what = { '-': 'block sequence entries', '?': 'mapping keys', ':': 'mapping values' }[sign];
      throw this.#cursor.error(`${what} are not allowed in this context`);
    }
    const { line, column } = key ?? this.#cursor;
    const at = key === undefined ? this.#queue.length : key.index - this.#taken;
    if (key !== undefined) {
      this.#queue.splice(at, 0, { kind: '?', text: '', line });
      this.#candidates[this.#level] = undefined;
    }
    if (this.#level === 0 && column > this.#indent) {
      this.#columns.push(column);
      this.#queue.splice(at, 0, { kind: sign === '-' ? 'list' : 'map', text: '', line });
    }
    this.#dropCandidate();
    this.#keyMayStart = sign === '-' || (key === undefined && this.#level === 0);
  }

  #bracketOrComma(sign: Sign): void {
    if (sign === '[' || sign === '{') {
      this.#noteCandidate();
      this.#candidates.push(undefined);
    } else this.#dropCandidate();
    const closes = sign === ']' || sign === '}';
    if (closes && this.#level > 0) this.#candidates.pop();
    this.#keyMayStart = !closes;
  }

  #content(): void {
    const cursor = this.#cursor;
    const [char, line] = [cursor.char(), cursor.line];
    if ((char === '|' || char === '>') && this.#level === 0) {
      this.#dropCandidate();
      this.#keyMayStart = true;
      return this.#add('text', blockText(cursor, this.#indent), line);
    }
    if ('\t|>%@`'.includes(char)) throw cursor.error('found character that cannot start any token');
    this.#noteCandidate();
    this.#keyMayStart = false;
    if (char === '"' || char === "'") this.#add('text', quotedText(cursor), line);
    else if (char === '&' || char === '*') {
      const name = cursor.take(/.[\w-]+(?![^ \t\n?:,\]}%@`])/y).slice(1);
      if (name === '') throw cursor.error('did not find expected alphabetic or numeric character');
      this.#add(char, name);
    } else if (char === '!') {
      this.#add(char, cursor.take(/!<[^\s>]+>|[-\w;/?:@&=+$,.!~*'()[\]%]+/y));
      if (cursor.sees(/[^ \t\n]/y)) throw cursor.error('did not find expected whitespace or line break');
    } else {
      const { text, endsLine } = plainText(cursor, this.#indent, this.#level > 0);
      this.#keyMayStart = endsLine;
      this.#add('plain', text, line);
    }
  }

  #add(kind: TokenKind, text: string, line = this.#cursor.line): void {
    this.#queue.push({ kind, text, line });
  }

  /** Indentation has no meaning between brackets. */
  #dedent(column: number): void {
    for (; this.#level === 0 && this.#indent > column; this.#columns.pop()) this.#add('dedent', '');
  }

  #noteCandidate(): void {
    if (!this.#keyMayStart) return;
    this.#dropCandidate();
    const { offset, line, column } = this.#cursor;
    const mustBeKey = this.#level === 0 && column === this.#indent;
    this.#candidates[this.#level] = { index: this.#taken + this.#queue.length, offset, line, column, mustBeKey };
  }

  /** The candidate of a level, if its colon can still come. */
  #candidate(level: number): Candidate | undefined {
    const found = this.#candidates[level];
    if (found?.line === this.#cursor.line && this.#cursor.offset - found.offset <= MAX_KEY_LENGTH) return found;
    this.#dropCandidate(level);
    return undefined;
  }

  #dropCandidate(level = this.#level): void {
    if (this.#candidates[level]?.mustBeKey === true) throw this.#cursor.error("could not find expected ':'");
    this.#candidates[level] = undefined;
  }
}
