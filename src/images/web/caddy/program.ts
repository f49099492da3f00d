// The web server Caddy.
import { unescapeUrl } from '../../../lib/url.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import type { Exchange, HttpResponse } from '../../../sim/net/http.ts';
import { rejectPlainHttp } from '../../../sim/net/http-server.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { ask } from '../../common/client.ts';
import { openPorts } from '../ingress/ports.ts';
import { Turns } from '../ingress/rules.ts';
import { fakeCertificate } from '../ingress-nginx/certificate.ts';
import { flag, untilSignalled } from '../../common/server.ts';
import { TYPES } from '../../common/web-server.ts';
import { readCaddyfile, type Directive, type Site } from './configuration.ts';

const CADDYFILE = '/etc/caddy/Caddyfile';
const ROOT = '/usr/share/caddy';

/** Caddy sorts the directives of a site. */
const ORDER =
  'root header redir rewrite uri try_files handle handle_path route respond reverse_proxy file_server'.split(' ');

interface Visit {
  readonly task: Task;
  readonly exchange: Exchange;
  readonly turns: Turns;
  readonly headers: Readonly<Record<string, string>>;
  readonly root: string;
  readonly path: string;
}

type Answer = Pick<HttpResponse, 'status' | 'headers' | 'body'>;

const matchesPath = (path: string, pattern: string): boolean =>
  pattern.endsWith('*') ? path.startsWith(pattern.slice(0, -1)) : path === pattern;

function matchesTest(visit: Visit, [kind = '', ...values]: readonly string[]): boolean {
  const { method, headers } = visit.exchange.request;
  switch (kind) {
    case 'path':
      return values.some((value) => matchesPath(visit.path, value));
    case 'method':
      return values.includes(method);
    case 'host':
      return values.includes((headers['host'] ?? '').replace(/:\d+$/, ''));
    case 'header':
      return matchesPath(headers[values[0]?.toLowerCase() ?? ''] ?? '', values[1] ?? '*');
    case 'not':
      return !matchesTest(visit, values);
    default:
      return true;
  }
}

/** Splits a directive's words into its matcher's answer and its arguments. */
function match(visit: Visit, { words }: Directive, all: readonly Directive[]): readonly [boolean, readonly string[]] {
  const [name, first = '', ...rest] = words;
  if (first === '*') return [true, rest];
  if (first.startsWith('/') && !(name === 'root' && rest.length === 0)) return [matchesPath(visit.path, first), rest];
  if (!first.startsWith('@')) return [true, words.slice(1)];
  const named = all.find((each) => each.words[0] === first);
  const tests = [named?.words.slice(1) ?? [], ...(named?.block.map((each) => each.words) ?? [])];
  return [tests.every((test) => test.length === 0 || matchesTest(visit, test)), rest];
}

function fill({ task, exchange, path }: Visit, text: string): string {
  const { method, headers, path: uri } = exchange.request;
  const host = (headers['host'] ?? '').replace(/:\d+$/, '');
  const client = exchange.peer.slice(0, exchange.peer.lastIndexOf(':'));
  const values: Readonly<Record<string, string>> = { host, method, path, uri, remote_host: client };
  return text.replaceAll(/\{(?:http\.request\.)?([\w.]+)\}/g, (whole, name: string) => {
    if (name.startsWith('env.')) return task.vars.get(name.slice(4)) ?? '';
    return name === 'system.hostname' ? task.context.hostname : (values[name] ?? whole);
  });
}

async function proxy(visit: Visit, upstreams: readonly string[]): Promise<Answer> {
  const { exchange, turns, task, path } = visit;
  const [, query] = exchange.request.path.split('?');
  const upstream = (turns.next(upstreams.join(' '), upstreams) ?? '').replace(/^https?:\/\//, '');
  const [host = '', port = '80'] = upstream.split(':');
  const peer = exchange.peer.slice(0, exchange.peer.lastIndexOf(':'));
  const answer = await ask(task, host === '' ? 'localhost' : host, port, {
    ...exchange.request,
    path: query === undefined ? path : `${path}?${query}`,
    headers: { ...exchange.request.headers, 'x-forwarded-for': peer },
  });
  if ('failure' in answer) return { status: 502, headers: {}, body: '' };
  return { ...answer, headers: { ...answer.headers, via: '1.1 Caddy' } };
}

function file({ task, root, path }: Visit, browses: boolean): Answer {
  const target = task.path(`${root}/${unescapeUrl(path)}`);
  const index = `${target}/index.html`;
  const found = task.fs.kind(target) === 'directory' && task.fs.kind(index) === 'file' ? index : target;
  const kind = task.fs.kind(found);
  if (kind === 'file') {
    const type = TYPES[found.split('.').at(-1) ?? ''] ?? 'application/octet-stream';
    const isText = type.startsWith('text/');
    return {
      status: 200,
      headers: { 'content-type': isText ? `${type}; charset=utf-8` : type },
      body: task.fs.read(found),
    };
  }
  if (kind !== 'directory' || !browses) return { status: 404, headers: {}, body: '' };
  const links = task.fs.list(found).map((name) => `<a href="./${name}">${name}</a>\n`);
  const body = `<!DOCTYPE html>\n<html>\n<head><title>${path}</title></head>\n<body>\n${links.join('')}</body>\n</html>\n`;
  return { status: 200, headers: { 'content-type': 'text/html; charset=utf-8' }, body };
}

async function serve(visit: Visit, directives: readonly Directive[]): Promise<Answer> {
  const rank = ({ words: [name = '', path = ''] }: Directive): number =>
    ORDER.indexOf(name) * 1000 - (path.startsWith('/') ? path.length : 0);
  const sorted = directives.filter(({ words }) => ORDER.includes(words[0] ?? '')).sort((a, b) => rank(a) - rank(b));
  for (const directive of sorted) {
    const [matches, words] = match(visit, directive, directives);
    if (!matches) continue;
    const [first = '', second = ''] = words;
    switch (directive.words[0]) {
      case 'root':
        visit = { ...visit, root: first };
        break;
      case 'header': {
        const lines = first === '' ? directive.block.map((each) => each.words) : [words];
        const added = lines.map(([name = '', value = '']) => [name.replace(/^[+?]/, '').toLowerCase(), value] as const);
        visit = { ...visit, headers: { ...visit.headers, ...Object.fromEntries(added) } };
        break;
      }
      case 'rewrite':
        visit = { ...visit, path: fill(visit, first) };
        break;
      case 'uri':
        if (first === 'strip_prefix' && visit.path.startsWith(second))
          visit = { ...visit, path: visit.path.slice(second.length) || '/' };
        break;
      case 'try_files': {
        const { task, root } = visit;
        const names = words.map((word) => fill(visit, word));
        const found = names.find((name) => task.fs.kind(task.path(`${root}/${name}`)) === 'file');
        visit = { ...visit, path: found ?? names.at(-1) ?? visit.path };
        break;
      }
      case 'redir': {
        const status = { permanent: 301, temporary: 302, '': 302 }[second] ?? Number(second);
        return { status, headers: { ...visit.headers, location: fill(visit, first) }, body: '' };
      }
      case 'handle_path': {
        const prefix = (directive.words[1] ?? '').replace(/\*$/, '').replace(/\/$/, '');
        return serve({ ...visit, path: visit.path.slice(prefix.length) || '/' }, directive.block);
      }
      case 'handle':
      case 'route':
        return serve(visit, directive.block);
      case 'respond': {
        const isStatus = /^\d{3}$/.test(first) && second === '';
        const headers = { 'content-type': 'text/plain; charset=utf-8', ...visit.headers };
        const status = Number(isStatus ? first : second || 200);
        return { status, headers, body: isStatus ? '' : fill(visit, first) };
      }
      case 'reverse_proxy': {
        const more = directive.block.filter((each) => each.words[0] === 'to').flatMap((each) => each.words.slice(1));
        const answer = await proxy(visit, [...words, ...more]);
        return { ...answer, headers: { ...answer.headers, ...visit.headers } };
      }
      default: {
        const answer = file(visit, first === 'browse');
        return { ...answer, headers: { ...answer.headers, ...visit.headers } };
      }
    }
  }
  return { status: 200, headers: visit.headers, body: '' };
}

const log = (task: Task, fields: Readonly<Record<string, unknown>>): Promise<void> =>
  task.printError(`${JSON.stringify({ level: 'info', ts: task.env.now() / 1_000_000, ...fields })}\n`);

async function open(task: Task, sites: readonly Site[]): Promise<number> {
  const turns = new Turns();
  const ports = new Map(sites.map(({ port, secure }) => [port, { port, secure, plainHttp: rejectPlainHttp }]));
  const certificate = fakeCertificate(task.env, { name: 'Caddy Local Authority', host: 'localhost' });
  openPorts(task, [...ports.values()], certificate, async (exchange, { port }) => {
    const host = (exchange.request.headers['host'] ?? '').replace(/:\d+$/, '');
    const here = sites.filter((site) => site.port === port);
    const site = here.find((each) => each.host === host) ?? here.find((each) => each.host === '');
    const [path = '/'] = exchange.request.path.split('?');
    const visit: Visit = { task, exchange, turns, headers: {}, root: '.', path };
    const answer = await serve(visit, site?.directives ?? []);
    exchange.respond(answer.status, exchange.request.method === 'HEAD' ? '' : answer.body, {
      server: 'Caddy',
      ...answer.headers,
    });
  });
  await log(task, { msg: 'serving initial configuration' });
  return untilSignalled(task);
}

const caddy: Command = async (task) => {
  const [, action = ''] = task.argv;
  const at = (fallback: string): string => flag(task, 'listen', flag(task, 'l', fallback));
  const last = task.argv.at(-1) ?? '';
  switch (action) {
    case 'version':
      await task.print(`v${task.context.version ?? ''}\n`);
      return 0;
    case 'file-server': {
      const root = flag(task, 'root', flag(task, 'r', '.'));
      const browse = task.argv.includes('--browse') || task.argv.includes('-b') ? 'browse' : '';
      return open(task, readCaddyfile(`${at(':80')}\nroot * ${root}\nfile_server ${browse}`, task.vars));
    }
    case 'respond':
      return open(task, readCaddyfile(`${at(':80')}\nrespond ${JSON.stringify(last)}`, task.vars));
    case 'reverse-proxy':
      return open(
        task,
        readCaddyfile(`${flag(task, 'from', ':80')}\nreverse_proxy ${flag(task, 'to', '')}`, task.vars),
      );
    case 'run':
    case 'start':
    case 'validate': {
      const name = flag(task, 'config', flag(task, 'c', 'Caddyfile'));
      const path = task.path(name);
      if (task.fs.kind(path) !== 'file') {
        await task.printError(`Error: reading config from file: open ${name}: no such file or directory\n`);
        return 1;
      }
      await log(task, { msg: 'using config from file', file: name });
      const sites = readCaddyfile(task.fs.read(path), task.vars);
      if (action !== 'validate') return open(task, sites);
      await task.print('Valid configuration\n');
      return 0;
    }
    default:
      await task.printError(`Error: unknown command "${action}" for "caddy"\n`);
      return 1;
  }
};

export const content: ImageContent = {
  files: {
    [CADDYFILE]: `# The Caddyfile is an easy way to configure your Caddy web server.\n:80 {\n\t# Set this path to your site's directory.\n\troot * ${ROOT}\n\n\t# Enable the static file server.\n\tfile_server\n}\n`,
    [`${ROOT}/index.html`]:
      '<!DOCTYPE html>\n<html>\n<head>\n<title>Caddy works!</title>\n</head>\n<body>\n<h1>Congratulations!</h1>\n<p>Your web server is working. Caddy works!</p>\n</body>\n</html>\n',
  },
  commands: { ...DEBIAN_COMMANDS, caddy },
};
