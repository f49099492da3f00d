// Users and their rights. A user has all rights on a database or none.
import { SqlError } from './cursor.ts';
import { like } from './operators.ts';
import type { Statement } from './statement.ts';
import type { Result, User } from './store.ts';
import { isSame } from './table.ts';

/** `name` or `'name'@'host'` */
function readAccount({ cursor, store, session }: Statement): readonly [name: string, host: string] {
  if (cursor.oneOf('CURRENT_USER ( )', 'CURRENT_USER', 'SESSION_USER', 'USER ( )')) return [session.user, '%'];
  const { kind, text } = cursor.take();
  if (kind === 'end' || kind === 'sign') throw cursor.problem();
  const name =
    [...store.users.keys()].find((known) => store.standard && kind === 'word' && isSame(known, text)) ?? text;
  // A host without quotes forms one word with its sign.
  if (!cursor.accepts('@') && !cursor.token.text.startsWith('@')) return [name, '%'];
  let host = cursor.take().text.replace(/^@/, '');
  while (cursor.accepts('.')) host += `.${cursor.take().text}`;
  return [name, host];
}

/** A role may be built in, or come from a block that Kubarium has ignored. */
function mayExist(statement: Statement, role: string): boolean {
  const { standard, namesDatabases } = statement.store;
  if (standard && (namesDatabases ? /^(?:public|root|admin)$/i : /^(?:public$|pg_)/i).test(role)) return true;
  statement.warnings.push(`Kubarium cannot find the role "${role}"`);
  return statement.knows('DO', 'block');
}

/** Every user of PostgreSQL may use every database and table, so an owner only has to exist. */
export function readOwner(statement: Statement): void {
  const [name] = readAccount(statement);
  if (!statement.store.users.has(name) && !mayExist(statement, name)) throw new SqlError('no user', name);
}

/** Every user of PostgreSQL has these rights in Kubarium. */
const RIGHTS = [
  'BYPASSRLS',
  'CREATEDB',
  'CREATEROLE',
  'ENCRYPTED',
  'INHERIT',
  'LOGIN',
  'REPLICATION',
  'SUPERUSER',
  'WITH',
];
/** The first words of real options without a model. */
const IGNORED =
  /^(?:(?:NO|CREATE|CONTROL|VIEW|MODIFY|CANCEL)\w+|\w+_\w+|ACCOUNT|ADMIN|AS|ATTRIBUTE|COMMENT|CONNECTION|DEFAULT|GRANTED|IN|PASSWORD|RENAME|REPLACE|REQUIRE|RETAIN|ROLE|VALID|WITH)$/i;

/** Reads the options of an account. Returns its password, if it has one. */
function readPassword(statement: Statement): string | undefined {
  const { cursor, store } = statement;
  let password: string | undefined;
  while (!cursor.endsItem()) {
    const { at, text } = cursor.token;
    if (cursor.oneOf('WITH GRANT OPTION', 'WITH ADMIN OPTION', ...(store.standard ? RIGHTS : []))) continue;
    if (cursor.oneOf('IDENTIFIED WITH', 'IDENTIFIED VIA')) cursor.take();
    else if (cursor.accepts('PASSWORD', 'NULL')) password = '';
    else if (store.standard ? cursor.accepts('PASSWORD') : cursor.oneOf('IDENTIFIED BY', 'BY')) {
      if (cursor.sees('PASSWORD') || cursor.sees('RANDOM')) {
        statement.ignore(`BY ${cursor.until()}`);
        continue;
      }
      if (cursor.token.kind !== 'text') throw cursor.problem();
      password = cursor.take().text;
    } else if (cursor.sees('SET') || cursor.sees('RESET')) statement.ignore(cursor.rest());
    else if (IGNORED.test(text)) {
      cursor.take();
      cursor.until('PASSWORD', 'SET', ...RIGHTS);
      statement.ignore(cursor.since(at));
    } else throw cursor.notSimulated();
  }
  return password;
}

/** Returns false if the account exists. */
function addAccount(statement: Statement, name: string, host: string, password: string): boolean {
  const { users } = statement.store;
  const user = users.get(name) ?? { password, granted: [], hosts: [] };
  if (user.hosts.includes(host)) return false;
  if (!isAddressPattern(host)) statement.unenforced(`the host ${host}`);
  const passwords = new Map(user.passwords);
  if (password === user.password) passwords.delete(host);
  else passwords.set(host, password);
  users.set(name, { ...user, hosts: [...user.hosts, host], passwords });
  return true;
}

const isAddressPattern = (host: string): boolean => /^(?:localhost|[\d.:%_]+)$/.test(host);

/** Whether a client may log in to MySQL. */
export const admits = (user: User, ip: string, password: string): boolean =>
  user.hosts.some(
    (host) =>
      (user.passwords?.get(host) ?? user.password) === password &&
      (!isAddressPattern(host) || like(ip, host.replace('localhost', '127.0.0.1'), false)),
  );

export function createUser(statement: Statement): Result {
  const { cursor } = statement;
  const optional = cursor.accepts('IF', 'NOT', 'EXISTS');
  cursor.list(() => {
    const [name, host] = readAccount(statement);
    const password = readPassword(statement) ?? '';
    if (password !== '' && /^\s*CREATE\s+ROLE\b/i.test(cursor.text) && !/LOGIN\b/i.test(cursor.text))
      statement.unenforced('that a role needs LOGIN');
    if (!addAccount(statement, name, host, password) && !optional) throw new SqlError('user exists', name, host);
  });
  return { tag: 'CREATE ROLE', changed: 0 };
}

export function alterUser(statement: Statement): Result {
  const { cursor, store } = statement;
  const optional = cursor.accepts('IF', 'EXISTS') || cursor.sees('ALL');
  cursor.list(() => {
    const [name, host] = readAccount(statement);
    const password = readPassword(statement);
    const user = store.users.get(name);
    if (user === undefined && !optional && !mayExist(statement, name)) throw new SqlError('no user', name);
    if (user === undefined || password === undefined) return;
    if (user.passwords?.has(host) === true) user.passwords = new Map(user.passwords).set(host, password);
    else user.password = password;
  });
  return { tag: 'ALTER ROLE', changed: 0 };
}

export function dropUser(statement: Statement): Result {
  const { cursor, store } = statement;
  const optional = cursor.accepts('IF', 'EXISTS');
  for (const [name, host] of cursor.list(() => readAccount(statement))) {
    const user = store.users.get(name);
    if (user?.hosts.includes(host) === true) {
      user.hosts = user.hosts.filter((one) => one !== host);
      if (user.hosts.length === 0) store.users.delete(name);
    } else if (!optional) throw new SqlError('no user', name);
  }
  cursor.finish();
  return { tag: 'DROP ROLE', changed: 0 };
}

/** The database of `ON shop.*`. PostgreSQL's users may use all databases. */
function readTarget(statement: Statement): readonly string[] {
  const { cursor, store, session } = statement;
  if (store.standard) {
    cursor.list(() => cursor.until('TO'));
    return [];
  }
  cursor.oneOf('TABLE', 'FUNCTION', 'PROCEDURE');
  const first = cursor.take().text;
  const [database, table] = cursor.accepts('.') ? [first, cursor.take().text] : [session.database, first];
  if (table !== '*') statement.unenforced('privileges on single tables');
  return [database.replaceAll('\\', '')];
}

/** `GRANT ALL ON shop.* TO 'name'@'%'`, or `GRANT role TO name`. */
export function grant(statement: Statement): Result {
  const { cursor, store } = statement;
  const kinds = cursor
    .list(() => cursor.until('ON', 'TO'))
    .filter((kind) => !/^(?:REPLICATION|USAGE|CONNECT)\b/i.test(kind));
  const isRole = !cursor.accepts('ON');
  const databases = isRole
    ? kinds.flatMap((role) => store.users.get(role.replace(/@.*|['"`]/g, ''))?.granted ?? [])
    : readTarget(statement);
  if (!isRole && kinds.some((kind) => !/^ALL\b/i.test(kind)))
    statement.unenforced('single privileges. The user gets all of them');
  cursor.expect('TO');
  cursor.list(() => {
    const [name, host] = readAccount(statement);
    const password = readPassword(statement);
    // MariaDB and MySQL 5 create the account.
    if (password !== undefined && /^[89]\./.test(statement.session.version))
      throw new SqlError('syntax', `IDENTIFIED BY '${password}'`);
    if (password !== undefined) addAccount(statement, name, host, password);
    const user = store.users.get(name);
    if (user === undefined && !mayExist(statement, name)) throw new SqlError('no user', name);
    if (user !== undefined && kinds.length > 0) user.granted = [...new Set([...user.granted, ...databases])];
  });
  return { tag: isRole ? 'GRANT ROLE' : 'GRANT', changed: 0 };
}
