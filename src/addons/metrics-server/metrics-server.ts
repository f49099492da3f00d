// Collects what nodes and pods use, and serves it as metrics.k8s.io. Models sigs.k8s.io/metrics-server v0.8.
import { SelectorError } from '../../api/selector.ts';
import { FieldSelectorError } from '../../api/field-selector.ts';
import { ApiError, badRequest } from '../../api/status.ts';
import type { Node } from '../../api/types.gen.ts';
import { checked } from '../../client/command-line/checked.ts';
import { reportIgnored, type Settings } from '../../client/command-line/settings.ts';
import { inClusterClient } from '../../client/component-client.ts';
import { DelegatedAccess } from '../../client/delegated-access.ts';
import { createInformers } from '../../client/informers.ts';
import { logError, logInfo } from '../../client/klog.ts';
import { errorText, RequestFailure } from '../../client/request-failure.ts';
import { Nodes, Pods } from '../../client/resources.ts';
import { parseDuration } from '../../lib/duration.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { MINUTE, SECOND, type Env, type Micros } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import { RpcFailure, type Exchange, type HttpClient } from '../../sim/net/http.ts';
import { answer, GROUP_VERSION, RESOURCES, type Question, type Sources } from './api.ts';
import { kubeletOf, readBatch, type Batch } from './scrape.ts';
import { Storage } from './storage.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
const KUBELET_TIMEOUT = 10 * SECOND;

export const SETTINGS: Settings = {
  component: 'metrics-server',
  flags: `
    kubelet-insecure-tls:bool metric-resolution:duration secure-port:count

    cert-dir=/tmp kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname|InternalIP
    kubelet-use-node-status-port:bool=true v=0`,
};

export const metricsServer = checked(SETTINGS, (env) => {
  const flags = parseFlags(argvOf(env.args));
  if (!flags.bool('kubelet-insecure-tls', false))
    reportIgnored(
      env,
      SETTINGS,
      '--kubelet-insecure-tls=false',
      'In Kubarium it never checks the certificates of kubelets.',
    );
  const resolution = parseDuration(flags.get('metric-resolution') ?? '60s') || MINUTE;
  const client = inClusterClient(env, { userAgent: 'metrics-server' });
  const informers = createInformers(env, client);
  const sources: Sources = {
    storage: new Storage(resolution),
    nodes: informers.for(Nodes),
    pods: informers.for(Pods),
    now: () => env.now(),
  };
  const scrape = createScraper(env, () => informers.for(Nodes).list());
  let finishedAt: Micros | undefined;

  const tick = (): void => {
    env.after(resolution, tick);
    env.spawn(async () => {
      sources.storage.store(await scrape());
      finishedAt = env.uptime();
      env.trace({ type: 'usage', every: resolution, nodes: sources.storage.nodeUsages() });
    });
  };
  informers.whenSynced(tick);
  informers.start();

  const isTimely = (): boolean => env.uptime() - (finishedAt ?? 0) < 1.5 * resolution + KUBELET_TIMEOUT;
  const access = new DelegatedAccess(env, client, GROUP_VERSION);
  const address = `0.0.0.0:${flags.int('secure-port', 10250)}`;
  serveHttp(env, address, (exchange) => route(env, exchange, access, sources, isTimely), { protocol: 'api' });
  logInfo(env, 'secure_serving.go:211', 'Serving securely on', { address });
});

/** Asks all kubelets at once. A kubelet that does not answer is left out. */
function createScraper(env: Env, nodes: () => readonly Node[]): () => Promise<ReadonlyMap<string, Batch>> {
  const kubelets = new Map<string, HttpClient>();
  const ask = async (address: string): Promise<Batch> => {
    const client = kubelets.get(address) ?? createHttpClient(env, address, { protocol: 'kubelet' });
    kubelets.set(address, client);
    const headers = { authorization: `Bearer ${env.disk.read(TOKEN) ?? ''}` };
    const request = { method: 'GET', path: '/metrics/resource', headers };
    try {
      const { status, body } = await client.request(request, { timeout: KUBELET_TIMEOUT });
      if (status !== 200) throw new ScrapeError(`request failed, status: "${status}"`);
      return readBatch(body);
    } catch (error) {
      throw error instanceof RpcFailure ? new RequestFailure(error, request) : error;
    }
  };
  return async () => {
    const batches = new Map<string, Batch>();
    const all = nodes();
    const found = await Promise.all(
      all.map(async (node) => {
        const address = kubeletOf(node);
        if (address === undefined) return undefined;
        try {
          return await ask(address);
        } catch (error) {
          if (!(error instanceof RpcFailure) && !(error instanceof ScrapeError)) throw error;
          logError(env, 'scraper.go:149', 'Failed to scrape node', errorText(error), { node: node.metadata.name });
          return undefined;
        }
      }),
    );
    for (const [index, batch] of found.entries())
      if (batch !== undefined) batches.set(all[index]?.metadata.name ?? '', batch);
    return batches;
  };
}

class ScrapeError extends Error {}

const JSON_TYPE = { 'content-type': 'application/json' };

function route(env: Env, exchange: Exchange, access: DelegatedAccess, sources: Sources, isTimely: () => boolean): void {
  const { path, method } = exchange.request;
  const [route = '', search = ''] = path.split('?');
  if (route === '/livez' || route === '/healthz') return health(exchange, 'metric-collection-timely', isTimely());
  if (route === '/readyz') return health(exchange, 'metric-storage-ready', sources.storage.ready);
  const question = questionOf(route, new URLSearchParams(search), exchange.request.headers['accept'] ?? '');
  env.spawn(async () => {
    const verb = question === undefined ? method.toLowerCase() : question.name === '' ? 'list' : 'get';
    const resource = question === undefined ? {} : { resource: question };
    const refusal = await access.refusalOf(exchange, { verb, path: route, ...resource });
    if (refusal !== undefined)
      exchange.respond(refusal.code, refusal.text, { 'content-type': 'text/plain; charset=utf-8' });
    else if (question !== undefined) respond(exchange, answered(sources, question));
    else if (route === `/apis/${RESOURCES.groupVersion}`) respond(exchange, RESOURCES);
    else exchange.respond(404, '404 page not found\n', { 'content-type': 'text/plain; charset=utf-8' });
  });
}

function health(exchange: Exchange, check: string, passes: boolean): void {
  const text = { 'content-type': 'text/plain; charset=utf-8' };
  if (passes) exchange.respond(200, 'ok', text);
  else exchange.respond(500, `[-]${check} failed: reason withheld\nhealthz check failed\n`, text);
}

/** `/apis/metrics.k8s.io/v1beta1/namespaces/default/pods/web-0`. Undefined: another path. */
function questionOf(path: string, query: URLSearchParams, accept: string): Question | undefined {
  const found =
    /^\/apis\/metrics\.k8s\.io\/v1beta1(?:\/namespaces\/([^/]+)(?=\/pods))?\/(nodes|pods)(?:\/([^/]+))?$/.exec(path);
  if (found === null) return undefined;
  const [, namespace = '', plural, name = ''] = found;
  return {
    plural: plural === 'nodes' ? 'nodes' : 'pods',
    namespace,
    name,
    query,
    asTable: accept.includes('as=Table'),
  };
}

function answered(sources: Sources, question: Question): object {
  try {
    return answer(sources, question);
  } catch (error) {
    if (error instanceof SelectorError || error instanceof FieldSelectorError) return badRequest(error.message);
    throw error;
  }
}

function respond(exchange: Exchange, value: object): void {
  if (value instanceof ApiError) exchange.respond(value.code, JSON.stringify(value.status), JSON_TYPE);
  else exchange.respond(200, JSON.stringify(value), JSON_TYPE);
}
