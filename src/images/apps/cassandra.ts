import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { findHost } from '../../unix/commands/find-host.ts';
import type { Command, Task } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { ask } from '../common/client.ts';
import { serveBeside, serveUntilStopped, sync } from '../common/server.ts';

const GOSSIP = 7000;
const CONTROL = 7199;
const INTERVAL = SECOND;
/** After this silence, a node counts as down. */
const SILENCE = 10 * SECOND;

interface Node {
  readonly ip: string;
  readonly id: string;
  readonly rack: string;
  readonly state: 'N' | 'J' | 'D';
  /** Grows with each beat, so that the newer message wins. */
  readonly beat: number;
}

/** A ring of nodes that gossip about each other. It stores no tables. */
class Ring {
  readonly #task: Task;
  readonly #nodes = new Map<string, Node>();
  readonly #heard = new Map<string, number>();

  constructor(task: Task, id: string) {
    this.#task = task;
    const rack = task.vars.get('CASSANDRA_RACK') ?? 'rack1';
    this.#nodes.set(task.env.ip, { ip: task.env.ip, id, rack, state: 'J', beat: task.env.now() });
  }

  set(state: Node['state']): void {
    const { ip } = this.#task.env;
    const own = this.#nodes.get(ip);
    if (own !== undefined) this.#nodes.set(ip, { ...own, state, beat: this.#task.env.now() });
  }

  get state(): Node['state'] {
    return this.#nodes.get(this.#task.env.ip)?.state ?? 'J';
  }

  get peers(): readonly string[] {
    return [...this.#nodes.keys()].filter((ip) => ip !== this.#task.env.ip);
  }

  /** Takes over what another node knows. */
  merge(text: string): void {
    const nodes: Node[] = JSON.parse(text);
    for (const node of nodes) {
      const known = this.#nodes.get(node.ip);
      if (node.ip === this.#task.env.ip || (known !== undefined && known.beat >= node.beat)) continue;
      // A replaced pod keeps its disk and so its id, but has a new address.
      for (const [ip, other] of this.#nodes) if (other.id === node.id && ip !== node.ip) this.#nodes.delete(ip);
      this.#nodes.set(node.ip, node);
      this.#heard.set(node.ip, this.#task.env.uptime());
    }
  }

  text(): string {
    return JSON.stringify([...this.#nodes.values()]);
  }

  async talk(ip: string): Promise<boolean> {
    const answer = await ask(this.#task, ip, GOSSIP, { method: 'GOSSIP', path: '', body: this.text() }, 2 * SECOND);
    if ('failure' in answer) return false;
    this.merge(answer.body);
    return true;
  }

  /** As `nodetool status` prints it. */
  status(): string {
    const { env, vars } = this.#task;
    const dc = `Datacenter: ${vars.get('CASSANDRA_DC') ?? 'datacenter1'}`;
    const nodes = [...this.#nodes.values()].sort((a, b) => (a.ip < b.ip ? -1 : 1));
    const width = Math.max(9, ...nodes.map(({ ip }) => ip.length + 2));
    const owned = `${(100 / nodes.length).toFixed(1)}%`;
    const rows = nodes.map(({ ip, id, rack, state }) => {
      const silent = ip !== env.ip && env.uptime() - (this.#heard.get(ip) ?? 0) > SILENCE;
      return `${silent || state === 'D' ? 'D' : 'U'}${state === 'J' ? 'J' : 'N'}  ${ip.padEnd(width)}${'103.8 KiB'.padEnd(11)}${'32'.padEnd(13)}${owned.padEnd(18)}${id}  ${rack}\n`;
    });
    const heading = `--  ${'Address'.padEnd(width)}${'Load'.padEnd(11)}${'Tokens'.padEnd(13)}${'Owns (effective)'.padEnd(18)}${'Host ID'.padEnd(38)}Rack`;
    return `${dc}\n${'='.repeat(dc.length)}\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n${heading}\n${rows.join('')}\n`;
  }
}

/** The id survives on the volume. */
async function hostId(task: Task): Promise<string> {
  const file = '/var/lib/cassandra/data/system/host_id';
  if (task.fs.kind(file) === 'file') return task.fs.read(file);
  const hex = task.env.random.hex(32);
  const id = [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
  task.fs.makeDirectory('/var/lib/cassandra/data/system');
  task.fs.write(file, id);
  await sync(task);
  return id;
}

const cassandra: Command = async (task) => {
  const log = (text: string): Promise<void> => task.print(`INFO  ${text}\n`);
  const ring = new Ring(task, await hostId(task));
  await log(`Cassandra version: ${task.vars.get('CASSANDRA_VERSION') ?? ''}`);
  await task.work(4 * SECOND);
  const gossip = serveUntilStopped(task, GOSSIP, ({ request, respond }: Exchange) => {
    ring.merge(request.body);
    respond(200, ring.text());
  });
  serveBeside(task, CONTROL, ({ request, respond }: Exchange) => {
    if (request.method === 'DRAIN') ring.set('D');
    respond(200, ring.status());
  });

  // The first seed is its own ring. A node without any known seed starts one too, as with the image's KubernetesSeedProvider.
  for (const name of (task.vars.get('CASSANDRA_SEEDS') ?? '').split(',')) {
    const ip = name === '' ? undefined : await findHost(task, name);
    if (ip === undefined) await task.print(`WARN  Seed provider couldn't lookup host ${name}\n`);
    else
      while (ip !== task.env.ip && !(await ring.talk(ip))) {
        await log(`Unable to gossip with seed /${ip}`);
        await task.sleep(SECOND);
      }
  }
  await log('JOINING: Starting to bootstrap...');
  await task.work(SECOND);
  ring.set('N');
  await log(`Node /${task.env.ip} state jump to NORMAL`);
  serveBeside(task, 9042, ({ respond }: Exchange) => respond(501, 'CQL is not available'));
  await log('Starting listening for CQL clients on /0.0.0.0:9042 (unencrypted)...');
  task.env.spawn(async () => {
    for (;;) {
      await task.env.sleep(INTERVAL);
      if (ring.state === 'N') ring.set('N');
      const { peers } = ring;
      const peer = peers[task.env.random.below(Math.max(1, peers.length))];
      if (peer !== undefined) await ring.talk(peer);
    }
  });
  return gossip;
};

async function statusOf(task: Task, method: string): Promise<string | undefined> {
  const answer = await ask(task, '127.0.0.1', CONTROL, { method, path: '' });
  return 'failure' in answer ? undefined : answer.body;
}

const nodetool: Command = async (task) => {
  const [, command = ''] = task.argv;
  if (command === 'version') {
    await task.print(`ReleaseVersion: ${task.vars.get('CASSANDRA_VERSION') ?? ''}\n`);
    return 0;
  }
  if (command !== 'status' && command !== 'drain') {
    await task.printError(
      `nodetool: Found unexpected parameters: [${command}]\nSee 'nodetool help' or 'nodetool help <command>'.\n`,
    );
    return 1;
  }
  const text = await statusOf(task, command.toUpperCase());
  if (text === undefined) {
    await task.printError(
      "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.\n",
    );
    return 1;
  }
  if (command === 'status') await task.print(text);
  return 0;
};

/** Whether the ring has accepted this node. */
const ready: Command = async (task) => {
  const text = (await statusOf(task, 'STATUS')) ?? '';
  return text.split('\n').some((line) => line.startsWith('UN') && line.includes(` ${task.env.ip} `)) ? 0 : 1;
};

export const services: Readonly<Record<string, ImageContent>> = {
  cassandra: { commands: { ...DEBIAN_COMMANDS, '/ready-probe.sh': ready, '/run.sh': cassandra, cassandra, nodetool } },
};
