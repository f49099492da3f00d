// Arithmetic, comparisons and LIKE. Each database has its own rules for them.
import { Glob } from '../../../lib/glob.ts';
import { LimitError } from '../../../lib/limits.ts';
import { compareStrings } from '../../../lib/order.ts';
import { SqlError } from './cursor.ts';

export type Cell = string | number | null;
export type Dialect = 'mysql' | 'postgres' | 'cockroach';
type Value = NonNullable<Cell>;

const MAX_DIGITS = 1_000;

/** Decimal numbers are texts, so that they keep their digits. */
export const isDecimal = (cell: Cell): boolean => typeof cell === 'string' && /^-?\d+\.\d+$/.test(cell);

/** Integers above 2^53 are texts for the same reason. */
export const isHuge = (cell: Cell): boolean =>
  typeof cell === 'string' && /^-?\d{16,1000}$/.test(cell) && !Number.isSafeInteger(Number(cell));

/** MySQL reads the start of a text as a number. The others refuse a text that is no number. */
export function numberOf(dialect: Dialect, value: Value): number {
  if (typeof value === 'number') return value;
  const start = /^\s*[-+]?\d+(?:\.\d*)?(?:e[-+]?\d+)?\s*/i.exec(value)?.[0];
  if (dialect !== 'mysql' && start !== value) throw new SqlError('wrong value', value, 'value integer');
  return Number(start ?? 0);
}

/** The truth value that a text means in PostgreSQL. */
export function booleanOf(text: string): 't' | 'f' | undefined {
  if (/^(?:t|true|y|yes|on|1)$/i.test(text)) return 't';
  return /^(?:f|false|n|no|off|0)$/i.test(text) ? 'f' : undefined;
}

const integerCell = (value: bigint): Value => (Number.isSafeInteger(Number(value)) ? Number(value) : String(value));

export function compare(dialect: Dialect, left: Value, right: Value): number {
  if (isHuge(left) && isHuge(right)) return Math.sign(Number(BigInt(left) - BigInt(right)));
  if (typeof left === 'number' || typeof right === 'number' || (isDecimal(left) && isDecimal(right)))
    return Math.sign(numberOf(dialect, left) - numberOf(dialect, right));
  if (dialect === 'cockroach') return compareStrings(left, right);
  // PostgreSQL's default locale puts `a` before `A`, and both before `b`.
  const folded = compareStrings(left.toLowerCase(), right.toLowerCase());
  return folded !== 0 || dialect === 'mysql' ? folded : compareStrings(right, left);
}

/** Orders cells. NULL comes last in PostgreSQL, and first in the others. */
export function order(dialect: Dialect, left: Cell, right: Cell): number {
  if (left !== null && right !== null) return compare(dialect, left, right);
  return (Number(right === null) - Number(left === null)) * (dialect === 'postgres' ? -1 : 1);
}

export function like(text: string, pattern: string, ignoresCase: boolean): boolean {
  const fold = (part: string): string => (ignoresCase ? part.toLowerCase() : part);
  const glob = fold(pattern).replace(/\\.|[%_*?[\\]/gs, (part) =>
    part === '%' ? '*' : part === '_' ? '?' : `\\${part.at(-1)}`,
  );
  return new Glob(glob).test(fold(text));
}

const scaleOf = (value: Value): number => String(value).split('.')[1]?.length ?? 0;
const tenTo = (zeros: number): bigint => BigInt(`1${'0'.repeat(zeros)}`);
const abs = (value: bigint): bigint => (value < 0n ? -value : value);

/** The number times 10 to the power of `scale`. */
function scaled(value: Value, scale: number): bigint {
  if (scale + String(value).length > MAX_DIGITS) throw new LimitError(`${MAX_DIGITS} digits in a number`);
  return BigInt(String(value).replace('.', '')) * tenTo(scale - scaleOf(value));
}

function cellOf(digits: bigint, scale: number): Value {
  if (scale === 0) return integerCell(digits);
  const text = String(abs(digits)).padStart(scale + 1, '0');
  return `${digits < 0n ? '-' : ''}${text.slice(0, -scale)}.${text.slice(-scale)}`;
}

/** The place and the value of the first digit that is not zero, in a base with `width` decimal digits. */
function leadingDigit(value: Value, width: number): readonly [place: number, digit: number] {
  const places = Math.ceil(scaleOf(value) / width);
  const text = String(abs(scaled(value, places * width)));
  const count = Math.ceil(text.length / width);
  return [count - 1 - places, Number(text.slice(0, text.length - (count - 1) * width))];
}

/** The decimals of a quotient. Models PostgreSQL's select_div_scale. CockroachDB shows 20 digits. */
function quotientScale(dialect: Dialect, a: Value, b: Value): number {
  if (dialect === 'mysql') return scaleOf(a) + 4;
  if (dialect === 'cockroach') return Math.max(1, 19 - Number((Number(a) / Number(b)).toExponential().split('e')[1]));
  const [[placeA, digitA], [placeB, digitB]] = [leadingDigit(a, 4), leadingDigit(b, 4)];
  return Math.max(16 - 4 * (placeA - placeB - Number(digitA <= digitB)), scaleOf(a), scaleOf(b));
}

function quotient(dialect: Dialect, a: Value, b: Value): Value {
  const [common, scale] = [Math.max(scaleOf(a), scaleOf(b)), quotientScale(dialect, a, b)];
  const longer = scaled(a, common + scale + 1) / scaled(b, common);
  return cellOf((longer + (longer < 0n ? -5n : 5n)) / 10n, scale);
}

const isExact = (value: Value): boolean => isDecimal(value) || isHuge(value) || Number.isSafeInteger(value);
const isInt64 = (value: bigint): boolean => BigInt.asIntN(64, value) === value;

/** `+ - * / %`. `type` says if an operand is of another type than its value shows. */
export function calculate(dialect: Dialect, sign: string, left: Cell, right: Cell, type?: 'float' | 'decimal'): Cell {
  if (left === null || right === null) return null;
  const [x, y] = [numberOf(dialect, left), numberOf(dialect, right)];
  const [a, b] = [isExact(left) ? left : x, isExact(right) ? right : y];
  if (y === 0 && (sign === '/' || sign === '%')) {
    if (dialect === 'mysql') return null;
    throw new SqlError('division by zero');
  }
  // A NUMERIC column without a scale counts as float, but must not lose the digits of a large integer.
  if ((type === 'float' && !isHuge(a) && !isHuge(b)) || !isExact(a) || !isExact(b))
    return { '+': x + y, '-': x - y, '*': x * y, '/': x / y }[sign] ?? x % y;
  const scale = Math.max(scaleOf(a), scaleOf(b));
  if (sign === '*' && scale > 0) return cellOf(scaled(a, scaleOf(a)) * scaled(b, scaleOf(b)), scaleOf(a) + scaleOf(b));
  if (sign === '/' && (dialect !== 'postgres' || scale > 0 || type !== undefined)) return quotient(dialect, a, b);
  const [m, n] = [scaled(a, scale), scaled(b, scale)];
  const result = { '+': m + n, '-': m - n, '*': m * n }[sign] ?? (sign === '/' ? m / n : m % n);
  if (type === undefined && scale === 0 && isInt64(m) && isInt64(n) && !isInt64(result))
    throw new SqlError('out of range', `(${m} ${sign} ${n})`);
  return cellOf(result, scale);
}
