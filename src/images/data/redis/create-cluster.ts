import type { Task } from '../../../unix/task.ts';
import { SLOTS } from './cluster.ts';
import type { Reply } from './database.ts';

/** Models redis-cli --cluster. */

type Send = (address: string, ...argv: readonly string[]) => Promise<Reply | undefined>;

interface Member {
  readonly address: string;
  readonly id: string;
  readonly from: number;
  readonly to: number;
  /** A replica's primary. */
  readonly primary?: Member;
}

function describe({ address, id, from, to, primary }: Member): string {
  if (primary !== undefined) return `S: ${id} ${address}\n   replicates ${primary.id}\n`;
  return `M: ${id} ${address}\n   slots:[${from}-${to}] (${to - from + 1} slots) master\n`;
}

async function check(task: Task, send: Send, address: string): Promise<number> {
  const nodes = await send(address, 'CLUSTER', 'NODES');
  if (typeof nodes !== 'string') {
    await task.printError(`[ERR] Node ${address} is not configured as a cluster node.\n`);
    return 1;
  }
  const rows = nodes
    .trim()
    .split('\n')
    .map((line) => line.split(' '));
  await task.print(`>>> Performing Cluster Check (using node ${address})\n`);
  let covered = 0;
  for (const [id = '', at = '', , primary = '-', , , , , ...slots] of rows) {
    const where = at.split('@')[0] ?? '';
    const size = slots.reduce((sum, text) => {
      const [from = 0, to = from] = text.split('-').map(Number);
      return sum + to - from + 1;
    }, 0);
    covered += size;
    const replicas = rows.filter((row) => row[3] === id).length;
    await task.print(
      primary === '-'
        ? `M: ${id} ${where}\n   slots:${slots.map((text) => `[${text}]`).join(',')} (${size} slots) master\n${replicas === 0 ? '' : `   ${replicas} additional replica(s)\n`}`
        : `S: ${id} ${where}\n   slots: (0 slots) slave\n   replicates ${primary}\n`,
    );
  }
  await task.print(
    '[OK] All nodes agree about slots configuration.\n>>> Check for open slots...\n>>> Check slots coverage...\n',
  );
  await task.print(
    covered === SLOTS ? `[OK] All ${SLOTS} slots covered.\n` : `[ERR] Not all ${SLOTS} slots are covered by nodes.\n\n`,
  );
  return covered === SLOTS ? 0 : 1;
}

async function create(
  task: Task,
  send: Send,
  addresses: readonly string[],
  replicas: number,
  agreed: boolean,
): Promise<number> {
  const count = Math.floor(addresses.length / (replicas + 1));
  if (count < 3) {
    await task.printError(
      `*** ERROR: Invalid configuration for cluster creation.\n*** Redis Cluster requires at least 3 master nodes.\n*** This is not possible with ${addresses.length} nodes and ${replicas} replicas per node.\n*** At least ${3 * (replicas + 1)} nodes are required.\n`,
    );
    return 1;
  }
  const ids: string[] = [];
  for (const address of addresses) {
    const id = await send(address, 'CLUSTER', 'MYID');
    if (id === undefined) return 1;
    if (typeof id !== 'string') {
      await task.printError(`[ERR] Node ${address} is not configured as a cluster node.\n`);
      return 1;
    }
    ids.push(id);
  }
  await task.print(`>>> Performing hash slots allocation on ${addresses.length} nodes...\n`);
  const share = SLOTS / count;
  const primaries = addresses.slice(0, count).map((address, i): Member => {
    const to = i === count - 1 ? SLOTS - 1 : Math.round((i + 1) * share - 1);
    return { address, id: ids[i] ?? '', from: i === 0 ? 0 : Math.round(i * share - 1) + 1, to };
  });
  for (const [i, { from, to }] of primaries.entries()) await task.print(`Master[${i}] -> Slots ${from} - ${to}\n`);
  const others = addresses.slice(count).flatMap((address, i): readonly Member[] => {
    const primary = primaries[(i + 1) % count];
    return primary === undefined ? [] : [{ address, id: ids[count + i] ?? '', from: 0, to: 0, primary }];
  });
  for (const { address, primary } of others)
    await task.print(`Adding replica ${address} to ${primary?.address ?? ''}\n`);
  await task.print([...primaries, ...others].map(describe).join(''));
  await task.print("Can I set the above configuration? (type 'yes' to accept): ");
  if (!agreed && (await task.wait(task.stdin.readLine()))?.trim() !== 'yes') return 1;
  await task.print('>>> Nodes configuration updated\n>>> Assign a different config epoch to each node\n');
  for (const { address, from, to } of primaries)
    await send(address, 'CLUSTER', 'ADDSLOTSRANGE', String(from), String(to));
  await task.print('>>> Sending CLUSTER MEET messages to join the cluster\nWaiting for the cluster to join\n');
  const [first = ''] = addresses;
  for (const address of addresses.slice(1)) await send(address, 'CLUSTER', 'MEET', ...first.split(':'));
  await task.sleep(1_000_000);
  await task.print('.\n');
  for (const { address, primary } of others) await send(address, 'CLUSTER', 'REPLICATE', primary?.id ?? '');
  await task.sleep(1_000_000);
  return check(task, send, first);
}

/** `--cluster create ADDRESS … --cluster-replicas 1`, `--cluster check ADDRESS` and `--cluster info ADDRESS`. */
export async function manageCluster(task: Task, send: Send, words: readonly string[]): Promise<number> {
  const [action = '', ...args] = words;
  const at = args.indexOf('--cluster-replicas');
  const replicas = at < 0 ? 0 : Number(args[at + 1]);
  const addresses = args.filter((word, i) => !word.startsWith('-') && (at < 0 || i !== at + 1));
  if (action === 'create') return create(task, send, addresses, replicas, args.includes('--cluster-yes'));
  if (action === 'check' || action === 'info') return check(task, send, addresses[0] ?? '');
  await task.printError(`Unknown --cluster subcommand\n`);
  return 1;
}
