import type { Cursor } from './cursor.ts';
import { expressionReader, isTrue, type Cell, type Expression, type Row, type Scope } from './expression.ts';
import { order } from './operators.ts';
import type { Table } from './table.ts';

interface Item extends Expression {
  readonly name: string;
}

/** PostgreSQL names a column after its function, and other expressions not at all. */
function shortName(text: string): string {
  const name = /^(?:\w+\.)?"?([A-Za-z_]\w*)"?(?=\s*\(|$)/.exec(text)?.[1];
  return name === undefined ? '?column?' : name.toLowerCase();
}

/** Reads and answers `SELECT …` of one table or none. */
export function select(
  cursor: Cursor,
  table: Table | undefined,
  scope: Scope,
): { readonly columns: readonly string[]; readonly rows: readonly Row[] } {
  const read = expressionReader(cursor, scope);
  const distinct = cursor.accepts('DISTINCT');
  const items = cursor
    .list((): readonly Item[] => {
      if (cursor.accepts('*')) {
        if (table === undefined) throw cursor.problem();
        return table.columns.map(({ name }, i) => ({
          name,
          text: name,
          aggregate: false,
          value: ([row]) => row?.[i] ?? null,
        }));
      }
      const item = read();
      const named =
        cursor.accepts('AS') || (cursor.token.kind === 'word' && !CLAUSES.has(cursor.token.text.toUpperCase()));
      return [
        { ...item, name: named ? cursor.take().text : scope.standard === true ? shortName(item.text) : item.text },
      ];
    })
    .flat();
  if (cursor.accepts('FROM')) {
    cursor.name();
    if (cursor.accepts('.')) cursor.name();
  }
  const where = readCondition(cursor, scope);
  const keys = cursor.accepts('GROUP', 'BY') ? cursor.list(() => byName(cursor, items) ?? read()) : undefined;
  const sorting = cursor.accepts('ORDER', 'BY')
    ? cursor.list(() => {
        const key = byName(cursor, items) ?? read();
        const down = cursor.accepts('DESC');
        if (!down) cursor.accepts('ASC');
        return { key, sign: down ? -1 : 1 };
      })
    : [];
  const [skip, limit] = readLimit(cursor);
  cursor.end();

  const rows = (table?.rows ?? [[]]).filter(where);
  const whole = keys === undefined && items.some((item) => item.aggregate);
  const groups = whole ? [rows] : keys === undefined ? rows.map((row) => [row]) : group(rows, keys);
  const sorted = groups.toSorted((a, b) => {
    for (const { key, sign } of sorting) {
      const result = order(scope.dialect, key.value(a), key.value(b)) * sign;
      if (result !== 0) return result;
    }
    return 0;
  });
  const answers = sorted.map((members) => items.map((item) => item.value(members)));
  const kept = distinct ? [...new Map(answers.map((row) => [JSON.stringify(row), row])).values()] : answers;
  return { columns: items.map((item) => item.name), rows: kept.slice(skip, skip + limit) };
}

const CLAUSES = new Set(['FROM', 'WHERE', 'GROUP', 'ORDER', 'LIMIT', 'OFFSET']);

/** The item that ORDER BY and GROUP BY name by its alias or position. */
function byName(cursor: Cursor, items: readonly Item[]): Item | undefined {
  const { kind, text } = cursor.token;
  const item = kind === 'number' ? items[Number(text) - 1] : items.find(({ name }) => name === text);
  if (item !== undefined) cursor.take();
  return item;
}

function group(rows: readonly Row[], keys: readonly Expression[]): readonly (readonly Row[])[] {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const key = JSON.stringify(keys.map((one): Cell => one.value([row])));
    const members = groups.get(key);
    if (members === undefined) groups.set(key, [row]);
    else members.push(row);
  }
  return [...groups.values()];
}

/** `LIMIT count OFFSET skip`, or MySQL's `LIMIT skip, count`. */
function readLimit(cursor: Cursor): readonly [skip: number, limit: number] {
  if (!cursor.accepts('LIMIT')) return [0, Infinity];
  const count = (): number => {
    if (cursor.token.kind !== 'number') throw cursor.problem();
    return Number(cursor.take().text);
  };
  const first = count();
  if (cursor.accepts(',')) return [first, count()];
  return [cursor.accepts('OFFSET') ? count() : 0, first];
}

export function readCondition(cursor: Cursor, scope: Scope): (row: Row) => boolean {
  if (!cursor.accepts('WHERE')) return () => true;
  const wanted = expressionReader(cursor, scope)();
  return (row) => isTrue(wanted.value([row]));
}
