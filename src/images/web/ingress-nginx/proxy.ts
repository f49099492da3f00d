// The nginx of the ingress controller: hosts, paths, error pages and the access log. Models its nginx.tmpl and balancer.lua.
import { regexpOf } from '../../../lib/regexp.ts';
import { formatHttpDate, toCivil } from '../../../lib/time.ts';
import { parseUrl } from '../../../lib/url.ts';
import type { Micros } from '../../../sim/env.ts';
import { createHttpClient } from '../../../sim/net/http-client.ts';
import { NO_TLS, RpcFailure, type Exchange, type HttpResponse } from '../../../sim/net/http.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { cookieOf } from '../../common/web-server.ts';
import { UPSTREAM_WITHOUT_TLS } from '../nginx/pages.ts';
import { access } from './access.ts';
import { preferred, sessionCookie, sessionOf } from './affinity.ts';
import { clientHeaders, refuseClient } from './clients.ts';
import { find, rewritten, type Backend, type Canary, type Location, type Servers } from './configuration.ts';
import { errorPage, type HttpReply } from './pages.ts';
import { corsHeaders, redirect, toOtherHost } from './redirects.ts';
import { shouldRetry, type Attempt } from './retries.ts';
import {
  backendSchemeOf,
  bytesOf,
  DEFAULTS,
  directivesOf,
  isOn,
  isTrusted,
  listOf,
  numberOf,
  secondsOf,
  type Settings,
} from './settings.ts';
import { expand, logLine, type Answered, type Visit } from './variables.ts';

/** Settings and objects of the cluster that concern all hosts. */
export interface Configuration {
  readonly servers: Servers;
  readonly settings: Settings;
  /** `--default-backend-service` */
  readonly defaultBackend?: Backend;
  /** Headers of the ConfigMaps that `add-headers` and `proxy-set-headers` name. */
  readonly addHeaders: Settings;
  readonly setHeaders: Settings;
}

export const EMPTY: Configuration = { servers: new Map(), settings: DEFAULTS, addHeaders: {}, setHeaders: {} };

export class Proxy {
  configuration: Configuration = EMPTY;
  readonly #task: Task;
  readonly #done: (visit: Visit, answered: Answered) => void;
  /** Requests so far, by backend. */
  readonly #turns = new Map<string, number>();
  readonly #access = access();
  /** Requests without an answer yet, by Ingress and client. */
  readonly #open = new Map<string, number>();
  #errors = 0;

  constructor(task: Task, done: (visit: Visit, answered: Answered) => void) {
    this.#task = task;
    this.#done = done;
  }

  /** `lacksTls`: the client has sent plain HTTP to the HTTPS port. */
  async serve(exchange: Exchange, secure: boolean, lacksTls = false): Promise<void> {
    const { env } = this.#task;
    const { settings, servers, addHeaders } = this.configuration;
    const { method, path, headers } = exchange.request;
    const forwarded = isOn(settings, 'use-forwarded-headers');
    const host = (headers['host'] ?? '').toLowerCase().replace(/:\d+$/, '');
    const visit: Visit = {
      request: exchange.request,
      secure: secure || (forwarded && headers['x-forwarded-proto'] === 'https'),
      id: headers['x-request-id'] ?? env.random.hex(32),
      started: env.uptime(),
      host,
      client: (forwarded ? listOf(headers['x-forwarded-for'])[0] : undefined) ?? ipOf(exchange.peer),
      ...find(servers, host, path.split('?')[0] ?? '/'),
      certificate: exchange.certificate,
      tries: [],
      granted: {},
      backend: '',
      alternative: '',
      user: '',
    };
    const { status, headers: own, body } = lacksTls ? this.#error(497) : await this.#limited(visit);
    const text = method === 'HEAD' ? '' : body;
    const { server: _, ...passed } = own;
    exchange.respond(status, text, {
      date: formatHttpDate(env.now()),
      ...(isOn(settings, 'server-tokens') ? { server: 'nginx/1.27.1' } : {}),
      ...passed,
      ...(secure && isOn(settings, 'hsts') ? { 'strict-transport-security': transportSecurity(settings) } : {}),
      ...lowerCase(addHeaders, visit),
    });
    const answered = { status, bytes: text.length, now: env.now(), took: env.uptime() - visit.started };
    this.#done(visit, answered);
    if (isOn(settings, 'disable-access-log') || visit.location?.settings['enable-access-log'] === 'false') return;
    const format = settings['log-format-upstream'] ?? '';
    await this.#task.print(`${logLine(format, isOn(settings, 'log-format-escape-json'), visit, answered)}\n`);
  }

  /** `limit-connections`: requests of a client that may wait for an answer at once. */
  async #limited(visit: Visit): Promise<HttpReply> {
    const { location, client } = visit;
    const limit = location === undefined ? 0 : (numberOf(location.settings, 'limit-connections') ?? 0);
    if (location === undefined || limit === 0 || isTrusted(location.settings, client)) return this.#answer(visit);
    const key = `${location.namespace}/${location.ingress} ${client}`;
    const open = this.#open.get(key) ?? 0;
    if (open >= limit) return this.#error(numberOf(location.settings, 'limit-conn-status-code') ?? 503);
    this.#open.set(key, open + 1);
    try {
      return await this.#answer(visit);
    } finally {
      this.#open.set(key, (this.#open.get(key) ?? 1) - 1);
    }
  }

  async #answer(visit: Visit): Promise<HttpReply> {
    const { server, location, request } = visit;
    const settings = location?.settings ?? this.configuration.settings;
    const { env } = this.#task;
    const outside = (server === undefined ? undefined : toOtherHost(visit, server)) ?? refuseClient(visit, env.now());
    if (outside !== undefined) return this.#error(outside.status, outside.headers);
    if (location === undefined) return this.#default(visit, 404);
    if (request.body.length > bytesOf(settings['proxy-body-size'])) return this.#error(413);
    visit.backend = location.backend?.name ?? 'upstream-default-backend';
    const early = redirect(visit, location) ?? (await this.#access(this.#task, visit, location));
    if (early !== undefined) return this.#error(early.status, early.headers);
    const cors = corsHeaders(visit, location);
    if (cors !== undefined && request.method === 'OPTIONS') return { status: 204, headers: cors, body: '' };
    const snippet = directivesOf(settings['configuration-snippet']);
    const returned = snippet.find(({ name }) => name === 'return')?.words;
    if (returned !== undefined) return returnedAnswer(returned, visit);
    const mirror = settings['mirror-target'];
    if (mirror !== undefined) env.spawn(() => this.#mirror(visit, expand(mirror, visit)));
    const answer = await this.#intercepted(visit, location, await this.#pass(visit, location));
    const added = snippet
      .filter(({ name }) => name === 'add_header' || name === 'more_set_headers')
      .map(({ name, words: [first = '', second = ''] }) =>
        name === 'add_header' ? ([first, second] as const) : splitHeader(first),
      );
    const own = lowerCase({ ...location.headers, ...Object.fromEntries(added) }, visit);
    return { ...answer, headers: { ...answer.headers, ...cors, ...own } };
  }

  /** `mirror-target` gets a copy of each request. The proxy ignores the answer. */
  async #mirror({ request, location }: Visit, target: string): Promise<void> {
    const url = parseUrl(target);
    if (url === undefined) return;
    const { method, headers, body } = request;
    await ask(this.#task, url.host, url.port, {
      method,
      path: url.path,
      headers: { ...headers, host: location?.settings['mirror-host'] ?? url.host },
      body: location?.settings['mirror-request-body'] === 'off' ? '' : body,
    });
  }

  #error(status: number, headers: HttpReply['headers'] = {}): HttpReply {
    const page = errorPage(status, isOn(this.configuration.settings, 'server-tokens'));
    return { ...page, headers: { ...page.headers, ...headers } };
  }

  /** The custom default backend answers, or nginx itself with 404. */
  async #default(visit: Visit, status: number, headers: Settings = {}): Promise<HttpReply> {
    const { defaultBackend } = this.configuration;
    visit.backend = 'upstream-default-backend';
    if (defaultBackend !== undefined && defaultBackend.endpoints.length > 0)
      return this.#try(visit, defaultBackend, visit.request.path, { ...visit.request.headers, ...headers });
    const page = this.#error(status);
    visit.tries.push({ address: '127.0.0.1:8181', length: page.body.length, took: 0, status });
    return page;
  }

  /** The backend for errors answers instead, if `custom-http-errors` names the status. */
  async #intercepted(visit: Visit, location: Location, answer: HttpReply): Promise<HttpReply> {
    if (!listOf(location.settings['custom-http-errors']).includes(String(answer.status))) return answer;
    const { fallback } = location;
    const about = aboutError(visit, location, answer.status);
    if (fallback === undefined) return this.#default(visit, answer.status, about);
    return this.#try(visit, fallback, visit.request.path, { ...visit.request.headers, ...about });
  }

  async #pass(visit: Visit, location: Location): Promise<HttpReply> {
    const { settings, fallback } = location;
    const { request } = visit;
    const chosen = this.#choose(location, request.headers);
    if (chosen === undefined) return this.#default(visit, 404);
    if (chosen !== location.backend) visit.alternative = chosen.name;
    const backend = chosen.endpoints.length === 0 && fallback !== undefined ? fallback : chosen;
    if (backend.endpoints.length === 0) return this.#error(503);
    const [plain = '', ...query] = request.path.split('?');
    const target = [rewritten(location, plain), ...query].join('?');
    const { env } = this.#task;
    const { authorization, ...others } = request.headers;
    const headers: Record<string, string> = {
      ...others,
      // The backend does not see the password that opened the location.
      ...(authorization === undefined || location.passwords !== undefined ? {} : { authorization }),
      ...forwardedHeaders(visit, this.configuration),
      ...clientHeaders(visit, env.now()),
      ...visit.granted,
      ...(backend === chosen ? {} : aboutError(visit, location, 503)),
    };
    if (settings['upstream-vhost'] !== undefined) headers['host'] = expand(settings['upstream-vhost'], visit);
    if (settings['x-forwarded-prefix'] !== undefined) headers['x-forwarded-prefix'] = settings['x-forwarded-prefix'];
    for (const { name, words } of directivesOf(settings['configuration-snippet']))
      if (name === 'proxy_set_header') headers[(words[0] ?? '').toLowerCase()] = expand(words[1] ?? '', visit);
    const session = sessionOf(env, visit, location, backend);
    const answer = await this.#try(visit, backend, target, headers, session?.key);
    if (session?.isNew !== true) return answer;
    const cookie = sessionCookie(env, visit, location, backend, session.key);
    return { ...answer, headers: { ...answer.headers, 'set-cookie': cookie } };
  }

  /** A canary gets the requests with its header or cookie, and its share of the others. */
  #choose({ backend, canaries }: Location, headers: Settings): Backend | undefined {
    if (backend === undefined) return undefined;
    const chosen = canaries.find((canary) => {
      const { settings } = canary;
      const total = numberOf(settings, 'canary-weight-total') ?? 100;
      return (
        isAsked(canary, headers) ??
        this.#task.env.choices.stream('canary').below(total) < Number(settings['canary-weight'] ?? 0)
      );
    });
    return chosen?.backend ?? backend;
  }

  /** Tries one endpoint after another, as far as the settings allow. */
  async #try(visit: Visit, backend: Backend, path: string, headers: Settings, sticky?: string): Promise<HttpReply> {
    const { env } = this.#task;
    const { method, body } = visit.request;
    const settings = visit.location?.settings ?? this.configuration.settings;
    const scheme = backendSchemeOf(settings, visit.secure);
    const firstStarted = env.uptime();
    for (let tries = 1; ; tries++) {
      const retries = (outcome: Attempt['outcome'], wasSent: boolean): boolean =>
        shouldRetry(settings, { outcome, method, wasSent, tries, elapsed: env.uptime() - firstStarted });
      const address = this.#next(backend, tries === 1 ? sticky : undefined);
      const started = env.uptime();
      const [name = '', port = '80'] = address.split(':');
      const ip = await findHost(this.#task, name);
      if (ip === undefined) {
        this.#explain(visit, `${name} could not be resolved (3: Host not found)`);
        return this.#error(502);
      }
      const client = createHttpClient(env, `${ip}:${port}`, {
        protocol: 'pod',
        scheme,
        connectTimeout: secondsOf(settings, 'proxy-connect-timeout'),
        timeout: secondsOf(settings, 'proxy-read-timeout'),
      });
      const took = (): Micros => env.uptime() - started;
      try {
        const answer: HttpResponse = await client.request({ method, path, headers, body });
        visit.tries.push({ address: `${ip}:${port}`, length: answer.body.length, took: took(), status: answer.status });
        if (!retries(`http_${answer.status}`, true)) return answer;
      } catch (error) {
        if (!(error instanceof RpcFailure)) throw error;
        const failure = error.reason === 'timeout' ? 504 : 502;
        visit.tries.push({ address: `${ip}:${port}`, length: 0, took: took(), status: failure });
        this.#explain(visit, failureText(error), `${scheme ?? 'http'}://${ip}:${port}${path}`);
        if (!retries(error.reason === 'timeout' ? 'timeout' : 'error', !error.definite)) return this.#error(failure);
      } finally {
        client.close();
      }
    }
  }

  /** A line of the error log. */
  #explain({ request, client, host }: Visit, text: string, upstream?: string): void {
    const { env } = this.#task;
    const { year, month, day, hour, minute, second } = toCivil(env.now());
    const two = (n: number): string => String(n).padStart(2, '0');
    const stamp = `${year}/${two(month)}/${two(day)} ${two(hour)}:${two(minute)}:${two(second)}`;
    const about = `client: ${client}, server: ${host}, request: "${request.method} ${request.path} HTTP/1.1"`;
    const to = upstream === undefined ? '' : `, upstream: "${upstream}"`;
    const line = `${stamp} [error] 34#34: *${++this.#errors} ${text}, ${about}${to}, host: "${request.headers['host'] ?? ''}"\n`;
    env.spawn(() => this.#task.printError(line));
  }

  /** Round robin, which begins anywhere. A session keeps its endpoint while it exists. */
  #next({ name, endpoints }: Backend, sticky: string | undefined): string {
    if (sticky !== undefined) return preferred(endpoints, sticky);
    const turn = this.#turns.get(name) ?? this.#task.env.choices.stream(name).below(endpoints.length);
    this.#turns.set(name, turn + 1);
    return endpoints[turn % endpoints.length] ?? '';
  }
}

/** Headers that tell the backend for errors about an error. */
const aboutError = (
  { request, id }: Visit,
  { namespace, ingress, service, port }: Location,
  status: number,
): Settings => ({
  'x-code': String(status),
  'x-format': request.headers['accept'] ?? '',
  'x-original-uri': request.path,
  'x-namespace': namespace,
  'x-ingress-name': ingress,
  'x-service-name': service,
  'x-service-port': port,
  'x-request-id': id,
});

const ipOf = (address: string): string => address.slice(0, address.lastIndexOf(':'));

function isAsked({ settings }: Canary, headers: Settings): boolean | undefined {
  const { 'canary-by-header': name, 'canary-by-header-value': wanted, 'canary-by-header-pattern': pattern } = settings;
  const value = name === undefined ? undefined : headers[name.toLowerCase()];
  if (value !== undefined) {
    if (wanted !== undefined && value === wanted) return true;
    if (wanted === undefined && pattern !== undefined && regexpOf(pattern)?.test(value) === true) return true;
    if (wanted === undefined && pattern === undefined && /^(always|never)$/.test(value)) return value === 'always';
  }
  const cookie = cookieOf(headers, settings['canary-by-cookie'] ?? '');
  return cookie === 'always' ? true : cookie === 'never' ? false : undefined;
}

function forwardedHeaders(visit: Visit, { settings, setHeaders }: Configuration): Settings {
  const { secure, client, request } = visit;
  const before = isOn(settings, 'use-forwarded-headers') ? request.headers : {};
  const scheme = secure ? 'https' : 'http';
  return {
    'x-request-id': visit.id,
    'x-real-ip': client,
    'x-forwarded-for': isOn(settings, 'compute-full-forwarded-for')
      ? [...listOf(request.headers['x-forwarded-for']), client].join(', ')
      : client,
    'x-forwarded-host': before['x-forwarded-host'] ?? request.headers['host'] ?? '',
    'x-forwarded-port': before['x-forwarded-port'] ?? (secure ? '443' : '80'),
    'x-forwarded-proto': scheme,
    'x-forwarded-scheme': scheme,
    'x-scheme': scheme,
    ...lowerCase(setHeaders, visit),
  };
}

const lowerCase = (headers: Settings, visit: Visit): Settings =>
  Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), expand(value, visit)]));

function transportSecurity(settings: Settings): string {
  const parts = [`max-age=${settings['hsts-max-age'] ?? ''}`];
  if (isOn(settings, 'hsts-include-subdomains')) parts.push('includeSubDomains');
  if (isOn(settings, 'hsts-preload')) parts.push('preload');
  return parts.join('; ');
}

/** `X-Name: value` */
function splitHeader(text: string): readonly [string, string] {
  const colon = text.indexOf(':');
  return [text.slice(0, colon), text.slice(colon + 1).trim()];
}

/** `return 302 /login`, `return 200 "text"` */
function returnedAnswer([code = '', text = '']: readonly string[], visit: Visit): HttpReply {
  const status = Number(code);
  const value = expand(text, visit);
  if (status < 300 || status >= 400) return { status, headers: { 'content-type': 'text/plain' }, body: value };
  const page = errorPage(status, false);
  return { ...page, headers: { ...page.headers, location: value } };
}

function failureText({ reason, tls }: RpcFailure): string {
  if (tls === NO_TLS) return UPSTREAM_WITHOUT_TLS;
  switch (reason) {
    case 'refused':
      return 'connect() failed (111: Connection refused) while connecting to upstream';
    case 'unreachable':
      return 'connect() failed (113: Host is unreachable) while connecting to upstream';
    case 'timeout':
      return 'upstream timed out (110: Operation timed out) while connecting to upstream';
    default:
      return 'upstream prematurely closed connection while reading response header from upstream';
  }
}
