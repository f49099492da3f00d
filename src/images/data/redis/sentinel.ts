import { readJson } from '../../../lib/json.ts';
import { toCivil } from '../../../lib/time.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { serveUntilStopped } from '../../common/server.ts';
import { boundIp, configOf } from './config.ts';
import type { Reply } from './database.ts';
import { argvOf } from './request.ts';
import { subscribe } from './subscribe.ts';

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const OK = { status: 'OK' };
/** A primary that reports to be a replica gets two INFO periods more than one that is silent. */
const ROLE_GRACE = 20 * SECOND;
const HELLO = '__sentinel__:hello';

/** One group of Redis servers, and what this sentinel knows about it. */
interface Group {
  readonly name: string;
  readonly quorum: number;
  password: string;
  downAfter: Micros;
  host: string;
  port: string;
  /** Addresses of the replicas: `10.244.1.5:6379`. */
  readonly replicas: Set<string>;
  /** Other sentinels: addresses by run id. */
  readonly sentinels: Map<string, string>;
  /** The newest description of the group wins. */
  epoch: number;
  answeredAt: Micros;
  /** Since when the primary has reported to be a replica. */
  demotedAt: Micros | undefined;
  isDown: boolean;
}

/** Watches Redis servers and promotes a replica when most sentinels lost the primary. Models sentinel.c. */
class Sentinel {
  readonly #task: Task;
  readonly #id: string;
  readonly #groups = new Map<string, Group>();
  port = '26379';
  #epoch = 0;
  /** Servers whose channel it follows. */
  readonly #heard = new Set<string>();
  /** Its vote in the newest epoch. */
  #vote = '';

  constructor(task: Task, text: string) {
    this.#task = task;
    this.#id = task.env.random.hex(40);
    for (const line of text.split('\n')) {
      const words = line.trim().split(/\s+/);
      if (words[0] === 'port') this.port = words[1] ?? this.port;
      if (words[0] !== 'sentinel') continue;
      const [, option, name = '', first = '', second = '6379', third = '2'] = words;
      const group = this.#groups.get(name);
      if (option === 'monitor')
        this.#groups.set(name, {
          name,
          quorum: Number(third),
          password: '',
          downAfter: 30 * SECOND,
          host: first,
          port: second,
          replicas: new Set(),
          sentinels: new Map(),
          epoch: 0,
          answeredAt: task.env.uptime(),
          demotedAt: undefined,
          isDown: false,
        });
      else if (group !== undefined && option === 'auth-pass') group.password = first;
      else if (group !== undefined && option === 'down-after-milliseconds') group.downAfter = Number(first) * 1000;
    }
  }

  async log(text: string, mark = '#'): Promise<void> {
    const t = toCivil(this.#task.env.now());
    const two = (n: number): string => String(n).padStart(2, '0');
    const millis = String(Math.floor(t.microsecond / 1000)).padStart(3, '0');
    await this.#task.print(
      `${this.#task.pid}:X ${two(t.day)} ${MONTHS[t.month - 1]} ${t.year} ${two(t.hour)}:${two(t.minute)}:${two(t.second)}.${millis} ${mark} ${text}\n`,
    );
  }

  /** A group without a server is a wrong configuration. */
  async problem(): Promise<string | undefined> {
    for (const { host } of this.#groups.values())
      if ((await findHost(this.#task, host)) === undefined) return "Can't resolve instance hostname.";
    return undefined;
  }

  async start(): Promise<void> {
    await this.log(`Running mode=sentinel, port=${this.port}.`, '*');
    await this.log(`Sentinel ID is ${this.#id}`);
    for (const group of this.#groups.values()) {
      await this.log(`+monitor master ${this.#place(group)} quorum ${group.quorum}`);
      this.#task.env.spawn(() => this.#watch(group));
    }
  }

  #place = ({ name, host, port }: Group): string => `${name} ${host} ${port}`;

  async #send(group: Group, address: string, ...argv: readonly string[]): Promise<Reply | undefined> {
    const at = address.lastIndexOf(':');
    const headers: Readonly<Record<string, string>> = group.password === '' ? {} : { password: group.password };
    const request = { method: argv[0] ?? '', path: '', headers, body: JSON.stringify(argv) };
    const answer = await ask(this.#task, address.slice(0, at), address.slice(at + 1), request, SECOND);
    return 'failure' in answer ? undefined : (readJson(answer.body) as Reply | undefined);
  }

  /** Looks at the group every second for as long as the sentinel runs. */
  async #watch(group: Group): Promise<void> {
    for (;;) {
      await this.#look(group);
      await this.#task.sleep(SECOND);
    }
  }

  async #look(group: Group): Promise<void> {
    const { env } = this.#task;
    const primary = `${group.host}:${group.port}`;
    const info = await this.#send(group, primary, 'INFO', 'replication');
    // Another sentinel's failover may have replaced the primary meanwhile.
    if (primary !== `${group.host}:${group.port}`) return;
    if (typeof info === 'string') {
      group.answeredAt = env.uptime();
      group.demotedAt = info.includes('role:slave') ? (group.demotedAt ?? env.uptime()) : undefined;
    }
    const isSilent = env.uptime() - group.answeredAt >= group.downAfter && typeof info !== 'string';
    const isDemoted = env.uptime() - (group.demotedAt ?? Infinity) > group.downAfter + ROLE_GRACE;
    const isDown = isSilent || isDemoted;
    if (isDown !== group.isDown) await this.log(`${isDown ? '+' : '-'}sdown master ${this.#place(group)}`);
    group.isDown = isDown;
    if (typeof info === 'string') {
      for (const [, ip = '', port = ''] of info.matchAll(/slave\d+:ip=([^,]+),port=(\d+)/g)) {
        const replica = `${ip}:${port}`;
        if (group.replicas.has(replica)) continue;
        group.replicas.add(replica);
        await this.log(`+slave slave ${replica} ${ip} ${port} @ ${this.#place(group)}`, '*');
      }
      await this.#greet(group);
      if (group.demotedAt === undefined) await this.#correct(group);
    }
    if (isDown) await this.#elect(group);
  }

  /** Sentinels find each other, and the newest primary, through a channel of the servers that they watch. */
  async #greet(group: Group): Promise<void> {
    const { ip } = this.#task.env;
    const { name, host, port, epoch } = group;
    const hello = [ip, this.port, this.#id, this.#epoch, name, host, port, epoch].join(',');
    for (const address of [`${host}:${port}`, ...group.replicas]) {
      if (!this.#heard.has(address)) await this.#listen(group, address);
      await this.#send(group, address, 'PUBLISH', HELLO, hello);
    }
  }

  async #listen(group: Group, address: string): Promise<void> {
    const at = address.lastIndexOf(':');
    const server = { host: address.slice(0, at), port: address.slice(at + 1), password: group.password || undefined };
    this.#heard.add(address);
    const on = (message: Reply): void => {
      if (Array.isArray(message) && message[0] === 'message')
        this.#task.env.spawn(() => this.#hear(group, String(message[2])));
    };
    await subscribe(this.#task, server, [HELLO], on, () => this.#heard.delete(address));
  }

  async #hear(group: Group, text: string): Promise<void> {
    const [ip = '', port = '', id = '', epoch = '', name, host = '', own = '', config = ''] = text.split(',');
    if (id === this.#id || name !== group.name) return;
    this.#epoch = Math.max(this.#epoch, Number(epoch));
    if (group.sentinels.get(id) !== `${ip}:${port}`) {
      group.sentinels.set(id, `${ip}:${port}`);
      await this.log(`+sentinel sentinel ${id} ${ip} ${port} @ ${this.#place(group)}`, '*');
    }
    if (Number(config) > group.epoch) await this.#switch(group, host, own, Number(config));
  }

  /** A former primary follows the new one when it returns. */
  async #correct(group: Group): Promise<void> {
    for (const replica of group.replicas) {
      const role = await this.#send(group, replica, 'ROLE');
      if (!Array.isArray(role) || role[0] !== 'master') continue;
      await this.log(`+convert-to-slave slave ${replica} ${replica.replace(':', ' ')} @ ${this.#place(group)}`, '*');
      await this.#send(group, replica, 'REPLICAOF', group.host, group.port);
    }
  }

  async #elect(group: Group): Promise<void> {
    // Two sentinels that start at once could both lose.
    await this.#task.sleep(this.#task.env.random.below(SECOND));
    if (!group.isDown) return;
    const epoch = this.#epoch + 1;
    const answers = await Promise.all(
      [...group.sentinels.values()].map((address) =>
        this.#send(group, address, 'SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', group.name, String(epoch), this.#id),
      ),
    );
    const others = answers.filter((answer) => Array.isArray(answer));
    const lost = 1 + others.filter(([isDown]) => isDown === 1).length;
    if (lost < group.quorum) return;
    if (epoch <= this.#epoch) return;
    this.#epoch = epoch;
    this.#vote = this.#id;
    const votes = 1 + others.filter(([, leader]) => leader === this.#id).length;
    await this.log(`+odown master ${this.#place(group)} #quorum ${lost}/${group.quorum}`);
    await this.log(`+new-epoch ${epoch}`);
    await this.log(`+try-failover master ${this.#place(group)}`);
    const most = Math.max(group.quorum, Math.floor((group.sentinels.size + 1) / 2) + 1);
    if (votes < most) return this.log(`-failover-abort-not-elected master ${this.#place(group)}`);
    await this.log(`+elected-leader master ${this.#place(group)}`);
    await this.#promote(group);
  }

  async #promote(group: Group): Promise<boolean> {
    for (const replica of [...group.replicas].sort()) {
      if ((await this.#send(group, replica, 'PING')) === undefined) continue;
      const [ip = '', port = ''] = replica.split(':');
      await this.log(`+selected-slave slave ${replica} ${ip} ${port} @ ${this.#place(group)}`);
      await this.#send(group, replica, 'REPLICAOF', 'NO', 'ONE');
      await this.log(`+promoted-slave slave ${replica} ${ip} ${port} @ ${this.#place(group)}`);
      await this.#switch(group, ip, port, this.#epoch);
      for (const other of group.replicas) if (other !== replica) await this.#send(group, other, 'REPLICAOF', ip, port);
      await this.#greet(group);
      return true;
    }
    await this.log(`-failover-abort-no-good-slave master ${this.#place(group)}`);
    return false;
  }

  async #switch(group: Group, host: string, port: string, epoch: number): Promise<void> {
    await this.log(`+switch-master ${this.#place(group)} ${host} ${port}`);
    const ip = await findHost(this.#task, group.host);
    group.replicas.delete(`${host}:${port}`);
    if (ip !== undefined) group.replicas.add(`${ip}:${group.port}`);
    Object.assign(group, {
      host,
      port,
      epoch,
      isDown: false,
      demotedAt: undefined,
      answeredAt: this.#task.env.uptime(),
    });
  }

  async answer(exchange: Exchange): Promise<void> {
    const { method, body } = exchange.request;
    const argv = argvOf(method, body);
    if (argv === undefined) return exchange.respond(400, '');
    exchange.respond(200, JSON.stringify(await this.#run(method, argv.slice(1))));
  }

  async #run(method: string, [action = '', name = '', ...rest]: readonly string[]): Promise<Reply> {
    if (method === 'PING') return { status: 'PONG' };
    if (method === 'INFO') return this.#info();
    if (method === 'ROLE') return ['sentinel', [...this.#groups.keys()]];
    if (method !== 'SENTINEL') return { error: `ERR unknown command '${method}', with args beginning with: ` };
    const known = action.toUpperCase();
    if (known === 'MASTERS') return [...this.#groups.values()].map((group) => this.#describe(group));
    if (known === 'MYID') return this.#id;
    const group = this.#groups.get(name);
    if (group === undefined)
      return known === 'GET-MASTER-ADDR-BY-NAME' ? null : { error: 'ERR No such master with that name' };
    switch (known) {
      case 'GET-MASTER-ADDR-BY-NAME':
        return [group.host, group.port];
      case 'MASTER':
        return this.#describe(group);
      case 'REPLICAS':
      case 'SLAVES':
        return [...group.replicas].map((address) => {
          const [ip = '', port = ''] = address.split(':');
          return [
            'name',
            address,
            'ip',
            ip,
            'port',
            port,
            'flags',
            'slave',
            'master-host',
            group.host,
            'master-port',
            group.port,
          ];
        });
      case 'SENTINELS':
        return [...group.sentinels].map(([id, address]) => {
          const [ip = '', port = ''] = address.split(':');
          return ['name', id, 'ip', ip, 'port', port, 'runid', id, 'flags', 'sentinel'];
        });
      case 'CKQUORUM':
        return {
          status: `OK ${group.sentinels.size + 1} usable Sentinels. Quorum and failover authorization can be reached`,
        };
      case 'FAILOVER':
        this.#epoch++;
        return (await this.#promote(group)) ? OK : { error: 'NOGOODSLAVE No suitable replica to promote' };
      case 'IS-MASTER-DOWN-BY-ADDR': {
        const [epoch = '0', candidate = ''] = rest;
        if (group.isDown && Number(epoch) > this.#epoch) {
          this.#epoch = Number(epoch);
          this.#vote = candidate;
          await this.log(`+vote-for-leader ${candidate} ${epoch}`);
        }
        return [group.isDown ? 1 : 0, this.#vote, this.#epoch];
      }
      default:
        return { error: `ERR unknown subcommand '${action}'. Try SENTINEL HELP.` };
    }
  }

  #describe(group: Group): Reply {
    return [
      ...['name', group.name, 'ip', group.host, 'port', group.port],
      ...[
        'flags',
        group.isDown ? 's_down,master' : 'master',
        'role-reported',
        group.demotedAt === undefined ? 'master' : 'slave',
      ],
      ...['config-epoch', String(group.epoch), 'num-slaves', String(group.replicas.size)],
      ...['num-other-sentinels', String(group.sentinels.size), 'quorum', String(group.quorum)],
    ];
  }

  #info(): string {
    const groups = [...this.#groups.values()].map(
      ({ name, host, port, isDown, replicas, sentinels }, i) =>
        `master${i}:name=${name},status=${isDown ? 'sdown' : 'ok'},address=${host}:${port},slaves=${replicas.size},sentinels=${sentinels.size + 1}\r\n`,
    );
    return `# Sentinel\r\nsentinel_masters:${groups.length}\r\nsentinel_tilt:0\r\n${groups.join('')}`;
  }
}

export const sentinel: Command = async (task) => {
  const file = task.argv.slice(1).find((word) => !word.startsWith('-'));
  if (file === undefined) {
    await task.print('Sentinel needs config file on disk to save state. Exiting...\n');
    return 1;
  }
  const own = new Sentinel(task, task.fs.read(task.path(file)));
  await own.log('oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', '*');
  const problem = await own.problem();
  if (problem !== undefined) {
    await task.printError(
      `\n*** FATAL CONFIG FILE ERROR (Redis ${task.vars.get('REDIS_VERSION') ?? ''}) ***\n${problem}\n`,
    );
    return 1;
  }
  await own.start();
  return serveUntilStopped(
    task,
    Number(own.port),
    (exchange) => task.env.spawn(() => own.answer(exchange)),
    undefined,
    { ip: boundIp(task, configOf(task)) },
  );
};
