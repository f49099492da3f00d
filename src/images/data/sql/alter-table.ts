import { acceptsIdentity, acceptsOption, readColumn, readDefault } from './columns.ts';
import { addConstraints, dropConstraint, expressionOf, readConstraint, seesConstraint } from './constraints.ts';
import { refused, SqlError } from './cursor.ts';
import type { Cell, Row } from './expression.ts';
import { referencesTo, verify } from './integrity.ts';
import { defaultOf } from './rows.ts';
import type { Statement } from './statement.ts';
import type { Result } from './store.ts';
import { columnOf, isSame, type Column, type ForeignKey, type Table } from './table.ts';
import { readType, stored } from './types.ts';
import { readOwner } from './accounts.ts';

/** The first words of real actions without a model. */
const IGNORED =
  /^(?:(?:ALGORITHM|ATTACH|CLUSTER|COALESCE|CONFIGURE|CONVERT|DETACH|DISABLE|ENABLE|FORCE|INHERIT|LOCK|NO|ORDER|PARTITION|REMOVE|REORGANIZE|REPLICA|RESET|SCATTER|SET|SPLIT|TABLESPACE|VALIDATE)\b|\w+\s*=|(?:ADD|DROP)\s+PARTITION\b|ALTER\s+(?:CONSTRAINT|INDEX|CHECK|PRIMARY)\b)/i;

export function alterTable(statement: Statement): Result {
  const { cursor } = statement;
  const optional = cursor.accepts('IF', 'EXISTS');
  cursor.accepts('ONLY');
  const name = statement.tableName();
  // Dumps also name views and sequences here.
  const isOther = statement.knows('VIEW', name) || statement.knows('SEQUENCE', name) || name.endsWith('_seq');
  if ((optional || isOther) && statement.find(name) === undefined) return { tag: 'ALTER TABLE' };
  const table = statement.tableOf(name);
  cursor.list(() => act(statement, table));
  cursor.end();
  verify(
    statement,
    table,
    table.rows,
    table.constraints.filter(({ kind }) => kind !== 'FOREIGN KEY'),
  );
  return { tag: 'ALTER TABLE', changed: 0 };
}

function act(statement: Statement, table: Table): void {
  const { cursor } = statement;
  if (cursor.oneOf('DISABLE KEYS', 'ENABLE KEYS') !== undefined) return;
  if (acceptsTableOption(statement, table)) while (acceptsTableOption(statement, table));
  else if (cursor.accepts('DISABLE', 'TRIGGER', 'ALL')) {
    for (const { kind, name } of table.constraints)
      if (kind === 'FOREIGN KEY') statement.unenforced(`${name} any longer`);
    table.constraints = table.constraints.filter(({ kind }) => kind !== 'FOREIGN KEY');
  } else if (IGNORED.test(cursor.text.slice(cursor.token.at))) statement.ignore(cursor.until());
  else if (cursor.accepts('OWNER', 'TO')) readOwner(statement);
  else if (cursor.oneOf('ADD COLUMN', 'ADD')) {
    if (cursor.sees('(')) cursor.group(() => add(statement, table));
    else add(statement, table);
  } else if (cursor.accepts('DROP')) drop(statement, table);
  else if (cursor.accepts('RENAME')) rename(statement, table);
  else if (cursor.oneOf('ALTER COLUMN', 'ALTER')) {
    const name = cursor.name();
    replace(statement, table, name, readChange(statement, table, name));
  } else if (cursor.oneOf('MODIFY COLUMN', 'MODIFY')) redefine(statement, table, cursor.token.text);
  else if (cursor.oneOf('CHANGE COLUMN', 'CHANGE')) redefine(statement, table, cursor.name());
  else throw cursor.problem();
}

export function acceptsTableOption(statement: Statement, table: Table): boolean {
  const { cursor } = statement;
  if (cursor.oneOf('AUTO_INCREMENT =', 'AUTO_INCREMENT') === undefined) return acceptsOption(statement);
  countFrom(table, Number(cursor.take().text) || 1);
  return true;
}

/** The counter never gives a number that a row has. */
export function countFrom(table: Table, least: number): void {
  const at = table.columns.findIndex(({ counts }) => counts);
  table.counter = { next: table.rows.reduce((next, row) => Math.max(next, Number(row[at] ?? 0) + 1), least) };
}

const has = (table: Table, name: string): boolean => table.columns.some((column) => isSame(column.name, name));

function requireNew({ store }: Statement, table: Table, name: string): void {
  if (has(table, name))
    throw refused(
      store.standard
        ? `column "${name}" of relation "${table.name}" already exists`
        : `Duplicate column name '${name}'`,
      '1060 (42S21)',
    );
}

function add(statement: Statement, table: Table): void {
  const { cursor, store } = statement;
  if (seesConstraint(statement)) return addConstraints(statement, table, readConstraint(statement));
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const [column, constraints] = readColumn(statement);
  if (optional && has(table, column.name)) return void cursor.until();
  requireNew(statement, table, column.name);
  // MySQL fills a required column with its type's empty value.
  const empty: Cell =
    store.standard || !column.required
      ? null
      : /int|dec|num|float|double|bool/.test(column.type)
        ? stored(column, 0)
        : '';
  table.columns = [...table.columns, column];
  table.rows = table.rows.map((row, i): Row => [...row, defaultOf(statement, table, column, i + 1) ?? empty]);
  if (column.counts) countFrom(table, 1);
  place(statement, table, column.name);
  addConstraints(statement, table, constraints);
}

/** Obeys FIRST and AFTER. */
function place({ cursor }: Statement, table: Table, name: string): void {
  const from = columnOf(table, name);
  const gap = cursor.accepts('FIRST') ? 0 : cursor.accepts('AFTER') ? columnOf(table, cursor.name()) + 1 : from;
  const moved = <T>(list: readonly T[]): readonly T[] =>
    list.toSpliced(from, 1).toSpliced(gap > from ? gap - 1 : gap, 0, ...list.slice(from, from + 1));
  table.columns = moved(table.columns);
  table.rows = table.rows.map(moved);
}

function drop(statement: Statement, table: Table): void {
  const { cursor, store } = statement;
  const kind =
    cursor.oneOf(
      'COLUMN',
      'CONSTRAINT',
      ...(store.standard ? [] : ['PRIMARY KEY', 'FOREIGN KEY', 'CHECK', 'INDEX', 'KEY']),
    ) ?? 'COLUMN';
  const optional = cursor.accepts('IF', 'EXISTS');
  const name = kind === 'PRIMARY KEY' ? 'PRIMARY' : cursor.name();
  const cascades = cursor.oneOf('CASCADE', 'RESTRICT') === 'CASCADE';
  if (kind !== 'COLUMN') {
    // The name may belong to a constraint that Kubarium has ignored.
    if (!dropConstraint(table, name, kind === 'FOREIGN KEY' ? [kind] : undefined) && !optional)
      statement.warnings.push(`Kubarium cannot find the constraint "${name}" of "${table.name}"`);
    return;
  }
  if (optional && !has(table, name)) return;
  const at = columnOf(table, name);
  for (const [child, key] of referencesTo(statement, table)) {
    if (!key.targets.some((target) => isSame(target, name))) continue;
    if (!cascades)
      throw refused(`cannot drop column ${name} of table ${table.name} because other objects depend on it`);
    dropConstraint(child, key.name);
  }
  table.columns = table.columns.toSpliced(at, 1);
  table.rows = table.rows.map((row) => row.toSpliced(at, 1));
  table.constraints = table.constraints.filter(({ columns }) => !columns.some((column) => isSame(column, name)));
}

function rename(statement: Statement, table: Table): void {
  const { cursor } = statement;
  const kind = cursor.oneOf('TO', 'AS', 'COLUMN', 'CONSTRAINT', 'INDEX', 'KEY') ?? 'COLUMN';
  const { tables } = statement;
  const first = statement.tableName();
  if (cursor.accepts('TO')) {
    const name = cursor.name();
    if (kind === 'COLUMN') replace(statement, table, first, { name });
    else table.constraints = table.constraints.map((one) => (isSame(one.name, first) ? { ...one, name } : one));
    return;
  }
  if (statement.tables.has(first)) throw new SqlError('table exists', first);
  redirect(statement, table, (key) => ({ ...key, parent: first }));
  tables.delete(table.name);
  table.name = first;
  statement.tables.set(first, table);
}

function redirect(statement: Statement, table: Table, changed: (key: ForeignKey) => ForeignKey): void {
  for (const [child, key] of referencesTo(statement, table))
    child.constraints = child.constraints.map((one) => (one === key ? changed(key) : one));
}

/** The clause after `ALTER COLUMN name`. */
function readChange(statement: Statement, table: Table, name: string): Partial<Column> {
  const { cursor } = statement;
  if (cursor.accepts('SET', 'DEFAULT')) return readDefault(statement);
  if (cursor.accepts('DROP', 'DEFAULT')) return { initial: null, computed: undefined };
  if (cursor.accepts('SET', 'NOT', 'NULL')) return { required: true };
  if (cursor.accepts('DROP', 'NOT', 'NULL')) return { required: false };
  if (cursor.accepts('ADD') && acceptsIdentity(statement)) return { counts: true };
  const change = cursor.oneOf('TYPE', 'SET DATA TYPE') ? { type: readType(cursor) } : {};
  statement.ignore(cursor.until('USING'));
  if (!cursor.accepts('USING')) return change;
  const text = cursor.until();
  const expression = expressionOf(text, statement.scope(table));
  if (expression !== undefined)
    table.rows = table.rows.map((row) => row.with(columnOf(table, name), expression.value([row])));
  else if (table.rows.length > 0) {
    statement.ignore(`a new type with USING ${text}`);
    return {};
  }
  return change;
}

function redefine(statement: Statement, table: Table, name: string): void {
  const [column, constraints] = readColumn(statement);
  replace(statement, table, name, { computed: undefined, ...column });
  place(statement, table, column.name);
  addConstraints(statement, table, constraints);
}

function replace(statement: Statement, table: Table, old: string, change: Partial<Column>): void {
  const [at, name] = [columnOf(table, old), change.name];
  if (name !== undefined && !isSame(name, old)) requireNew(statement, table, name);
  table.columns = table.columns.map((column, i) => (i === at ? { ...column, ...change } : column));
  table.rows = table.rows.map((row) =>
    table.columns.map((column, i) => (i === at ? stored(column, row[i] ?? null) : (row[i] ?? null))),
  );
  if (change.counts === true) countFrom(table, 1);
  if (name === undefined) return;
  const renamed = (word: string): string => (isSame(word, old) ? name : word);
  redirect(statement, table, (key) => ({ ...key, targets: key.targets.map(renamed) }));
  table.constraints = table.constraints.map((one) => ({
    ...one,
    columns: one.columns.map(renamed),
    ...(one.kind === 'CHECK' ? { text: one.text.replace(/'[^']*'|[\p{L}\d_]+\(?/gu, renamed) } : {}),
  }));
}
