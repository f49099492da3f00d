// The API gateway Kong. Its ingress controller, a file or the admin API configures it.
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { isObject } from '../../../lib/json.ts';
import { md5 } from '@noble/hashes/legacy.js';
import { parseNewerYaml, YamlError } from '../../../lib/yaml/index.ts';
import { formatHttpDate } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { warnOfMissing } from '../../../unix/commands/refuse.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { ask, reach } from '../../common/client.ts';
import { ignoredFields } from '../../common/ignored-fields.ts';
import { openPorts } from '../ingress/ports.ts';
import { errorPage } from '../nginx/pages.ts';
import { Turns } from '../ingress/rules.ts';
import { fakeCertificate } from '../ingress-nginx/certificate.ts';
import { entrypoint, untilSignalled } from '../../common/server.ts';
import { accessLine } from '../../common/web-server.ts';
import {
  candidatesOf,
  FIELDS,
  matchOf,
  upstreamPath,
  type Candidate,
  type Configuration,
  type Service,
} from './configuration.ts';

interface Answer {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

type Role = 'proxy' | 'admin' | 'status';

const READ_TIMEOUT_MS = 60_000;

const EMPTY = 'no configuration available (empty configuration present)';

const json = (value: unknown, status = 200): Answer => ({
  status,
  body: JSON.stringify(value),
  headers: { 'content-type': 'application/json; charset=utf-8' },
});

class Kong {
  present: (configuration: Configuration) => void = () => {};
  readonly #task: Task;
  readonly #version: string;
  readonly #turns = new Turns();
  #configuration: Configuration = {};
  #candidates: readonly Candidate[] = [];

  constructor(task: Task) {
    this.#task = task;
    this.#version = (task.context.version ?? '').replace(/^v/, '');
  }

  /** Loads a declarative configuration. Returns the reason if it can't be parsed. */
  async configure(text: string): Promise<string | undefined> {
    let parsed: unknown;
    try {
      parsed = parseNewerYaml(text);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      return `failed parsing declarative configuration: ${error.message}`;
    }
    if (!isObject(parsed)) return 'failed parsing declarative configuration: expected an object';
    const configuration = parsed as Configuration;
    try {
      this.present(configuration);
      this.#candidates = candidatesOf(configuration);
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      return 'a field has the wrong type, such as a string instead of an array';
    }
    this.#configuration = configuration;
    for (const field of ignoredFields(parsed, FIELDS)) await warnOfMissing(this.#task, field);
    return undefined;
  }

  async serve(exchange: Exchange, role: Role, secure: boolean): Promise<void> {
    const { env } = this.#task;
    const started = env.uptime();
    const answer = role === 'proxy' ? await this.#pass(exchange, secure) : await this.#manage(exchange, role);
    const own = { server: `kong/${this.#version}`, date: formatHttpDate(env.now()), ...answer.headers };
    const took = String(Math.round((env.uptime() - started) / MILLISECOND));
    const isUpstream = answer.headers?.['via'] !== undefined;
    const latency: Readonly<Record<string, string>> = isUpstream
      ? { 'x-kong-upstream-latency': took, 'x-kong-proxy-latency': '0' }
      : { [role === 'proxy' ? 'x-kong-response-latency' : 'x-kong-admin-latency']: took };
    exchange.respond(answer.status, answer.body, { ...own, ...latency });
    const log = this.#task.vars.get(role === 'proxy' ? 'KONG_PROXY_ACCESS_LOG' : 'KONG_ADMIN_ACCESS_LOG');
    if (log === 'off' || (role !== 'proxy' && log === undefined) || role === 'status') return;
    await this.#task.print(accessLine(exchange, env.now(), answer.status, answer.body.length, false));
  }

  /** An error as Kong formats it for clients that accept everything. */
  #error(status: number, message: string): Answer {
    const id = /^(?:[0-2]\.|3\.[0-4](?:\D|$))/.test(this.#version)
      ? ''
      : `,\n  "request_id":"${this.#task.env.random.hex(32)}"`;
    return { ...json({}, status), body: `{\n  "message":"${message}"${id}\n}` };
  }

  async #pass(exchange: Exchange, secure: boolean): Promise<Answer> {
    const { method, path, headers, body } = exchange.request;
    const host = (headers['host'] ?? '').toLowerCase();
    const plain = path.split('?')[0] ?? '/';
    const found = this.#candidates.find((each) => matchOf(each, method, host, plain) !== undefined);
    if (found === undefined) return this.#error(404, 'no Route matched with those values');
    const { service, route } = found;
    const target = this.#targetOf(service);
    if (target === undefined) return this.#error(503, 'failure to get a peer from the ring-balancer');
    const prefix = route.strip_path === false ? '/' : (matchOf(found, method, host, plain) ?? '');
    const client = exchange.peer.slice(0, exchange.peer.lastIndexOf(':'));
    const earlier = headers['x-forwarded-for'];
    const authority = ['80', '443'].includes(target.port) ? target.host : `${target.host}:${target.port}`;
    const request = {
      method,
      path: upstreamPath(target.path, plain, prefix) + path.slice(plain.length),
      body,
      headers: {
        ...headers,
        ...(route.preserve_host === true ? {} : { host: authority }),
        'x-forwarded-for': earlier === undefined ? client : `${earlier}, ${client}`,
        'x-forwarded-proto': secure ? 'https' : 'http',
        'x-forwarded-host': host.replace(/:\d+$/, ''),
        'x-forwarded-path': plain,
        ...(prefix === '/' ? {} : { 'x-forwarded-prefix': prefix }),
        'x-real-ip': client,
      },
    };
    const timeout = (Number(service.read_timeout) || READ_TIMEOUT_MS) * MILLISECOND;
    const answer = await ask(this.#task, target.host, target.port, request, timeout);
    if ('failure' in answer) {
      if (answer.failure === 'unknown host') return this.#error(503, 'name resolution failed');
      if (answer.failure === 'timeout') return this.#error(504, 'The upstream server is timing out');
      return this.#error(502, 'An invalid response was received from the upstream server');
    }
    return { ...answer, headers: { ...answer.headers, via: `1.1 kong/${this.#version}` } };
  }

  #targetOf(service: Service): { readonly host: string; readonly port: string; readonly path: string } | undefined {
    const [, scheme = 'http', name = '', number, folder = ''] =
      /^(https?):\/\/([^/:]+)(?::(\d+))?(.*)$/.exec(service.url ?? '') ?? [];
    const host = service.host ?? name;
    const path = service.path ?? folder;
    const upstream = this.#configuration.upstreams?.find((each) => each.name === host);
    if (upstream === undefined)
      return { host, port: number ?? String(service.port ?? (scheme === 'https' ? 443 : 80)), path };
    const target = this.#turns.next(
      host,
      (upstream.targets ?? []).map((each) => each.target),
    );
    const [ip = '', port = '8000'] = target?.split(':') ?? [];
    return target === undefined ? undefined : { host: ip, port, path };
  }

  async #manage({ request }: Exchange, role: Role): Promise<Answer> {
    const path = (request.path.split('?')[0] ?? '/').replace(/(.)\/$/, '$1');
    const { services = [], upstreams = [] } = this.#configuration;
    const isEmpty = services.length === 0 && upstreams.length === 0;
    if (path === '/status/ready') return isEmpty ? json({ message: EMPTY }, 503) : json({ message: 'ready' });
    if (path === '/status') return json({ configuration_hash: this.#hash(), database: { reachable: true } });
    if (role === 'status') return json({ message: 'Not found' }, 404);
    if (path === '/')
      return json({ version: this.#version, tagline: 'Welcome to kong', hostname: this.#task.context.hostname });
    if (path === '/config' && request.method === 'POST') {
      const problem = await this.configure(request.body);
      return problem === undefined ? json(this.#configuration, 201) : json({ message: problem }, 400);
    }
    if (request.method !== 'GET' && this.#task.vars.get('KONG_DATABASE') !== 'off')
      return json(
        { message: "Kubarium does not simulate changes to Kong's database. Use a declarative configuration." },
        501,
      );
    if (request.method !== 'GET')
      return json(
        {
          code: 12,
          message: `cannot create '${path.slice(1).split('/')[0] ?? ''}' entities when not using a database`,
          name: 'operation unsupported',
        },
        405,
      );
    const routes = services.flatMap((service) => service.routes ?? []);
    const known: Readonly<Record<string, readonly unknown[]>> = {
      '/services': services,
      '/routes': routes,
      '/upstreams': upstreams,
    };
    const data = known[path];
    if (data !== undefined) return json({ data, next: null });
    return json(
      { message: `Not found. Of Kong's entities, Kubarium lists only ${Object.keys(known).join(', ')}.` },
      404,
    );
  }

  /** Zeros: nobody has configured it yet. */
  #hash(): string {
    const text = JSON.stringify(this.#configuration);
    return text === '{}' ? '0'.repeat(32) : bytesToHex(md5(utf8ToBytes(text)));
  }
}

/** `0.0.0.0:8000 reuseport backlog=16384, 0.0.0.0:8443 http2 ssl` */
function portsOf(listen: string, role: Role): readonly { port: number; secure: boolean; role: Role }[] {
  return listen.split(',').flatMap((text) => {
    const port = Number(/:(\d+)/.exec(text)?.[1] ?? 0);
    return port === 0 ? [] : [{ port, secure: /\bssl\b/.test(text), role }];
  });
}

const start: Command = async (task) => {
  const variable = (name: string, fallback = ''): string => task.vars.get(`KONG_${name}`) ?? fallback;
  const kong = new Kong(task);
  const hasDatabase = variable('DATABASE', 'postgres') !== 'off';
  const host = variable('PG_HOST', '127.0.0.1');
  const lost = hasDatabase ? await reach(task, host, variable('PG_PORT', '5432'), 5 * SECOND) : undefined;
  if (lost !== undefined) {
    await task.printError(
      `Error: [PostgreSQL error] failed to retrieve PostgreSQL server_version_num: ${lost.text.toLowerCase()}\n`,
    );
    return 1;
  }
  if (task.argv[1] === 'migrations') {
    await task.print('Database is up-to-date\n');
    return 0;
  }
  const plainHttp = ({ respond }: Exchange): void => respond(400, errorPage(497, 'kong').body);
  const ports = [
    ...portsOf(variable('PROXY_LISTEN', '0.0.0.0:8000, 0.0.0.0:8443 ssl'), 'proxy'),
    ...portsOf(variable('ADMIN_LISTEN', '127.0.0.1:8001, 127.0.0.1:8444 ssl'), 'admin'),
    ...portsOf(variable('STATUS_LISTEN', 'off'), 'status'),
  ].map((port) => ({ ...port, plainHttp }));
  const fallback = fakeCertificate(task.env, { name: 'localhost', host: 'localhost', organizations: ['Kong'] });
  const present = openPorts(task, ports, fallback, (exchange, { role, secure }) => kong.serve(exchange, role, secure));
  kong.present = ({ certificates = [] }) =>
    present(
      Object.fromEntries(
        certificates.flatMap(({ cert, key, snis = [] }) =>
          snis.map(({ name }) => [name, { certificate: cert, key }] as const),
        ),
      ),
    );
  const file = variable('DECLARATIVE_CONFIG');
  if (variable('DECLARATIVE_CONFIG_STRING') !== '') await warnOfMissing(task, 'KONG_DECLARATIVE_CONFIG_STRING');
  if (file === '') return untilSignalled(task);
  const exists = task.fs.kind(task.path(file)) === 'file';
  const problem = exists ? await kong.configure(task.fs.read(task.path(file))) : `${file}: No such file or directory`;
  // With a database, Kong doesn't read the file.
  if (problem === undefined || hasDatabase) return untilSignalled(task);
  await task.printError(
    `nginx: [error] init_by_lua error: error parsing declarative config file ${file}:\n${problem}\n`,
  );
  return 1;
};

/** `kong quit`, `kong version`, `kong health` */
const quit: Command = async (task) => {
  if (task.argv[1] === 'version') await task.print(`${task.context.version ?? ''}\n`);
  else if (task.argv[1] === 'quit') task.context.tasks.get(1)?.signal('TERM');
  else if (task.argv[1] !== 'health') await warnOfMissing(task, `"${task.argv.join(' ')}"`);
  return 0;
};

export const content: ImageContent = {
  commands: {
    ...DEBIAN_COMMANDS,
    '/docker-entrypoint.sh': entrypoint('kong'),
    kong: (task) => (/^(?:docker-start|start|migrations)$/.test(task.argv[1] ?? '') ? start(task) : quit(task)),
  },
};
