// Statements that create and drop databases, tables and indexes.
import { readOwner } from './accounts.ts';
import { acceptsTableOption, alterTable } from './alter-table.ts';
import { acceptsOption, readColumn } from './columns.ts';
import { addConstraints, dropConstraint, readConstraint, readKeyColumns, seesConstraint } from './constraints.ts';
import { refused, SqlError } from './cursor.ts';
import { referencesTo } from './integrity.ts';
import type { Statement, Statements } from './statement.ts';
import type { Result, Tables } from './store.ts';
import { emptyTable, isSame, type Constraint, type Table } from './table.ts';
import { cannotDrop, cannotTruncate } from './violations.ts';

/** Skips options without a model. Other words are mistakes, such as a missing semicolon. */
function ignoreOptions(statement: Statement): void {
  const { cursor } = statement;
  const known =
    /^(?:\w+\s*=|(?:\w+_\w+|CONNECTION|DEFAULT|ENCRYPTION|LOCALE|LOCALITY|PARTITION|PRIMARY|STRATEGY|TABLESPACE|USING|WITH|WITHOUT)\b)/i;
  if (!known.test(cursor.text.slice(cursor.token.at))) throw cursor.notSimulated();
  statement.ignore(cursor.rest());
}

function createDatabase(statement: Statement): Result {
  const { cursor, store } = statement;
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const name = cursor.name();
  const tables: Tables = new Map();
  cursor.accepts('WITH');
  while (cursor.token.kind !== 'end')
    if (cursor.oneOf('OWNER =', 'OWNER')) readOwner(statement);
    else if (cursor.oneOf('TEMPLATE =', 'TEMPLATE')) {
      statement.session = { ...statement.session, database: cursor.take().text };
      for (const table of statement.tables.values())
        tables.set(table.name, { ...table, counter: { ...table.counter } });
    } else if (!acceptsOption(statement)) ignoreOptions(statement);
  if (!store.databases.has(name)) store.databases.set(name, tables);
  else if (!optional) throw new SqlError('database exists', name);
  return { tag: 'CREATE DATABASE', changed: 1 };
}

function dropDatabase({ cursor, store }: Statement): Result {
  const optional = cursor.accepts('IF', 'EXISTS');
  const name = cursor.name();
  cursor.oneOf('WITH ( FORCE )', '( FORCE )', 'CASCADE', 'RESTRICT');
  cursor.finish();
  if (!store.databases.delete(name) && !optional) throw new SqlError('no database', name);
  return { tag: 'DROP DATABASE', changed: 0 };
}

function createSchema(statement: Statement): Result {
  const { cursor, store } = statement;
  if (!store.standard) return createDatabase(statement);
  cursor.accepts('IF', 'NOT', 'EXISTS');
  cursor.accepts('AUTHORIZATION');
  store.declared = [...(store.declared ?? []), `SCHEMA ${statement.tableName()}`];
  if (cursor.accepts('AUTHORIZATION')) readOwner(statement);
  statement.ignore(cursor.rest());
  statement.warnings.push('Kubarium does not keep schemas apart. All tables of a database need different names');
  return { tag: 'CREATE SCHEMA', changed: 0 };
}

function dropSchema(statement: Statement): Result {
  const { cursor, store } = statement;
  if (!store.standard) return dropDatabase(statement);
  cursor.accepts('IF', 'EXISTS');
  const names = cursor.list(() => cursor.name());
  const tables = [...statement.tables.values()].filter(({ schema = 'public' }) =>
    names.some((name) => isSame(name, schema)),
  );
  if (tables.length > 0 && !cursor.sees('CASCADE'))
    throw refused(`cannot drop schema ${names.join(', ')} because other objects depend on it`);
  dropTables(statement, tables);
  return { tag: 'DROP SCHEMA', changed: 0 };
}

function createTable(statement: Statement): Result {
  const { cursor } = statement;
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const table: Table = { ...emptyTable(statement.tableName()), schema: statement.schema };
  if (table.schema !== undefined && !statement.knows('SCHEMA', table.schema))
    throw refused(`schema "${table.schema}" does not exist`);
  if (!cursor.sees('(')) throw cursor.notSimulated();
  const lists = cursor.group((): readonly Constraint[] => {
    if (seesConstraint(statement)) return readConstraint(statement);
    const isCopy = cursor.accepts('LIKE');
    const [columns, constraints] = isCopy
      ? [statement.tableOf(statement.tableName()).columns, []]
      : readColumn(statement);
    if (isCopy) statement.ignore(cursor.until());
    table.columns = table.columns.concat(columns);
    return constraints;
  });
  // This engine has no foreign keys.
  const isPlain = /ENGINE\W+MyISAM/i.test(cursor.text.slice(cursor.token.at));
  while (cursor.token.kind !== 'end')
    if (cursor.accepts('INHERITS')) {
      const inherited = cursor.group(() => statement.tableOf(statement.tableName()).columns).flat();
      table.columns = [...new Map([...inherited, ...table.columns].map((column) => [column.name, column])).values()];
      statement.warnings.push('Kubarium does not simulate INHERITS. It copies only the columns');
    } else if (!cursor.accepts(',') && !acceptsTableOption(statement, table)) ignoreOptions(statement);
  const old = statement.tables.get(table.name);
  if (old === undefined) {
    statement.tables.set(table.name, table);
    addConstraints(
      statement,
      table,
      lists.flat().filter(({ kind }) => !isPlain || kind !== 'FOREIGN KEY'),
    );
  } else if (!optional)
    throw old.schema === table.schema
      ? new SqlError('table exists', table.name)
      : new SqlError('not simulated', 'tables with the same name in two schemas');
  return { tag: 'CREATE TABLE', changed: 0 };
}

function dropTables(statement: Statement, tables: readonly Table[]): void {
  const { cursor, store, session } = statement;
  const cascades = cursor.oneOf('CASCADE', 'RESTRICT') === 'CASCADE' && store.standard;
  cursor.finish();
  for (const all of store.databases.values())
    for (const table of tables) if (all.get(table.name) === table) all.delete(table.name);
  for (const [child, key] of tables.flatMap((table) => referencesTo(statement, table)))
    if (cascades) dropConstraint(child, key.name);
    else if (session.unchecked !== true) throw cannotDrop(statement, child, key);
}

function truncate(statement: Statement): Result {
  const { cursor, store, session } = statement;
  cursor.accepts('TABLE');
  cursor.accepts('ONLY');
  const tables = new Set(cursor.list(() => statement.tableOf(statement.tableName())));
  const restarts = !store.standard || cursor.oneOf('RESTART IDENTITY', 'CONTINUE IDENTITY') === 'RESTART IDENTITY';
  const cascades = cursor.oneOf('CASCADE', 'RESTRICT') === 'CASCADE';
  cursor.finish();
  for (const table of tables) {
    for (const [child, key] of referencesTo(statement, table))
      if (cascades) tables.add(child);
      else if (!tables.has(child) && session.unchecked !== true) throw cannotTruncate(statement, child, key);
    table.rows = [];
    if (restarts) table.counter = { next: 1 };
  }
  return { tag: 'TRUNCATE TABLE', changed: 0 };
}

function createIndex(statement: Statement, unique = false): Result {
  const { cursor } = statement;
  cursor.accepts('CONCURRENTLY');
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const name = cursor.sees('ON') ? '' : cursor.name();
  if (cursor.accepts('USING')) cursor.name();
  cursor.expect('ON');
  cursor.accepts('ONLY');
  const target = statement.tableName();
  if (statement.find(target) === undefined && statement.knows('VIEW', target)) return { tag: 'CREATE INDEX' };
  const table = statement.tableOf(target);
  const columns = readKeyColumns(cursor);
  const holds = unique && columns.length > 0 && !/\b(?:WHERE|NULLS\s+NOT)\b/i.test(cursor.rest());
  if (unique && !holds) statement.unenforced('a unique index with an expression or a condition');
  if (!table.constraints.some((one) => one.name === name && one.kind !== 'FOREIGN KEY' && one.kind !== 'CHECK'))
    addConstraints(statement, table, [{ kind: holds ? 'UNIQUE' : 'INDEX', name, columns }]);
  else if (!optional) throw new SqlError('table exists', name);
  return { tag: 'CREATE INDEX', changed: 0 };
}

function dropIndex(statement: Statement): Result {
  const { cursor } = statement;
  cursor.accepts('CONCURRENTLY');
  const optional = cursor.accepts('IF', 'EXISTS');
  // CockroachDB writes `table@index`.
  const names = cursor.list(() => {
    const first = statement.tableName();
    return cursor.accepts('@') ? cursor.name() : first;
  });
  const tables = cursor.accepts('ON') ? [statement.tableOf(statement.tableName())] : [...statement.tables.values()];
  for (const name of names)
    if (!tables.some((table) => dropConstraint(table, name, ['INDEX', 'UNIQUE', 'PRIMARY KEY'])) && !optional)
      statement.warnings.push(`Kubarium cannot find the index "${name}"`);
  return { tag: 'DROP INDEX', changed: 0 };
}

export const DEFINITIONS: Statements = {
  'CREATE DATABASE': createDatabase,
  'DROP DATABASE': dropDatabase,
  'CREATE SCHEMA': createSchema,
  'DROP SCHEMA': dropSchema,
  'CREATE TABLE': createTable,
  'CREATE UNLOGGED TABLE': createTable,
  'ALTER TABLE': alterTable,
  'DROP TABLE': (statement) => {
    const optional = statement.cursor.accepts('IF', 'EXISTS');
    const read = (name: string): Table | undefined => (optional ? statement.find(name) : statement.tableOf(name));
    dropTables(
      statement,
      statement.cursor.list(() => read(statement.tableName())).filter((table) => table !== undefined),
    );
    return { tag: 'DROP TABLE', changed: 0 };
  },
  TRUNCATE: truncate,
  'CREATE INDEX': createIndex,
  'CREATE FULLTEXT INDEX': createIndex,
  'CREATE UNIQUE INDEX': (statement) => createIndex(statement, true),
  'DROP INDEX': dropIndex,
};
