// Stores of keys and values: etcd and Consul. All members of a cluster have the same keys.
import { encodeBase64 } from '../../../lib/base64.ts';
import type { Command, Task } from '../../../unix/task.ts';
import type { Page, Visit } from '../../apps/service.ts';
import { ask, parseList } from '../../common/client.ts';
import { flag } from '../../common/server.ts';
import { readSaved } from '../../common/saved-data.ts';
import { askPeers, isCopy, replicate } from './peers.ts';
import type { Protocol } from './protocol.ts';

type Values = Readonly<Record<string, string>>;

interface Member {
  readonly name: string;
  readonly ip: string;
  readonly version: string;
}

const fileOf = (task: Task): string => `${flag(task, 'data-dir', '/var/lib/data').replace(/\/$/, '')}/values.json`;

/** A member without a file of its own copies the keys of another. */
async function valuesOf(visit: Visit, port: number): Promise<Values> {
  const { task } = visit;
  const file = fileOf(task);
  if (task.fs.kind(file) === 'file') return readSaved(task, file);
  const [known = '{}'] = isCopy(visit) ? [] : await askPeers(task, port, '/values');
  return JSON.parse(known);
}

/** Consul's HTTP API. etcdctl sends the same requests to port 2379. */
const answer =
  (port: number) =>
  async (visit: Visit): Promise<Page | string> => {
    const { task, method, path, target, body } = visit;
    const own: Member = { name: task.context.hostname, ip: task.env.ip, version: task.context.version ?? '' };
    if (path === '/v1/agent/self') return JSON.stringify(own);
    if (path === '/v1/agent/members') {
      const others = (await askPeers(task, port, '/v1/agent/self')).map((text): Member => JSON.parse(text));
      return JSON.stringify([own, ...others].sort((a, b) => (a.name < b.name ? -1 : 1)));
    }
    const values = await valuesOf(visit, port);
    if (path === '/values') return JSON.stringify(values);
    const key = /^\/v1\/kv\/(.*)$/.exec(decodeURIComponent(path))?.[1];
    if (key === undefined) return { status: 404, text: '404 page not found\n' };
    const isChosen = (name: string): boolean => (/[?&]recurse\b/.test(target) ? name.startsWith(key) : name === key);
    const chosen = Object.entries(values).filter(([name]) => isChosen(name));
    if (method === 'GET') {
      if (chosen.length === 0) return { status: 404, text: '' };
      if (/[?&]raw\b/.test(target)) return chosen[0]?.[1] ?? '';
      const rows = chosen.map(([name, value]) => ({
        LockIndex: 0,
        Key: name,
        Flags: 0,
        Value: encodeBase64(new TextEncoder().encode(value)),
      }));
      return { type: 'application/json', text: JSON.stringify(rows) };
    }
    const others = Object.entries(values).filter(([name]) => !isChosen(name));
    const changed =
      method === 'DELETE' ? others : [...others, [key, body] as const].sort(([a], [b]) => (a < b ? -1 : 1));
    const file = fileOf(task);
    task.fs.makeDirectory(file.slice(0, file.lastIndexOf('/')));
    task.fs.write(file, JSON.stringify(Object.fromEntries(changed)));
    await replicate(visit, port);
    return method === 'DELETE' ? String(chosen.length) : 'true';
  };

/** Arguments without options and their values. `values`: names of options with a separate value. */
function wordsOf({ argv }: Task, values = /^--?(?:endpoints|http-addr|token|cacert|cert|key)$/): readonly string[] {
  return argv.slice(1).filter((word, i, all) => !word.startsWith('-') && !values.test(all[i - 1] ?? ''));
}

interface Reply {
  readonly status: number;
  readonly body: string;
}

/** The server's address comes from an option, or it is this pod. */
async function request(
  task: Task,
  address: string,
  method: string,
  path: string,
  body = '',
): Promise<Reply | undefined> {
  const [, host = '', port = ''] = /^(?:https?:\/\/)?([^/:,]+):(\d+)/.exec(address) ?? [];
  const reply = await ask(task, host, port, { method, path, body, headers: { host } });
  if (!('failure' in reply)) return reply;
  await task.printError(
    `Error: Get "http://${host}:${port}${path}": dial tcp ${reply.ip}:${port}: connect: ${reply.text.toLowerCase()}\n`,
  );
  return undefined;
}

const id = (name: string): string =>
  [...name]
    .reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 0xffffffff, 7)
    .toString(16)
    .padStart(16, 'a');

async function notSimulated(task: Task, what: string): Promise<number> {
  await task.printError(`Error: Kubarium does not simulate "${task.name} ${what}" in this image.\n`);
  return 1;
}

const etcdctl: Command = async (task) => {
  const address = flag(task, 'endpoints', task.vars.get('ETCDCTL_ENDPOINTS') ?? '127.0.0.1:2379');
  const [verb = '', key = '', value] = wordsOf(task);
  const has = (option: string): boolean => task.argv.some((word) => word.startsWith(`--${option}`));
  const path = `/v1/kv/${encodeURI(key)}${has('prefix') ? '?recurse' : ''}`;
  const print = async (text: string): Promise<number> => {
    await task.print(text);
    return 0;
  };
  const lacking = ['count-only', 'from-key', 'lease', 'limit', 'order', 'prev-kv', 'rev', 'sort-by'].find(has);
  if (lacking !== undefined) return notSimulated(task, `--${lacking}`);
  if ((verb === 'member' && key !== 'list') || (verb === 'endpoint' && key !== 'health') || (verb !== 'put' && value))
    return notSimulated(task, wordsOf(task).join(' '));
  switch (verb) {
    case 'put': {
      const text = value ?? (await task.wait(task.stdin.readLine())) ?? '';
      return (await request(task, address, 'PUT', path, text)) === undefined ? 1 : print('OK\n');
    }
    case 'get': {
      const all = await request(task, address, 'GET', '/values');
      if (all === undefined) return 1;
      const rows = Object.entries(JSON.parse(all.body) as Values).filter(([name]) =>
        has('prefix') ? name.startsWith(key) : name === key,
      );
      return print(
        rows
          .map(([name, text]) =>
            has('keys-only') ? `${name}\n\n` : has('print-value-only') ? `${text}\n` : `${name}\n${text}\n`,
          )
          .join(''),
      );
    }
    case 'del': {
      const reply = await request(task, address, 'DELETE', path);
      return reply === undefined ? 1 : print(`${reply.body}\n`);
    }
    case 'member': {
      const reply = await request(task, address, 'GET', '/v1/agent/members');
      if (reply === undefined) return 1;
      const members = parseList<Member>(reply.body);
      return print(
        members
          .map(({ name, ip }) => `${id(name)}, started, ${name}, http://${ip}:2380, http://${ip}:2379, false\n`)
          .join(''),
      );
    }
    case 'endpoint': {
      const reply = await request(task, address, 'GET', '/v1/agent/self');
      return reply === undefined
        ? 1
        : print(`${address} is healthy: successfully committed proposal: took = 1.871053ms\n`);
    }
    case 'version':
      return print(`etcdctl version: ${(task.context.version ?? '').replace(/^v/, '')}\nAPI version: 3.5\n`);
    default:
      await task.printError(`Error: unknown command "${verb}" for "etcdctl"\n`);
      return 1;
  }
};

const consulCommand: Command = async (task) => {
  const address = flag(task, 'http-addr', task.vars.get('CONSUL_HTTP_ADDR') ?? '127.0.0.1:8500');
  const [verb = '', action = '', key = '', value = ''] = wordsOf(task);
  const path = `/v1/kv/${encodeURI(key)}`;
  if (verb === 'members') {
    const reply = await request(task, address, 'GET', '/v1/agent/members');
    if (reply === undefined) return 1;
    const members = parseList<Member>(reply.body);
    const rows = [
      ['Node', 'Address', 'Status', 'Type', 'Build', 'Protocol', 'DC', 'Partition', 'Segment'],
      ...members.map(({ name, ip, version }) => [
        name,
        `${ip}:8301`,
        'alive',
        'server',
        version,
        '2',
        'dc1',
        'default',
        '<all>',
      ]),
    ];
    const widths = rows[0]?.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0))) ?? [];
    await task.print(
      rows
        .map(
          (row) =>
            `${row
              .map((cell, i) => cell.padEnd(widths[i] ?? 0))
              .join('  ')
              .trimEnd()}\n`,
        )
        .join(''),
    );
    return 0;
  }
  if (verb === 'version' || task.argv[1] === '--version') {
    await task.print(`Consul v${task.context.version ?? ''}\n`);
    return 0;
  }
  if (verb !== 'kv' || !['delete', 'get', 'put'].includes(action))
    return notSimulated(task, `${verb} ${action}`.trim());
  const method = action === 'put' ? 'PUT' : action === 'delete' ? 'DELETE' : 'GET';
  const reply = await request(task, address, method, action === 'get' ? `${path}?raw` : path, value);
  if (reply === undefined) return 1;
  if (reply.status === 404) {
    await task.printError(`Error! No key exists at: ${key}\n`);
    return 1;
  }
  await task.print(
    action === 'get' ? `${reply.body}\n` : `Success! ${method === 'PUT' ? 'Data written to' : 'Deleted key'}: ${key}\n`,
  );
  return 0;
};

export const etcd: Protocol = { answer: answer(2379), commands: { etcdctl, '/usr/local/bin/etcdctl': etcdctl } };
export const consul: Protocol = {
  answer: answer(8500),
  commands: { consul: consulCommand, '/bin/consul': consulCommand },
};
