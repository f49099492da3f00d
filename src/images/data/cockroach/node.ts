// One node of CockroachDB. All nodes answer SQL: the first living one of the cluster runs the statements, and the others repeat them.
import { formatMicroTime } from '../../../lib/time.ts';
import { uuidText } from '../../../lib/uuid.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import type { Refusal } from '../sql/client.ts';
import type { SqlError } from '../sql/cursor.ts';
import { SqlServer } from '../sql/server.ts';
import { readSaved } from '../../common/saved-data.ts';

export const PORT = 26257;
const PATIENCE = 2 * SECOND;

/** The state of one node. */
export interface Identity {
  readonly cluster: string;
  readonly id: number;
  readonly address: string;
  readonly build: string;
  readonly started: string;
  /** Number of statements that it has. */
  readonly position: number;
}

const TEXTS: Readonly<Record<SqlError['problem'], (subject: string, detail: string) => string>> = {
  'column count': () => 'INSERT has more expressions than target columns',
  'database exists': (name) => `database "${name}" already exists`,
  'division by zero': () => 'division by zero',
  'out of range': () => 'integer out of range',
  'duplicate key': (key, place) =>
    `duplicate key value violates unique constraint "${place.split('.')[2] ?? ''}"\nDETAIL: Key (${place.split('.')[1] ?? ''})=(${key}) already exists.`,
  'no column': (name) => `column "${name}" does not exist`,
  'no database': (name) => `database "${name}" does not exist`,
  'no database selected': () => 'no database specified',
  'no table': (name) => `relation "${name}" does not exist`,
  'no user': (name) => `role/user "${name}" does not exist`,
  'not simulated': (what) => `Kubarium does not simulate ${what}`,
  'null value': (name) => `null value in column "${name}" violates not-null constraint`,
  'read only': () => 'cannot execute statement in a read-only transaction',
  refused: (text) => text,
  syntax: (_, word) => `at or near "${word === '' ? 'EOF' : word}": syntax error`,
  'table exists': (name) => `relation "${name}" already exists`,
  'too long': (_, type) => `value too long for type ${type.toUpperCase()}`,
  'user exists': (name) => `a role/user named ${name} already exists`,
  'wrong value': (value, column) => `could not parse "${value}" as type ${column.replace(/^\S+ /, '')}`,
};

export class Node {
  readonly #task: Task;
  readonly #sql: SqlServer;
  readonly #file: string;
  readonly #started: string;
  readonly address: string;
  /** Addresses of the cluster, from `--join`. */
  readonly #members: readonly string[];
  #identity: Pick<Identity, 'cluster' | 'id'> | undefined;
  /** The id of the newest node that has asked this one for an id. */
  #lastId = 0;

  constructor(task: Task, folder: string, address: string, members: readonly string[]) {
    this.#task = task;
    this.address = address;
    this.#members = members.length === 0 ? [address] : members;
    this.#file = `${folder}/cluster.json`;
    this.#started = formatMicroTime(task.env.now());
    if (task.fs.kind(folder) === undefined) task.fs.makeDirectory(folder);
    this.#sql = new SqlServer(task, {
      journal: `${folder}/000001.log`,
      version: `CockroachDB CCL ${task.context.version ?? ''} (x86_64-pc-linux-gnu)`,
      standard: true,
      namesDatabases: true,
      refuse: () => undefined,
      describe: ({ problem, subject, detail }): Refusal => ({ code: 'ERROR', text: TEXTS[problem](subject, detail) }),
      replicate: (line) => this.#replicate(line),
    });
    if (task.fs.kind(this.#file) === 'file') this.#identity = readSaved(task, this.#file);
    this.#sql.load();
  }

  get ready(): boolean {
    return this.#identity !== undefined;
  }

  #others(): readonly string[] {
    const name = (address: string): string | undefined => address.split(/[.:]/)[0];
    return this.#members.filter((member) => name(member) !== name(this.address));
  }

  async #call(address: string, method: string, body = ''): Promise<string | undefined> {
    const [host = '', port = String(PORT)] = address.split(':');
    const reply = await ask(this.#task, host, port, { method, path: '', body }, PATIENCE);
    return 'failure' in reply || reply.status !== 200 ? undefined : reply.body;
  }

  async #replicate(line: string): Promise<void> {
    await Promise.all(this.#others().map((member) => this.#call(member, 'APPEND', line)));
  }

  #own(): Identity | undefined {
    if (this.#identity === undefined) return undefined;
    const build = this.#task.context.version ?? '';
    return { ...this.#identity, address: this.address, build, started: this.#started, position: this.#sql.position };
  }

  /** All living nodes of the cluster. */
  async #living(): Promise<readonly Identity[]> {
    const answers = await Promise.all(this.#others().map((member) => this.#call(member, 'STATUS')));
    const found = answers.flatMap((answer): readonly Identity[] =>
      answer === undefined || answer === '' ? [] : [JSON.parse(answer)],
    );
    const own = this.#own();
    return [...(own === undefined ? [] : [own]), ...found].sort((a, b) => a.id - b.id);
  }

  #remember(cluster: string, id: number): void {
    this.#identity = { cluster, id };
    this.#task.fs.write(this.#file, JSON.stringify(this.#identity));
  }

  /** Starts a new cluster. Returns why that is impossible. */
  async initialize(): Promise<string | undefined> {
    if ((await this.#living()).length > 0) return 'cluster has already been initialized';
    this.#remember(uuidText(this.#task.env.random.hex(32)), 1);
    for (const name of ['defaultdb', 'postgres', 'system']) await this.#sql.run('root', '', `CREATE DATABASE ${name}`);
    return undefined;
  }

  /** Joins the cluster, or catches up with it. */
  async join(): Promise<void> {
    const others = (await this.#living()).filter(({ id }) => id !== this.#identity?.id);
    const newest = others.reduce<Identity | undefined>(
      (best, other) => (other.position > (best?.position ?? -1) ? other : best),
      undefined,
    );
    if (newest === undefined) return;
    if (newest.position > this.#sql.position) {
      const log = await this.#call(newest.address, 'LOG', String(this.#sql.position));
      for (const line of log?.split('\n') ?? []) if (line !== '') this.#sql.repeat(line);
    }
    if (this.#identity !== undefined) return;
    const id = await this.#call(others[0]?.address ?? '', 'JOIN', this.address);
    if (id !== undefined) this.#remember(newest.cluster, Number(id));
  }

  /** Answers clients and other nodes. */
  async answer(exchange: Exchange): Promise<void> {
    const { request, respond } = exchange;
    switch (request.method) {
      case 'STATUS':
        return respond(200, this.ready ? JSON.stringify(this.#own()) : '');
      case 'NODES':
        return this.ready ? respond(200, JSON.stringify(await this.#living())) : respond(503);
      case 'INIT': {
        const problem = await this.initialize();
        return respond(problem === undefined ? 200 : 409, problem ?? '');
      }
      case 'JOIN': {
        // Node ids grow in the order in which nodes join.
        const ids = (await this.#living()).map(({ id }) => id);
        this.#lastId = Math.max(this.#lastId, ...ids) + 1;
        return respond(200, String(this.#lastId));
      }
      case 'APPEND':
        this.#sql.repeat(request.body);
        return respond(200);
      case 'LOG':
        return respond(200, this.#sql.linesAfter(Number(request.body)).join('\n'));
      default:
        return this.#query(exchange);
    }
  }

  async #query(exchange: Exchange): Promise<void> {
    const living = await this.#living();
    const [first] = living;
    if (first === undefined) return exchange.respond(503);
    if (living.length * 2 <= this.#members.length) {
      const text = 'replica unavailable: unable to serve request: lost quorum';
      return exchange.respond(200, JSON.stringify({ error: { code: 'ERROR', text } }));
    }
    if (first.id === this.#identity?.id) return this.#sql.answer(exchange);
    const [host = '', port = String(PORT)] = first.address.split(':');
    const reply = await ask(this.#task, host, port, exchange.request);
    if ('failure' in reply) return exchange.respond(503);
    return exchange.respond(reply.status, reply.body);
  }
}
