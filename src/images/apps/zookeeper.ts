import { checkItems } from '../../lib/limits.ts';
import { formatHttpDate } from '../../lib/time.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { nc, respondText } from '../../unix/commands/netcat.ts';
import type { Command, Task } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { ask } from '../common/client.ts';
import { entrypoint, flag, serveBeside, serveUntilStopped, sync } from '../common/server.ts';
import { readJournal } from '../common/saved-data.ts';
import { zkCli } from './zookeeper-client.ts';

const TICK = 2 * SECOND;
const PEERS = 2888;

/** A client without a sign of life for this time loses its nodes. */
const SESSION = 18 * SECOND;

interface Entry {
  readonly data: string;
  /** The session of an ephemeral node. */
  readonly session?: string;
  readonly created: number;
  readonly zxid: number;
  readonly version: number;
}
interface Change {
  readonly zxid: number;
  readonly path: string;
  /** Absent: the node is deleted. */
  readonly entry?: Entry;
}
interface State {
  readonly id: number;
  readonly zxid: number;
  readonly leader: number;
}

/** One server of an ensemble. The leader needs a majority for each change. */
class Server {
  readonly id: number;
  readonly #task: Task;
  readonly #others: readonly { readonly id: number; readonly host: string }[];
  readonly #file: string;
  readonly #tree = new Map<string, Entry>([['/zookeeper', { data: '', created: 0, zxid: 0, version: 0 }]]);
  #zxid = 0;
  /** When the leader last heard of each session. */
  readonly #seen = new Map<string, Micros>();
  /** 0: no majority. */
  leader = 0;

  constructor(task: Task, id: number, hosts: readonly string[], directory: string) {
    this.#task = task;
    this.id = id;
    this.#others = hosts.map((host, i) => ({ id: i + 1, host })).filter((other) => other.id !== id);
    this.#file = `${directory}/version-2/log.1`;
    for (const path of [directory, `${directory}/version-2`]) task.fs.makeDirectory(path);
    task.fs.write(`${directory}/myid`, `${id}\n`);
    for (const change of readJournal<Change>(task, this.#file)) this.#apply(change);
  }

  #apply({ zxid, path, entry }: Change): void {
    this.#zxid = Math.max(this.#zxid, zxid);
    if (entry === undefined) this.#tree.delete(path);
    else this.#tree.set(path, entry);
  }

  async #store(change: Change): Promise<void> {
    this.#apply(change);
    this.#task.fs.append(this.#file, `${JSON.stringify(change)}\n`);
    await sync(this.#task);
  }

  async #send(host: string, method: string, body = ''): Promise<string | undefined> {
    const answer = await ask(this.#task, host, PEERS, { method, path: '', body }, TICK);
    return 'failure' in answer || answer.status !== 200 ? undefined : answer.body;
  }

  /** Chooses the server with the newest data, then the highest id, if a majority is there. */
  async elect(): Promise<void> {
    const states: State[] = [{ id: this.id, zxid: this.#zxid, leader: this.leader }];
    for (const { host } of this.#others) {
      const text = await this.#send(host, 'STATE');
      if (text !== undefined) states.push(JSON.parse(text));
    }
    const majority = states.length * 2 > this.#others.length + 1;
    const led = states.find((state) => state.id === state.leader);
    const [best] = states.sort((a, b) => b.zxid - a.zxid || b.id - a.id);
    const next = majority ? ((led ?? best)?.id ?? 0) : 0;
    if (next !== this.leader)
      await this.#task.print(
        `[myid:${this.id}] - INFO - ${next === 0 ? 'LOOKING' : next === this.id ? 'LEADING' : 'FOLLOWING'}\n`,
      );
    this.leader = next;
    const host = this.#others.find((other) => other.id === next)?.host;
    if (host === undefined || (led?.zxid ?? 0) <= this.#zxid) return;
    // Catches up with the leader.
    const changes: Change[] = JSON.parse((await this.#send(host, 'SYNC')) ?? '[]');
    for (const change of changes) await this.#store(change);
  }

  /** Deletes the nodes of clients that have gone. */
  async expire(): Promise<void> {
    if (this.leader !== this.id) return this.#seen.clear();
    const now = this.#task.env.uptime();
    for (const [path, { session }] of [...this.#tree]) {
      if (session === undefined) continue;
      const seen = this.#seen.get(session);
      if (seen === undefined) this.#seen.set(session, now);
      else if (now - seen > SESSION) await this.write('delete', path, '');
    }
  }

  /** A client is alive. */
  async #hear(session: string): Promise<void> {
    if (this.leader === this.id) this.#seen.set(session, this.#task.env.uptime());
    else await this.#send(this.#others.find((other) => other.id === this.leader)?.host ?? '', 'PING', session);
  }

  /** Answers another server of the ensemble. */
  async answerPeer({ request, respond }: Exchange): Promise<void> {
    switch (request.method) {
      case 'STATE':
        return respond(200, JSON.stringify({ id: this.id, zxid: this.#zxid, leader: this.leader } satisfies State));
      case 'SYNC':
        return respond(
          200,
          JSON.stringify(
            [...this.#tree].map(([path, entry]): Change => ({ zxid: Math.max(entry.zxid, this.#zxid), path, entry })),
          ),
        );
      case 'PROPOSE':
        await this.#store(JSON.parse(request.body));
        return respond(200);
      case 'PING':
        await this.#hear(request.body);
        return respond(200);
      case 'WRITE': {
        const [method = '', path = '', data = '', session = '']: string[] = JSON.parse(request.body);
        const error = await this.write(method, path, data, session);
        return respond(200, error ?? '');
      }
      default:
        return respond(400);
    }
  }

  /** Changes the tree through the leader. Returns the error of a refused change. */
  async write(method: string, path: string, data: string, session = ''): Promise<string | undefined> {
    const lost = `KeeperErrorCode = ConnectionLoss for ${path}`;
    if (this.leader === 0) return lost;
    if (this.leader !== this.id) {
      const host = this.#others.find((other) => other.id === this.leader)?.host ?? '';
      const answer = await this.#send(host, 'WRITE', JSON.stringify([method, path, data, session]));
      return answer === undefined ? lost : answer || undefined;
    }
    const old = this.#tree.get(path);
    if (method === 'create' && old !== undefined) return `Node already exists: ${path}`;
    if (method !== 'create' && old === undefined) return `Node does not exist: ${path}`;
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (parent !== '' && !this.#tree.has(parent)) return `Node does not exist: ${path}`;
    const zxid = this.#zxid + 1;
    const entry = {
      data,
      created: old?.created ?? this.#task.env.now(),
      zxid,
      version: old === undefined ? 0 : old.version + 1,
      ...(session === '' ? {} : { session }),
    };
    if (session !== '') this.#seen.set(session, this.#task.env.uptime());
    const change: Change = method === 'delete' ? { zxid, path } : { zxid, path, entry };
    let copies = 1;
    for (const { host } of this.#others)
      if ((await this.#send(host, 'PROPOSE', JSON.stringify(change))) !== undefined) copies++;
    if (copies * 2 <= this.#others.length + 1) return lost;
    await this.#store(change);
    return undefined;
  }

  /** Answers a four-letter word, as in `echo ruok | nc localhost 2181`. */
  #status(word: string): string {
    if (word === 'ruok') return 'imok';
    if (word !== 'srvr' && word !== 'stat') return `${word} is not executed because it is not in the whitelist.\n`;
    if (this.leader === 0) return 'This ZooKeeper instance is not currently serving requests\n';
    const mode = this.#others.length === 0 ? 'standalone' : this.leader === this.id ? 'leader' : 'follower';
    return `Zookeeper version: 3.4.10\nZxid: 0x${this.#zxid.toString(16)}\nMode: ${mode}\nNode count: ${this.#tree.size}\n`;
  }

  /** Answers a client: four-letter words and the commands of zkCli.sh. */
  async answerClient(exchange: Exchange): Promise<void> {
    const { request, respond } = exchange;
    const { method, path, body } = request;
    if (method === '') return respondText(exchange, this.#status(body.trim()));
    if (this.leader === 0) return respond(503, `KeeperErrorCode = ConnectionLoss for ${path}`);
    const { session = '' } = request.headers;
    if (method === 'ping') {
      await this.#hear(session);
      return respond(200);
    }
    if (method === 'ls') {
      const prefix = path === '/' ? '/' : `${path}/`;
      const names = [...this.#tree.keys()].filter(
        (key) => key.startsWith(prefix) && !key.slice(prefix.length).includes('/'),
      );
      return respond(
        200,
        `[${names
          .map((key) => key.slice(prefix.length))
          .sort()
          .join(', ')}]`,
      );
    }
    if (method === 'get') {
      const entry = this.#tree.get(path);
      if (entry === undefined) return respond(404, `Node does not exist: ${path}`);
      const time = formatHttpDate(entry.created);
      return respond(
        200,
        `${entry.data}\ncZxid = 0x${entry.zxid.toString(16)}\nctime = ${time}\ndataVersion = ${entry.version}\ndataLength = ${entry.data.length}`,
      );
    }
    const error = await this.write(method, path, body, session);
    respond(error === undefined ? 200 : 409, error ?? (method === 'create' ? `Created ${path}` : ''));
  }
}

/** Variables of the official image, of Bitnami's and of Confluent's. */
const setting = ({ vars }: Task, ...names: readonly string[]): string | undefined =>
  names.map((name) => vars.get(name)).find((value) => value !== undefined && value !== '');

/**
 * The servers in `ZOO_SERVERS=server.1=zoo-0.zoo:2888:3888;2181 …`. Otherwise, the names of the ensemble follow from this pod's own:
 * `zk-0.zk-hs.default.svc.cluster.local`.
 */
function ensemble(task: Task, count: number): { readonly id: number; readonly hosts: readonly string[] } {
  const servers = setting(task, 'ZOO_SERVERS', 'ZOOKEEPER_SERVERS') ?? '';
  const named = [...servers.matchAll(/(?:^|[\s,;])(?:server\.\d+=)?([\w.-]+):\d+:\d+/g)].map(([, host = '']) => host);
  const own = setting(task, 'ZOO_MY_ID', 'ZOO_SERVER_ID', 'ZOOKEEPER_SERVER_ID');
  if (named.length > 0)
    return { id: Number(own ?? Number(/\d+$/.exec(task.context.hostname)?.[0] ?? 0) + 1), hosts: named };
  const [, name = task.context.hostname, ordinal = '0'] = /^(.*)-(\d+)$/.exec(task.context.hostname) ?? [];
  const line = task.fs.kind('/etc/hosts') === 'file' ? task.fs.read('/etc/hosts') : '';
  const full = line.split(/\s+/).find((word) => word.startsWith(`${task.context.hostname}.`)) ?? '';
  checkItems(count);
  const domain = full.slice(task.context.hostname.length);
  return {
    id: Number(ordinal) + 1,
    hosts: Array.from({ length: count }, (_, i) => (count === 1 ? task.context.hostname : `${name}-${i}${domain}`)),
  };
}

const status: Command = async (task) => {
  await task.print(
    'ZooKeeper JMX enabled by default\nUsing config: /conf/zoo.cfg\nClient port found: 2181. Client address: localhost.\n',
  );
  const answer = await ask(task, '127.0.0.1', 2181, { method: '', path: '', body: 'srvr' }, 5 * SECOND);
  const [mode] = ('failure' in answer ? null : /^Mode: .*/m.exec(answer.body)) ?? [];
  await task.print(`${mode ?? 'Error contacting service. It is probably not running.'}\n`);
  return mode === undefined ? 1 : 0;
};

const start: Command = async (task) => {
  if (task.argv[1] === 'status') return status(task);
  const { id, hosts } = ensemble(task, Number(flag(task, 'servers', '1')));
  const port = Number(flag(task, 'client_port', setting(task, 'ZOO_PORT_NUMBER', 'ZOOKEEPER_CLIENT_PORT') ?? '2181'));
  const directory = flag(task, 'data_dir', setting(task, 'ZOO_DATA_DIR') ?? '/var/lib/zookeeper/data');
  const servers = hosts.map((host, i) => `server.${i + 1}=${host}:2888:3888\n`).join('');
  if (task.name === 'start-zookeeper') {
    task.fs.makeDirectory('/opt/zookeeper/conf');
    task.fs.write(
      '/opt/zookeeper/conf/zoo.cfg',
      `clientPort=${port}\ndataDir=${directory}\ntickTime=2000\ninitLimit=10\nsyncLimit=5\n${servers}`,
    );
  }
  const server = new Server(task, id, hosts, directory);
  await task.print(
    `[myid:${id}] - INFO - Starting quorum peer\n[myid:${id}] - INFO - binding to port 0.0.0.0/0.0.0.0:${port}\n`,
  );
  task.env.spawn(async () => {
    for (;;) {
      await server.elect();
      await server.expire();
      await task.env.sleep(TICK);
    }
  });
  serveBeside(task, PEERS, (exchange) => task.env.spawn(() => server.answerPeer(exchange)));
  return serveUntilStopped(
    task,
    port,
    (exchange) => task.env.spawn(() => server.answerClient(exchange)),
    async () => {},
    { text: true },
  );
};

/** Confluent's image wants its port. */
const confluent: Command = async (task) => {
  if (task.vars.has('ZOOKEEPER_CLIENT_PORT')) return start(task);
  await task.printError(
    'ZOOKEEPER_CLIENT_PORT is required.\nCommand [/usr/local/bin/dub ensure ZOOKEEPER_CLIENT_PORT] FAILED !\n',
  );
  return 1;
};

const BITNAMI = '/opt/bitnami/scripts/zookeeper';

const readyCheck: Command = async (task) => {
  const answer = await ask(task, '127.0.0.1', task.argv[1] ?? 2181, { method: '', path: '', body: 'ruok' }, 5 * SECOND);
  return !('failure' in answer) && answer.body === 'imok' ? 0 : 1;
};

export const services: Readonly<Record<string, ImageContent>> = {
  zookeeper: {
    commands: {
      ...DEBIAN_COMMANDS,
      nc,
      '/docker-entrypoint.sh': entrypoint('zkServer.sh'),
      '/entrypoint.sh': start,
      '/etc/confluent/docker/run': confluent,
      '/run.sh': start,
      [`${BITNAMI}/entrypoint.sh`]: start,
      [`${BITNAMI}/healthcheck.sh`]: readyCheck,
      [`${BITNAMI}/run.sh`]: start,
      'start-zookeeper': start,
      'zookeeper-shell': zkCli,
      'zookeeper-shell.sh': zkCli,
      'zkCli.sh': zkCli,
      'zkServer.sh': start,
      'zookeeper-ready': readyCheck,
    },
  },
};
