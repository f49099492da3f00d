import { isObject, readJson } from '../../../lib/json.ts';
import { formatMicroTime } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { READ_ONLY } from '../../../unix/file-system.ts';
import { errnoOf, hasSetting, isOfficial, problemOf } from '../../common/start-up.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { flag, serveUntilStopped, sync } from '../../common/server.ts';
import { bindIp, listenIp } from '../../common/listener.ts';
import { readJournal } from '../../common/saved-data.ts';
import { ReplicaSet } from './replica-set.ts';
import {
  isDocument,
  matches,
  MongoError,
  notSimulated,
  sorted,
  updated,
  type Document,
  type Value,
} from './documents.ts';
import type { Operation } from './operation.ts';

const isOperation = (value: unknown): value is Operation => isObject(value) && Array.isArray(value['args']);
const OVER_HTTP = 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\n';

type Databases = Map<string, Map<string, readonly Document[]>>;
interface Outcome {
  readonly value: Value;
  /** New content of the collection. */
  readonly documents?: readonly Document[];
}

const documentOf = (value: Value | undefined): Document => (isDocument(value) ? value : {});

function update(documents: readonly Document[], { args, name }: Operation): Outcome {
  const [filter, change, options] = args.map(documentOf);
  const hits = documents.filter((one) => matches(one, filter ?? {}));
  const chosen = new Set(name === 'updateOne' ? hits.slice(0, 1) : hits);
  const upserted = chosen.size === 0 && options?.['upsert'] === true;
  const next = documents.map((one) => (chosen.has(one) ? updated(one, change ?? {}) : one));
  return {
    value: {
      acknowledged: true,
      insertedId: null,
      matchedCount: chosen.size,
      modifiedCount: next.filter((one, i) => one !== documents[i]).length,
      upsertedCount: upserted ? 1 : 0,
    },
    documents: upserted ? [...next, updated(filter ?? {}, change ?? {})] : next,
  };
}

function remove(documents: readonly Document[], { args, name }: Operation): Outcome {
  const hits = documents.filter((one) => matches(one, documentOf(args[0])));
  const chosen = new Set(name === 'deleteOne' ? hits.slice(0, 1) : hits);
  return {
    value: { acknowledged: true, deletedCount: chosen.size },
    documents: documents.filter((one) => !chosen.has(one)),
  };
}

function insert(documents: readonly Document[], { args: [given = null], name }: Operation): Outcome {
  const added = (Array.isArray(given) ? given : [given]).map(documentOf);
  const ids = added.map((one) => one['_id'] ?? null);
  const taken = ids.find((id) => documents.some((one) => JSON.stringify(one['_id']) === JSON.stringify(id)));
  if (taken !== undefined) throw new MongoError(`E11000 duplicate key error collection: index: _id_ dup key`);
  const value: Value =
    name === 'insertOne'
      ? { acknowledged: true, insertedId: ids[0] ?? null }
      : { acknowledged: true, insertedIds: Object.fromEntries(ids.map((id, i) => [String(i), id])) };
  return { value, documents: [...documents, ...added] };
}

const COMMANDS: Readonly<Record<string, (documents: readonly Document[], operation: Operation) => Outcome>> = {
  countDocuments: (documents, { args }) => ({
    value: documents.filter((one) => matches(one, documentOf(args[0]))).length,
  }),
  createCollection: (documents) => ({ value: { ok: 1 }, documents }),
  deleteMany: remove,
  deleteOne: remove,
  drop: () => ({ value: true, documents: [] }),
  find: (documents, { args, sort = {}, limit = 0, skip = 0 }) => {
    const hits = sorted(
      documents.filter((one) => matches(one, documentOf(args[0]))),
      sort,
    );
    return { value: hits.slice(skip, limit === 0 ? undefined : skip + limit) };
  },
  findOne: (documents, { args }) => ({
    value: documents.find((one) => matches(one, documentOf(args[0]))) ?? null,
  }),
  insertMany: insert,
  insertOne: insert,
  updateMany: update,
  updateOne: update,
};

/** Refuses projections, validators and other options that a command would ignore. */
function refuseOptions({ name, args, collection }: Operation): void {
  const isUpdate = name.startsWith('update');
  const [option] = Object.keys(documentOf(args[isUpdate ? 2 : 1])).filter((key) => !isUpdate || key !== 'upsert');
  if (option !== undefined) throw notSimulated(name.startsWith('find') ? 'projections' : `the option ${option}`);
  const { roles } = documentOf(args[0]);
  const names = Array.isArray(roles) ? roles.map((role) => String(isDocument(role) ? role['role'] : role)) : [];
  if (collection === USERS.collection && names.length > 0 && names.every((role) => /^read(?:AnyDatabase)?$/.test(role)))
    throw notSimulated('read-only users');
}

/** Runs a command on the data. Returns whether it changed them. */
function execute(databases: Databases, operation: Operation): { readonly value: Value; readonly wrote: boolean } {
  const { name, database, collection } = operation;
  const collections = databases.get(database) ?? new Map<string, readonly Document[]>();
  switch (name) {
    case 'listDatabases':
      return { value: [...new Set(['admin', 'config', 'local', ...databases.keys()])].sort(), wrote: false };
    case 'listCollections':
      return { value: [...collections.keys()].sort(), wrote: false };
    case 'dropDatabase':
      return { value: { ok: 1, dropped: database }, wrote: databases.delete(database) };
  }
  const run = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (run === undefined) throw notSimulated(`the command ${name}`);
  refuseOptions(operation);
  const { value, documents } = run(collections.get(collection) ?? [], operation);
  if (documents === undefined) return { value, wrote: false };
  if (name === 'drop') collections.delete(collection);
  else collections.set(collection, documents);
  if (collections.size === 0) databases.delete(database);
  else databases.set(database, collections);
  return { value, wrote: true };
}

/** Gives new documents an id: the time in seconds and random digits. */
function identified(task: Task, operation: Operation): Operation {
  if (!operation.name.startsWith('insert')) return operation;
  const seconds = Math.floor(task.env.now() / SECOND);
  const one = (value: Value): Value =>
    isDocument(value) && value['_id'] === undefined
      ? { _id: { $oid: `${seconds.toString(16)}${task.env.random.hex(16)}` }, ...value }
      : value;
  const [given = null] = operation.args;
  return { ...operation, args: [Array.isArray(given) ? given.map(one) : one(given)] };
}

const USERS = { database: 'admin', collection: 'system.users' };

/** Servers whose init files are running. Until they finish, clients inside the Pod need no login. */
export const initializing = new WeakSet<Task>();
/** The root user that the entrypoint creates if the server's database is new. */
export const rootUsers = new WeakMap<Task, { readonly user: string; readonly pwd: string }>();

export const mongod: Command = async (task) => {
  if (/^--?version$/.test(task.argv[1] ?? '')) {
    await task.print(
      `db version v${(task.vars.get('MONGO_VERSION') ?? task.context.version ?? '').replace(/^v/, '')}\n`,
    );
    return 0;
  }
  const data = task.path(flag(task, 'dbpath', '/data/db'));
  const port = flag(task, 'port', '27017');
  const journal = `${data}/journal/WiredTigerLog.0000000001`;
  const log = (
    id: number,
    component: string,
    context: string,
    msg: string,
    attr: Document = {},
    severity = 'I',
  ): Promise<void> => {
    const date = `${formatMicroTime(task.env.now()).slice(0, 23)}+00:00`;
    const body = JSON.stringify({ ctx: context, msg, ...(Object.keys(attr).length === 0 ? {} : { attr }) });
    const start = `{"t":{"$date":"${date}"},"s":"${severity}",  ${`"c":"${component}",`.padEnd(16)}${`"id":${id},`.padEnd(14)}`;
    return task.print(`${start}${body.slice(1)}\n`);
  };
  if (task.fs.kind(data) !== 'directory') {
    await log(20557, 'STORAGE', 'initandlisten', 'DBException in initAndListen, terminating', {
      error: `NonExistentPath: Data directory ${data} not found. Create the missing directory or specify another path using (1) the --dbpath command line option, or (2) by adding the 'storage.dbPath' option in the configuration file.`,
    });
    return 100;
  }
  await log(4615611, 'CONTROL', 'initandlisten', 'MongoDB starting', {
    pid: task.pid,
    port: Number(port),
    dbPath: data,
    architecture: '64-bit',
    host: task.context.hostname,
  });
  const databases: Databases = new Map();
  for (const operation of readJournal<Operation>(task, journal)) execute(databases, operation);
  if (
    isOfficial(task, 'mongo') &&
    task.fs.writeProblem('/tmp') === READ_ONLY &&
    !hasSetting(task, /unixsocket|^-f$|^--config\b/i)
  ) {
    const socket = { path: `/tmp/mongodb-${port}.sock`, error: READ_ONLY };
    await log(23024, 'NETWORK', 'initandlisten', 'Failed to unlink socket file', socket, 'E');
    await log(23091, 'ASSERT', 'initandlisten', 'Fatal assertion', { msgid: 40486 }, 'F');
    await log(23092, 'ASSERT', 'initandlisten', '\n\n***aborting after fassert() failure\n\n', {}, 'F');
    return 14;
  }
  const isNew = task.fs.kind(`${data}/journal`) === undefined;
  const problem = problemOf(() => task.fs.makeDirectory(`${data}/journal`));
  if (problem !== undefined) {
    const error = `boost::filesystem::create_directory: ${problem} [system:${errnoOf(problem)}]: "${data}/journal"`;
    await log(20558, 'CONTROL', 'initandlisten', 'std::exception in initAndListen, terminating', { error }, 'E');
    return 100;
  }
  task.fs.write(`${data}/mongod.lock`, `${task.pid}\n`);
  const root = rootUsers.get(task);
  if (root !== undefined && isNew) {
    const creation = { ...USERS, name: 'insertOne', args: [{ _id: `admin.${root.user}`, ...root }] };
    execute(databases, creation);
    task.fs.append(journal, `${JSON.stringify(creation)}\n`);
    await sync(task);
  }
  const requiresLogin = root !== undefined || task.argv.includes('--auth');
  const hasUser = (filter: Document): boolean =>
    execute(databases, { ...USERS, name: 'findOne', args: [filter] }).value !== null;
  await task.work(SECOND / 10);
  // Most of the time, it waits for its disk.
  await task.sleep((SECOND * 2) / 5);
  const name = flag(task, 'replSet', '');
  const replicaSet =
    name === ''
      ? undefined
      : new ReplicaSet(
          task,
          name,
          { folder: data, port },
          {
            lines: () => (task.fs.kind(journal) === 'file' ? task.fs.read(journal).split('\n').filter(Boolean) : []),
            replace(lines) {
              databases.clear();
              for (const line of lines) execute(databases, JSON.parse(line));
              task.fs.write(journal, lines.map((line) => `${line}\n`).join(''));
            },
            apply(line) {
              execute(databases, JSON.parse(line));
              task.fs.append(journal, `${line}\n`);
            },
          },
        );

  const answer = async (exchange: Exchange): Promise<void> => {
    const { headers, body } = exchange.request;
    const reply = (result: { value: Value } | { error: string }): void => exchange.respond(200, JSON.stringify(result));
    const { user, password: pwd = '' } = headers;
    if (user !== undefined && !hasUser({ user, pwd })) return reply({ error: 'Authentication failed.' });
    const given = readJson(body);
    if (!isOperation(given)) return exchange.respond(200, OVER_HTTP);
    const operation = identified(task, given.name === 'createUser' ? { ...given, ...USERS, name: 'insertOne' } : given);
    if (operation.name === 'ping') return reply({ value: { ok: 1 } });
    if (operation.name === 'hello' && replicaSet === undefined)
      return reply({ value: { isWritablePrimary: true, ok: 1 } });
    try {
      const value = await replicaSet?.answer(operation, exchange);
      if (value === 'streams') return;
      if (value !== undefined) return reply({ value });
    } catch (error) {
      if (!(error instanceof MongoError)) throw error;
      return reply({ error: error.message });
    }
    // MongoDB's localhost exception lets a client inside the Pod create the first user.
    const isSetUp = initializing.has(task) || (given.name === 'createUser' && !hasUser({}));
    if (requiresLogin && user === undefined && !(isSetUp && exchange.peer.startsWith('127.0.0.1:')))
      return reply({ error: `Command ${given.name} requires authentication` });
    try {
      if (replicaSet?.isPrimary === false && /^(?:create|insert|update|delete|drop)/.test(operation.name))
        throw new MongoError('not primary');
      const { value, wrote } = execute(databases, operation);
      if (wrote) {
        task.fs.append(journal, `${JSON.stringify(operation)}\n`);
        replicaSet?.publish(JSON.stringify(operation));
        await sync(task);
      }
      reply({ value: given.name === 'createUser' ? { ok: 1 } : value });
    } catch (error) {
      if (!(error instanceof MongoError)) throw error;
      reply({ error: error.message });
    }
  };
  const ip = boundIp(task, Number(port));
  await log(23015, 'NETWORK', 'listener', 'Listening on', { address: ip === task.env.ip ? '0.0.0.0' : ip });
  await log(23016, 'NETWORK', 'listener', 'Waiting for connections', { port: Number(port), ssl: 'off' });
  return serveUntilStopped(
    task,
    Number(port),
    (exchange) => task.env.spawn(() => answer(exchange)),
    async () => {
      await log(23377, 'CONTROL', 'SignalHandler', 'Received signal', { signal: 15, error: 'Terminated' });
      await log(23138, 'CONTROL', 'SignalHandler', 'Shutting down', { exitCode: 0 });
    },
    { ip },
  );
};

/** The command line overrides `net.bindIp` in the configuration file. */
function boundIp(task: Task, port: number): string {
  const file = task.path(flag(task, 'config', flag(task, 'f', '')));
  const text = task.fs.isFile(file) && !hasSetting(task, /^--bind_ip/) ? task.fs.read(file) : '';
  const [, addresses] = /^[ \t]*(?:bindIp:|bind_ip *=) *["']?([\w.:, -]+)/m.exec(text) ?? [];
  return addresses === undefined ? listenIp(task, port) : bindIp(task, addresses.split(','));
}
