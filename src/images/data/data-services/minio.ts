import { formatTime } from '../../../lib/time.ts';
import type { Task } from '../../../unix/task.ts';
import type { Page, Visit } from '../../apps/service.ts';
import { ask } from '../../common/client.ts';
import { readSaved } from '../../common/saved-data.ts';
import type { Protocol } from './protocol.ts';

/** MinIO keeps buckets as folders of its disk, and `mc` asks it. The requests have the form of S3 without signatures. */

const AUTHORIZATION = 'authorization';

/** `minio server /data`, or `http://minio-{0...3}.minio/data` in a cluster. */
const volumeOf = ({ argv, vars }: Task): string =>
  argv.slice(1).find((word) => /^(?:https?:\/)?\//.test(word)) ?? vars.get('MINIO_VOLUMES') ?? '/data';

const secretOf = ({ vars }: Task): string =>
  [
    vars.get('MINIO_ROOT_USER') ?? vars.get('MINIO_ACCESS_KEY') ?? 'minioadmin',
    vars.get('MINIO_ROOT_PASSWORD') ?? vars.get('MINIO_SECRET_KEY') ?? 'minioadmin',
  ].join(':');

const failure = (status: number, code: string, message: string): Page => ({
  status,
  type: 'application/xml',
  text: `<?xml version="1.0" encoding="UTF-8"?>\n<Error><Code>${code}</Code><Message>${message}</Message></Error>`,
});

async function answer(visit: Visit): Promise<Page | string> {
  const { task, method, headers, body } = visit;
  const { fs } = task;
  const path = decodeURIComponent(visit.path);
  const volume = volumeOf(task);
  // The first server of a cluster has the objects.
  const [, first = '', port = '9000', folder = volume] = /^https?:\/\/([^/:]+)(?::(\d+))?(\/.*)?$/.exec(volume) ?? [];
  const owner = first.replace(/\{(\d+)\.\.\.\d+\}/, '$1');
  if (owner !== '' && owner.split('.')[0] !== task.context.hostname) {
    const reply = await ask(task, owner, port, { method, path: visit.target, headers, body });
    return 'failure' in reply
      ? failure(503, 'XMinioServerNotInitialized', 'Server not initialized yet')
      : { status: reply.status, text: reply.body };
  }
  const root = task.path(folder.replace(/\{\d+\.\.\.\d+\}/, '1')).replace(/\/$/, '');
  const [, bucket = '', key = ''] = /^\/([^/]*)\/?(.*)$/.exec(path) ?? [];
  const policy = `${root}/.minio.sys/buckets/${bucket}/policy`;
  const isPublic = method === 'GET' && key !== '' && fs.kind(policy) === 'file';
  if (headers[AUTHORIZATION] !== secretOf(task) && !isPublic) return failure(403, 'AccessDenied', 'Access Denied.');
  if (fs.kind(root) === undefined) fs.makeDirectory(root);
  const place = `${root}${path.replace(/\/$/, '')}`;
  const exists = fs.kind(`${root}/${bucket}`) === 'directory';
  if (bucket === '')
    return fs
      .list(root)
      .filter((name) => !name.startsWith('.'))
      .join('\n');
  if (method === 'PUT' && key === '') {
    if (exists)
      return failure(
        409,
        'BucketAlreadyOwnedByYou',
        'Your previous request to create the named bucket succeeded and you already own it.',
      );
    fs.makeDirectory(place);
    return '';
  }
  if (!exists) return failure(404, 'NoSuchBucket', 'The specified bucket does not exist');
  if (method === 'POST') {
    fs.makeDirectory(policy.replace(/\/policy$/, ''));
    fs.write(policy, body);
    return '';
  }
  if (method === 'PUT') {
    fs.makeDirectory(place.slice(0, place.lastIndexOf('/')));
    fs.write(place, body);
    return '';
  }
  const kind = fs.kind(place);
  if (kind === undefined) return failure(404, 'NoSuchKey', 'The specified key does not exist.');
  if (method === 'DELETE') {
    if (kind === 'directory' && fs.list(place).length > 0 && visit.value('force') === '')
      return failure(409, 'BucketNotEmpty', 'The bucket you tried to delete is not empty');
    fs.remove(place);
    return '';
  }
  if (kind === 'file') return fs.read(place);
  return fs
    .list(place)
    .map(
      (name) =>
        `${name}${fs.kind(`${place}/${name}`) === 'directory' ? '/' : ` ${fs.read(`${place}/${name}`).length}`}`,
    )
    .join('\n');
}

interface Alias {
  readonly url: string;
  readonly accessKey: string;
  readonly secretKey: string;
}

const CONFIG = '/.mc/config.json';

function aliasesOf(task: Task): Readonly<Record<string, Alias>> {
  const { fs, vars } = task;
  const file = `${vars.get('HOME') ?? ''}${CONFIG}`;
  const known = fs.kind(file) === 'file' ? readSaved<{ aliases?: Record<string, Alias> }>(task, file).aliases : {};
  const named = [...vars].flatMap(([name, value]) => {
    const [, scheme = '', accessKey = '', secretKey = '', host = ''] =
      /^(https?:\/\/)([^:]*):([^@]*)@(.*)$/.exec(value) ?? [];
    const alias = /^MC_HOST_(\w+)$/.exec(name)?.[1];
    return alias === undefined ? [] : [[alias, { url: `${scheme}${host}`, accessKey, secretKey }]];
  });
  return { ...known, ...Object.fromEntries(named) };
}

class Failure extends Error {
  override readonly name = 'Failure';
}

async function request(task: Task, alias: Alias, method: string, path: string, body = ''): Promise<string> {
  const [, scheme = 'http', host = '', port] = /^(https?):\/\/([^/:]+)(?::(\d+))?/.exec(alias.url) ?? [];
  const reply = await ask(task, host, port ?? (scheme === 'https' ? 443 : 80), {
    method,
    path: encodeURI(path),
    headers: { host, [AUTHORIZATION]: `${alias.accessKey}:${alias.secretKey}` },
    body,
  });
  if ('failure' in reply) {
    const reason =
      reply.failure === 'unknown host'
        ? `lookup ${host}: no such host`
        : `dial tcp ${reply.ip}:${port ?? 80}: ${reply.text.toLowerCase()}`;
    throw new Failure(`Get "${alias.url}${path}": ${reason}`);
  }
  if (reply.status >= 400)
    throw new Failure(/<Message>(.*)<\/Message>/.exec(reply.body)?.[1] ?? `status ${reply.status}`);
  return reply.body;
}

async function run(task: Task, words: readonly string[], flags: readonly string[]): Promise<string> {
  const { fs, vars } = task;
  const [verb = '', ...names] = words;
  const aliases = aliasesOf(task);
  const isRemote = (name: string): boolean => Object.hasOwn(aliases, name.split('/')[0] ?? '');
  const call = (method: string, name: string, body = '', query = ''): Promise<string> => {
    const [alias = '', ...path] = name.split('/');
    const found = aliases[alias];
    if (found === undefined) throw new Failure(`\`${name}\` is not a recognized alias.`);
    return request(task, found, method, `/${path.join('/')}${query}`, body);
  };
  switch (verb) {
    case 'alias':
    case 'config': {
      const [action = '', name = '', url = '', accessKey = '', secretKey = ''] = names.filter(
        (word) => word !== 'host',
      );
      if (action === 'list' || action === 'ls')
        return Object.entries(aliases)
          .map(([each, { url: where }]) => `${each}\n  URL       : ${where}\n`)
          .join('');
      const alias = { url: url.replace(/\/$/, ''), accessKey, secretKey };
      await request(task, alias, 'GET', '/');
      const home = vars.get('HOME') ?? '';
      fs.makeDirectory(`${home}/.mc`);
      fs.write(`${home}${CONFIG}`, JSON.stringify({ version: '10', aliases: { ...aliases, [name]: alias } }));
      return `Added \`${name}\` successfully.\n`;
    }
    case 'mb':
      for (const name of names)
        try {
          await call('PUT', name.replace(/\/$/, ''));
        } catch (error) {
          const isKnown = error instanceof Failure && error.message.startsWith('Your previous request');
          if (!isKnown || !flags.some((flag) => /^(-p|--ignore-existing)$/.test(flag))) throw error;
        }
      return names.map((name) => `Bucket created successfully \`${name}\`.\n`).join('');
    case 'rb':
    case 'rm':
      for (const name of names) await call('DELETE', name, '', flags.includes('--force') ? '?force=1' : '');
      return names.map((name) => `Removed \`${name}\` successfully.\n`).join('');
    case 'ls': {
      const lines = (await call('GET', names[0] ?? '')).split('\n').filter(Boolean);
      const time = formatTime(task.env.now()).replace('T', ' ').replace('Z', ' UTC');
      const isTop = !(names[0] ?? '').replace(/\/$/, '').includes('/');
      return lines
        .map((line) => {
          const [name = '', size] = line.split(' ');
          const isFolder = isTop || size === undefined;
          return `[${time}] ${`${size ?? 0}B`.padStart(6)} ${isFolder ? `${name.replace(/\/$/, '')}/` : `STANDARD ${name}`}\n`;
        })
        .join('');
    }
    case 'cat':
      return call('GET', names[0] ?? '');
    case 'cp':
    case 'mv': {
      const target = names.at(-1) ?? '';
      const copied = names.slice(0, -1).map(async (from) => {
        const text = isRemote(from) ? await call('GET', from) : fs.read(task.path(from));
        const to =
          target.endsWith('/') || target.split('/').length === 2
            ? `${target.replace(/\/$/, '')}/${from.split('/').at(-1)}`
            : target;
        if (isRemote(target)) await call('PUT', to, text);
        else fs.write(task.path(target), text);
        return `\`${from}\` -> \`${to}\`\n`;
      });
      return (await Promise.all(copied)).join('');
    }
    case 'anonymous':
    case 'policy': {
      const [, policy = '', name = ''] = names;
      await call('POST', name, policy);
      return `Access permission for \`${name}\` is set to \`${policy}\`\n`;
    }
    case 'ready':
      await call('GET', names[0] ?? '');
      return `The cluster '${names[0]}' is ready\n`;
    default:
      throw new Failure(`\`${verb}\` is not a recognized command. Get help using \`--help\` flag.`);
  }
}

const mc = async (task: Task): Promise<number> => {
  const words = task.argv.slice(1);
  const isFlag = (word: string): boolean => word.startsWith('-');
  // Values of these options are words of their own.
  const values = words.filter((_, i) => /^--(?:api|config-dir|region)$/.test(words[i - 1] ?? ''));
  try {
    const plain = words.filter((word) => !isFlag(word) && !values.includes(word));
    await task.print(await run(task, plain, words.filter(isFlag)));
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    await task.printError(`mc: <ERROR> ${error.message}\n`);
    return 1;
  }
};

export const minio: Protocol = { answer, commands: { mc, '/usr/bin/mc': mc } };
