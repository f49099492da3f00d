import { SECOND } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import type { Reply } from './database.ts';

/** Redis Cluster: each primary has a part of 16,384 slots. Models cluster.c without automatic failover. */
export const SLOTS = 16_384;
const BUS = 10_000;
const OK = { status: 'OK' };

type Range = readonly [from: number, to: number];

/** A node's description of itself. The one with the highest epoch is the newest. */
interface Node {
  readonly id: string;
  readonly ip: string;
  readonly port: number;
  /** The id of its primary. Empty: it is one. */
  readonly primary: string;
  readonly epoch: number;
  readonly slots: readonly Range[];
}

const KEYLESS = new Set(['CONFIG', 'DBSIZE', 'ECHO', 'FLUSHALL', 'FLUSHDB', 'KEYS', 'PING', 'SELECT']);

/** CRC-16 of the key, or of its part in braces. */
export function slotOf(key: string): number {
  const text = /\{([^}]+)\}/.exec(key)?.[1] ?? key;
  let crc = 0;
  for (const char of text) {
    crc ^= (char.codePointAt(0) ?? 0) << 8;
    for (let bit = 0; bit < 8; bit++) crc = crc & 0x8000 ? ((crc << 1) ^ 0x1021) & 0xffff : (crc << 1) & 0xffff;
  }
  return crc % SLOTS;
}

const sizeOf = ({ slots }: Node): number => slots.reduce((sum, [from, to]) => sum + to - from + 1, 0);
const rangeText = ([from, to]: Range): string => (from === to ? String(from) : `${from}-${to}`);

/** Adds slots and joins neighbours. */
function withSlots(ranges: readonly Range[], more: readonly Range[]): readonly Range[] {
  const joined: Range[] = [];
  for (const [from, to] of [...ranges, ...more].sort((a, b) => a[0] - b[0])) {
    const last = joined.at(-1);
    if (last !== undefined && from <= last[1] + 1) joined[joined.length - 1] = [last[0], Math.max(last[1], to)];
    else joined.push([from, to]);
  }
  return joined;
}

export class Cluster {
  readonly #task: Task;
  readonly #file: string;
  readonly #port: number;
  readonly #nodes = new Map<string, Node>();
  readonly #follow: (host: string, port: number) => void;
  readonly #id: string;
  #followed = '';

  constructor(task: Task, file: string, port: number, follow: (host: string, port: number) => void) {
    this.#task = task;
    this.#file = task.path(file);
    this.#port = port;
    this.#follow = follow;
    this.#id = this.#load() ?? task.env.random.hex(40);
    // The container may have a new address.
    this.#change({ ip: task.env.ip });
  }

  get #me(): Node {
    const fresh = { id: this.#id, ip: this.#task.env.ip, port: this.#port, primary: '', epoch: 0, slots: [] };
    return this.#nodes.get(this.#id) ?? fresh;
  }

  /** Reads nodes.conf, which has the lines of CLUSTER NODES. */
  #load(): string | undefined {
    if (this.#task.fs.kind(this.#file) !== 'file') return undefined;
    let own: string | undefined;
    for (const line of this.#task.fs.read(this.#file).split('\n')) {
      const [id = '', address = '', flags = '', primary = '', , , epoch = '', , ...slots] = line.split(' ');
      const [, ip = '', port = ''] = /^([^:]*):(\d+)@/.exec(address) ?? [];
      if (port === '') continue;
      if (flags.includes('myself')) own = id;
      const ranges = slots.map((text): Range => {
        const [from = 0, to = from] = text.split('-').map(Number);
        return [from, to];
      });
      const node = {
        id,
        ip,
        port: Number(port),
        primary: primary.replace('-', ''),
        epoch: Number(epoch),
        slots: ranges,
      };
      this.#nodes.set(id, node);
    }
    return own;
  }

  #save(): void {
    this.#task.fs.write(this.#file, `${this.#lines(() => true)}vars currentEpoch ${this.#epoch} lastVoteEpoch 0\n`);
  }

  get #epoch(): number {
    return Math.max(0, ...[...this.#nodes.values()].map(({ epoch }) => epoch));
  }

  #lines(isConnected: (node: Node) => boolean): string {
    return [...this.#nodes.values()]
      .map((node) => {
        const { id, ip, port, primary, epoch, slots } = node;
        const lost = isConnected(node) ? '' : ',fail';
        const flags = `${id === this.#id ? 'myself,' : ''}${primary === '' ? 'master' : 'slave'}${lost}`;
        const state = lost === '' ? 'connected' : 'disconnected';
        const ranges = slots.map((range) => ` ${rangeText(range)}`).join('');
        return `${id} ${ip}:${port}@${port + BUS} ${flags} ${primary || '-'} 0 0 ${epoch} ${state}${ranges}\n`;
      })
      .join('');
  }

  /** Changes what this node says about itself, and tells the others. */
  #change(change: Partial<Node>): void {
    this.#nodes.set(this.#id, { ...this.#me, ...change, epoch: this.#me.epoch + 1 });
    this.#spread();
  }

  #spread(): void {
    this.#save();
    for (const { id, ip, port } of [...this.#nodes.values()])
      if (id !== this.#id) this.#task.env.spawn(async () => void (await this.#exchange(ip, port)));
  }

  async #exchange(ip: string, port: number): Promise<boolean> {
    const body = JSON.stringify(['GOSSIP', JSON.stringify([...this.#nodes.values()])]);
    const answer = await ask(this.#task, ip, port, { method: 'GOSSIP', path: '', body }, 2 * SECOND);
    if ('failure' in answer) return false;
    this.#merge(JSON.parse(JSON.parse(answer.body)));
    return true;
  }

  #merge(nodes: readonly Node[]): void {
    let changed = false;
    for (const node of nodes) {
      const known = this.#nodes.get(node.id);
      if (node.id === this.#id || (known !== undefined && known.epoch >= node.epoch)) continue;
      this.#nodes.set(node.id, node);
      changed = true;
    }
    if (!changed) return;
    this.#spread();
    this.#followPrimary();
  }

  #followPrimary(): void {
    const primary = this.#nodes.get(this.#me.primary);
    if (primary === undefined || this.#followed === `${primary.ip}:${primary.port}`) return;
    this.#followed = `${primary.ip}:${primary.port}`;
    this.#follow(primary.ip, primary.port);
  }

  /** The answer to a command for a key that another node has. */
  elsewhere([name = '', key = '']: readonly string[]): Reply | undefined {
    if (KEYLESS.has(name.toUpperCase()) || key === '') return undefined;
    const slot = slotOf(key);
    const owner = [...this.#nodes.values()].find(({ slots }) => slots.some(([from, to]) => from <= slot && slot <= to));
    if (owner?.id === this.#id) return undefined;
    return owner === undefined
      ? { error: 'CLUSTERDOWN Hash slot not served' }
      : { error: `MOVED ${slot} ${owner.ip}:${owner.port}` };
  }

  /** Nodes that answer now. */
  async #reachable(): Promise<ReadonlySet<string>> {
    const nodes = [...this.#nodes.values()];
    const answers = await Promise.all(
      nodes.map(({ id, ip, port }) => (id === this.#id ? Promise.resolve(true) : this.#exchange(ip, port))),
    );
    return new Set(nodes.filter((_, i) => answers[i]).map(({ id }) => id));
  }

  /** CLUSTER and its subcommands. */
  async run([action = '', ...args]: readonly string[]): Promise<Reply> {
    switch (action.toUpperCase()) {
      case 'ADDSLOTS':
        this.#change({
          slots: withSlots(
            this.#me.slots,
            args.map((slot): Range => [Number(slot), Number(slot)]),
          ),
        });
        return OK;
      case 'ADDSLOTSRANGE':
        this.#change({ slots: withSlots(this.#me.slots, [[Number(args[0]), Number(args[1])]]) });
        return OK;
      case 'INFO':
        return this.#info(await this.#reachable());
      case 'KEYSLOT':
        return slotOf(args[0] ?? '');
      case 'MEET':
        await this.#exchange(args[0] ?? '', Number(args[1]));
        return OK;
      case 'MYID':
        return this.#id;
      case 'NODES': {
        const reachable = await this.#reachable();
        return this.#lines(({ id }) => reachable.has(id));
      }
      case 'REPLICATE':
        if (!this.#nodes.has(args[0] ?? '')) return { error: `ERR Unknown node ${args[0] ?? ''}` };
        this.#change({ primary: args[0] ?? '', slots: [] });
        this.#followPrimary();
        return OK;
      default:
        return { error: `ERR unknown subcommand '${action}'. Try CLUSTER HELP.` };
    }
  }

  #info(reachable: ReadonlySet<string>): string {
    const primaries = [...this.#nodes.values()].filter((node) => sizeOf(node) > 0);
    const assigned = primaries.reduce((sum, node) => sum + sizeOf(node), 0);
    const served = primaries.filter(({ id }) => reachable.has(id)).reduce((sum, node) => sum + sizeOf(node), 0);
    return `${Object.entries({
      state: served === SLOTS ? 'ok' : 'fail',
      slots_assigned: assigned,
      slots_ok: served,
      slots_pfail: 0,
      slots_fail: assigned - served,
      known_nodes: this.#nodes.size,
      size: primaries.length,
      current_epoch: this.#epoch,
      my_epoch: this.#me.epoch,
    })
      .map(([name, value]) => `cluster_${name}:${value}\r\n`)
      .join('')}`;
  }

  /** Another node's view. The answer is this node's. */
  gossip(text: string): string {
    this.#merge(JSON.parse(text));
    return JSON.stringify([...this.#nodes.values()]);
  }
}
