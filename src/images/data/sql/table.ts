import { stored, type Column } from './columns.ts';
import { SqlError } from './cursor.ts';
import { timestamp, type Cell, type Row } from './expression.ts';

export interface Table {
  readonly columns: readonly Column[];
  rows: readonly Row[];
  next: number;
  /** The names of its indexes. They change no answer. */
  indexes?: readonly string[];
}

/** Adds rows: values by the position of their column. Adds none if one of them breaks a constraint. */
export function insert(name: string, table: Table, added: readonly ReadonlyMap<number, Cell>[], now: number): void {
  const rows = [...table.rows];
  let { next } = table;
  for (const values of added) {
    const row = table.columns.map((column, i): Cell => {
      const { counts, initial } = column;
      const given = values.get(i);
      if (counts && (given === undefined || given === null)) return next;
      return stored(column, given === undefined ? (initial === 'now' ? timestamp(now) : initial) : given);
    });
    const counted = row[table.columns.findIndex((column) => column.counts)];
    next = Math.max(next, Number(counted ?? 0) + 1);
    check(name, table.columns, rows, row);
    rows.push(row);
  }
  table.rows = rows;
  table.next = next;
}

/** Replaces the rows that match, or none if one of them breaks a constraint. Returns their number. */
export function update(name: string, table: Table, matches: (row: Row) => boolean, change: (row: Row) => Row): number {
  const rows = [...table.rows];
  let changed = 0;
  for (const [i, row] of table.rows.entries()) {
    if (!matches(row)) continue;
    const next = change(row).map((cell, at) => {
      const column = table.columns[at];
      return column === undefined ? cell : stored(column, cell);
    });
    check(name, table.columns, rows.toSpliced(i, 1), next);
    rows[i] = next;
    changed++;
  }
  table.rows = rows;
  return changed;
}

function check(table: string, columns: readonly Column[], rows: readonly Row[], row: Row): void {
  for (const [i, { name, required, key, unique }] of columns.entries()) {
    if ((required || key) && row[i] === null) throw new SqlError('null value', name, table);
    if ((key || unique) && row[i] !== null && rows.some((other) => String(other[i]) === String(row[i])))
      throw new SqlError('duplicate key', String(row[i]), `${table}.${name}.${key ? 'primary' : 'unique'}`);
  }
}
