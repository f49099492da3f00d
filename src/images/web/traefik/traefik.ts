// Traefik as a proxy for Ingresses. Routes of its own kinds need CustomResourceDefinitions.
import type { LoadBalancerIngress } from '../../../api/types.gen.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { formatHttpDate, formatTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND, type Env } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { ask } from '../../common/client.ts';
import { html } from '../../apps/service.ts';
import { certificatesOf, watchCluster, type Certificates, type Cluster } from '../ingress/cluster.ts';
import { openPorts, safely } from '../ingress/ports.ts';
import { Turns } from '../ingress/rules.ts';
import { noteServed } from '../ingress/served.ts';
import { publish } from '../ingress/status.ts';
import { fakeCertificate } from '../ingress-nginx/certificate.ts';
import { componentEnv, entrypoint, untilSignalled } from '../../common/server.ts';
import { accessLine } from '../../common/web-server.ts';
import { isOwn, matches, routingOf, type Router, type Routing } from './routers.ts';
import { entryPointsOf, isOn, settingsOf, type EntryPoint, type Settings } from './settings.ts';

interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

const NOT_FOUND: Answer = {
  status: 404,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
  body: '404 page not found\n',
};

class Traefik {
  routing: Routing = { routers: [], problems: [] };
  readonly #task: Task;
  readonly #settings: Settings;
  readonly #entryPoints: readonly EntryPoint[];
  readonly #turns = new Turns();
  #requests = 0;

  constructor(task: Task, settings: Settings, entryPoints: readonly EntryPoint[]) {
    this.#task = task;
    this.#settings = settings;
    this.#entryPoints = entryPoints;
  }

  async serve(exchange: Exchange, entry: EntryPoint, secure: boolean): Promise<void> {
    const { env } = this.#task;
    const started = env.uptime();
    const { method, path, headers } = exchange.request;
    const host = (headers['host'] ?? '').toLowerCase().replace(/:\d+$/, '');
    const plain = path.split('?')[0] ?? '/';
    const own = this.#own(entry, plain);
    const router = this.routing.routers.find((each) => isFor(each, entry, secure) && matches(each, host, plain));
    const redirected = own === undefined ? this.#redirect(entry, host, path, method) : undefined;
    const chosen =
      router === undefined || own !== undefined ? undefined : this.#turns.next(router.service, router.servers);
    const answer =
      own ?? redirected ?? (chosen === undefined ? NOT_FOUND : await this.#pass(exchange, chosen, entry, secure));
    exchange.respond(answer.status, method === 'HEAD' ? '' : answer.body, {
      date: formatHttpDate(env.now()),
      ...answer.headers,
    });
    this.#requests++;
    if (!isOn(this.#settings, 'accesslog') || own !== undefined) return;
    const took = Math.round((env.uptime() - started) / (SECOND / 1000));
    const names = chosen === undefined ? '"-" "-"' : `"${router?.name}@kubernetes" "http://${chosen}"`;
    const line = accessLine(exchange, env.now(), answer.status, answer.body.length, false).trimEnd();
    await this.#task.print(`${line} ${this.#requests} ${names} ${took}ms\n`);
  }

  /** The entry point `traefik` has the dashboard, the API and the health check. */
  #own({ name }: EntryPoint, path: string): Answer | undefined {
    if (name !== 'traefik') return undefined;
    if (path === '/ping' && isOn(this.#settings, 'ping')) return { status: 200, body: 'OK' };
    if (!isOn(this.#settings, 'api.insecure')) return undefined;
    const json = (value: unknown): Answer => ({
      status: 200,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(value),
    });
    if (path === '/') return { status: 302, headers: { location: '/dashboard/' }, body: '' };
    if (path === '/api/version') return json({ Version: this.#task.context.version ?? '' });
    if (path === '/api/entrypoints')
      return json(this.#entryPoints.map((each) => ({ address: `:${each.port}`, name: each.name })));
    const routers = this.routing.routers.map(({ name: own, rule, service, priority, entryPoints, tls }) => ({
      entryPoints: entryPoints ?? this.#entryPoints.map((each) => each.name).filter((each) => each !== 'traefik'),
      service,
      rule,
      priority,
      ...(tls ? { tls: {} } : {}),
      status: 'enabled',
      name: `${own}@kubernetes`,
      provider: 'kubernetes',
    }));
    if (path === '/api/http/routers') return json(routers);
    if (path === '/api/rawdata') return json({ routers: Object.fromEntries(routers.map((each) => [each.name, each])) });
    if (!path.startsWith('/dashboard')) return undefined;
    const rows = routers.map(({ rule, service }) => `<li>${rule} → ${service}</li>`).join('\n');
    const page = html('Traefik Proxy', `<h1>HTTP Routers</h1>\n<ul>\n${rows}\n</ul>`);
    return { status: 200, headers: { 'content-type': page.type ?? '' }, body: page.text };
  }

  #redirect({ name, redirectTo }: EntryPoint, host: string, path: string, method: string): Answer | undefined {
    if (redirectTo === undefined) return undefined;
    const port =
      Number(redirectTo.replace(/^:/, '')) || this.#entryPoints.find((each) => each.name === redirectTo)?.port;
    const scheme = this.#settings.get(`entrypoints.${name}.http.redirections.entrypoint.scheme`) ?? 'https';
    const location = `${scheme}://${host}${port === 443 ? '' : `:${port}`}${path}`;
    return method === 'GET' || method === 'HEAD'
      ? { status: 301, headers: { location }, body: 'Moved Permanently' }
      : { status: 308, headers: { location }, body: 'Permanent Redirect' };
  }

  async #pass(exchange: Exchange, server: string, entry: EntryPoint, secure: boolean): Promise<Answer> {
    const { method, path, headers, body } = exchange.request;
    const client = exchange.peer.slice(0, exchange.peer.lastIndexOf(':'));
    const [ip = '', port = ''] = server.split(':');
    const answer = await ask(this.#task, ip, port, {
      method,
      path,
      body,
      headers: {
        ...headers,
        'x-forwarded-for': client,
        'x-forwarded-host': headers['host'] ?? '',
        'x-forwarded-port': String(secure ? 443 : entry.port),
        'x-forwarded-proto': secure ? 'https' : 'http',
        'x-forwarded-server': this.#task.context.hostname,
        'x-real-ip': client,
      },
    });
    if (!('failure' in answer)) return answer;
    return answer.failure === 'timeout'
      ? { status: 504, body: 'Gateway Timeout' }
      : { status: 502, body: 'Bad Gateway' };
  }
}

function isFor({ entryPoints, tls }: Router, { name, tls: always }: EntryPoint, secure: boolean): boolean {
  const isListed = entryPoints === undefined ? name !== 'traefik' : entryPoints.includes(name);
  return isListed && secure === (tls || always);
}

/** A line of Traefik's log, as each of its major versions writes it. */
function logger(task: Task, settings: Settings) {
  const isOld = /^v?2/.test(task.context.version ?? '');
  const level = (settings.get('log.level') ?? 'error').toLowerCase();
  return (severity: 'info' | 'error', text: string, fields: Readonly<Record<string, string>> = {}): void => {
    if (severity === 'info' && !/^(debug|info|trace)$/.test(level)) return;
    const time = formatTime(task.env.now());
    const quoted = (value: string): string => (/[\s"=]/.test(value) ? JSON.stringify(value) : value);
    const rest = Object.entries(fields).map(([name, value]) => ` ${name}=${quoted(value)}`);
    const line = isOld
      ? `time="${time}" level=${severity} msg="${text}"${rest.join('')}`
      : `${time} ${severity === 'info' ? 'INF' : 'ERR'} ${text}${rest.join('')}`;
    task.env.spawn(() => task.print(`${line}\n`));
  };
}

const traefik: Command = async (task) => {
  const { context } = task;
  if (task.argv[1] === 'version') {
    await task.print(`Version:      ${(context.version ?? '').replace(/^v/, '')}\n`);
    return 0;
  }
  const env = componentEnv(task);
  const settings = settingsOf(task);
  const log = logger(task, settings);
  log('info', `Traefik version ${(context.version ?? '').replace(/^v/, '')}`);
  const entryPoints = entryPointsOf(settings);
  const proxy = new Traefik(task, settings, entryPoints);
  const fallback = fakeCertificate(env, { name: 'TRAEFIK DEFAULT CERT', host: 'traefik.default' });
  // An entry point speaks TLS if its own settings or its port say so. It still accepts plain HTTP.
  const ports = entryPoints.map((entry) => ({
    entry,
    port: entry.port,
    secure: entry.tls || entry.name === 'websecure' || /443$/.test(String(entry.port)),
    plainHttp: safely(task, (exchange) => proxy.serve(exchange, entry, false)),
  }));
  const present = openPorts(task, ports, fallback, (exchange, { entry, secure }) =>
    proxy.serve(exchange, entry, secure),
  );
  if (isOn(settings, 'providers.kubernetesingress')) {
    log('info', 'Starting provider *ingress.Provider');
    const apply = (routing: Routing, certificates: Certificates): void => {
      proxy.routing = routing;
      present(certificates);
      for (const { text, error, ingress, backend } of routing.problems)
        log('error', text, {
          ...(error === undefined ? {} : { error }),
          ingress: ingress.metadata.name,
          namespace: ingress.metadata.namespace ?? '',
          providerName: 'kubernetes',
          serviceName: backend.service?.name ?? '',
          servicePort: `&ServiceBackendPort{Name:${backend.service?.port?.name ?? ''},Number:${backend.service?.port?.number ?? 0},}`,
        });
    };
    env.spawn(() => watch(env, settings, apply));
  }
  return untilSignalled(task);
};

/** Calls `changed` with the first routes, and whenever they differ. */
async function watch(
  env: Env,
  settings: Settings,
  changed: (routing: Routing, certificates: Certificates) => void,
): Promise<void> {
  const client = inClusterClient(env, { userAgent: 'traefik' });
  const ingressClass = settings.get('providers.kubernetesingress.ingressclass') ?? '';
  let last = '';
  await watchCluster(env, client, (objects) => {
    const cluster = { ...objects, ingressClass };
    const routing = routingOf(cluster);
    const own = cluster.ingresses.filter((each) => isOwn(each, cluster));
    const certificates = certificatesOf(own, objects);
    noteServed(env, own);
    env.spawn(() => publish(client, addressesOf(settings, objects), own));
    const text = JSON.stringify([
      routing.routers,
      routing.problems.map(({ ingress, ...rest }) => [ingress.metadata.name, rest]),
      certificates,
    ]);
    if (text === last) return;
    last = text;
    changed(routing, certificates);
  });
}

/** For the status of Ingresses: the addresses of a Service, or fixed ones. */
function addressesOf(settings: Settings, { service }: Cluster): readonly LoadBalancerIngress[] {
  const option = (name: string): string => settings.get(`providers.kubernetesingress.ingressendpoint.${name}`) ?? '';
  const [published, ip, hostname] = [option('publishedservice'), option('ip'), option('hostname')];
  if (published !== '') return service(published)?.status?.loadBalancer?.ingress ?? [];
  return ip === '' && hostname === '' ? [] : [{ ...(ip && { ip }), ...(hostname && { hostname }) }];
}

export const content: ImageContent = {
  commands: {
    ...BUSYBOX_COMMANDS,
    traefik,
    '/usr/local/bin/traefik': traefik,
    '/traefik': traefik,
    '/entrypoint.sh': entrypoint('traefik'),
  },
};
