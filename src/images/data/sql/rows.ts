// INSERT, UPDATE and DELETE.
import { uuidText } from '../../../lib/uuid.ts';
import { hash32 } from '../../../sim/random.ts';
import { spelled } from './constraints.ts';
import { SqlError } from './cursor.ts';
import { expressionReader, timestamp, type Cell, type Row } from './expression.ts';
import { change, verify, withoutConflicts } from './integrity.ts';
import { readCondition, select } from './select.ts';
import type { Statement, Statements } from './statement.ts';
import type { Result } from './store.ts';
import type { Column, Table } from './table.ts';
import { stored } from './types.ts';

/** The default of a column in the row with this number. A UUID must be the same when the journal repeats its statement. */
export function defaultOf({ session }: Statement, table: Table, column: Column, number: number): Cell {
  const { counts, computed, initial, name, type } = column;
  if (counts) return number;
  if (computed === undefined) return stored(column, initial);
  if (computed !== 'gen_random_uuid()')
    return timestamp(session.now).slice(0, computed === 'CURRENT_DATE' || type === 'date' ? 10 : undefined);
  const parts = [0, 1, 2, 3].map((part) => hash32(part, `${session.now} ${table.name} ${name}`, number));
  return uuidText(parts.map((part) => part.toString(16).padStart(8, '0')).join(''));
}

/** Reads `(a, b) VALUES (1, 2), …`. Each row has its values by the position of their column. */
function readValues(statement: Statement, table: Table): readonly ReadonlyMap<number, Cell | undefined>[] {
  const { cursor, store } = statement;
  const scope = statement.scope(table);
  const named = cursor.sees('(');
  const targets = named ? cursor.group(() => scope.column(cursor.name())) : table.columns.map((_, i) => i);
  cursor.accepts('OVERRIDING', 'SYSTEM', 'VALUE');
  if (cursor.accepts('DEFAULT', 'VALUES')) return [new Map()];
  if (cursor.oneOf('VALUES', 'VALUE') === undefined) throw cursor.notSimulated();
  const read = expressionReader(cursor, statement.scope());
  return cursor.list(() => {
    const values = cursor.group(() => (cursor.accepts('DEFAULT') ? undefined : read().value([])));
    if (named || !store.standard ? values.length !== targets.length : values.length > targets.length)
      throw new SqlError('column count');
    return new Map(targets.map((target, i) => [target, values[i]]));
  });
}

function insertRows(statement: Statement, ignores = false): Result {
  const { cursor, session, store } = statement;
  const table = statement.tableOf(statement.tableName());
  const { firstNumber = table.counter.next } = session;
  const counted = table.columns.findIndex(({ counts }) => counts);
  let next = firstNumber;
  let rows: readonly Row[] = readValues(statement, table).map((values) => {
    const row = table.columns.map((column, i) => {
      const given = values.get(i);
      return given === undefined || (given === null && column.counts)
        ? defaultOf(statement, table, column, next)
        : stored(column, given);
    });
    next = Math.max(next, Number(row[counted] ?? next) + 1);
    return row;
  });
  if (ignores) rows = withoutConflicts(table, rows, []);
  if (store.standard && cursor.accepts('ON', 'CONFLICT')) {
    rows = withoutConflicts(
      table,
      rows,
      cursor.sees('(')
        ? spelled(
            table,
            cursor.group(() => cursor.name()),
          )
        : [],
    );
    if (!cursor.accepts('DO', 'NOTHING')) throw cursor.notSimulated();
  }
  const answer = cursor.accepts('RETURNING') ? select(cursor, { ...table, rows }, statement.scope(table)) : {};
  cursor.end();
  table.rows = [...table.rows, ...rows];
  verify(statement, table, rows);
  table.counter.next = Math.max(table.counter.next, next);
  return { tag: `INSERT 0 ${rows.length}`, changed: rows.length, firstNumber, ...answer };
}

function updateRows(statement: Statement): Result {
  const { cursor } = statement;
  const table = statement.tableOf(statement.tableName());
  const scope = statement.scope(table);
  cursor.expect('SET');
  const read = expressionReader(cursor, scope);
  const changes = new Map(
    cursor.list(() => {
      const column = scope.column(cursor.name());
      cursor.expect('=');
      return [column, read()] as const;
    }),
  );
  return changeRows(statement, table, 'UPDATE', (row) =>
    table.columns.map((column, i) => {
      const to = changes.get(i);
      return to === undefined ? (row[i] ?? null) : stored(column, to.value([row]));
    }),
  );
}

function changeRows(statement: Statement, table: Table, verb: string, next?: (row: Row) => Row): Result {
  const matches = readCondition(statement.cursor, statement.scope(table));
  statement.cursor.end();
  const changes = new Map(table.rows.filter(matches).map((row) => [row, next?.(row)]));
  change(statement, table, changes);
  return { tag: `${verb} ${changes.size}`, changed: changes.size };
}

export const ROW_STATEMENTS: Statements = {
  'INSERT INTO': insertRows,
  'INSERT IGNORE INTO': (statement) => insertRows(statement, true),
  UPDATE: updateRows,
  'DELETE FROM': (statement) => changeRows(statement, statement.tableOf(statement.tableName()), 'DELETE'),
};
