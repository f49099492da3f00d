// Two ingress controllers that run HAProxy: haproxytech/kubernetes-ingress and jcmoraisjr/haproxy-ingress.
import type { Ingress } from '../../../api/types.gen.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { ConfigMaps } from '../../../client/resources.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { SHELL_COMMANDS } from '../../linux/busybox.ts';
import { ask } from '../../common/client.ts';
import { certificatesOf, watchCluster, type Cluster } from '../ingress/cluster.ts';
import { openPorts } from '../ingress/ports.ts';
import { matchesHost, matchesPath, rulesOf, Turns, type Rule } from '../ingress/rules.ts';
import { noteServed } from '../ingress/served.ts';
import { publish } from '../ingress/status.ts';
import { fakeCertificate } from '../ingress-nginx/certificate.ts';
import { componentEnv, flag, serveBeside, untilSignalled } from '../../common/server.ts';
import { logTime } from '../../common/web-server.ts';

/** The differences between the two controllers. */
interface Product {
  ports(version: string): readonly [http: number, https: number];
  /** The answer of their own default backend. */
  readonly notFound: { readonly type: string; readonly body: string };
  /** Ports of `/healthz`. */
  readonly health: readonly number[];
  /** HAProxy's name of a rule's backend. */
  backendName(rule: Rule): string;
  isOwn(task: Task, cluster: Cluster, ingress: Ingress): boolean;
}

const classOf = ({ metadata }: Ingress): string => metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
const controllerOf = ({ classes }: Cluster, name: string | undefined): string | undefined =>
  classes.find(({ metadata }) => metadata.name === name)?.spec.controller;
const isDefault = ({ metadata }: Cluster['classes'][number]): boolean =>
  metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true';

const haproxytech: Product = {
  // Containers without root came with version 1.11.
  ports: (version) => (/^v?1\.(?:\d|10)(?:\.|$)/.test(version) ? [80, 443] : [8080, 8443]),
  notFound: { type: 'text/plain; charset=utf-8', body: 'Not Found' },
  health: [1042],
  backendName: ({ ingress, service, port }) => `${ingress.metadata.namespace ?? ''}_svc_${service}_${port}`,
  // Models Supported in pkg/ingress.
  isOwn(task, cluster, ingress) {
    const wanted = flag(task, 'ingress.class', '');
    const { ingressClassName } = ingress.spec;
    const annotated = classOf(ingress);
    if (annotated !== '') return annotated === wanted;
    const named = ingressClassName ?? cluster.classes.find(isDefault)?.metadata.name;
    const controller = controllerOf(cluster, named);
    if (controller === ['haproxy.org/ingress-controller', wanted].filter(Boolean).join('/')) return true;
    if (ingressClassName !== undefined) return false;
    return wanted === '' ? controller === undefined : flag(task, 'empty-ingress-class', 'false') !== 'false';
  },
};

const haproxyIngress: Product = {
  ports: () => [80, 443],
  notFound: {
    type: 'text/html',
    body: '<html><body><h1>404 Not Found</h1>\nThe requested URL was not found.\n</body></html>\n',
  },
  health: [10253, 10254],
  backendName: ({ ingress, service, port }) => `${ingress.metadata.namespace ?? ''}_${service}_${port}`,
  isOwn(task, cluster, ingress) {
    const annotated = classOf(ingress);
    if (annotated !== '') return annotated === flag(task, 'ingress-class', 'haproxy');
    const { ingressClassName } = ingress.spec;
    if (ingressClassName === undefined) return task.argv.includes('--watch-ingress-without-class');
    return controllerOf(cluster, ingressClassName) === 'haproxy-ingress.github.io/controller';
  },
};

const UNAVAILABLE =
  '<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n';

class HAProxy {
  rules: readonly Rule[] = [];
  /** Whether access lines go to the container's output. */
  logs = false;
  readonly #task: Task;
  readonly #product: Product;
  readonly #turns = new Turns();

  constructor(task: Task, product: Product) {
    this.#task = task;
    this.#product = product;
  }

  async serve(exchange: Exchange, secure: boolean): Promise<void> {
    const started = this.#task.env.uptime();
    const { path, headers } = exchange.request;
    const host = (headers['host'] ?? '').toLowerCase().replace(/:\d+$/, '');
    const plain = path.split('?')[0] ?? '/';
    const rule = this.rules.find((each) => matchesHost(each.host, host) && matchesPath(each, plain));
    const name = rule === undefined ? '' : this.#product.backendName(rule);
    const server = this.#turns.next(name, rule?.servers ?? []);
    const { status, body, more } = await this.#answer(exchange, rule, server, secure);
    exchange.respond(status, body, more);
    if (this.logs) await this.#log(exchange, secure, name, server !== undefined, status, body.length, started);
  }

  async #answer(
    exchange: Exchange,
    rule: Rule | undefined,
    server: string | undefined,
    secure: boolean,
  ): Promise<{ status: number; body: string; more: Readonly<Record<string, string>> }> {
    const { type, body: text } = this.#product.notFound;
    if (rule?.servers === undefined) return { status: 404, body: text, more: { 'content-type': type } };
    const unavailable = {
      status: 503,
      body: UNAVAILABLE,
      more: { 'cache-control': 'no-cache', 'content-type': 'text/html' },
    };
    if (server === undefined) return unavailable;
    const { method, path, headers, body } = exchange.request;
    const [ip = '', port = ''] = server.split(':');
    const forwarded = {
      'x-forwarded-for': exchange.peer.slice(0, exchange.peer.lastIndexOf(':')),
      ...(secure ? { 'x-forwarded-proto': 'https' } : {}),
    };
    const answer = await ask(this.#task, ip, port, { method, path, body, headers: { ...headers, ...forwarded } });
    return 'failure' in answer ? unavailable : { status: answer.status, body: answer.body, more: answer.headers };
  }

  /** The controllers' `log-format`. */
  async #log(
    exchange: Exchange,
    secure: boolean,
    backend: string,
    hasServer: boolean,
    status: number,
    bytes: number,
    started: number,
  ): Promise<void> {
    const { env } = this.#task;
    const { method, path } = exchange.request;
    const took = Math.round((env.uptime() - started) / MILLISECOND);
    const milliseconds = String(Math.floor((env.now() % SECOND) / MILLISECOND)).padStart(3, '0');
    const time = logTime(env.now()).replace(' +0000', `.${milliseconds}`);
    const local = `${this.#task.vars.get('POD_NAMESPACE') ?? ''}_default-local-service_http/SRV_1`;
    const target = backend === '' ? local : `${backend}/${hasServer ? 'SRV_1' : '<NOSRV>'}`;
    const frontend = secure ? 'https~' : 'http';
    await this.#task.print(
      `${exchange.peer} [${time}] ${frontend} ${target} 0/0/0/${took}/${took} ${status} ${bytes} - - ---- 1/1/0/0/0 0/0 "${method} ${path} HTTP/1.1"\n`,
    );
  }
}

const controller =
  (product: Product): Command =>
  async (task) => {
    const env = componentEnv(task);
    const client = inClusterClient(env, { userAgent: 'haproxy-ingress' });
    const proxy = new HAProxy(task, product);
    const [http, https] = product.ports(task.context.version ?? '');
    const ports = [
      { port: Number(flag(task, 'http-bind-port', String(http))), secure: false },
      { port: Number(flag(task, 'https-bind-port', String(https))), secure: true },
    ];
    const fallback = fakeCertificate(env, { name: 'localhost', host: 'localhost' });
    const present = openPorts(task, ports, fallback, (exchange, { secure }) => proxy.serve(exchange, secure));
    for (const port of product.health)
      serveBeside(task, port, ({ request, respond }) =>
        request.path === '/healthz' ? respond(200, '') : respond(404, 'Not Found'),
      );
    const published = flag(task, 'publish-service', '');
    env.spawn(() =>
      watchCluster(env, client, (cluster) => {
        const own = cluster.ingresses.filter((ingress) => product.isOwn(task, cluster, ingress));
        proxy.rules = rulesOf(cluster, own);
        present(certificatesOf(own, cluster));
        noteServed(env, own);
        env.spawn(() => publish(client, published, own));
      }),
    );
    proxy.logs = await logsToOutput(client, flag(task, 'configmap', ''));
    return untilSignalled(task);
  };

/** The setting `syslog-server: address:stdout, …` of the controller's ConfigMap. */
async function logsToOutput(client: Client, key: string): Promise<boolean> {
  const [namespace = '', name = ''] = key.split('/');
  if (name === '') return false;
  try {
    const { data = {} } = await client.get(ConfigMaps, name, namespace);
    return /address:\s*stdout/.test(data['syslog-server'] ?? '') || data['syslog-endpoint'] === 'stdout';
  } catch (error) {
    if (error instanceof ApiError) return false;
    throw error;
  }
}

const [technologies, community] = [controller(haproxytech), controller(haproxyIngress)];

export const content: ImageContent = {
  commands: {
    ...SHELL_COMMANDS,
    // Both images have a script of this name.
    '/start.sh': (task) => (task.argv[1] === 'haproxy-ingress-controller' ? community(task) : technologies(task)),
    'haproxy-ingress-controller': community,
  },
};
