import { byteLength } from '../../../lib/byte-text.ts';
import { checkDepth, deeper, limited } from '../../../lib/limits.ts';
import { formatTime } from '../../../lib/time.ts';
import { SqlError, type Cursor } from './cursor.ts';
import { booleanOf, calculate, compare, like, numberOf, order, type Cell, type Dialect } from './operators.ts';
import { isKnownType, readType, stored } from './types.ts';

export type { Cell };
export type Row = readonly Cell[];

/** The values that functions and columns read. */
export interface Scope {
  /** PostgreSQL, not MySQL. */
  readonly standard?: boolean;
  readonly dialect: Dialect;
  readonly now: number;
  readonly version: string;
  readonly database: string;
  readonly user: string;
  readonly variables?: Readonly<Record<string, string>>;
  /** The position of a column in the rows. Throws for an unknown one. */
  column(name: string): number;
  typeOf(column: number): string;
}

/** An expression's value for a group of rows. Without GROUP BY, each row is a group. */
export interface Expression {
  readonly text: string;
  readonly aggregate: boolean;
  value(group: readonly Row[]): Cell;
}

/** Each operator of a chain is one level of recursion. */
const MAX_OPERATORS = 1_000;

const FLOAT = /^(?:float|double|real|(?:numeric|decimal)(?!.*, *[1-9]))/;

type Value = Expression['value'];

const constant =
  (cell: Cell): Value =>
  () =>
    cell;
export const isTrue = (cell: Cell): boolean => cell !== null && cell !== '' && cell !== 'f' && Number(cell) !== 0;

/** MySQL shows a truth value as a number. */
function truthOf({ dialect }: Scope, value: boolean | null): Cell {
  return value === null ? null : dialect === 'mysql' ? Number(value) : value ? 't' : 'f';
}

/** Three-valued logic: one `decisive` operand gives the result, even beside NULL. */
function logic(decisive: boolean, cells: readonly Cell[]): boolean | null {
  if (cells.some((cell) => cell !== null && isTrue(cell) === decisive)) return decisive;
  return cells.includes(null) ? null : !decisive;
}

/** Expressions whose numbers may have a fraction. The division of such numbers keeps it. */
const floats = new WeakSet<Value>();
const decimals = new WeakSet<Value>();
const booleans = new WeakSet<Value>();

function asFloat(isFloat: boolean, value: Value): Value {
  if (isFloat) floats.add(value);
  return value;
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

type Aggregate = (dialect: Dialect, values: readonly Cell[], type?: 'float') => Cell;

const sum: Aggregate = (dialect, values, type) =>
  values.length === 0
    ? null
    : values.reduce((total, value) => calculate(dialect, '+', total, value, type ?? 'decimal'), 0);

const AGGREGATES: Readonly<Record<string, Aggregate>> = {
  AVG: (dialect, values, type) => calculate(dialect, '/', sum(dialect, values, type), values.length, type ?? 'decimal'),
  COUNT: (_, values) => values.length,
  MAX: (dialect, values) => values.toSorted((a, b) => order(dialect, a, b)).at(-1) ?? null,
  MIN: (dialect, values) => values.toSorted((a, b) => order(dialect, a, b))[0] ?? null,
  SUM: sum,
};

const FUNCTIONS: Readonly<Record<string, (scope: Scope, values: readonly Cell[]) => Cell>> = {
  CHAR_LENGTH: (_, [text = null]) => (text === null ? null : [...String(text)].length),
  COALESCE: (_, values) => values.find((value) => value !== null) ?? null,
  CONCAT: ({ dialect }, values) => (dialect === 'mysql' && values.includes(null) ? null : limited(values.join(''))),
  CURRENT_DATABASE: (scope) => scope.database,
  CURRENT_TIMESTAMP: (scope) => timestamp(scope.now),
  CURRENT_USER: (scope) => scope.user,
  DATABASE: (scope) => scope.database || null,
  LENGTH: ({ dialect }, [text = null]) =>
    text === null ? null : dialect === 'mysql' ? byteLength(String(text)) : [...String(text)].length,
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
  const { dialect } = scope;
  const truth = (value: boolean | null): Cell => truthOf(scope, value);

  const binary = (
    inner: () => Value,
    signs: readonly string[],
    apply: (sign: string, a: Cell, b: Cell, type?: 'float') => Cell,
  ) => {
    return (): Value => {
      let [left, links] = [inner(), 0];
      for (let sign = signs.find((s) => cursor.accepts(s)); sign !== undefined;) {
        checkDepth(++links, MAX_OPERATORS);
        const [before, right, used] = [left, inner(), sign];
        const type = floats.has(before) || floats.has(right) ? 'float' : undefined;
        left = asFloat(type === 'float', (group) => apply(used, before(group), right(group), type));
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
      const type = name !== 'COUNT' && floats.has(argument) ? 'float' : undefined;
      return asFloat(type === 'float', (group) => {
        const values = group.map((row) => argument([row])).filter((value) => value !== null);
        return AGGREGATES[name]?.(dialect, distinct ? [...new Set(values)] : values, type) ?? null;
      });
    }
    const run = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined;
    if (run === undefined) throw new SqlError('not simulated', `the function ${name.toLowerCase()}()`);
    const values = cursor.sees(')') ? [] : cursor.list(() => either());
    cursor.expect(')');
    return asFloat(name === 'COALESCE' && values.some((value) => floats.has(value)), (group) =>
      run(
        scope,
        values.map((value) => value(group)),
      ),
    );
  };
  const primary = (): Value => {
    const token = cursor.take();
    if (token.kind === 'text') return constant(token.text);
    if (token.kind === 'number')
      return constant(
        token.text.includes('.') || !Number.isSafeInteger(Number(token.text)) ? token.text : Number(token.text),
      );
    if (token.text === '(') {
      const inner = either();
      cursor.expect(')');
      return inner;
    }
    if (token.text === '-') {
      const inner = deeper(primary);
      return asFloat(floats.has(inner), (group) => calculate(dialect, '-', 0, inner(group)));
    }
    const word = token.kind === 'word' ? token.text.toUpperCase() : '';
    if (word === 'SELECT' || word === 'CASE')
      throw new SqlError('not simulated', word === 'CASE' ? word : 'subqueries');
    if (word === 'NULL') return constant(null);
    if (word === 'TRUE' || word === 'FALSE') return constant(truth(word === 'TRUE'));
    if (word === 'CURRENT_TIMESTAMP' && !cursor.sees('(')) return constant(timestamp(scope.now));
    if (word === 'CURRENT_DATE') return constant(timestamp(scope.now).slice(0, 10));
    if (word === '@@VERSION') return constant(scope.version);
    const variable = word.startsWith('@@') ? scope.variables?.[word.slice(2).toLowerCase()] : undefined;
    if (variable !== undefined) return constant(/^\d+$/.test(variable) ? Number(variable) : variable);
    if (word !== '' && cursor.accepts('(')) return call(word);
    if (token.kind !== 'word' && token.kind !== 'quoted') throw cursor.problem(token);
    const column = scope.column(cursor.accepts('.') ? cursor.name() : token.text);
    const isFloat = FLOAT.test(scope.typeOf(column));
    const cell: Value = ([row]) => row?.[column] ?? null;
    if (dialect !== 'mysql' && scope.typeOf(column).startsWith('bool')) booleans.add(cell);
    if (/^(?:numeric|decimal)/.test(scope.typeOf(column))) decimals.add(cell);
    return asFloat(isFloat, cell);
  };
  const product = binary(
    () => readCasts(cursor, scope, () => deeper(primary)),
    ['*', '/', '%'],
    (...operation) => calculate(dialect, ...operation),
  );
  const terms = binary(product, ['+', '-'], (...operation) => calculate(dialect, ...operation));
  // In MySQL, `||` means OR.
  const total = binary(terms, dialect === 'mysql' ? [] : ['||'], (_, a, b) =>
    a === null || b === null ? null : limited(`${a}${b}`),
  );
  const test = (): Value => readTest(cursor, scope, total);
  const negation = (): Value => {
    if (!cursor.accepts('NOT')) return test();
    return negated(scope, deeper(negation));
  };
  const both = binary(negation, ['AND'], (_, a, b) => truth(logic(false, [a, b])));
  const either: () => Value = binary(both, ['OR', '||'], (_, a, b) => truth(logic(true, [a, b])));

  return () => {
    const from = cursor.token.at;
    aggregate = false;
    const value = kind === 'operand' ? total() : either();
    return { value, aggregate, text: cursor.text.slice(from, cursor.token.at).trim() };
  };
}

/** Reads an operand and its casts: `(0)::numeric`. A literal may have a type of the user. */
function readCasts(cursor: Cursor, { dialect }: Scope, operand: () => Value): Value {
  const isLiteral = cursor.token.kind === 'text';
  const value = operand();
  const types: string[] = [];
  while (dialect !== 'mysql' && cursor.accepts('::')) types.push(readType(cursor));
  if (types.length === 0) return value;
  const missing = types.find((type) => !isLiteral && (!isKnownType(type) || /^(?:date|time)\b/.test(type)));
  if (missing !== undefined) throw new SqlError('not simulated', `casts to ${missing}`);
  return asFloat(FLOAT.test(types.at(-1) ?? ''), (group) =>
    types.reduce((cell, type) => stored({ name: 'value', type, standard: true }, cell), value(group)),
  );
}

const negated =
  (scope: Scope, inner: Value): Value =>
  (group) => {
    const cell = inner(group);
    return truthOf(scope, cell === null ? null : !isTrue(cell));
  };

/** Reads an operand, and the comparison that may follow it. */
function readTest(cursor: Cursor, scope: Scope, operand: () => Value): Value {
  const left = operand();
  const against =
    (right: Value, holds: (a: string | number, b: string | number) => boolean): Value =>
    (group) => {
      const [a, b] = [left(group), right(group)];
      return truthOf(scope, a === null || b === null ? null : holds(a, b));
    };
  // A text beside a column of truth values or decimals gets that type.
  const typed = (cell: string | number) =>
    booleans.has(left) ? (booleanOf(String(cell)) ?? cell) : decimals.has(left) ? numberOf(scope.dialect, cell) : cell;
  const compared = (sign: string): Value =>
    against(operand(), (a, b) => COMPARISONS[sign]?.(compare(scope.dialect, a, typed(b))) === true);
  const joined =
    (decisive: boolean, tests: readonly Value[]): Value =>
    (group) =>
      truthOf(
        scope,
        logic(
          decisive,
          tests.map((test) => test(group)),
        ),
      );
  if (cursor.accepts('IS')) {
    const not = cursor.accepts('NOT');
    cursor.expect('NULL');
    return (group) => truthOf(scope, (left(group) === null) !== not);
  }
  const not = cursor.accepts('NOT');
  const signed = (test: Value): Value => (not ? negated(scope, test) : test);
  const ignoresCase = cursor.accepts(scope.dialect === 'mysql' ? 'LIKE' : 'ILIKE');
  if (ignoresCase || cursor.accepts('LIKE'))
    return signed(against(operand(), (a, b) => like(String(a), String(b), ignoresCase)));
  if (cursor.accepts('IN')) {
    cursor.expect('(');
    const tests = cursor.list(() => compared('='));
    cursor.expect(')');
    return signed(joined(true, tests));
  }
  if (cursor.accepts('BETWEEN')) {
    const low = compared('>=');
    cursor.expect('AND');
    return signed(joined(false, [low, compared('<=')]));
  }
  if (not) throw cursor.problem();
  const sign = Object.keys(COMPARISONS).find((word) => cursor.accepts(word));
  return sign === undefined ? left : compared(sign);
}
