// The types of columns, and the values that they accept.
import { SqlError, type Cursor } from './cursor.ts';
import { booleanOf, isHuge, type Cell } from './operators.ts';

export interface Typed {
  readonly name: string;
  readonly type: string;
  /** The column belongs to PostgreSQL or CockroachDB. */
  readonly standard?: boolean;
}

const INTEGER = /^(?:(?:tiny|small|medium|big)?int|integer|int[248]|(?:small|big)?serial)\b/;
const FRACTION = /^(?:decimal|numeric|float[48]?|double|real)\b/;
const TEXT = /^(?:varchar|char|character|string)\b/;
const DATE = /^(?:date|datetime|timestamp|timestamptz)\b/;
const OTHER = /^(?:(?:tiny|medium|long)?(?:text|blob)|bool|boolean|bytea|bytes|jsonb?|time|uuid)\b/;

const BITS: Readonly<Record<string, number>> = { tiny: 8, small: 16, int2: 16, medium: 24, big: 64, int8: 64 };

function fits(type: string, value: number, standard: boolean): boolean {
  const size = /^(?:tiny|small|medium|big|int[28])/.exec(type)?.[0] ?? '';
  // INT has 64 bits in CockroachDB, which shares PostgreSQL's dialect.
  const half = Number(1n << BigInt((BITS[size] ?? (standard ? 64 : 32)) - 1));
  return type.includes('unsigned') ? value >= 0 && value < 2 * half : value >= -half && value < half;
}

/** The value as its column keeps it. Throws if the column's type does not accept it. */
export function stored({ name, type, standard = false }: Typed, cell: Cell): Cell {
  if (cell === null || isArray(type)) return cell;
  const text = String(cell);
  const wrong = (): SqlError => new SqlError('wrong value', text, `${name} ${type}`);
  if (INTEGER.test(type) || FRACTION.test(type)) {
    if (standard && FRACTION.test(type) && /^(?:NaN|-?Infinity)$/.test(text)) return text;
    if (isHuge(text) && /^(?:decimal|numeric)(?!.*, *[1-9])/.test(type)) return text;
    if (isHuge(text) && fits(type, Number(text.slice(0, -4)) * 10_000, standard)) return text;
    if (!/^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?\s*$/i.test(text)) throw wrong();
    const digits = /^(?:decimal|numeric)\s*\(\s*\d+\s*,\s*(\d\d?)\s*\)/.exec(type)?.[1];
    if (FRACTION.test(type)) return digits === undefined ? Number(cell) : Number(cell).toFixed(Number(digits));
    if (!fits(type, Math.round(Number(cell)), standard)) throw wrong();
    return Math.round(Number(cell));
  }
  if (standard && type.startsWith('bool')) {
    const value = booleanOf(text);
    if (value === undefined) throw wrong();
    return value;
  }
  if (DATE.test(type) && !isDate(text)) throw wrong();
  if (TEXT.test(type) && [...text.trimEnd()].length > Number(/\((\d+)/.exec(type)?.[1] ?? Infinity))
    throw new SqlError('too long', name, type);
  return TEXT.test(type) || type.endsWith('text') ? text : cell;
}

const isArray = (type: string): boolean => type.endsWith('[]');

export const isKnownType = (type: string): boolean =>
  !isArray(type) && [INTEGER, FRACTION, TEXT, DATE, OTHER].some((kind) => kind.test(type));

export function readType(cursor: Cursor): string {
  const from = cursor.token.at;
  do cursor.name();
  while (cursor.accepts('.'));
  cursor.oneOf('VARYING', 'PRECISION');
  if (cursor.sees('(')) cursor.skip();
  cursor.oneOf('UNSIGNED', 'SIGNED');
  const type = cursor.since(from).replace(/'[^']*'|\w+/g, (part) => (part.startsWith("'") ? part : part.toLowerCase()));
  cursor.oneOf('WITH TIME ZONE', 'WITHOUT TIME ZONE');
  let suffix = cursor.accepts('ARRAY') ? '[]' : '';
  for (; cursor.accepts('['); cursor.expect(']')) {
    cursor.until(']');
    suffix = '[]';
  }
  return type + suffix;
}

/** Databases read dates in many forms. Only a text with the usual form gets an exact check. */
function isDate(text: string): boolean {
  const [, month, day] = /^\d{4}-(\d+)-(\d+)/.exec(text) ?? [];
  if (month === undefined) return /\d{6}|\d\D+\d|^(?:now|today|tomorrow|yesterday|epoch|-?infinity)$/i.test(text);
  return (
    text.startsWith('0000-00-00') ||
    (Number(month) >= 1 && Number(month) <= 12 && Number(day) >= 1 && Number(day) <= 31)
  );
}
