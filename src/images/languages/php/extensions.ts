// PHP's clients of databases: mysqli, PDO and Redis. They speak with the servers over the network.
import type { Task } from '../../../unix/task.ts';
import { askJson } from '../../common/client.ts';
import type { Reply } from '../../data/redis/database.ts';
import { query, type Login } from '../../data/sql/client.ts';
import { arrayOf, isArray, keyOf, Thrown, toText, type PhpArray, type PhpObject, type Value } from './values.ts';

type Methods = Readonly<Record<string, (args: readonly Value[]) => Value | Promise<Value>>>;

export function objectOf(methods: Methods, properties: Readonly<Record<string, Value>> = {}): PhpObject {
  const known = new Map(Object.entries(methods).map(([name, run]) => [name.toLowerCase(), run]));
  return {
    properties: new Map(Object.entries(properties)),
    call: async (name, args) => {
      const method = known.get(name.toLowerCase());
      if (method === undefined) throw new Thrown('Error', `Call to undefined method ${name}()`);
      return method(args);
    },
  };
}

/** The rows of an answer, which the program takes one by one. */
function resultOf(columns: readonly string[], rows: readonly PhpArray[]): PhpObject {
  let at = 0;
  const next = (): Value => rows[at++] ?? null;
  const both = (row: PhpArray | undefined): Value =>
    row === undefined ? null : new Map([...row, ...[...row.values()].map((value, i) => [i, value] as const)]);
  const all = (): Value => arrayOf(rows.slice(at));
  return objectOf(
    {
      fetch_assoc: next,
      fetch_array: () => both(rows[at++]),
      fetch_row: () => {
        const row = rows[at++];
        return row === undefined ? null : arrayOf([...row.values()]);
      },
      fetch_all: all,
      fetch: () => both(rows[at++]) ?? false,
      fetchAll: all,
      fetchColumn: () => [...(rows[at++]?.values() ?? [])][0] ?? false,
      rowCount: () => rows.length,
      execute: () => true,
      setFetchMode: () => true,
      free: () => null,
      close: () => true,
    },
    { num_rows: rows.length, field_count: columns.length },
  );
}

/** A statement's answer, or the server's complaint. */
async function run(task: Task, login: Login, sql: string): Promise<Value | { readonly problem: string }> {
  const answer = await query(task, login, sql);
  if ('failure' in answer)
    return {
      problem:
        answer.failure === 'unknown host'
          ? `php_network_getaddresses: getaddrinfo for ${login.host} failed: ${answer.text}`
          : answer.text,
    };
  if ('error' in answer) return { problem: answer.error.text };
  const { columns, rows = [] } = answer.result;
  if (columns === undefined) return true;
  return resultOf(
    columns,
    rows.map((row): PhpArray => new Map(columns.map((name, i) => [name, row[i] ?? null]))),
  );
}

const isProblem = (answer: Awaited<ReturnType<typeof run>>): answer is { readonly problem: string } =>
  typeof answer === 'object' && answer !== null && 'problem' in answer;

/** PHP 8.1 throws where earlier versions return false. */
const throws = (task: Task): boolean => {
  const [major = 8, minor = 1] = (task.context.version ?? '').split('.').map(Number);
  return major > 8 || (major === 8 && minor > 0);
};

export async function mysqli(task: Task, args: readonly Value[]): Promise<PhpObject> {
  const [host = '', user = '', password = '', database = '', port = ''] = args.map(toText);
  const login: Login = { link: {}, host: host || 'localhost', user, password, database, port: port || '3306' };
  const first = await run(task, login, '');
  const failed = isProblem(first) ? first.problem : null;
  if (failed !== null && throws(task)) throw new Thrown('mysqli_sql_exception', failed);
  const connection = objectOf(
    {
      query: async ([sql = '']) => {
        const answer = await run(task, login, toText(sql));
        if (!isProblem(answer)) return answer;
        connection.properties.set('error', answer.problem);
        if (throws(task)) throw new Thrown('mysqli_sql_exception', answer.problem);
        return false;
      },
      real_escape_string: ([text = '']) => toText(text).replace(/['"\\]/g, '\\$&'),
      select_db: ([name = '']) => {
        Object.assign(login, { database: toText(name) });
        return true;
      },
      set_charset: () => true,
      ping: () => true,
      close: () => true,
    },
    { connect_error: failed, connect_errno: failed === null ? 0 : 2002, error: '', host_info: `${host} via TCP/IP` },
  );
  return connection;
}

/** `mysql:host=db;dbname=shop` or `pgsql:…` */
export async function pdo(task: Task, args: readonly Value[]): Promise<PhpObject> {
  const [source = '', user = '', password = ''] = args.map(toText);
  const [, driver = '', rest = ''] = /^(\w+):(.*)$/.exec(source) ?? [];
  const parts = new Map(rest.split(';').map((part) => part.trim().split('=') as [string, string]));
  const login: Login = {
    link: {},
    host: parts.get('host') ?? 'localhost',
    port: parts.get('port') ?? (driver === 'pgsql' ? '5432' : '3306'),
    database: parts.get('dbname') ?? '',
    user: parts.get('user') ?? user,
    password: parts.get('password') ?? password,
  };
  const send = async (sql: string): Promise<Value> => {
    const answer = await run(task, login, sql);
    if (isProblem(answer)) throw new Thrown('PDOException', `SQLSTATE[HY000] [2002] ${answer.problem}`);
    return answer;
  };
  await send('');
  const quote = (value: Value): string => `'${toText(value).replaceAll("'", "''")}'`;
  return objectOf({
    query: ([sql = '']) => send(toText(sql)),
    exec: async ([sql = '']) => ((await send(toText(sql))) === true ? 1 : 0),
    setAttribute: () => true,
    prepare: ([sql = '']) => {
      const bound: PhpArray = new Map();
      let result: Value = null;
      const bind = ([key = '', value = '']: readonly Value[]): Value => {
        bound.set(keyOf(key), value);
        return true;
      };
      const ofResult = (name: string) => async (given: readonly Value[]) =>
        typeof result === 'object' && result !== null && !isArray(result) ? result.call(name, given) : false;
      return objectOf({
        bindParam: bind,
        bindValue: bind,
        execute: async ([given = null]) => {
          const values = isArray(given) ? given : bound;
          let turn = 0;
          const list = [...values.values()];
          const text = toText(sql).replace(/\?|:(\w+)/g, (_, name?: string) =>
            quote(name === undefined ? (list[turn++] ?? null) : (values.get(name) ?? values.get(`:${name}`) ?? null)),
          );
          result = await send(text);
          return true;
        },
        fetch: ofResult('fetch_assoc'),
        fetchAll: ofResult('fetchAll'),
        fetchColumn: ofResult('fetchColumn'),
        rowCount: ofResult('rowCount'),
      });
    },
  });
}

export function redis(task: Task): PhpObject {
  let [host, port, password] = ['localhost', '6379', ''];
  const send = async (...argv: readonly string[]): Promise<Reply> => {
    const headers: Readonly<Record<string, string>> = password === '' ? {} : { password };
    const [method = '', path = ''] = argv;
    const answer = await askJson<Reply>(task, host, port, { method, path, headers, body: JSON.stringify(argv) });
    if ('failure' in answer) throw new Thrown('RedisException', answer.text);
    return answer.reply;
  };
  const valueOf = (reply: Reply): Value => {
    if (reply === null) return false;
    if (typeof reply !== 'object') return reply;
    if ('status' in reply) return true;
    if ('error' in reply) throw new Thrown('RedisException', reply.error);
    return arrayOf(reply.map(valueOf));
  };
  return {
    properties: new Map(),
    call: async (name, args) => {
      const words = args.map(toText);
      if (/^p?connect$/i.test(name)) {
        [host = host, port = port] = words;
        await send('PING');
        return true;
      }
      if (/^auth$/i.test(name)) password = words.at(-1) ?? '';
      return valueOf(await send(name.toUpperCase(), ...words));
    },
  };
}
