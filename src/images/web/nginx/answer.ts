// How nginx answers a request: rewrites, access, then a proxy or a file. Models the phases of ngx_http_core_module.c.
import { SECOND, type Micros } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import { NO_TLS, RpcFailure, schemeOf } from '../../../sim/net/http.ts';
import { inCidr } from '../../../sim/net/netfilter.ts';
import type { Task } from '../../../unix/task.ts';
import { userOf } from '../../common/basic-auth.ts';
import { findLocation, findServer, named, patternOf, type Configuration, type Location } from './configuration.ts';
import type { Directive } from './directives.ts';
import { errorPage, UPSTREAM_WITHOUT_TLS, type HttpReply } from './pages.ts';
import { resolveAtRuntime, resolverHosts } from './resolver.ts';
import type { Visit } from './visit.ts';

/** `to`: the search for a location begins again with another path or name. */
type Outcome = HttpReply | { readonly to: string };

const MOST_JUMPS = 10;
const REDIRECTS = [301, 302, 303, 307, 308];
const NOTHING: readonly Directive[] = [];

/** Facts that outlive a request. */
export interface Server {
  readonly task: Task;
  readonly version: string;
  readonly configuration: Configuration;
  /** Addresses of the hosts in the configuration, as nginx found them at its start. */
  readonly hosts: ReadonlyMap<string, string>;
  /** Requests so far, by upstream. */
  readonly turns: Map<string, number>;
  readonly complain: (visit: Visit, text: string) => void;
}

/** `lacksTls`: the client has sent plain HTTP to an `ssl` listener. */
export async function answer(server: Server, visit: Visit, lacksTls: boolean): Promise<HttpReply> {
  visit.server = findServer(server.configuration.servers, visit.port, visit.host);
  const refusal = lacksTls ? fail(server, visit, 497) : refuseClient(server, visit);
  const first = refusal ?? rewrite(server, visit, visit.server?.directives ?? []);
  const found = isAnswer(first) ? first : await locate(server, visit);
  const own = await ownPage(server, visit, found);
  return {
    ...own,
    headers: { ...withCharset(server, visit, own.headers), ...addedHeaders(server, visit, own.status) },
  };
}

const isAnswer = (outcome: Outcome | undefined): outcome is HttpReply => outcome !== undefined && 'status' in outcome;

/** The innermost block that has the directive decides. */
export function settings({ configuration }: Server, visit: Visit, name: string): readonly Directive[] {
  for (const directives of [visit.location?.directives, visit.server?.directives, configuration.http]) {
    const found = named(directives ?? [], name);
    if (found.length > 0) return found;
  }
  return NOTHING;
}

const setting = (server: Server, visit: Visit, name: string): string | undefined =>
  settings(server, visit, name).at(-1)?.words[0];

export const nameOf = (server: Server, visit: Visit): string =>
  setting(server, visit, 'server_tokens') === 'off' ? 'nginx' : `nginx/${server.version}`;

function fail(server: Server, visit: Visit, status: number, headers?: HttpReply['headers']): HttpReply {
  return errorPage(status, nameOf(server, visit), headers);
}

/** `ssl_verify_client`: the client must show a certificate of an authority. */
function refuseClient(server: Server, visit: Visit): HttpReply | undefined {
  const verify = setting(server, visit, 'ssl_verify_client') ?? 'off';
  if (!visit.secure || verify === 'off') return undefined;
  const { fs } = server.task;
  const file = (setting(server, visit, 'ssl_client_certificate') ?? '').replace(/^(?!\/)/, '/etc/nginx/');
  visit.verifyClient(fs.kind(file) === 'file' ? fs.read(file) : '');
  if (visit.verified === 'NONE') return verify === 'on' ? fail(server, visit, 496) : undefined;
  return visit.verified === 'SUCCESS' || verify === 'optional_no_ca' ? undefined : fail(server, visit, 495);
}

async function locate(server: Server, visit: Visit): Promise<HttpReply> {
  for (let i = 0; i < MOST_JUMPS && visit.server !== undefined; i++) {
    visit.location = findLocation(visit.server, visit.uri);
    const outcome = await serve(server, visit);
    if (isAnswer(outcome)) return outcome;
    jump(visit, outcome.to);
    const { locations } = visit.server;
    const target = outcome.to.startsWith('@') ? locations.find(({ path }) => path === outcome.to) : undefined;
    if (target === undefined) continue;
    visit.location = target;
    const second = await serve(server, visit);
    if (isAnswer(second)) return second;
    jump(visit, second.to);
  }
  server.complain(visit, `rewrite or internal redirection cycle while internally redirecting to "${visit.uri}"`);
  return fail(server, visit, 500);
}

function jump(visit: Visit, to: string): void {
  if (to.startsWith('@')) return;
  const [path = '', ...query] = to.split('?');
  visit.uri = path;
  if (query.length > 0) visit.args = query.join('?');
}

async function serve(server: Server, visit: Visit): Promise<Outcome> {
  const { location } = visit;
  visit.isRewritten = false;
  visit.own.set('document_root', rootOf(server, visit));
  const match = location?.pattern?.exec(visit.uri);
  if (match !== null && match !== undefined) visit.capture(match);
  const directives = location?.directives ?? visit.server?.directives ?? [];
  const rewritten = location === undefined ? undefined : rewrite(server, visit, directives);
  if (rewritten !== undefined) return rewritten;
  const refusal = refuse(server, visit);
  if (refusal !== undefined) return refusal;
  const [pass] = [...named(directives, 'proxy_pass'), ...named(directives, 'fastcgi_pass')];
  if (pass !== undefined) return proxy(server, visit, pass, location);
  if (named(directives, 'stub_status').length > 0)
    return text(
      200,
      'Active connections: 1 \nserver accepts handled requests\n 1 1 1 \nReading: 0 Writing: 1 Waiting: 0 \n',
    );
  const tries = settings(server, visit, 'try_files').at(-1);
  return tries === undefined ? file(server, visit) : tryFiles(server, visit, tries.words);
}

const text = (status: number, body: string, type = 'text/plain'): HttpReply => ({
  status,
  headers: { 'content-type': type, 'content-length': String(body.length), connection: 'keep-alive' },
  body,
});

/** `set`, `if`, `return` and `rewrite`, in their order. */
function rewrite(server: Server, visit: Visit, directives: readonly Directive[]): Outcome | undefined {
  let changed = false;
  for (const { name, words, block = [] } of directives) {
    const [first = '', second = '', flag] = words;
    if (name === 'break') return undefined;
    if (name === 'set') visit.own.set(first.slice(1), visit.expand(second));
    else if (name === 'return') return returned(server, visit, words);
    else if (name === 'if' && holds(server, visit, words)) {
      const inner = rewrite(server, visit, block);
      if (inner !== undefined) return inner;
    } else if (name === 'rewrite') {
      const match = patternOf(first, false)?.exec(visit.uri);
      if (match === null || match === undefined) continue;
      visit.capture(match);
      const to = visit.expand(second);
      const query = visit.args === '' || to.endsWith('?') ? '' : `${to.includes('?') ? '&' : '?'}${visit.args}`;
      const target = `${to.replace(/\?$/, '')}${query}`;
      if (/^https?:/.test(to) || flag === 'redirect' || flag === 'permanent')
        return fail(server, visit, flag === 'permanent' ? 301 : 302, { location: absolute(visit, target) });
      jump(visit, target);
      if (flag === 'break') {
        visit.isRewritten = true;
        return undefined;
      }
      if (flag === 'last') return visit.location === undefined ? undefined : { to: target };
      changed = true;
    }
  }
  return changed && visit.location !== undefined ? { to: visit.uri } : undefined;
}

/** `($request_method = POST)`, `($host ~* ^www)`, `(-f $request_filename)` */
function holds({ task }: Server, visit: Visit, words: readonly string[]): boolean {
  const condition = words.join(' ').replace(/^\(\s*|\s*\)$/g, '');
  const [, not, test, path] = /^(!)?-([fde])\s+(.*)$/.exec(condition) ?? [];
  if (path !== undefined) {
    const kind = task.fs.kind(task.path(visit.expand(path)));
    return (
      (test === 'f' ? kind === 'file' : test === 'd' ? kind === 'directory' : kind !== undefined) !== (not === '!')
    );
  }
  const [, left = '', sign, right = ''] = /^(\S+)(?:\s+(!?=|!?~\*?)\s*(.*))?$/.exec(condition) ?? [];
  const value = visit.expand(left);
  if (sign === undefined) return value !== '' && value !== '0';
  if (sign.endsWith('=')) return (value === visit.expand(right)) !== sign.startsWith('!');
  const match = patternOf(right, sign.endsWith('*'))?.exec(value) ?? null;
  if (match !== null) visit.capture(match);
  return (match !== null) !== sign.startsWith('!');
}

/** `return 200 "text"`, `return 404`, `return 301 /new` and `return https://…` */
function returned(server: Server, visit: Visit, [first = '', second]: readonly string[]): HttpReply {
  if (!/^\d+$/.test(first)) return fail(server, visit, 302, { location: visit.expand(first) });
  const status = Number(first);
  const value = visit.expand(second ?? '');
  if (REDIRECTS.includes(status)) return fail(server, visit, status, { location: absolute(visit, value) });
  if (second === undefined && status >= 300) return fail(server, visit, status);
  return text(status, value, setting(server, visit, 'default_type') ?? 'text/plain');
}

/** nginx makes its own redirections absolute. */
function absolute({ exchange, secure, host }: Visit, location: string): string {
  return location.startsWith('/')
    ? `${secure ? 'https' : 'http'}://${exchange.request.headers['host'] ?? host}${location}`
    : location;
}

/** `allow`, `deny` and `auth_basic`. */
function refuse(server: Server, visit: Visit): HttpReply | undefined {
  const rules = [visit.location?.directives, visit.server?.directives, server.configuration.http]
    .map((directives = []) => directives.filter(({ name }) => name === 'allow' || name === 'deny'))
    .find((found) => found.length > 0);
  const rule = rules?.find(({ words: [range = ''] }) => range === 'all' || inCidr(range, visit.client));
  if (rule?.name === 'deny') {
    server.complain(visit, 'access forbidden by rule');
    return fail(server, visit, 403);
  }
  const realm = setting(server, visit, 'auth_basic');
  if (realm === undefined || realm === 'off') return undefined;
  const path = server.task.path(`/etc/nginx/${setting(server, visit, 'auth_basic_user_file') ?? ''}`);
  const own = setting(server, visit, 'auth_basic_user_file') ?? '';
  const passwords = own.startsWith('/') ? own : path;
  const { fs } = server.task;
  if (fs.kind(passwords) !== 'file') {
    server.complain(visit, `open() "${passwords}" failed (2: No such file or directory)`);
    return fail(server, visit, 403);
  }
  const user = userOf(fs.read(passwords), visit.exchange.request.headers);
  if (user === undefined) return fail(server, visit, 401, { 'www-authenticate': `Basic realm="${realm}"` });
  visit.user = user;
  return undefined;
}

/** `60s`, `500ms`, `2m` */
function timeOf(value: string | undefined): Micros {
  const [, number = '60', unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(value ?? '') ?? [];
  return Number(number) * ({ ms: SECOND / 1000, s: SECOND, m: 60 * SECOND, h: 3600 * SECOND }[unit] ?? SECOND);
}

/** nginx looks up fixed names once, at its start, and names from variables for each request. */
async function addressOf(
  server: Server,
  visit: Visit,
  name: string,
  isVariable: boolean,
): ReturnType<typeof resolveAtRuntime> {
  const known = isVariable ? undefined : server.hosts.get(name);
  if (known !== undefined) return { ip: known };
  const hosts = resolverHosts(settings(server, visit, 'resolver').at(-1)?.words ?? []);
  return resolveAtRuntime(
    server.task,
    name,
    hosts.map((host) => server.hosts.get(host) ?? host),
  );
}

async function proxy(
  server: Server,
  visit: Visit,
  pass: Directive,
  location: Location | undefined,
): Promise<HttpReply> {
  const { task, configuration, turns } = server;
  const template = pass.words[0] ?? '';
  const [, scheme = 'http', authority = '', uri] = /^(?:(\w+):\/\/)?([^/]*)(\/.*)?$/.exec(visit.expand(template)) ?? [];
  const { method, headers, body, path: asked } = visit.exchange.request;
  const query = visit.args === '' ? '' : `?${visit.args}`;
  const path =
    pass.name === 'fastcgi_pass' || visit.isRewritten || (uri === undefined && visit.uri !== asked.split('?')[0])
      ? `${encodeURI(visit.uri)}${query}`
      : uri === undefined
        ? asked
        : template.includes('$')
          ? uri
          : `${uri}${encodeURI(visit.uri.slice(location?.kind === '' || location?.kind === '^~' ? location.path.length : 0))}${query}`;
  const group = configuration.upstreams.get(authority) ?? [authority];
  const script = settings(server, visit, 'fastcgi_param').findLast(({ words: [name] }) => name === 'SCRIPT_FILENAME');
  const sent = {
    ...proxyHeaders(server, visit, authority, headers),
    ...(script === undefined ? {} : { 'script-filename': visit.expand(script.words[1] ?? '') }),
  };
  for (let i = 0; i < group.length; i++) {
    const turn = turns.get(authority) ?? 0;
    turns.set(authority, turn + 1);
    const [name = '', port = scheme === 'https' ? '443' : '80'] = (group[turn % group.length] ?? '').split(':');
    const target = await addressOf(
      server,
      visit,
      name,
      template.includes('$') && !configuration.upstreams.has(authority),
    );
    if ('problem' in target) {
      server.complain(visit, target.problem);
      return fail(server, visit, 502);
    }
    const address = `${target.ip}:${port}`;
    const startedAt = task.env.uptime();
    const client = createHttpClient(task.env, address, {
      protocol: 'pod',
      connectTimeout: timeOf(setting(server, visit, 'proxy_connect_timeout')),
      timeout: timeOf(setting(server, visit, 'proxy_read_timeout')),
      ...(pass.name === 'proxy_pass' && { scheme: schemeOf({ secure: scheme === 'https' }) }),
      ...(scheme === 'https' ? { serverName: name } : {}),
    });
    const note = (status: number): void => {
      visit.upstream = { address, status, took: task.env.uptime() - startedAt };
    };
    try {
      const found = await client.request({ method, path, headers: sent, body });
      note(found.status);
      return passed(server, visit, found);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      const status = error.reason === 'timeout' ? 504 : 502;
      note(status);
      server.complain(visit, `${failureText(error)}, upstream: "${scheme}://${address}${path}"`);
      if (i === group.length - 1 || !error.definite) return fail(server, visit, status);
    } finally {
      client.close();
    }
  }
  return fail(server, visit, 502);
}

function passed(server: Server, visit: Visit, { status, headers, body }: HttpReply): HttpReply {
  if (status >= 400 && setting(server, visit, 'proxy_intercept_errors') === 'on') return fail(server, visit, status);
  const hidden = new Set(['server', 'date', 'connection']);
  for (const { words } of settings(server, visit, 'proxy_hide_header')) hidden.add((words[0] ?? '').toLowerCase());
  const kept = Object.entries(headers).filter(([name]) => !hidden.has(name.toLowerCase()));
  return { status, headers: { ...Object.fromEntries(kept), connection: 'keep-alive' }, body };
}

/** An empty value removes a header. */
function proxyHeaders(
  server: Server,
  visit: Visit,
  authority: string,
  headers: HttpReply['headers'],
): HttpReply['headers'] {
  const own = settings(server, visit, 'proxy_set_header').map(
    ({ words: [name = '', value = ''] }) => [name.toLowerCase(), visit.expand(value)] as const,
  );
  const all = { ...headers, host: authority, connection: 'close', ...Object.fromEntries(own) };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
}

function failureText({ reason, tls }: RpcFailure): string {
  if (tls === NO_TLS) return UPSTREAM_WITHOUT_TLS;
  switch (reason) {
    case 'refused':
      return 'connect() failed (111: Connection refused) while connecting to upstream';
    case 'unreachable':
      return 'connect() failed (113: No route to host) while connecting to upstream';
    case 'timeout':
      return 'upstream timed out (110: Connection timed out) while connecting to upstream';
    default:
      return 'upstream prematurely closed connection while reading response header from upstream';
  }
}

const rootOf = (server: Server, visit: Visit): string =>
  (setting(server, visit, 'root') ?? 'html').replace(/^(?!\/)/, '/etc/nginx/');

/** The file of a path, by `root` or `alias`. */
function pathOf(server: Server, visit: Visit, uri: string): string {
  const { location } = visit;
  const alias = named(location?.directives ?? [], 'alias')[0]?.words[0];
  const folder = visit.expand(alias ?? setting(server, visit, 'root') ?? 'html').replace(/^(?!\/)/, '/etc/nginx/');
  if (alias !== undefined && location?.pattern !== undefined) return folder;
  return `${folder}${alias === undefined ? uri : uri.slice(location?.path.length ?? 0)}`;
}

function tryFiles(server: Server, visit: Visit, words: readonly string[]): Outcome {
  const { task } = server;
  for (const word of words.slice(0, -1)) {
    const uri = visit.expand(word);
    const kind = task.fs.kind(task.path(pathOf(server, visit, uri)));
    if (kind !== (uri.endsWith('/') ? 'directory' : 'file')) continue;
    visit.uri = uri;
    return file(server, visit);
  }
  const last = visit.expand(words.at(-1) ?? '');
  return last.startsWith('=') ? fail(server, visit, Number(last.slice(1))) : { to: last };
}

function file(server: Server, visit: Visit): Outcome {
  const { task } = server;
  const { method } = visit.exchange.request;
  if (method !== 'GET' && method !== 'HEAD') return fail(server, visit, 405);
  const path = pathOf(server, visit, visit.uri);
  const kind = task.fs.kind(task.path(path));
  if (visit.uri.endsWith('/')) {
    const indexes = settings(server, visit, 'index').at(-1)?.words ?? ['index.html'];
    const index = indexes.find((name) => task.fs.kind(task.path(`${path}/${name}`)) === 'file');
    if (index !== undefined) return { to: `${visit.uri}${index}` };
    if (kind === 'directory' && setting(server, visit, 'autoindex') === 'on')
      return text(200, listing(server, visit, path), 'text/html');
    server.complain(
      visit,
      kind === 'directory'
        ? `directory index of "${path}" is forbidden`
        : `"${path}${indexes.at(-1) ?? ''}" is not found (2: No such file or directory)`,
    );
    return fail(server, visit, kind === 'directory' ? 403 : 404);
  }
  if (kind === 'directory') return fail(server, visit, 301, { location: absolute(visit, `${visit.uri}/`) });
  if (kind === undefined) {
    server.complain(visit, `open() "${path}" failed (2: No such file or directory)`);
    return fail(server, visit, 404);
  }
  const body = task.fs.read(task.path(path));
  const found = text(200, body, typeOf(server, visit, path));
  return { ...found, headers: { ...found.headers, etag: `"${body.length.toString(16)}"`, 'accept-ranges': 'bytes' } };
}

function listing({ task }: Server, visit: Visit, path: string): string {
  const rows = task.fs.list(task.path(path)).map((name) => {
    const shown = `${name}${task.fs.kind(task.path(`${path}/${name}`)) === 'directory' ? '/' : ''}`;
    return `<a href="${shown}">${shown}</a>\r\n`;
  });
  const title = `Index of ${visit.uri}`;
  return `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<h1>${title}</h1><hr><pre><a href="../">../</a>\r\n${rows.join('')}</pre><hr></body>\r\n</html>\r\n`;
}

function typeOf(server: Server, visit: Visit, path: string): string {
  const ending = path.split('/').at(-1)?.split('.').slice(1).at(-1) ?? '';
  const rows = settings(server, visit, 'types').flatMap(({ block = [] }) => block);
  return (
    rows.find(({ words }) => words.includes(ending))?.name ?? setting(server, visit, 'default_type') ?? 'text/plain'
  );
}

/** `error_page` replaces the page of an error, and may change its status. */
async function ownPage(server: Server, visit: Visit, found: HttpReply): Promise<HttpReply> {
  const isOwn =
    visit.upstream === undefined || visit.upstream.status >= 502 || found.headers['content-type'] === 'text/html';
  if (found.status < 300 || !isOwn || named(visit.location?.directives ?? [], 'return').length > 0) return found;
  const rule = settings(server, visit, 'error_page').find(({ words }) =>
    words.includes(String(found.code ?? found.status)),
  );
  const to = visit.expand(rule?.words.at(-1) ?? '');
  if (to === '' || visit.server === undefined) return found;
  const forced = rule?.words.find((word) => word.startsWith('='))?.slice(1);
  if (/^https?:/.test(to))
    return fail(server, visit, REDIRECTS.includes(Number(forced)) ? Number(forced) : 302, { location: to });
  jump(visit, to);
  const { locations } = visit.server;
  const target = to.startsWith('@') ? locations.find(({ path }) => path === to) : findLocation(visit.server, visit.uri);
  visit.location = target;
  const outcome = await serve(server, visit);
  const page = isAnswer(outcome) ? outcome : await locate(server, visit);
  if (page.status >= 400 && forced === undefined) return found;
  return { ...page, status: forced === undefined ? found.status : Number(forced) || page.status };
}

const CHARSET_TYPES = 'text/html text/xml text/plain text/vnd.wap.wml application/javascript application/rss+xml';

function withCharset(server: Server, visit: Visit, headers: HttpReply['headers']): HttpReply['headers'] {
  const [charset = 'off', type = ''] = [setting(server, visit, 'charset'), headers['content-type']];
  const types = settings(server, visit, 'charset_types')[0]?.words ?? CHARSET_TYPES.split(' ');
  const applies =
    charset !== 'off' && /^[^;]+$/.test(type) && (type === 'text/html' || types.includes(type) || types.includes('*'));
  return applies ? { ...headers, 'content-type': `${type}; charset=${visit.expand(charset)}` } : headers;
}

const ALWAYS: readonly number[] = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308];

function addedHeaders(server: Server, visit: Visit, status: number): HttpReply['headers'] {
  const own = settings(server, visit, 'add_header').filter(
    ({ words }) => ALWAYS.includes(status) || words[2] === 'always',
  );
  return Object.fromEntries(own.map(({ words: [name = '', value = ''] }) => [name.toLowerCase(), visit.expand(value)]));
}
