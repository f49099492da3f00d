import type { Row } from './expression.ts';
import type { Statement } from './statement.ts';
import type { Session, Store } from './store.ts';
import { emptyTable, type Table } from './table.ts';

const SESSION_DETAILS =
  'pid application_name client_addr client_port backend_start xact_start query_start state_change wait_event_type wait_event backend_type'.split(
    ' ',
  );

/** Tables in which a server lists its databases, tables and users. */
const TABLES: Readonly<
  Record<
    string,
    readonly [
      columns: readonly string[],
      rows: (store: Store, session: Session, statement: Statement) => readonly Row[],
    ]
  >
> = {
  'mysql.user': [
    ['Host', 'User', 'plugin', 'account_locked'],
    ({ users }) => [...users.keys()].sort().map((name) => ['%', name, 'caching_sha2_password', 'N']),
  ],
  'information_schema.schemata': [
    ['SCHEMA_NAME'],
    ({ databases }) => [...databases.keys()].sort().map((name) => [name]),
  ],
  'information_schema.tables': [
    ['table_schema', 'table_name', 'table_type'],
    ({ databases, standard }, { database }) =>
      [...databases]
        .filter(([name]) => !standard || name === database)
        .flatMap(([name, tables]) =>
          [...tables.keys()].sort().map((table): Row => [standard ? 'public' : name, table, 'BASE TABLE']),
        ),
  ],
  pg_database: [['datname'], ({ databases }) => [...databases.keys()].sort().map((name) => [name])],
  pg_tables: [
    ['schemaname', 'tablename', 'tableowner'],
    ({ databases }, { database, user }) =>
      [...(databases.get(database)?.keys() ?? [])].sort().map((name) => ['public', name, user]),
  ],
  pg_stat_activity: [
    ['datname', 'usename', 'state', 'query', ...SESSION_DETAILS],
    (_, { database, user }, { cursor, warnings }) => {
      warnings.push('Kubarium does not simulate sessions, so pg_stat_activity shows only this query, without details');
      return [[database, user, 'active', cursor.text, ...SESSION_DETAILS.map(() => null)]];
    },
  ],
  pg_user: [['usename'], ({ users }) => [...users.keys()].sort().map((name) => [name])],
  pg_roles: [['rolname'], ({ users }) => [...users.keys()].sort().map((name) => [name])],
};

export function systemTable(statement: Statement, name: string, qualifier = ''): Table | undefined {
  const { store, session } = statement;
  const plain = name.toLowerCase();
  const place = qualifier === '' && !store.standard ? session.database : qualifier;
  const find = (key: string): (typeof TABLES)[string] | undefined =>
    Object.hasOwn(TABLES, key) ? TABLES[key] : undefined;
  const [columns, rows] = find(`${place.toLowerCase()}.${plain}`) ?? (store.standard ? find(plain) : undefined) ?? [];
  if (columns === undefined || rows === undefined) return undefined;
  return {
    ...emptyTable(name),
    columns: columns.map((column) => ({
      name: column,
      type: 'text',
      counts: false,
      required: false,
      initial: null,
    })),
    rows: rows(store, session, statement),
  };
}
