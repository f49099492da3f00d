import { alterUser, createUser, dropUser, grant } from './accounts.ts';
import { acceptsOption, readColumns, readNames } from './columns.ts';
import { Cursor, SqlError } from './cursor.ts';
import { expressionReader, type Cell, type Scope } from './expression.ts';
import { readCondition, select } from './select.ts';
import type { Tables, Store, Session, Result } from './store.ts';
import { systemTable } from './system-tables.ts';
import { insert, update, type Table } from './table.ts';

/** One statement during its execution. */
class Statement {
  readonly cursor: Cursor;
  readonly store: Store;
  session: Session;

  constructor(store: Store, session: Session, text: string) {
    this.cursor = new Cursor(text, store.standard);
    this.store = store;
    this.session = session;
  }

  get tables(): Tables {
    const { database } = this.session;
    if (database === '') throw new SqlError('no database selected');
    const found = this.store.databases.get(database);
    if (found === undefined) throw new SqlError('no database', database);
    return found;
  }

  /** Reads `table` or `database.table`. */
  tableName(): string {
    const name = this.cursor.name();
    if (!this.cursor.accepts('.')) return name;
    this.use(name);
    return this.cursor.name();
  }

  use(database: string | undefined): void {
    if (database === undefined || database === 'public') return;
    if (!this.store.namesDatabases) throw new SqlError('not simulated', `the schema ${database}`);
    this.session = { ...this.session, database };
  }

  tableOf(name: string): Table {
    const table = this.tables.get(name);
    if (table === undefined) throw new SqlError('no table', name, this.session.database);
    return table;
  }

  scope(table?: Table): Scope {
    return {
      standard: this.store.standard,
      dialect: !this.store.standard ? 'mysql' : this.store.namesDatabases ? 'cockroach' : 'postgres',
      ...this.session,
      typeOf: (column) => table?.columns[column]?.type ?? '',
      column(name) {
        const wanted = name.toLowerCase();
        const index = table?.columns.findIndex((column) => column.name.toLowerCase() === wanted) ?? -1;
        if (index < 0) throw new SqlError('no column', name);
        return index;
      },
    };
  }
}

function listed(cursor: Cursor, column: string, names: Iterable<string>): Result {
  cursor.finish();
  return { tag: 'SHOW', columns: [column], rows: [...names].sort().map((name) => [name]) };
}

function describe(statement: Statement): Result {
  const { columns } = statement.tableOf(statement.tableName());
  statement.cursor.finish();
  return {
    tag: 'SHOW',
    columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
    rows: columns.map(({ name, type, required, key, unique, initial, counts }) => [
      name,
      type,
      required || key ? 'NO' : 'YES',
      key ? 'PRI' : unique ? 'UNI' : '',
      initial === 'now' ? 'CURRENT_TIMESTAMP' : initial,
      counts ? 'auto_increment' : '',
    ]),
  };
}

function createTable(statement: Statement): Result {
  const { cursor } = statement;
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const name = statement.tableName();
  const columns = readColumns(cursor, statement.scope());
  let next = 1;
  while (cursor.token.kind !== 'end')
    if (cursor.accepts('AUTO_INCREMENT', '=')) next = Number(cursor.take().text) || 1;
    else if (!acceptsOption(cursor)) throw cursor.notSimulated();
  if (!statement.tables.has(name)) statement.tables.set(name, { columns, rows: [], next });
  else if (!optional) throw new SqlError('table exists', name);
  return { tag: 'CREATE TABLE', changed: 0 };
}

/** An index without a constraint only makes queries faster. */
function createIndex(statement: Statement): Result {
  const { cursor } = statement;
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const name = cursor.sees('ON') ? undefined : cursor.name();
  cursor.expect('ON');
  const table = statement.tableOf(statement.tableName());
  if (!cursor.sees('(')) throw cursor.notSimulated();
  for (const column of readNames(cursor)) statement.scope(table).column(column);
  cursor.finish();
  const { indexes = [] } = table;
  if (name !== undefined && indexes.includes(name) && !optional) throw new SqlError('table exists', name);
  if (name !== undefined) table.indexes = [...indexes, name];
  return { tag: 'CREATE INDEX', changed: 0 };
}

/** Every user of PostgreSQL may use every database and table, so an owner only has to exist. */
function readOwner({ cursor, store }: Statement): void {
  const name = cursor.name();
  if (!store.users.has(name)) throw new SqlError('no user', name);
}

function alterTable(statement: Statement): Result {
  const { cursor } = statement;
  cursor.accepts('ONLY');
  statement.tableOf(statement.tableName());
  if (!cursor.accepts('OWNER', 'TO')) throw new SqlError('not simulated', 'ALTER TABLE');
  readOwner(statement);
  cursor.finish();
  return { tag: 'ALTER TABLE' };
}

/** Dumps contain these settings. Each value is Kubarium's behaviour, or it changes no answer. */
const SETTINGS =
  /^\s*SET\s+(?:NAMES\s+'?utf8\w*'?|(?:client_encoding|character_set_client)\s*=\s*'?utf8\w*'?|\w+_timeout\s*=\s*0|standard_conforming_strings\s*=\s*on|search_path\s*(?:=|TO)\s*public|time_zone\s*=\s*["']\+00:00["']|sql_mode\s*=\s*["']NO_AUTO_VALUE_ON_ZERO["']|(?:check_function_bodies|client_min_messages|default_table_access_method|foreign_key_checks|row_security|xmloption)\s*=\s*\w+|default_tablespace\s*=\s*'')\s*$/i;

/** Housekeeping of PostgreSQL, which changes no answer. */
const maintain =
  (tag: string) =>
  (statement: Statement): Result => {
    while (['FULL', 'ANALYZE'].some((word) => statement.cursor.accepts(word)));
    if (statement.cursor.token.kind !== 'end') statement.tableOf(statement.tableName());
    statement.cursor.finish();
    return { tag };
  };

function insertRows(statement: Statement): Result {
  const { cursor } = statement;
  const name = statement.tableName();
  const table = statement.tableOf(name);
  const scope = statement.scope(table);
  const named = cursor.accepts('(');
  const targets = named ? cursor.list(() => scope.column(cursor.name())) : table.columns.map((_, i) => i);
  if (named) cursor.expect(')');
  if (!cursor.accepts('VALUES') && !cursor.accepts('VALUE')) throw cursor.notSimulated();
  const read = expressionReader(cursor, statement.scope());
  const rows = cursor.list(() => {
    cursor.expect('(');
    const values = cursor.list(() => (cursor.accepts('DEFAULT') ? undefined : read().value([])));
    cursor.expect(')');
    if (values.length !== targets.length) throw new SqlError('column count');
    return new Map(
      targets.flatMap((target, i): [number, Cell][] => {
        const value = values[i];
        return value === undefined ? [] : [[target, value]];
      }),
    );
  });
  const tag = `INSERT 0 ${rows.length}`;
  if (!cursor.accepts('RETURNING')) {
    cursor.end();
    insert(name, table, rows, statement.session.now);
    return { tag, changed: rows.length };
  }
  const before = table.rows.length;
  const written: Table = { ...table, rows: table.rows };
  insert(name, written, rows, statement.session.now);
  const added = { ...written, rows: written.rows.slice(before) };
  const answer = select(cursor, added, statement.scope(added));
  Object.assign(table, { rows: written.rows, next: written.next });
  return { tag, changed: rows.length, ...answer };
}

function updateRows(statement: Statement): Result {
  const { cursor } = statement;
  const name = statement.tableName();
  const table = statement.tableOf(name);
  const scope = statement.scope(table);
  cursor.expect('SET');
  const read = expressionReader(cursor, scope);
  const changes = cursor.list(() => {
    const column = scope.column(cursor.name());
    cursor.expect('=');
    return { column, to: read() };
  });
  const matches = readCondition(cursor, scope);
  cursor.end();
  const changed = update(name, table, matches, (row) => {
    const next = [...row];
    for (const { column, to } of changes) next[column] = to.value([row]);
    return next;
  });
  return { tag: `UPDATE ${changed}`, changed };
}

/** Statements by their first words. A query reads one table: there are no joins, subqueries or transactions. */
const STATEMENTS: Readonly<Record<string, (statement: Statement) => Result>> = {
  SELECT: (statement) => {
    const [name, database] = statement.cursor.nameAfter('FROM');
    const own = name === undefined ? undefined : systemTable(statement.store, statement.session, name, database);
    if (own === undefined) statement.use(database);
    const table = own ?? (name === undefined ? undefined : statement.tableOf(name));
    const answer = select(statement.cursor, table, statement.scope(table));
    return { tag: `SELECT ${answer.rows.length}`, ...answer };
  },
  'SHOW DATABASES': ({ cursor, store }) => listed(cursor, 'Database', store.databases.keys()),
  'SHOW TABLES': ({ cursor, session, tables }) => listed(cursor, `Tables_in_${session.database}`, tables.keys()),
  DESCRIBE: describe,
  DESC: describe,
  'CREATE DATABASE': (statement) => {
    const { cursor, store } = statement;
    const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
    const name = cursor.name();
    cursor.accepts('WITH');
    while (cursor.token.kind !== 'end')
      if (cursor.accepts('OWNER', '=') || cursor.accepts('OWNER')) readOwner(statement);
      else if (!acceptsOption(cursor)) throw cursor.notSimulated();
    if (!store.databases.has(name)) store.databases.set(name, new Map());
    else if (!optional) throw new SqlError('database exists', name);
    return { tag: 'CREATE DATABASE', changed: 1 };
  },
  'DROP DATABASE': ({ cursor, store }) => {
    const optional = cursor.accepts('IF', 'EXISTS');
    const name = cursor.name();
    cursor.finish();
    if (!store.databases.delete(name) && !optional) throw new SqlError('no database', name);
    return { tag: 'DROP DATABASE', changed: 0 };
  },
  'CREATE TABLE': createTable,
  'CREATE INDEX': createIndex,
  'ALTER TABLE': alterTable,
  'DROP TABLE': (statement) => {
    const { cursor } = statement;
    const optional = cursor.accepts('IF', 'EXISTS');
    const names = cursor.list(() => statement.tableName());
    // No object can depend on a table.
    cursor.accepts('CASCADE');
    cursor.finish();
    if (!optional) for (const name of names) statement.tableOf(name);
    for (const name of names) statement.tables.delete(name);
    return { tag: 'DROP TABLE', changed: 0 };
  },
  TRUNCATE: (statement) => {
    const { cursor, store } = statement;
    cursor.accepts('TABLE');
    const table = statement.tableOf(statement.tableName());
    const restarts = !store.standard || cursor.accepts('RESTART', 'IDENTITY');
    cursor.accepts('CASCADE');
    cursor.finish();
    table.rows = [];
    if (restarts) table.next = 1;
    return { tag: 'TRUNCATE TABLE', changed: 0 };
  },
  SET: ({ cursor }) => {
    if (!SETTINGS.test(cursor.text)) throw new SqlError('not simulated', `SET ${cursor.token.text}`);
    return { tag: 'SET' };
  },
  ANALYZE: maintain('ANALYZE'),
  VACUUM: maintain('VACUUM'),
  'CREATE USER': createUser,
  'CREATE ROLE': createUser,
  'ALTER USER': alterUser,
  'ALTER ROLE': alterUser,
  'DROP USER': dropUser,
  'DROP ROLE': dropUser,
  'SHOW USERS': ({ cursor, store }) => listed(cursor, 'User', store.users.keys()),
  GRANT: grant,
  /** Passwords and rights always apply at once. */
  'FLUSH PRIVILEGES': () => ({ tag: 'FLUSH' }),
  'INSERT INTO': insertRows,
  UPDATE: updateRows,
  'DELETE FROM': (statement) => {
    const table = statement.tableOf(statement.tableName());
    const matches = readCondition(statement.cursor, statement.scope(table));
    statement.cursor.end();
    const kept = table.rows.filter((row) => !matches(row));
    const changed = table.rows.length - kept.length;
    table.rows = kept;
    return { tag: `DELETE ${changed}`, changed };
  },
};

/** Runs one statement. Throws SqlError. */
export function execute(store: Store, session: Session, text: string): Result {
  const statement = new Statement(store, session, text);
  const words = Object.keys(STATEMENTS).find((start) => statement.cursor.accepts(...start.split(' ')));
  const run = words === undefined ? undefined : STATEMENTS[words];
  if (run === undefined) throw statement.cursor.notSimulated();
  return run(statement);
}
