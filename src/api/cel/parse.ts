// The syntax of the Common Expression Language (https://github.com/google/cel-spec).
import { deeper } from '../../lib/limits.ts';

/** Operators are calls with the names that CEL gives them: `_==_`, `!_`, `_?_:_`. */
export type Expression = { readonly at: number } & (
  | { readonly kind: 'literal'; readonly value: Literal }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'field'; readonly of: Expression; readonly name: string }
  | { readonly kind: 'call'; readonly name: string; readonly on?: Expression; readonly args: readonly Expression[] }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [Expression, Expression])[] }
);

/** A bigint is an int, and a number is a double. */
export type Literal = null | boolean | bigint | number | string;

/** `at` is the offset of the problem in the expression. */
export class CelSyntaxError extends Error {
  readonly at: number;
  constructor(message: string, at: number) {
    super(message);
    this.at = at;
  }
}

interface Token {
  readonly type: 'name' | 'value' | 'sign' | 'end';
  readonly text: string;
  readonly value?: Literal;
  readonly at: number;
}

const SPACE = /(?:\s|\/\/[^\n]*)*/y;
const NUMBER = /0x([0-9a-fA-F]+)(u?)|(\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?)|(\d+)(u?)/iy;
const STRING = /([rR]?)("""[^]*?"""|'''[^]*?'''|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')/y;
const NAME = /[A-Za-z_]\w*/y;
const SIGN = /&&|\|\||[=!<>]=|[-+*/%!<>?:.,()[\]{}]/y;
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};
const WORDS: Readonly<Record<string, Literal>> = { true: true, false: false, null: null };

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  const match = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    return pattern.exec(text);
  };
  for (;;) {
    at += match(SPACE)?.[0].length ?? 0;
    if (at >= text.length) return [...tokens, { type: 'end', text: '<EOF>', at }];
    const string = match(STRING);
    const number = string ?? match(NUMBER);
    const name = number ?? match(NAME);
    const found = name ?? match(SIGN);
    if (found === null) throw new CelSyntaxError(`Syntax error: token recognition error at: '${text[at] ?? ''}'`, at);
    const [token] = found;
    if (string !== null) tokens.push({ type: 'value', text: token, value: stringValue(string), at });
    else if (number !== null) tokens.push({ type: 'value', text: token, value: numberValue(number), at });
    else if (name !== null && Object.hasOwn(WORDS, token))
      tokens.push({ type: 'value', text: token, value: WORDS[token] ?? null, at });
    else tokens.push({ type: name === null ? 'sign' : 'name', text: token, at });
    at += token.length;
  }
}

function numberValue([, hex, , double, int = '0']: RegExpExecArray): Literal {
  if (hex !== undefined) return BigInt(`0x${hex}`);
  return double === undefined ? BigInt(int) : Number(double);
}

function stringValue([, raw, quoted = '']: RegExpExecArray): string {
  const quotes = /^("""|''')/.test(quoted) ? 3 : 1;
  const inner = quoted.slice(quotes, -quotes);
  if (raw !== '') return inner;
  return inner.replace(
    /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-7]{3})|(.))/g,
    (_, ...groups) => {
      const [x, u, long, octal, letter] = groups as (string | undefined)[];
      const code = x ?? u ?? long;
      if (code !== undefined)
        return parseInt(code, 16) > 0x10ffff ? '\ufffd' : String.fromCodePoint(parseInt(code, 16));
      if (octal !== undefined) return String.fromCodePoint(parseInt(octal, 8));
      return ESCAPES[letter ?? ''] ?? letter ?? '';
    },
  );
}

/** Binary operators by increasing strength. */
const LEVELS = [['||'], ['&&'], ['==', '!=', '<=', '>=', '<', '>', 'in'], ['+', '-'], ['*', '/', '%']];

class Parser {
  readonly #tokens: readonly Token[];
  #next = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
  }

  all(): Expression {
    const expression = this.#choice();
    if (this.#token.type !== 'end') this.#fail("extraneous input '", "' expecting <EOF>");
    return expression;
  }

  get #token(): Token {
    return this.#tokens[this.#next] ?? { type: 'end', text: '<EOF>', at: 0 };
  }

  #fail(before: string, after: string): never {
    throw new CelSyntaxError(`Syntax error: ${before}${this.#token.text}${after}`, this.#token.at);
  }

  #take(...texts: readonly string[]): Token | undefined {
    const token = this.#token;
    if (token.type === 'value' || !texts.includes(token.text)) return undefined;
    this.#next++;
    return token;
  }

  #expect(text: string): void {
    if (this.#take(text) === undefined) this.#fail("mismatched input '", `' expecting '${text}'`);
  }

  #choice(): Expression {
    return deeper(() => this.#conditional());
  }

  #conditional(): Expression {
    const condition = this.#binary(0);
    const mark = this.#take('?');
    if (mark === undefined) return condition;
    const yes = this.#binary(0);
    this.#expect(':');
    return { kind: 'call', name: '_?_:_', args: [condition, yes, this.#choice()], at: mark.at };
  }

  #binary(level: number): Expression {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    for (let sign = this.#take(...operators); sign !== undefined; sign = this.#take(...operators)) {
      const name = sign.text === 'in' ? '@in' : `_${sign.text}_`;
      left = { kind: 'call', name, args: [left, this.#binary(level + 1)], at: sign.at };
    }
    return left;
  }

  #unary(): Expression {
    const sign = this.#take('!', '-');
    if (sign === undefined) return this.#member();
    return { kind: 'call', name: `${sign.text}_`, args: [deeper(() => this.#unary())], at: sign.at };
  }

  #member(): Expression {
    let value = this.#primary();
    for (let sign = this.#take('.', '['); sign !== undefined; sign = this.#take('.', '[')) {
      if (sign.text === '[') {
        value = { kind: 'call', name: '_[_]', args: [value, this.#choice()], at: sign.at };
        this.#expect(']');
        continue;
      }
      const { type, text: name } = this.#token;
      if (type !== 'name') this.#fail("no viable alternative at input '.", "'");
      this.#next++;
      const open = this.#take('(');
      value =
        open === undefined
          ? { kind: 'field', of: value, name, at: sign.at }
          : { kind: 'call', name, on: value, args: this.#list(')'), at: open.at };
    }
    return value;
  }

  #primary(): Expression {
    const token = this.#token;
    const { type, text, at, value = null } = token;
    this.#next++;
    if (type === 'value') return { kind: 'literal', value, at };
    if (type === 'name') {
      const open = this.#take('(');
      return open === undefined
        ? { kind: 'name', name: text, at }
        : { kind: 'call', name: text, args: this.#list(')'), at: open.at };
    }
    if (text === '[') return { kind: 'list', items: this.#list(']'), at };
    if (text === '{') return { kind: 'map', entries: this.#entries(), at };
    if (text === '(') {
      const inner = this.#choice();
      this.#expect(')');
      return inner;
    }
    this.#next--;
    return this.#fail(
      "mismatched input '",
      "' expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}",
    );
  }

  #list(end: string): readonly Expression[] {
    const items: Expression[] = [];
    while (this.#take(end) === undefined) {
      if (items.length > 0) this.#expect(',');
      if (end === ']' && this.#take(end) !== undefined) break;
      items.push(this.#choice());
    }
    return items;
  }

  #entries(): readonly (readonly [Expression, Expression])[] {
    const entries: (readonly [Expression, Expression])[] = [];
    while (this.#take('}') === undefined) {
      if (entries.length > 0) this.#expect(',');
      const key = this.#choice();
      this.#expect(':');
      entries.push([key, this.#choice()]);
    }
    return entries;
  }
}

/** Throws CelSyntaxError. */
export function parseExpression(text: string): Expression {
  return new Parser(text).all();
}
