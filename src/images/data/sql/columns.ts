// The columns of CREATE TABLE and the values that they accept. A constraint either holds or is refused.
import { SqlError, type Cursor } from './cursor.ts';
import { expressionReader, type Cell, type Scope } from './expression.ts';
import { booleanOf } from './operators.ts';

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
export function stored({ name, type, standard = false }: Column, cell: Cell): Cell {
  if (cell === null) return null;
  const text = String(cell);
  const wrong = (): SqlError => new SqlError('wrong value', text, `${name} ${type}`);
  if (INTEGER.test(type) || FRACTION.test(type)) {
    if (!/^\s*[-+]?\d+(?:\.\d*)?(?:e[-+]?\d+)?\s*$/i.test(text)) throw wrong();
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
  if (DATE.test(type) && !/^\d{4}-(?:0?[1-9]|1[0-2])-(?:0?[1-9]|[12]\d|3[01])(?:$|[ T])/.test(text)) throw wrong();
  if (TEXT.test(type) && [...text].length > Number(/\((\d+)/.exec(type)?.[1] ?? Infinity))
    throw new SqlError('too long', name, type);
  return TEXT.test(type) || type.endsWith('text') ? text : cell;
}

function readType(cursor: Cursor): string {
  const from = cursor.token.at;
  cursor.name();
  if (!cursor.accepts('VARYING')) cursor.accepts('PRECISION');
  if (cursor.sees('(')) cursor.skip();
  cursor.accepts('UNSIGNED');
  const type = cursor.text.slice(from, cursor.token.at).trim().toLowerCase();
  if (![INTEGER, FRACTION, TEXT, DATE, OTHER].some((kind) => kind.test(type)))
    throw new SqlError('not simulated', `the type ${type}`);
  if (!cursor.accepts('WITH', 'TIME', 'ZONE')) cursor.accepts('WITHOUT', 'TIME', 'ZONE');
  return type;
}

/** Options that change no answer here: the usual character sets, comments and engines. */
export function acceptsOption(cursor: Cursor): boolean {
  const names = ['CHARACTER SET', 'CHARSET', 'COLLATE', 'COMMENT', 'ENCODING', 'ENGINE'].flatMap((name) => [
    name.split(' '),
    ['DEFAULT', ...name.split(' ')],
  ]);
  const name = names.find((words) => cursor.accepts(...words))?.at(-1);
  if (name === undefined) return false;
  cursor.accepts('=');
  const { text } = cursor.take();
  if (name !== 'COMMENT' && !/^(?:utf-?8|latin1|innodb$|myisam$)/i.test(text))
    throw new SqlError('not simulated', `${name === 'SET' ? 'CHARACTER SET' : name} ${text}`);
  return true;
}

/** Accepts a function whose arguments do not matter. */
function acceptsDefault(cursor: Cursor, name: string): boolean {
  if (!cursor.accepts('DEFAULT', name)) return false;
  if (cursor.sees('(')) cursor.skip();
  return true;
}

function readColumn(cursor: Cursor, scope: Scope): Column {
  const name = cursor.name();
  const type = readType(cursor);
  const column = { name, type, counts: type.includes('serial'), key: false, unique: false, required: false };
  let initial: Column['initial'] = null;
  while (!cursor.sees(',') && !cursor.sees(')')) {
    if (cursor.accepts('PRIMARY', 'KEY')) column.key = true;
    else if (cursor.accepts('UNIQUE', 'KEY') || cursor.accepts('UNIQUE')) column.unique = true;
    else if (cursor.accepts('NOT', 'NULL')) column.required = true;
    else if (cursor.accepts('AUTO_INCREMENT') || acceptsDefault(cursor, 'NEXTVAL')) column.counts = true;
    else if (cursor.accepts('GENERATED', 'BY', 'DEFAULT', 'AS', 'IDENTITY')) column.counts = true;
    else if (acceptsDefault(cursor, 'CURRENT_TIMESTAMP') || acceptsDefault(cursor, 'NOW')) initial = 'now';
    else if (acceptsOption(cursor)) continue;
    else if (cursor.accepts('DEFAULT')) initial = expressionReader(cursor, scope, 'operand')().value([]);
    else if (!cursor.accepts('NULL')) throw cursor.notSimulated();
  }
  return { ...column, initial, standard: scope.standard === true };
}

/** `(a, b)`, possibly after the name of an index. */
export function readNames(cursor: Cursor): readonly string[] {
  if (!cursor.sees('(')) cursor.name();
  cursor.expect('(');
  const names = cursor.list(() => cursor.name());
  cursor.expect(')');
  return names;
}

/** Reads `(id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(20) NOT NULL DEFAULT 'x', …)`. */
export function readColumns(cursor: Cursor, scope: Scope): readonly Column[] {
  const marks: (readonly [kind: 'key' | 'unique' | 'index', name: string])[] = [];
  const mark = (kind: 'key' | 'unique' | 'index'): readonly Column[] => {
    if (!cursor.accepts('KEY')) cursor.accepts('INDEX');
    const names = readNames(cursor);
    if (kind !== 'index' && names.length > 1) throw new SqlError('not simulated', 'keys with several columns');
    marks.push(...names.map((name) => [kind, name.toLowerCase()] as const));
    return [];
  };
  if (!cursor.accepts('(')) throw cursor.notSimulated();
  const lists = cursor.list((): readonly Column[] => {
    if (cursor.accepts('CONSTRAINT')) cursor.name();
    if (cursor.accepts('PRIMARY')) return mark('key');
    if (cursor.accepts('UNIQUE')) return mark('unique');
    if (scope.standard !== true && (cursor.sees('KEY') || cursor.sees('INDEX'))) return mark('index');
    if (['CHECK', 'EXCLUDE', 'FOREIGN', 'FULLTEXT', 'LIKE'].some((word) => cursor.sees(word)))
      throw cursor.notSimulated();
    return [readColumn(cursor, scope)];
  });
  cursor.expect(')');
  const columns = lists.flat();
  const unknown = marks.find(([, name]) => !columns.some((column) => column.name.toLowerCase() === name));
  if (unknown !== undefined) throw new SqlError('no column', unknown[1]);
  return columns.map((column) => {
    const has = (kind: string): boolean => marks.some((one) => one[0] === kind && one[1] === column.name.toLowerCase());
    return { ...column, key: column.key || has('key'), unique: column.unique || has('unique') };
  });
}

export interface Column {
  readonly name: string;
  readonly type: string;
  /** Takes the next number if a row has no value. */
  readonly counts: boolean;
  readonly key: boolean;
  readonly unique: boolean;
  readonly required: boolean;
  readonly initial: Cell | 'now';
  /** The column belongs to PostgreSQL or CockroachDB. */
  readonly standard?: boolean;
}
