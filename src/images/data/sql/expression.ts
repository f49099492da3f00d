import { Glob } from '../../../lib/glob.ts';
import { checkDepth, deeper, limited } from '../../../lib/limits.ts';
import { formatTime } from '../../../lib/time.ts';
import { SqlError, type Cursor } from './cursor.ts';

export type Cell = string | number | null;
export type Row = readonly Cell[];

/** The values that functions and columns read. */
export interface Scope {
  /** PostgreSQL, not MySQL. */
  readonly standard?: boolean;
  readonly now: number;
  readonly version: string;
  readonly database: string;
  readonly user: string;
  readonly variables?: Readonly<Record<string, string>>;
  /** The position of a column in the rows. Throws for an unknown one. */
  column(name: string): number;
}

/** An expression's value for a group of rows. Without GROUP BY, each row is a group. */
export interface Expression {
  readonly text: string;
  readonly aggregate: boolean;
  value(group: readonly Row[]): Cell;
}

/** Each operator of a chain is one level of recursion. */
const MAX_OPERATORS = 1_000;

type Value = Expression['value'];

const constant =
  (cell: Cell): Value =>
  () =>
    cell;
const truth = (value: boolean): Cell => (value ? 1 : 0);
export const isTrue = (cell: Cell): boolean => cell !== null && cell !== 0 && cell !== '0' && cell !== '';

/** Decimal numbers are texts, so that they keep their digits. */
export const isDecimal = (cell: Cell): boolean => typeof cell === 'string' && /^-?\d+\.\d+$/.test(cell);

function compare(left: Cell, right: Cell): number {
  const numbers = typeof left === 'number' || typeof right === 'number' || (isDecimal(left) && isDecimal(right));
  const [a, b] = numbers ? [Number(left), Number(right)] : [String(left), String(right)];
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Orders cells. NULL comes first. */
export function order(left: Cell, right: Cell): number {
  if (left === null || right === null) return (left === null ? 0 : 1) - (right === null ? 0 : 1);
  return compare(left, right);
}

const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  '=': (n) => n === 0,
  '<>': (n) => n !== 0,
  '!=': (n) => n !== 0,
  '<': (n) => n < 0,
  '>': (n) => n > 0,
  '<=': (n) => n <= 0,
  '>=': (n) => n >= 0,
};

function like(text: string, pattern: string): boolean {
  const glob = pattern
    .toLowerCase()
    .replace(/[*?[\\]/g, '\\$&')
    .replaceAll('%', '*')
    .replaceAll('_', '?');
  return new Glob(glob).test(text.toLowerCase());
}

const AGGREGATES: Readonly<Record<string, (values: readonly Cell[]) => Cell>> = {
  AVG: (values) => (values.length === 0 ? null : decimal(sum(values), values.length)),
  COUNT: (values) => values.length,
  MAX: (values) => [...values].sort(order).at(-1) ?? null,
  MIN: (values) => [...values].sort(order)[0] ?? null,
  SUM: (values) => {
    const digits = Math.max(
      0,
      ...values.map((value) => (isDecimal(value) ? String(value).split('.')[1] : '')?.length ?? 0),
    );
    return values.length === 0 ? null : digits === 0 ? sum(values) : sum(values).toFixed(digits);
  },
};
const sum = (values: readonly Cell[]): number => values.reduce<number>((total, value) => total + Number(value), 0);

/** A quotient with four decimals, as MySQL shows it. */
function decimal(total: number, count: number): string {
  return (Math.round((total * 10_000) / count) / 10_000).toFixed(4);
}

const FUNCTIONS: Readonly<Record<string, (scope: Scope, values: readonly Cell[]) => Cell>> = {
  COALESCE: (_, values) => values.find((value) => value !== null) ?? null,
  CONCAT: (_, values) => (values.includes(null) ? null : limited(values.join(''))),
  CURRENT_DATABASE: (scope) => scope.database,
  CURRENT_TIMESTAMP: (scope) => timestamp(scope.now),
  CURRENT_USER: (scope) => scope.user,
  DATABASE: (scope) => scope.database || null,
  LENGTH: (_, [text = null]) => (text === null ? null : String(text).length),
  LOWER: (_, [text = null]) => (text === null ? null : String(text).toLowerCase()),
  NOW: (scope) => timestamp(scope.now),
  UPPER: (_, [text = null]) => (text === null ? null : String(text).toUpperCase()),
  USER: (scope) => `${scope.user}@localhost`,
  VERSION: (scope) => scope.version,
};

export function timestamp(now: number): string {
  return formatTime(now).slice(0, 19).replace('T', ' ');
}

/** Reads expressions with the usual precedence of their operators. An `operand` has no comparison, so `NOT NULL` may follow it. */
export function expressionReader(cursor: Cursor, scope: Scope, kind?: 'operand'): () => Expression {
  let aggregate = false;

  const binary = (inner: () => Value, signs: readonly string[], apply: (sign: string, a: Cell, b: Cell) => Cell) => {
    return (): Value => {
      let [left, links] = [inner(), 0];
      for (let sign = signs.find((s) => cursor.accepts(s)); sign !== undefined;) {
        checkDepth(++links, MAX_OPERATORS);
        const [before, right, used] = [left, inner(), sign];
        left = (group) => apply(used, before(group), right(group));
        sign = signs.find((s) => cursor.accepts(s));
      }
      return left;
    };
  };
  const call = (name: string): Value => {
    if (Object.hasOwn(AGGREGATES, name)) {
      aggregate = true;
      const distinct = cursor.accepts('DISTINCT');
      const all = cursor.accepts('*');
      const argument = all ? constant(1) : either();
      cursor.expect(')');
      return (group) => {
        const values = group.map((row) => argument([row])).filter((value) => value !== null);
        return AGGREGATES[name]?.(distinct ? [...new Set(values)] : values) ?? null;
      };
    }
    const run = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined;
    if (run === undefined) throw new SqlError('not simulated', `the function ${name.toLowerCase()}()`);
    const values = cursor.sees(')') ? [] : cursor.list(() => either());
    cursor.expect(')');
    return (group) =>
      run(
        scope,
        values.map((value) => value(group)),
      );
  };
  const primary = (): Value => {
    const token = cursor.take();
    if (token.kind === 'text') return constant(token.text);
    if (token.kind === 'number') return constant(Number(token.text));
    if (token.text === '(') {
      const inner = either();
      cursor.expect(')');
      return inner;
    }
    if (token.text === '-') {
      const inner = deeper(primary);
      return (group) => -Number(inner(group));
    }
    const word = token.kind === 'word' ? token.text.toUpperCase() : '';
    if (word === 'SELECT' || word === 'CASE')
      throw new SqlError('not simulated', word === 'CASE' ? word : 'subqueries');
    if (word === 'NULL') return constant(null);
    if (word === 'TRUE' || word === 'FALSE') return constant(truth(word === 'TRUE'));
    if (word === 'CURRENT_TIMESTAMP' && !cursor.sees('(')) return constant(timestamp(scope.now));
    if (word === '@@VERSION') return constant(scope.version);
    const variable = word.startsWith('@@') ? scope.variables?.[word.slice(2).toLowerCase()] : undefined;
    if (variable !== undefined) return constant(/^\d+$/.test(variable) ? Number(variable) : variable);
    if (word !== '' && cursor.accepts('(')) return call(word);
    if (token.kind !== 'word' && token.kind !== 'quoted') throw cursor.problem(token);
    const column = scope.column(cursor.accepts('.') ? cursor.name() : token.text);
    return ([row]) => row?.[column] ?? null;
  };
  const product = binary(
    () => deeper(primary),
    ['*', '/', '%'],
    (sign, a, b) => {
      if (a === null || b === null || (sign !== '*' && Number(b) === 0)) return null;
      return sign === '*' ? Number(a) * Number(b) : sign === '/' ? Number(a) / Number(b) : Number(a) % Number(b);
    },
  );
  const total = binary(product, ['+', '-', '||'], (sign, a, b) => {
    if (a === null || b === null) return null;
    return sign === '||' ? limited(`${a}${b}`) : Number(a) + (sign === '+' ? Number(b) : -Number(b));
  });
  const test = (): Value => {
    const left = total();
    if (cursor.accepts('IS')) {
      const not = cursor.accepts('NOT');
      cursor.expect('NULL');
      return (group) => truth((left(group) === null) !== not);
    }
    const not = cursor.accepts('NOT');
    if (cursor.accepts('LIKE')) {
      const pattern = total();
      return (group) => truth(like(String(left(group)), String(pattern(group))) !== not);
    }
    if (cursor.accepts('IN')) {
      cursor.expect('(');
      const values = cursor.list(total);
      cursor.expect(')');
      return (group) => truth(values.some((value) => compare(left(group), value(group)) === 0) !== not);
    }
    if (cursor.accepts('BETWEEN')) {
      const low = total();
      cursor.expect('AND');
      const high = total();
      return (group) =>
        truth((compare(left(group), low(group)) >= 0 && compare(left(group), high(group)) <= 0) !== not);
    }
    if (not) throw cursor.problem();
    const sign = Object.keys(COMPARISONS).find((word) => cursor.accepts(word));
    if (sign === undefined) return left;
    const right = total();
    return (group) => {
      const [a, b] = [left(group), right(group)];
      return a === null || b === null ? null : truth(COMPARISONS[sign]?.(compare(a, b)) === true);
    };
  };
  const negation = (): Value => {
    if (!cursor.accepts('NOT')) return test();
    const inner = deeper(negation);
    return (group) => truth(!isTrue(inner(group)));
  };
  const both = binary(negation, ['AND'], (_, a, b) => truth(isTrue(a) && isTrue(b)));
  const either: () => Value = binary(both, ['OR'], (_, a, b) => truth(isTrue(a) || isTrue(b)));

  return () => {
    const from = cursor.token.at;
    aggregate = false;
    const value = kind === 'operand' ? total() : either();
    return { value, aggregate, text: cursor.text.slice(from, cursor.token.at).trim() };
  };
}
