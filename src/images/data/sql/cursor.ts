/** Reasons why a statement fails. Each database has its own texts. */
export type SqlProblem =
  | 'column count'
  | 'database exists'
  | 'division by zero'
  | 'out of range'
  | 'duplicate key'
  | 'no column'
  | 'no database'
  | 'no database selected'
  | 'no table'
  | 'no user'
  | 'not simulated'
  | 'null value'
  | 'read only'
  | 'refused'
  | 'syntax'
  | 'table exists'
  | 'too long'
  | 'user exists'
  | 'wrong value';

export class SqlError extends Error {
  override readonly name = 'SqlError';
  readonly problem: SqlProblem;
  /** The table, column, key or text that caused the problem. */
  readonly subject: string;
  readonly detail: string;
  constructor(problem: SqlProblem, subject = '', detail = '') {
    super(`${problem}: ${subject}`);
    this.problem = problem;
    this.subject = subject;
    this.detail = detail;
  }
}

/** A failure with a finished text. `code` is MySQL's number and state. */
export const refused = (text: string, code = '1105 (HY000)'): SqlError => new SqlError('refused', text, code);

export interface Token {
  readonly kind: 'word' | 'quoted' | 'text' | 'number' | 'sign' | 'end';
  readonly text: string;
  /** Where the token begins in the statement. */
  readonly at: number;
}

const TOKEN =
  /(?<skip>\s+|--[^\n]*|#[^\n]*|\/\*[\s\S]*?\*\/)|'(?<text>(?:[^'\\]|\\[\s\S]|'')*)'|"(?<double>(?:[^"\\]|\\[\s\S]|"")*)"|`(?<quoted>[^`]+)`|(?<number>\d+(?:\.\d+)?)|(?<word>@{0,2}[\p{L}_][\p{L}\p{N}_$]*)|(?<sign><>|<=|>=|!=|\|\||::|[^\s])/guy;

/** In PostgreSQL, a backslash has a meaning only in `E'…'`, and `$$` quotes a text. */
const STANDARD_TOKEN =
  /(?<skip>\s+|--[^\n]*|\/\*[\s\S]*?\*\/)|[eE]'(?<text>(?:[^'\\]|\\[\s\S]|'')*)'|'(?<plain>(?:[^']|'')*)'|(?<tag>\$\w*\$)(?<raw>[\s\S]*?)(?:\k<tag>|$)|"(?<double>(?:[^"]|"")*)"|(?<number>\d+(?:\.\d+)?)|(?<word>[\p{L}_][\p{L}\p{N}_$]*)|(?<sign><>|<=|>=|!=|\|\||::|[^\s])/guy;

/** These words begin parts of SQL that Kubarium does not have. */
const MISSING = new Set(
  'CASE CROSS EXCEPT FOR FULL HAVING ILIKE INNER INTERSECT JOIN LEFT NATURAL ON OVER RETURNING RIGHT UNION USING WITH'.split(
    ' ',
  ),
);
/** Words that name a statement or a clause in a message. */
const KEYWORDS = new Set([
  ...MISSING,
  ...`ADD ALTER ALWAYS AS BEGIN CALL CHECK COLUMN COMMENT COMMIT CONFLICT CONNECTION CONSTRAINT COPY CREATE DATABASE DEFERRABLE DO DROP
  DUPLICATE EXCLUDE EXPLAIN EXTENSION FOREIGN FROM FULLTEXT FUNCTION GENERATED IGNORE INDEX INHERITS INSERT KEY LIKE LIMIT LOCK MATERIALIZED
  MERGE NOCREATEDB NOCREATEROLE NOLOGIN NOSUPERUSER OR PARTITION POLICY PREPARE PROCEDURE REFERENCES RENAME REPLACE REQUIRE REVOKE ROLLBACK
  SAVEPOINT SCHEMA SELECT SEQUENCE SET SHOW START TABLE TABLES TEMP TEMPLATE TEMPORARY TRANSACTION TRIGGER TYPE UNIQUE UNLOCK UPDATE VALID
  VIEW WHERE`.split(/\s+/),
]);

/** Reads one statement from left to right. */
export class Cursor {
  readonly text: string;
  readonly #tokens: readonly Token[];
  #next = 0;

  /** `identifiers`: double quotes mean a name, as in the SQL standard. In MySQL they mean a text. */
  constructor(text: string, identifiers: boolean) {
    this.text = text;
    const tokens: Token[] = [];
    for (const match of text.matchAll(identifiers ? STANDARD_TOKEN : TOKEN)) {
      const { skip, text: single, plain, raw, double, quoted, number, word, sign } = match.groups ?? {};
      const at = match.index;
      if (skip !== undefined) continue;
      if (single !== undefined) tokens.push({ kind: 'text', text: unescape(single, "'"), at });
      else if (plain !== undefined) tokens.push({ kind: 'text', text: plain.replaceAll("''", "'"), at });
      else if (raw !== undefined) tokens.push({ kind: 'text', text: raw, at });
      else if (double !== undefined)
        tokens.push({ kind: identifiers ? 'quoted' : 'text', text: unescape(double, '"'), at });
      else if (quoted !== undefined) tokens.push({ kind: 'quoted', text: quoted, at });
      else if (number !== undefined) tokens.push({ kind: 'number', text: number, at });
      else if (word !== undefined) tokens.push({ kind: 'word', text: word, at });
      else tokens.push({ kind: 'sign', text: sign ?? '', at });
    }
    this.#tokens = tokens;
  }

  get token(): Token {
    return this.#tokens[this.#next] ?? { kind: 'end', text: '', at: this.text.length };
  }

  take(): Token {
    const { token } = this;
    this.#next++;
    return token;
  }

  /** Whether these keywords or signs follow. */
  sees(...words: readonly string[]): boolean {
    return words.every((word, i) => {
      const token = this.#tokens[this.#next + i];
      return (token?.kind === 'word' || token?.kind === 'sign') && token.text.toUpperCase() === word;
    });
  }

  accepts(...words: readonly string[]): boolean {
    const seen = this.sees(...words);
    if (seen) this.#next += words.length;
    return seen;
  }

  /** Accepts the first of these phrases that follows, and returns it. */
  oneOf(...phrases: readonly string[]): string | undefined {
    return phrases.find((phrase) => this.accepts(...phrase.split(' ')));
  }

  /** Whether an item of a list ends here. */
  endsItem(): boolean {
    return this.token.kind === 'end' || this.sees(',') || this.sees(')');
  }

  /** Skips to one of these words or to the end of the list's item. Returns the skipped text. */
  until(...words: readonly string[]): string {
    const { at } = this.token;
    while (!this.endsItem() && !words.some((word) => this.sees(word))) this.skip();
    return this.since(at);
  }

  since(at: number): string {
    return this.text.slice(at, this.token.at).trim();
  }

  /** Skips the rest of the statement, and returns it. */
  rest(): string {
    const { at } = this.token;
    this.#next = this.#tokens.length;
    return this.since(at);
  }

  /** `(item, item, …)` */
  group<T>(item: () => T): T[] {
    this.expect('(');
    const items = this.list(item);
    this.expect(')');
    return items;
  }

  expect(word: string): void {
    if (!this.accepts(word)) throw this.problem();
  }

  /** Refuses further words. */
  end(): void {
    if (this.token.kind !== 'end') throw this.problem();
  }

  /** Refuses further clauses before a statement takes effect. */
  finish(): void {
    if (this.token.kind !== 'end') throw this.notSimulated();
  }

  /** Names the keywords from a token on. Without a keyword there, the statement has a wrong syntax. */
  notSimulated(token: Token = this.token): SqlError {
    const rest = this.#tokens.filter(({ at }) => at >= token.at).slice(0, 4);
    const end = rest.findIndex(({ kind, text }) => kind !== 'word' || !KEYWORDS.has(text.toUpperCase()));
    const words = rest.slice(0, end < 0 ? undefined : end).map(({ text }) => text.toUpperCase());
    if (words.length === 0) return new SqlError('syntax', this.text.slice(token.at), token.text);
    return new SqlError('not simulated', words.join(' '));
  }

  name(): string {
    const token = this.take();
    if (token.kind !== 'word' && token.kind !== 'quoted') throw this.problem(token);
    return token.text;
  }

  /** `name, name, …` or other items in the same form. */
  list<T>(item: () => T): T[] {
    const items = [item()];
    while (this.accepts(',')) items.push(item());
    return items;
  }

  /** The name after a later keyword, and the part before its dot, without moving. */
  nameAfter(keyword: string): readonly [name?: string, qualifier?: string] {
    const at = this.#tokens.findIndex((token) => token.kind === 'word' && token.text.toUpperCase() === keyword);
    if (at < 0) return [];
    const [first, dot, second] = this.#tokens.slice(at + 1, at + 4);
    return dot?.text === '.' ? [second?.text, first?.text] : [first?.text];
  }

  /** Skips a word, or a group in parentheses. */
  skip(): void {
    let depth = 0;
    do {
      depth += this.sees('(') ? 1 : this.sees(')') ? -1 : 0;
      this.#next++;
    } while (depth > 0 && this.token.kind !== 'end');
  }

  problem(token: Token = this.token): SqlError {
    if (token.kind === 'word' && MISSING.has(token.text.toUpperCase())) return this.notSimulated(token);
    return new SqlError('syntax', this.text.slice(token.at), token.text);
  }
}

function unescape(text: string, quote: string): string {
  return text
    .replaceAll(quote + quote, quote)
    .replace(/\\([\s\S])/g, (all, char: string) => (char === 'n' ? '\n' : '%_'.includes(char) ? all : char));
}
