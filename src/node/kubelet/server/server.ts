import { unservedPath } from '../../../client/unserved-path.ts';
import { unescapeUrl } from '../../../lib/url.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { Ports } from '../../../api/ports.ts';
import type { Exchange, StreamHandlers } from '../../../sim/net/http.ts';
import { serveHttp } from '../../../sim/net/http-server.ts';
import type { Kubelet } from '../context.ts';
import { unavailable } from '../cri-client.ts';
import type { PodWorkers } from '../pod-workers.ts';
import { findContainer } from '../runtime-status.ts';
import { cadvisorMetrics, resourceMetrics } from '../stats/metrics.ts';
import { summary } from '../stats/summary.ts';
import { Access } from './access.ts';
import { sendLogs } from './logs.ts';
import { isOn, parseQuery, plain, type Query } from './exchange.ts';

/** The kubelet's API on :10250 and its health check on localhost:10248. */
export function serveKubelet(kubelet: Kubelet, workers: PodWorkers): void {
  const { env } = kubelet;
  serveHttp(env, `127.0.0.1:${Ports.kubeletHealthz}`, (exchange) => health(kubelet, exchange), { protocol: 'kubelet' });
  const access = new Access(kubelet);
  const guarded = (exchange: Exchange): void => access.guard(exchange, () => route(kubelet, workers, exchange));
  serveHttp(env, `0.0.0.0:${Ports.kubelet}`, guarded, { protocol: 'kubelet', tlsOnly: true });
}

function health(kubelet: Kubelet, exchange: Exchange): void {
  const problem = kubelet.pleg.health();
  if (problem === undefined) exchange.respond(200, 'ok', { 'content-type': 'text/plain; charset=utf-8' });
  else exchange.respond(500, `healthz check failed: ${problem}\n`, { 'content-type': 'text/plain; charset=utf-8' });
}

function route(kubelet: Kubelet, workers: PodWorkers, exchange: Exchange): void {
  const { env } = kubelet;
  const { path } = exchange.request;
  const at = path.indexOf('?');
  const segments = (at < 0 ? path : path.slice(0, at)).split('/').slice(1).map(unescapeUrl);
  const query = parseQuery(at < 0 ? '' : path.slice(at + 1));
  const [what, ...rest] = segments;
  switch (what) {
    case 'healthz':
      return health(kubelet, exchange);
    case 'pods':
      return exchange.respond(
        200,
        JSON.stringify({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items: podList(kubelet) }),
        { 'content-type': 'application/json' },
      );
    case 'configz':
      return env.spawn(async () => {
        const { configz } = await env.load(() => import('./configz.ts'));
        exchange.respond(200, JSON.stringify(configz(kubelet.config)), { 'content-type': 'application/json' });
      });
    case 'logs':
      return env.spawn(async () => {
        const { sendFile } = await env.load(() => import('./node-logs.ts'));
        sendFile(env, exchange, rest);
      });
    case 'metrics':
    case 'stats':
      return measurements(kubelet, exchange, segments.join('/'), query);
    case 'containerLogs':
      return sendLogs(kubelet, exchange, rest, query);
    case 'exec':
    case 'attach':
    case 'run':
      return stream(kubelet, workers, exchange, what === 'attach' ? 'attach' : 'exec', rest, query);
    case 'portForward':
      return portForward(kubelet, exchange, rest, query);
    default:
      return exchange.respond(...unservedPath(kubelet.config.release, path), {
        'content-type': 'text/plain; charset=utf-8',
      });
  }
}

const TEXT = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };

function measurements(kubelet: Kubelet, exchange: Exchange, path: string, query: Query): void {
  switch (path) {
    case 'metrics':
      return kubelet.env.spawn(async () => {
        const { kubeletMetrics } = await kubelet.env.load(() => import('../stats/kubelet-metrics.ts'));
        exchange.respond(200, kubeletMetrics(kubelet), TEXT);
      });
    case 'metrics/resource':
      return exchange.respond(200, resourceMetrics(kubelet), TEXT);
    case 'metrics/cadvisor':
      return kubelet.env.net.interfaces((traffic) => exchange.respond(200, cadvisorMetrics(kubelet, traffic), TEXT));
    case 'stats/summary':
      return kubelet.env.net.interfaces((traffic) => {
        const found = summary(kubelet, isOn(query, 'only_cpu_and_memory') ? undefined : traffic);
        exchange.respond(200, JSON.stringify(found, null, 1), { 'content-type': 'application/json' });
      });
    default:
      return plain(exchange, 404, '404 page not found');
  }
}

function podList(kubelet: Kubelet): readonly Pod[] {
  return kubelet.pods.list().map((pod) => {
    const status = kubelet.statuses.get(pod.metadata.uid ?? '');
    return status === undefined ? pod : { ...pod, status };
  });
}

function stream(
  kubelet: Kubelet,
  workers: PodWorkers,
  exchange: Exchange,
  method: 'exec' | 'attach',
  [namespace = '', name = '', container = '']: readonly string[],
  query: Query,
): void {
  const pod = kubelet.pods.byName(namespace, name);
  if (pod === undefined) return plain(exchange, 404, 'pod does not exist');
  const uid = pod.metadata.uid ?? '';
  const found = findContainer(kubelet.pleg.get(uid), container);
  if (found?.state !== 'CONTAINER_RUNNING' || workers.get(uid) === undefined)
    return plain(
      exchange,
      404,
      method === 'exec'
        ? `container not found ("${container}")`
        : `container ${container} not found in pod ${name}_${namespace}`,
    );
  const request = {
    containerId: found.id,
    cmd: query.get('command') ?? [],
    tty: isOn(query, 'tty'),
    stdin: isOn(query, 'input') || isOn(query, 'stdin'),
    stdout: isOn(query, 'output') || isOn(query, 'stdout'),
    stderr: isOn(query, 'error') || isOn(query, 'stderr'),
  };
  relay(exchange, (handlers) => kubelet.cri.stream(method, request, handlers));
}

function portForward(
  kubelet: Kubelet,
  exchange: Exchange,
  [namespace = '', name = '']: readonly string[],
  query: Query,
): void {
  const pod = kubelet.pods.byName(namespace, name);
  if (pod === undefined) return plain(exchange, 404, 'pod does not exist');
  const sandbox = kubelet.pleg.get(pod.metadata.uid ?? '').sandboxes.find(({ state }) => state === 'SANDBOX_READY');
  if (sandbox === undefined) return plain(exchange, 404, `not found ("${name}")`);
  const port = Number(query.get('port')?.[0] ?? query.get('ports')?.[0] ?? 0);
  relay(exchange, (handlers) => kubelet.cri.stream('portForward', { podSandboxId: sandbox.id, port }, handlers));
}

/** Connects the caller's exchange with the runtime's. */
function relay(exchange: Exchange, open: (handlers: StreamHandlers) => ReturnType<Kubelet['cri']['stream']>): void {
  let down: ReturnType<Exchange['start']> | undefined;
  let refused = false;
  const up = open({
    head: ({ status, body }) => {
      if (status === 200) down = exchange.start(200);
      else {
        refused = true;
        plain(exchange, 500, errorText(body));
      }
    },
    data: (data, channel) => down?.send(data, channel),
    end: () => {
      if (!refused) down?.end();
    },
    fail: (failure) => {
      if (down !== undefined) down.end();
      else if (!refused) plain(exchange, 500, unavailable(failure).rpcText);
    },
  });
  exchange.on({ data: (data, channel) => up.send(data, channel), end: () => up.end(), closed: () => up.cancel() });
}

function errorText(body: string): string {
  return (JSON.parse(body) as { message?: string }).message ?? body;
}
