import { lookUpName } from '../../sim/net/resolver.ts';
import type { Command, Task } from '../task.ts';
import { resolveHost } from './find-host.ts';
import { resolverOf } from './name-lookup.ts';
import { refuse } from './refuse.ts';

/** The addresses of a name, each with its full name. */
async function addressesOf(task: Task, name: string): Promise<readonly (readonly [ip: string, name: string])[]> {
  const known = resolveHost(task, name);
  if (known !== undefined) return [[known, name]];
  const found = await task.wait(lookUpName(task.env, resolverOf(task), name));
  const records = found.kind === 'found' ? found.records.filter(({ type }) => type === 'A') : [];
  return records.map((record) => [record.data, record.name.replace(/\.$/, '')]);
}

function linesOf({ fs }: Task, path: string): readonly string[] {
  return (fs.kind(path) === 'file' ? fs.read(path) : '').split('\n').filter((line) => /^[^#]/.test(line));
}

async function entriesOf(task: Task, database: string, key: string): Promise<readonly string[]> {
  if (!database.includes('hosts'))
    return linesOf(task, `/etc/${database}`).filter((line) => line.split(':')[/^\d+$/.test(key) ? 2 : 0] === key);
  const addresses = await addressesOf(task, key);
  if (database === 'hosts') return addresses.map(([ip, name]) => `${ip.padEnd(15)} ${name}`);
  return addresses.flatMap(([ip, name], i) =>
    [`STREAM ${i === 0 ? name : ''}`, 'DGRAM  ', 'RAW    '].map((kind) => `${ip.padEnd(15)} ${kind}`),
  );
}

/** `getent hosts NAME`, `getent passwd USER` and `getent group GROUP`. */
export const getent: Command = async (task) => {
  const [, database = '', ...keys] = task.argv;
  if (!['ahosts', 'ahostsv4', 'group', 'hosts', 'passwd'].includes(database)) {
    if (/^(?:ahostsv6|aliases|ethers|g?shadow|initgroups|netgroup|networks|protocols|rpc|services)$/.test(database))
      return refuse(task, `the database ${database}`);
    await task.printError(`Unknown database: ${database}\n`);
    return 1;
  }
  const print = (lines: readonly string[]): Promise<void> => task.print(lines.map((line) => `${line}\n`).join(''));
  if (keys.length === 0) await print(linesOf(task, `/etc/${database.includes('hosts') ? 'hosts' : database}`));
  let code = 0;
  for (const key of keys) {
    const entries = await entriesOf(task, database, key);
    if (entries.length === 0) code = 2;
    await print(entries);
  }
  return code;
};
