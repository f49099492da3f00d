// Users and their rights. A user has all rights on a database or none.
import { SqlError, type Cursor } from './cursor.ts';
import type { Result, Store } from './store.ts';

interface Context {
  readonly cursor: Cursor;
  readonly store: Store;
}

/** `name` or `'name'@'host'` */
function readAccount(cursor: Cursor): readonly [name: string, host: string] {
  const { kind, text: name } = cursor.take();
  if (kind === 'end' || kind === 'sign') throw cursor.problem();
  // A host without quotes forms one word with its sign.
  const host = cursor.accepts('@') || cursor.token.text.startsWith('@') ? cursor.take().text.replace(/^@/, '') : '%';
  if (!/^(?:%|localhost|[\d.]+)$/.test(host)) throw new SqlError('not simulated', `the host pattern ${host}`);
  return [name, host === '127.0.0.1' ? 'localhost' : host];
}

/** Every user of PostgreSQL has these rights in Kubarium. */
const RIGHTS = ['CREATEDB', 'CREATEROLE', 'ENCRYPTED', 'INHERIT', 'LOGIN', 'REPLICATION', 'SUPERUSER', 'WITH'];

/** Reads the rest of the statement. Returns its password, if it has one. */
function readPassword({ cursor, store }: Context): string | undefined {
  let password: string | undefined;
  while (cursor.token.kind !== 'end') {
    if (store.standard && RIGHTS.some((word) => cursor.accepts(word))) continue;
    if (cursor.accepts('IDENTIFIED', 'WITH')) cursor.take();
    else cursor.accepts('IDENTIFIED');
    if (!cursor.accepts(store.standard ? 'PASSWORD' : 'BY')) throw cursor.notSimulated();
    if (cursor.token.kind !== 'text') throw cursor.problem();
    password = cursor.take().text;
  }
  return password;
}

export function createUser(context: Context): Result {
  const { cursor, store } = context;
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  const [name, host] = readAccount(cursor);
  const password = readPassword(context) ?? '';
  if (password !== '' && /^\s*CREATE\s+ROLE\b/i.test(cursor.text) && !/\bLOGIN\b/i.test(cursor.text))
    throw new SqlError('not simulated', 'roles with a password but without LOGIN');
  const user = store.users.get(name);
  if (user === undefined) store.users.set(name, { password, granted: [], hosts: [host] });
  else if (user.hosts.includes(host)) {
    if (!optional) throw new SqlError('user exists', name, host);
  } else if (user.password === password) user.hosts = [...user.hosts, host];
  else throw new SqlError('not simulated', 'different passwords for the hosts of one user');
  return { tag: 'CREATE ROLE', changed: 0 };
}

export function alterUser(context: Context): Result {
  const [name] = readAccount(context.cursor);
  const password = readPassword(context);
  const user = context.store.users.get(name);
  if (user === undefined) throw new SqlError('no user', name);
  user.password = password ?? user.password;
  return { tag: 'ALTER ROLE', changed: 0 };
}

export function dropUser({ cursor, store }: Context): Result {
  const optional = cursor.accepts('IF', 'EXISTS');
  const [name, host] = readAccount(cursor);
  cursor.finish();
  const user = store.users.get(name);
  if (user?.hosts.includes(host) === true) {
    user.hosts = user.hosts.filter((one) => one !== host);
    if (user.hosts.length === 0) store.users.delete(name);
  } else if (!optional) throw new SqlError('no user', name);
  return { tag: 'DROP ROLE', changed: 0 };
}

/** The database of `ON shop.*` or `ON DATABASE shop`. PostgreSQL's users may use all tables, so other targets name none. */
function readTarget({ cursor, store }: Context): string | undefined {
  if (store.standard && !cursor.accepts('DATABASE')) {
    while (cursor.token.kind !== 'end' && !cursor.sees('TO')) cursor.take();
    return undefined;
  }
  const database = cursor.take().text;
  if (!store.standard && !cursor.accepts('.', '*')) throw new SqlError('not simulated', 'privileges on single tables');
  return database;
}

/** `GRANT ALL ON shop.* TO 'name'@'%'` */
export function grant(context: Context): Result {
  const { cursor, store } = context;
  const kinds = cursor.list(() => {
    if (cursor.accepts('ALL', 'PRIVILEGES') || cursor.accepts('ALL')) return 'all';
    if (cursor.accepts('REPLICATION', 'SLAVE') || cursor.accepts('REPLICATION', 'CLIENT')) return 'replication';
    throw new SqlError('not simulated', `GRANT ${cursor.token.text.toUpperCase()}. Only GRANT ALL works`);
  });
  cursor.expect('ON');
  const database = readTarget(context);
  cursor.expect('TO');
  const [name] = readAccount(cursor);
  cursor.accepts('WITH', 'GRANT', 'OPTION');
  cursor.finish();
  const user = store.users.get(name);
  if (user === undefined) throw new SqlError('no user', name);
  if (database !== undefined && kinds.includes('all')) user.granted.push(database);
  return { tag: 'GRANT', changed: 0 };
}
