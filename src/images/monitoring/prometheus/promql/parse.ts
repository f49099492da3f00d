// Reads PromQL. Models promql/parser.
import { deeper, LimitError } from '../../../../lib/limits.ts';
import { DAY, HOUR, MILLISECOND, MINUTE, SECOND, YEAR } from '../../../../lib/time.ts';
import type { Micros } from '../../../../sim/env.ts';
import { matcher, NAME, PatternError, type Matcher } from '../labels.ts';

export type Expression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly value: string }
  | Selector
  /** `of[range:step]` */
  | (Shift & { readonly kind: 'subquery'; readonly of: Expression; readonly range: Micros; readonly step: Micros })
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | Aggregation
  | Binary
  | { readonly kind: 'negative'; readonly of: Expression };

interface Shift {
  readonly offset: Micros;
}

export interface Selector extends Shift {
  readonly kind: 'selector';
  readonly matchers: readonly Matcher[];
  readonly range?: Micros;
}

export interface Aggregation {
  readonly kind: 'aggregation';
  readonly name: string;
  readonly parameter?: Expression;
  readonly of: Expression;
  readonly labels: readonly string[];
  readonly without: boolean;
}

export interface Binary {
  readonly kind: 'binary';
  readonly operator: string;
  readonly left: Expression;
  readonly right: Expression;
  /** Comparisons return 0 or 1. */
  readonly isBool: boolean;
  /** The labels by which both sides match. */
  readonly on?: readonly string[];
  readonly ignoring: readonly string[];
  /** The side that may have several series for each of the other. */
  readonly many?: 'left' | 'right';
  readonly include: readonly string[];
}

/** `position`: counted from 1. */
export class ParseError extends Error {
  override readonly name = 'ParseError';

  constructor(position: number, text: string) {
    super(`1:${position}: parse error: ${text}`);
  }
}

const AGGREGATIONS: ReadonlySet<string> = new Set(
  'avg bottomk count count_values group max min quantile stddev stdvar sum topk'.split(' '),
);
const WITH_PARAMETER: ReadonlySet<string> = new Set(['bottomk', 'count_values', 'quantile', 'topk']);

/** Weakest first. */
const LEVELS: readonly (readonly string[])[] = [
  ['or'],
  ['and', 'unless'],
  ['==', '!=', '<=', '<', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%', 'atan2'],
];
const POWER = '^';
export const isComparison = (operator: string): boolean => LEVELS[2]?.includes(operator) ?? false;

interface Token {
  readonly kind: 'duration' | 'number' | 'word' | 'string' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
}

const UNITS: Readonly<Record<string, Micros>> = {
  ms: MILLISECOND,
  s: SECOND,
  m: MINUTE,
  h: HOUR,
  d: DAY,
  w: 7 * DAY,
  y: YEAR,
};
const TOKEN =
  /(?:\s|#.*)*(?:((?:\d+(?:ms|[smhdwy]))+)(?![\w.])|(0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)(?!\w)|([a-z_][\w:]*)|("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)|(=~|!~|==|!=|<=|>=|[-+*/%^<>=(){}[\],:@]))/iy;
const KINDS = ['duration', 'number', 'word', 'string', 'sign'] as const;

/** `1h30m` in microseconds. Undefined for other texts. */
export function promDuration(text: string): Micros | undefined {
  if (text === '0') return 0;
  if (!/^(?:\d+(?:ms|[smhdwy]))+$/.test(text)) return undefined;
  return [...text.matchAll(/(\d+)(ms|[smhdwy])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (UNITS[unit] ?? 0),
    0,
  );
}

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  for (;;) {
    if (/^(?:\s|#.*)*$/.test(text.slice(at))) return [...tokens, { kind: 'end', text: '<EOF>', at: text.length + 1 }];
    TOKEN.lastIndex = at;
    const match = TOKEN.exec(text);
    if (match === null) {
      const bad = /\S/.exec(text.slice(at))?.[0] ?? '';
      const place = text.indexOf(bad, at);
      const isQuote = /["'`]/.test(bad);
      throw new ParseError(place + 1, isQuote ? 'unterminated quoted string' : `unexpected character: '${bad}'`);
    }
    const found = match.slice(1).findIndex((part) => part !== undefined);
    const part = match[found + 1] ?? '';
    at = TOKEN.lastIndex;
    tokens.push({ kind: KINDS[found] ?? 'sign', text: part, at: at - part.length + 1 });
  }
}

/** Throws ParseError. */
export function parsePromql(text: string): Expression {
  const parser = new Parser(tokensOf(text));
  if (parser.next.kind === 'end') throw new ParseError(1, 'no expression found in input');
  try {
    const parsed = parser.expression();
    parser.end();
    return parsed;
  } catch (error) {
    throw error instanceof LimitError ? new ParseError(parser.next.at, error.message) : error;
  }
}

class Parser {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  get next(): Token {
    return this.#tokens[this.#at] ?? { kind: 'end', text: '<EOF>', at: 1 };
  }

  end(): void {
    if (this.next.kind !== 'end') this.#fail();
  }

  #fail(expected = ''): never {
    const { kind, text, at } = this.next;
    const name = {
      duration: 'duration',
      number: 'number',
      word: 'identifier',
      string: 'string',
      sign: '',
      end: 'end of input',
    };
    const shown = kind === 'end' ? name.end : kind === 'sign' ? `<${text}>` : `${name[kind]} ${JSON.stringify(text)}`;
    throw new ParseError(at, `unexpected ${shown}${expected === '' ? '' : `, expected ${expected}`}`);
  }

  #take(...texts: readonly string[]): string | undefined {
    const { kind, text } = this.next;
    const lower = text.toLowerCase();
    if (kind === 'string' || !texts.includes(lower)) return undefined;
    this.#at++;
    return lower;
  }

  #demand(text: string): void {
    if (this.#take(text) === undefined) this.#fail(JSON.stringify(text));
  }

  expression(level = 0): Expression {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#signed();
    let left = this.expression(level + 1);
    for (let operator = this.#take(...operators); operator !== undefined; operator = this.#take(...operators))
      left = this.#binary(operator, left, () => this.expression(level + 1));
    return left;
  }

  #signed(): Expression {
    return deeper(() => {
      if (this.#take('+') !== undefined) return this.#signed();
      if (this.#take('-') !== undefined) return { kind: 'negative', of: this.#signed() };
      const base = this.#shifted(this.#primary());
      return this.#take(POWER) === undefined ? base : this.#binary(POWER, base, () => this.#signed());
    });
  }

  #binary(operator: string, left: Expression, parseRight: () => Expression): Binary {
    const isBool = this.#take('bool') !== undefined;
    const matching = this.#take('on', 'ignoring');
    const labels = matching === undefined ? [] : this.#labels();
    const group = this.#take('group_left', 'group_right');
    const include = group === undefined || this.next.text !== '(' ? [] : this.#labels();
    return {
      kind: 'binary',
      operator,
      left,
      isBool,
      ...(matching === 'on' ? { on: labels } : {}),
      ignoring: matching === 'ignoring' ? labels : [],
      ...(group === undefined ? {} : { many: group === 'group_left' ? 'left' : 'right' }),
      include,
      right: parseRight(),
    };
  }

  #labels(): readonly string[] {
    const names: string[] = [];
    this.#demand('(');
    while (this.#take(')') === undefined) {
      if (this.next.kind !== 'word') this.#fail('label');
      names.push(this.next.text);
      this.#at++;
      if (this.#take(',') === undefined && this.next.text !== ')') this.#fail('"," or ")"');
    }
    return names;
  }

  #primary(): Expression {
    const { kind, text } = this.next;
    if (kind === 'number') {
      this.#at++;
      return { kind, value: Number(text) };
    }
    if (kind === 'string') {
      this.#at++;
      return { kind, value: unquote(text) };
    }
    if (this.#take('(') !== undefined) {
      const inner = this.expression();
      if (this.#take(')') === undefined) throw new ParseError(this.next.at, 'unclosed left parenthesis');
      return inner;
    }
    if (text === '{') return this.#selector(this.#matchers());
    if (kind !== 'word') this.#fail();
    this.#at++;
    const lower = text.toLowerCase();
    if (lower === 'inf' || lower === 'nan') return { kind: 'number', value: lower === 'inf' ? Infinity : NaN };
    if (AGGREGATIONS.has(lower) && /^(?:\(|by|without)$/i.test(this.next.text)) return this.#aggregation(lower);
    if (this.next.text === '(') return { kind: 'call', name: text, args: this.#args() };
    return this.#selector([matcher(NAME, '=', text), ...(this.next.text === '{' ? this.#matchers() : [])]);
  }

  #selector(matchers: readonly Matcher[]): Selector {
    if (matchers.every((each) => each.matches('')))
      throw new ParseError(this.next.at, 'vector selector must contain at least one non-empty matcher');
    return { kind: 'selector', matchers, offset: 0 };
  }

  #aggregation(name: string): Aggregation {
    let grouping = this.#take('by', 'without');
    let labels = grouping === undefined ? [] : this.#labels();
    const args = this.#args();
    if (grouping === undefined) {
      grouping = this.#take('by', 'without');
      if (grouping !== undefined) labels = this.#labels();
    }
    const wanted = WITH_PARAMETER.has(name) ? 2 : 1;
    const of = args[wanted - 1];
    if (of === undefined || args.length !== wanted)
      throw new ParseError(
        this.next.at,
        `wrong number of arguments for aggregate expression provided, expected ${wanted}, got ${args.length}`,
      );
    const [parameter] = args;
    const without = grouping === 'without';
    return { kind: 'aggregation', name, of, labels, without, ...(wanted === 2 && parameter ? { parameter } : {}) };
  }

  #args(): readonly Expression[] {
    const args: Expression[] = [];
    this.#demand('(');
    while (this.#take(')') === undefined) {
      args.push(this.expression());
      if (this.#take(',') === undefined && this.next.text !== ')')
        throw new ParseError(this.next.at, 'unclosed left parenthesis');
    }
    return args;
  }

  #matchers(): readonly Matcher[] {
    const found: Matcher[] = [];
    this.#demand('{');
    while (this.#take('}') === undefined) {
      const { kind, text, at } = this.next;
      if (kind !== 'word' && kind !== 'string') this.#fail('identifier or "}"');
      this.#at++;
      const type = this.#take('=', '!=', '=~', '!~');
      if (type === undefined && kind === 'string') found.push(matcher(NAME, '=', unquote(text)));
      else if (type === undefined) this.#fail('label matching operator');
      else {
        if (this.next.kind !== 'string') this.#fail('string');
        found.push(this.#matcher(kind === 'string' ? unquote(text) : text, type as Matcher['type'], at));
      }
      if (this.#take(',') === undefined && this.next.text !== '}') this.#fail('"," or "}"');
    }
    return found;
  }

  #matcher(label: string, type: Matcher['type'], at: number): Matcher {
    const value = unquote(this.next.text);
    this.#at++;
    try {
      return matcher(label, type, value);
    } catch (error) {
      if (error instanceof PatternError) throw new ParseError(at, error.message);
      throw error;
    }
  }

  /** Reads `[5m]`, `[1h:1m]` and `offset 1h`. */
  #shifted(of: Expression): Expression {
    let result = of;
    if (this.#take('[') !== undefined) {
      const range = this.#positiveDuration();
      const isSubquery = this.#take(':') !== undefined;
      const step = isSubquery && this.next.text !== ']' ? this.#positiveDuration() : MINUTE;
      this.#demand(']');
      if (isSubquery) result = { kind: 'subquery', of, range, step, offset: 0 };
      else if (of.kind === 'selector') result = { ...of, range };
      else throw new ParseError(this.next.at, 'ranges only allowed for vector selectors');
    }
    if (this.#take('offset') === undefined) return result;
    const sign = this.#take('-') === undefined ? 1 : -1;
    const offset = sign * this.#duration();
    if (result.kind !== 'selector' && result.kind !== 'subquery')
      throw new ParseError(
        this.next.at,
        'offset modifier must be preceded by an instant vector selector or range vector selector or a subquery',
      );
    return { ...result, offset };
  }

  #positiveDuration(): Micros {
    const { at } = this.next;
    const value = this.#duration();
    if (value <= 0) throw new ParseError(at, 'duration must be greater than 0');
    return value;
  }

  #duration(): Micros {
    const { kind, text } = this.next;
    const value = kind === 'number' ? Number(text) * SECOND : promDuration(text);
    if (value === undefined) this.#fail('number or duration');
    this.#at++;
    return value;
  }
}

function unquote(text: string): string {
  const inner = text.slice(1, -1);
  return text.startsWith('`')
    ? inner
    : inner.replace(/\\(.)/g, (_, char: string) => (char === 'n' ? '\n' : char === 't' ? '\t' : char));
}
