import { toCivil } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import type { Exchange, HttpStream } from '../../../sim/net/http.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import { respondText } from '../../../unix/commands/netcat.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { readJournal, readSaved } from '../../common/saved-data.ts';
import { isOfficial, problemOf } from '../../common/start-up.ts';
import { serveUntilStopped, sync } from '../../common/server.ts';
import { Cluster } from './cluster.ts';
import { boundIp, configOf, type Setting } from './config.ts';
import { argvOf } from './request.ts';
import { sentinel } from './sentinel.ts';
import { infoText } from './info.ts';
import { execute, isWrite, type Database, type Reply, type Value } from './database.ts';

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const RETRY = SECOND;

const PROTECTED =
  'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface.';
const NO_MASTER_LINK = "NOMASTERLINK Can't SYNC while not connected with my master";

interface Snapshot {
  readonly values: readonly [string, Value][];
  readonly expiries: readonly [string, number][];
}

/** As Redis sends an answer. */
function encode(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${new TextEncoder().encode(reply).length}\r\n${reply}\r\n`;
  if ('status' in reply) return `+${reply.status}\r\n`;
  return 'error' in reply ? `-${reply.error}\r\n` : `*${reply.length}\r\n${reply.map(encode).join('')}`;
}

/** The present state of a server. */
class Redis {
  readonly #task: Task;
  readonly #db: Database;
  readonly #replicas = new Map<HttpStream, { readonly ip: string; readonly port: string }>();
  /** Clients that listen to a channel. */
  readonly #channels = new Map<string, Set<HttpStream>>();
  readonly #runId: string;
  #offset = 0;
  #commands = 0;
  readonly #cluster: Cluster | undefined;
  #link: 'up' | 'down' = 'down';
  /** Counts the attempts to follow a primary. Only the latest one has an effect. */
  #attempt = 0;
  #disconnect: (() => void) | undefined;
  /** Changes since the last save, and its planned next check. */
  #dirty = 0;
  #savedAt: number;

  constructor(task: Task) {
    this.#task = task;
    const now = (): number => task.env.now();
    this.#db = { values: new Map(), expiries: new Map(), config: configOf(task), now };
    this.#savedAt = task.env.uptime();
    this.#runId = task.env.random.hex(40);
    if (this.config('cluster-enabled') !== 'yes') return;
    const file = this.config('cluster-config-file');
    const path = file.startsWith('/') ? file : `${this.config('dir')}/${file}`;
    this.#cluster = new Cluster(task, path, Number(this.config('port')), (host, port) => {
      this.#db.config.set('replicaof', `${host} ${port}`);
      this.follow();
    });
  }

  get mode(): string {
    return this.#cluster === undefined ? 'standalone' : 'cluster';
  }

  get ip(): string {
    return boundIp(this.#task, this.#db.config);
  }

  config(name: Setting): string {
    return this.#db.config.get(name) ?? '';
  }

  log(text: string, mark = '*'): Promise<void> {
    const { task, role } = { task: this.#task, role: this.config('replicaof') === '' ? 'M' : 'S' };
    const t = toCivil(task.env.now());
    const two = (n: number): string => String(n).padStart(2, '0');
    const millis = String(Math.floor(t.microsecond / 1000)).padStart(3, '0');
    const stamp = `${two(t.day)} ${MONTHS[t.month - 1]} ${t.year} ${two(t.hour)}:${two(t.minute)}:${two(t.second)}.${millis}`;
    return task.print(`${task.pid}:${role} ${stamp} ${mark} ${text}\n`);
  }

  /** Logs without making the caller wait. */
  note(text: string, mark?: string): void {
    this.#task.env.spawn(() => this.log(text, mark));
  }

  #file(name: 'dbfilename' | 'appendfilename'): string {
    return this.#task.path(`${this.config('dir')}/${this.config(name)}`);
  }

  async load(): Promise<void> {
    const { fs } = this.#task;
    if (this.config('appendonly') === 'yes') {
      if (fs.kind(this.#file('appendfilename')) !== 'file') return;
      for (const argv of readJournal<string[]>(this.#task, this.#file('appendfilename'))) execute(this.#db, argv);
    } else if (fs.kind(this.#file('dbfilename')) === 'file')
      this.#restore(readSaved(this.#task, this.#file('dbfilename')));
    else return;
    await this.log(`DB loaded from disk: 0.000 seconds`);
  }

  #snapshot(): string {
    return JSON.stringify({ values: [...this.#db.values], expiries: [...this.#db.expiries] });
  }

  #restore(data: Snapshot): void {
    this.#db.values.clear();
    this.#db.expiries.clear();
    for (const [key, value] of data.values) this.#db.values.set(key, value);
    for (const [key, at] of data.expiries) this.#db.expiries.set(key, at);
  }

  /** Returns whether it succeeded. */
  async save(): Promise<boolean> {
    this.#dirty = 0;
    this.#savedAt = this.#task.env.uptime();
    const problem = problemOf(() => this.#task.fs.write(this.#file('dbfilename'), this.#snapshot()));
    if (problem !== undefined) {
      const file = `temp-${this.#task.pid}.rdb (in server root dir ${this.#task.path(this.config('dir'))})`;
      await this.log(`Failed opening the temp RDB file ${file} for saving: ${problem}`, '#');
      return false;
    }
    await sync(this.#task);
    await this.log('DB saved on disk');
    return true;
  }

  /** Saves when one of the rules `seconds changes` in `save` holds. */
  #planSave(): void {
    if (this.#dirty++ > 0) return;
    const rules = [...this.config('save').matchAll(/(\d+) (\d+)/g)].map(([, seconds, changes]) => ({
      after: Number(seconds) * SECOND,
      changes: Number(changes),
    }));
    for (const { after, changes } of rules)
      this.#task.env.after(after, () => {
        if (this.#dirty < changes || this.#task.env.uptime() - this.#savedAt < after) return;
        this.note(`${changes} changes in ${after / SECOND} seconds. Saving...`);
        this.#task.env.spawn(async () => void (await this.save()));
      });
  }

  #apply(argv: readonly string[]): Reply {
    const reply = execute(this.#db, argv);
    if (!isWrite(argv[0] ?? '') || (typeof reply === 'object' && reply !== null && 'error' in reply)) return reply;
    const line = JSON.stringify(argv);
    this.#offset += line.length;
    for (const replica of this.#replicas.keys()) replica.send(line);
    if (this.config('appendonly') === 'yes') this.#task.fs.append(this.#file('appendfilename'), `${line}\n`);
    this.#planSave();
    return reply;
  }

  /** Answers the lines of `printf 'PING\r\n' | nc localhost 6379`. */
  async #answerText(exchange: Exchange): Promise<void> {
    let text = '';
    let headers = {};
    for (const line of exchange.request.body.split(/\r?\n/).filter((part) => part.trim() !== '')) {
      const argv = line.trim().split(/\s+/);
      const method = (argv[0] ?? '').toUpperCase();
      if (method === 'AUTH') headers = { password: argv.at(-1) ?? '' };
      const request = { method, path: '', headers, body: JSON.stringify([method, ...argv.slice(1)]) };
      if (method === 'QUIT') text += encode({ status: 'OK' });
      if (method === 'QUIT') break;
      await this.answer({ ...exchange, request, respond: (_, answer = '') => (text += encode(JSON.parse(answer))) });
    }
    respondText(exchange, text);
  }

  /** Answers a client, or feeds a replica. */
  async answer(exchange: Exchange): Promise<void> {
    const { method, body, headers } = exchange.request;
    if (method === '') return this.#answerText(exchange);
    const argv = argvOf(method, body);
    if (argv === undefined) return exchange.respond(400, '');
    const reply = (answer: Reply): void => exchange.respond(200, JSON.stringify(answer));
    this.#commands++;
    const password = this.config('requirepass');
    if (password === '' && this.#isProtectedFrom(exchange.peer)) return reply({ error: PROTECTED });
    if (method === 'AUTH') {
      if (password === '')
        return reply({
          error:
            'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
        });
      return reply(
        argv.at(-1) === password
          ? { status: 'OK' }
          : { error: 'WRONGPASS invalid username-password pair or user is disabled.' },
      );
    }
    if (password !== '' && headers['password'] !== password) return reply({ error: 'NOAUTH Authentication required.' });
    const moved = this.#cluster?.elsewhere(argv);
    switch (method) {
      case 'CLUSTER':
        if (this.#cluster === undefined) return reply({ error: 'ERR This instance has cluster support disabled' });
        return reply(await this.#cluster.run(argv.slice(1)));
      case 'GOSSIP':
        return reply(this.#cluster?.gossip(argv[1] ?? '') ?? null);
      case 'SYNC': {
        if (this.config('replicaof') !== '' && this.#link === 'down') return reply({ error: NO_MASTER_LINK });
        this.note(`Replica ${exchange.peer} asks for synchronization`);
        const stream = exchange.start(200);
        stream.send(this.#snapshot());
        this.#replicas.set(stream, { ip: exchange.peer.replace(/:\d+$/, ''), port: argv[1] ?? '6379' });
        exchange.on({ closed: () => this.#replicas.delete(stream) });
        return;
      }
      case 'SUBSCRIBE': {
        const stream = exchange.start(200);
        for (const [i, channel] of argv.slice(1).entries()) {
          const listeners = this.#channels.get(channel) ?? new Set();
          this.#channels.set(channel, listeners.add(stream));
          exchange.on({ closed: () => listeners.delete(stream) });
          stream.send(JSON.stringify(['subscribe', channel, i + 1]));
        }
        return;
      }
      case 'PUBLISH': {
        const listeners = this.#channels.get(argv[1] ?? '') ?? new Set();
        for (const stream of listeners) stream.send(JSON.stringify(['message', argv[1] ?? '', argv[2] ?? '']));
        return reply(listeners.size);
      }
      case 'INFO':
        return reply(this.#info(argv.slice(1)));
      case 'ROLE':
        return reply(
          this.config('replicaof') === ''
            ? [
                'master',
                this.#offset,
                [...this.#replicas.values()].map(({ ip, port }) => [ip, port, String(this.#offset)]),
              ]
            : ['slave', ...this.#primary(), this.#link === 'up' ? 'connected' : 'connect', this.#offset],
        );
      case 'SAVE':
      case 'BGSAVE':
        if (!(await this.save()) && method === 'SAVE') return reply({ error: 'ERR' });
        return reply({ status: method === 'SAVE' ? 'OK' : 'Background saving started' });
      case 'REPLICAOF':
      case 'SLAVEOF': {
        const primary = /^no$/i.test(argv[1] ?? '') ? '' : argv.slice(1).join(' ');
        if (primary !== '' && primary === this.config('replicaof'))
          return reply({ status: 'OK Already connected to specified master' });
        this.#db.config.set('replicaof', primary);
        this.follow();
        return reply({ status: 'OK' });
      }
      case 'SHUTDOWN':
        this.#task.signal('TERM');
        return;
      default:
        if (moved !== undefined) return reply(moved);
        if (isWrite(method) && this.config('replicaof') !== '')
          return reply({ error: "READONLY You can't write against a read only replica." });
        return reply(this.#apply(argv));
    }
  }

  /** Before version 7, any `bind` ends the protection. */
  #isProtectedFrom(peer: string): boolean {
    const isOld = Number.parseInt(this.#task.vars.get('REDIS_VERSION') ?? '', 10) < 7;
    const isExempt = peer.startsWith('127.') || (isOld && this.config('bind') !== '* -::*');
    return this.config('protected-mode') === 'yes' && !isExempt;
  }

  #primary(): readonly [string, number] {
    const [host = '', port = '6379'] = this.config('replicaof').split(' ');
    return [host, Number(port)];
  }

  #info(sections: readonly string[]): string {
    const [host, port] = this.#primary();
    return infoText(
      {
        version: this.#task.vars.get('REDIS_VERSION') ?? '',
        mode: this.mode,
        port: this.config('port'),
        runId: this.#runId,
        uptime: Math.floor((this.#task.env.uptime() - this.#task.startedAt) / SECOND),
        clients: 1,
        commands: this.#commands,
        persistence: this.config('appendonly') === 'yes',
        primary: host === '' ? undefined : { host, port, isUp: this.#link === 'up' },
        replicas: [...this.#replicas.values()],
        offset: this.#offset,
        keys: this.#db.values.size,
        expires: this.#db.expiries.size,
      },
      sections,
    );
  }

  /** Copies another server's data and follows its changes, in place of any earlier primary's. */
  follow(): void {
    const attempt = ++this.#attempt;
    const isCurrent = (): boolean => attempt === this.#attempt;
    this.#disconnect?.();
    this.#link = 'down';
    if (this.config('replicaof') === '') return;
    const again = (): void => {
      this.#link = 'down';
      this.#task.env.after(RETRY, () => {
        if (isCurrent()) this.follow();
      });
    };
    this.#task.env.spawn(async () => {
      const [host, port] = this.#primary();
      await this.log(`Connecting to MASTER ${host}:${port}`);
      const ip = await findHost(this.#task, host);
      if (!isCurrent()) return;
      if (ip === undefined) {
        await this.log('Unable to connect to MASTER: Name or service not known', '#');
        return again();
      }
      await this.log('MASTER <-> REPLICA sync started');
      let copied = false;
      const client = createHttpClient(this.#task.env, `${ip}:${port}`, { protocol: 'pod' });
      this.#disconnect = () => client.close();
      let wasRefused = false;
      const lost = (): void => {
        if (!isCurrent()) return;
        if (copied) this.note('Connection with master lost.', '#');
        else if (!wasRefused) this.note('Error condition on socket for SYNC: Connection refused', '#');
        client.close();
        again();
      };
      const password = this.config('masterauth');
      const headers: Readonly<Record<string, string>> = password === '' ? {} : { password };
      client.stream(
        { method: 'SYNC', path: '', headers, body: JSON.stringify(['SYNC', this.config('port')]) },
        {
          data: (text) => {
            if (!isCurrent()) return;
            if (copied) return void this.#apply(JSON.parse(text));
            const [, refusal] = /^\{"error":"(.*)"\}$/.exec(text) ?? [];
            wasRefused = refusal !== undefined;
            if (refusal === NO_MASTER_LINK)
              return this.note(`Master is currently unable to PSYNC but should be in the future: -${refusal}`);
            if (refusal !== undefined) return this.note(`MASTER aborted replication with an error: ${refusal}`, '#');
            copied = true;
            this.#link = 'up';
            this.#restore(JSON.parse(text));
            this.note('MASTER <-> REPLICA sync: Finished with success');
          },
          end: lost,
          fail: lost,
        },
      );
    });
  }
}

export const server: Command = async (task) => {
  if (task.argv.includes('--sentinel')) return sentinel(task);
  const redis = new Redis(task);
  const port = redis.config('port');
  await redis.log('oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
  await redis.log(
    `Redis version=${task.vars.get('REDIS_VERSION') ?? ''}, bits=64, commit=00000000, modified=1, pid=${task.pid}, just started`,
  );
  await redis.log(
    task.argv.length > 1
      ? 'Configuration loaded'
      : 'Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf',
    task.argv.length > 1 ? '*' : '#',
  );
  await redis.log(`Running mode=${redis.mode}, port=${port}.`);
  const problem =
    redis.config('appendonly') === 'yes' ? task.fs.writeProblem(task.path(redis.config('dir'))) : undefined;
  if (problem !== undefined && isOfficial(task, 'redis')) {
    await redis.log(`Can't open or create append-only dir appendonlydir: ${problem}`, '#');
    return 1;
  }
  await redis.load();
  redis.follow();
  await redis.log('Ready to accept connections tcp');
  return serveUntilStopped(
    task,
    Number(port),
    (exchange) => task.env.spawn(() => redis.answer(exchange)),
    async () => {
      await redis.log('User requested shutdown...');
      if (redis.config('save') !== '') {
        await redis.log('Saving the final RDB snapshot before exiting.');
        await redis.save();
      }
      await redis.log('Redis is now ready to exit, bye bye...', '#');
    },
    { text: true, ip: redis.ip },
  );
};
