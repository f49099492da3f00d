import { LimitError } from '../../../lib/limits.ts';
import type { Exchange, HttpStream } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import { sync } from '../../common/server.ts';
import { readJournal } from '../../common/saved-data.ts';
import { printWarnings, type Link, type Refusal } from './client.ts';
import { Connection, type Entry } from './connection.ts';
import { refused, SqlError } from './cursor.ts';
import { execute } from './engine.ts';
import type { Result, Store } from './store.ts';

interface Settings {
  /** Keeps all statements that changed data. */
  readonly journal: string;
  readonly version: string;
  /** Double quotes mean a name. */
  readonly standard: boolean;
  /** `shop.items` names a database. Otherwise `shop` is a schema. Default: the opposite of `standard`. */
  readonly namesDatabases?: boolean;
  /** Sends an entry of the journal to other servers before the client gets its answer. */
  replicate?(line: string): Promise<void>;
  /** Why a client may not use a database, or undefined. */
  refuse(store: Store, client: { user: string; password: string; database: string; ip: string }): Refusal | undefined;
  describe(error: SqlError, sql: string): Refusal;
  /** Variables of this server, such as its id. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Answers a statement that is not about data. */
  administer?(sql: string): Result | undefined;
}

/** The server does not learn that a client has left. It forgets the connection that was idle longest. */
const MAX_CONNECTIONS = 100;

/** A server whose data are the statements in its journal. */
export class SqlServer {
  readonly store: Store;
  readonly #task: Task;
  readonly #settings: Settings;
  readonly #replicas = new Set<HttpStream>();
  readonly #connections = new Map<string, Connection>();
  #lastConnection = 0;
  /** Lines of the journal that are not durable yet. */
  readonly #unsynced: string[] = [];
  /** Number of commits in the journal. */
  position = 0;

  constructor(task: Task, settings: Settings) {
    this.#task = task;
    this.#settings = settings;
    const { standard, namesDatabases = !standard } = settings;
    this.store = { databases: new Map(), users: new Map(), standard, namesDatabases };
  }

  /** Repeats the statements of earlier runs. */
  load(): void {
    for (const entries of readJournal<Entry | Entry[]>(this.#task, this.#settings.journal)) {
      this.#redo(entries);
      this.position++;
    }
  }

  /** The name of the journal's file. */
  get log(): string {
    return this.#settings.journal.split('/').at(-1) ?? '';
  }

  #append(line: string): void {
    this.#task.fs.append(this.#settings.journal, `${line}\n`);
    this.position++;
    for (const replica of this.#replicas) replica.send(line);
  }

  /** A replica may already have the databases and users that an entry creates. */
  #redo(entries: Entry | Entry[]): void {
    for (const { session, sql } of [entries].flat())
      try {
        execute(this.store, session, sql);
      } catch (error) {
        if (!(error instanceof SqlError)) throw error;
      }
  }

  /** Repeats a statement of another server. */
  repeat(line: string): void {
    this.#redo(JSON.parse(line));
    this.#append(line);
  }

  /** The journal after a position. */
  linesAfter(position: number): readonly string[] {
    const { fs } = this.#task;
    if (fs.kind(this.#settings.journal) !== 'file') return [];
    return fs.read(this.#settings.journal).split('\n').slice(position).filter(Boolean);
  }

  /** Sends all statements after a position, and later ones as they come. */
  #feed(exchange: Exchange): void {
    const stream = exchange.start(200);
    stream.send('');
    for (const line of this.linesAfter(Number(exchange.request.body))) stream.send(line);
    this.#replicas.add(stream);
    exchange.on({ closed: () => this.#replicas.delete(stream) });
  }

  /** A transaction is one line of the journal, so a crash or a replica never keeps a part of it. */
  connect(): Connection {
    return new Connection(this.store, (entries) => {
      const line = JSON.stringify(entries);
      this.#append(line);
      this.#unsynced.push(line);
    });
  }

  /** Runs a statement of the server's own setup. */
  async run(user: string, database: string, sql: string, connection = this.connect()): Promise<Result> {
    const result = await this.#run(user, database, sql, connection);
    await printWarnings(this.#task, result);
    return result;
  }

  /** Committed changes are durable afterwards. In MySQL, even a statement that fails may commit. */
  async #run(user: string, database: string, sql: string, connection: Connection): Promise<Result> {
    const { variables, version, administer } = this.#settings;
    const session = { user, database, now: this.#task.env.now(), version, ...(variables && { variables }) };
    try {
      return administer?.(sql) ?? connection.run(session, sql);
    } finally {
      for (const line of this.#unsynced.splice(0)) {
        await sync(this.#task);
        await this.#settings.replicate?.(line);
      }
    }
  }

  #keep(connection: Connection): Link {
    if (!connection.hasState) return { id: '', inTransaction: false };
    const id = `${this.#task.env.now()}-${++this.#lastConnection}`;
    const [oldest = ''] = this.#connections.set(id, connection).keys();
    if (this.#connections.size > MAX_CONNECTIONS) this.#connections.delete(oldest);
    return { id, inTransaction: connection.inTransaction };
  }

  async answer(exchange: Exchange): Promise<void> {
    const { headers, path: database, body } = exchange.request;
    const { user = '', password = '', connection: id = '' } = headers;
    const connection = id === '' ? this.connect() : this.#connections.get(id);
    this.#connections.delete(id);
    const reply = (answer: { result: Result } | { error: Refusal }): void =>
      exchange.respond(200, JSON.stringify({ ...answer, link: connection && this.#keep(connection) }));
    const ip = exchange.peer.replace(/:\d+$/, '');
    const error = this.#settings.refuse(this.store, { user, password, database, ip });
    if (error !== undefined) return reply({ error });
    if (exchange.request.method === 'BINLOG') return this.#feed(exchange);
    try {
      if (connection === undefined)
        throw refused(
          'connection to server was lost, with all uncommitted changes. Start the client again',
          '2013 (HY000)',
        );
      reply({ result: body === '' ? { tag: '' } : await this.#run(user, database, body, connection) });
    } catch (failure) {
      if (failure instanceof LimitError) return reply({ error: { code: 'HY000', text: failure.message } });
      if (!(failure instanceof SqlError)) throw failure;
      reply({ error: this.#settings.describe(failure, body) });
    }
  }
}

/** A setting from a variable, or from the file that `NAME_FILE` names. Entrypoints read it before they leave root. */
export function setting(task: Task, ...names: readonly string[]): string {
  for (const name of names) {
    const file = task.vars.get(`${name}_FILE`);
    const value =
      task.vars.get(name) ??
      (file === undefined ? undefined : task.context.fs.read(task.path(file)).replace(/\n+$/, ''));
    if (value !== undefined && value !== '') return value;
  }
  return '';
}
