import { alterUser, createUser, dropUser, grant } from './accounts.ts';
import { countFrom } from './alter-table.ts';
import { DEFINITIONS } from './definitions.ts';
import { like } from './operators.ts';
import { ROW_STATEMENTS } from './rows.ts';
import { select } from './select.ts';
import { Statement, type Statements } from './statement.ts';
import type { Store, Session, Result } from './store.ts';
import { systemTable } from './system-tables.ts';
import { definitionOf, isSame, primaryKeyOf } from './table.ts';
import { withoutEffect } from './without-effect.ts';

function listed(statement: Statement, column: string, names: Iterable<string>): Result {
  const { cursor } = statement;
  const pattern = cursor.accepts('LIKE') ? cursor.take().text : undefined;
  if (cursor.sees('WHERE') || cursor.sees('WITH')) statement.ignore(cursor.rest());
  cursor.finish();
  const rows = [...names]
    .filter((name) => like(name, pattern ?? '%', false))
    .sort()
    .map((name) => [name]);
  return { tag: 'SHOW', columns: [pattern === undefined ? column : `${column} (${pattern})`], rows };
}

function describe(statement: Statement): Result {
  const table = statement.tableOf(statement.tableName());
  const pattern = statement.cursor.take().text || '%';
  statement.cursor.finish();
  const key = primaryKeyOf(table);
  const unique = table.constraints.flatMap(({ kind, columns }) =>
    kind === 'UNIQUE' && columns.length === 1 ? columns : [],
  );
  return {
    tag: 'SHOW',
    columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
    rows: table.columns
      .filter(({ name }) => like(name, pattern, true))
      .map(({ name, type, required, initial, computed, counts }) => [
        name,
        type,
        required || key.includes(name) ? 'NO' : 'YES',
        key.includes(name) ? 'PRI' : unique.includes(name) ? 'UNI' : '',
        computed ?? initial,
        counts ? 'auto_increment' : '',
      ]),
  };
}

/** A statement of CockroachDB. The dumps of all databases use it. */
function showConstraints(statement: Statement): Result {
  const { name, constraints } = statement.tableOf(statement.tableName());
  return {
    tag: 'SHOW',
    columns: ['table_name', 'constraint_name', 'constraint_type', 'details', 'validated'],
    rows: constraints
      .filter(({ kind }) => kind !== 'INDEX')
      .map((one) => [name, one.name, one.kind, definitionOf(one, statement.store.standard), 't']),
  };
}

/** `setval('public.items_id_seq', 7, true)` sets the counter of a column. */
function setCounter(statement: Statement): Result {
  const { cursor, tables } = statement;
  const [sequence = '', value = '', used = 'true'] = cursor.group(() => cursor.until());
  const wanted = /(\w+)"?'$/.exec(sequence)?.[1] ?? '';
  const table = [...tables.values()].find(({ name, columns }) =>
    columns.some((column) => isSame(`${name}_${column.name}_seq`, wanted)),
  );
  const number = /^\d+$/.test(value) ? Number(value) : null;
  if (table === undefined || number === null) statement.ignore('this call of setval()');
  else countFrom(table, number + Number(isSame(used, 'true')));
  return { tag: 'SELECT 1', changed: 0, columns: ['setval'], rows: [[number]] };
}

/** A query reads one table: there are no joins or subqueries. */
const STATEMENTS: Statements = {
  ...DEFINITIONS,
  ...ROW_STATEMENTS,
  'SELECT SETVAL': setCounter,
  'SELECT PG_CATALOG . SETVAL': setCounter,
  'SELECT PG_CATALOG . SET_CONFIG': (statement) => {
    const { cursor } = statement;
    const [name = '', value = ''] = cursor.group(() => cursor.take().text);
    if (name !== 'search_path') statement.ignore(`the setting ${name}`);
    return { tag: 'SELECT 1', columns: ['set_config'], rows: [[value]] };
  },
  SELECT: (statement) => {
    const [name, database] = statement.cursor.nameAfter('FROM');
    const own = name === undefined ? undefined : systemTable(statement, name, database);
    if (own === undefined) statement.use(database);
    const table = own ?? (name === undefined ? undefined : statement.tableOf(name));
    const answer = select(statement.cursor, table, statement.scope(table));
    return { tag: `SELECT ${answer.rows.length}`, ...answer };
  },
  'SHOW DATABASES': (statement) => listed(statement, 'Database', statement.store.databases.keys()),
  'SHOW TABLES': (statement) => {
    if (statement.cursor.oneOf('FROM', 'IN')) statement.use(statement.tableName());
    return listed(statement, `Tables_in_${statement.session.database}`, statement.tables.keys());
  },
  'SHOW CONSTRAINTS FROM': showConstraints,
  DESCRIBE: describe,
  DESC: describe,
  'CREATE USER': createUser,
  'CREATE ROLE': createUser,
  'ALTER USER': alterUser,
  'ALTER ROLE': alterUser,
  'DROP USER': dropUser,
  'DROP ROLE': dropUser,
  'SHOW USERS': (statement) => listed(statement, 'User', statement.store.users.keys()),
  GRANT: grant,
};

const copies = <T extends object>(all: ReadonlyMap<string, T>): Map<string, T> =>
  new Map([...all].map(([name, one]) => [name, { ...one }]));

/**
 * Runs one statement. Throws SqlError.
 * The statement changes copies of the store's maps. So a failure changes nothing, and `{ ...store }` is a snapshot.
 */
export function execute(store: Store, session: Session, text: string): Result {
  const databases = new Map([...store.databases].map(([name, tables]) => [name, copies(tables)]));
  const statement = new Statement({ ...store, databases, users: copies(store.users) }, session, text);
  const run = STATEMENTS[statement.cursor.oneOf(...Object.keys(STATEMENTS)) ?? ''] ?? withoutEffect;
  const result = run(statement);
  if (result.changed !== undefined) Object.assign(store, statement.store);
  return statement.warnings.length === 0 ? result : { ...result, warnings: statement.warnings };
}
