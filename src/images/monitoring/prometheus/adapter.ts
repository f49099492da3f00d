// Serves the metrics of Prometheus as custom.metrics.k8s.io and external.metrics.k8s.io. Models kubernetes-sigs/prometheus-adapter.
import { ApiError, badRequest, notFound } from '../../../api/status.ts';
import { matchesLabels, parseSelector, SelectorError } from '../../../api/selector.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import type { Informer } from '../../../client/contract.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { DelegatedAccess } from '../../../client/delegated-access.ts';
import { logError, logInfo } from '../../../client/klog.ts';
import { Pods } from '../../../client/resources.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { parseDuration } from '../../../lib/duration.ts';
import { isObject, readJson } from '../../../lib/json.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { formatTime } from '../../../lib/time.ts';
import { parseUrl } from '../../../lib/url.ts';
import { YamlError } from '../../../lib/yaml/index.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { askUrl } from '../../common/client.ts';
import { componentEnv, flag, serveUntilStopped } from '../../common/server.ts';
import {
  labelOf,
  metricName,
  queryFor,
  readRules,
  seriesName,
  type AdapterRule,
  type AdapterRules,
} from './adapter-rules.ts';
import { PatternError, type Labels } from './labels.ts';

const CUSTOM = 'custom.metrics.k8s.io/v1beta1';
const EXTERNAL = 'external.metrics.k8s.io/v1beta1';
const JSON_TYPE = { 'content-type': 'application/json' };

interface Found {
  readonly metric: Labels;
  readonly value: readonly [time: number, value: string];
}

/** A metric that Prometheus has at the moment. */
interface Offer {
  readonly rule: AdapterRule;
  readonly series: string;
  readonly labels: readonly string[];
}

class Adapter {
  readonly #task: Task;
  readonly #url: string;
  readonly #rules: AdapterRules;
  readonly #pods: Informer<Pod>;
  #custom: ReadonlyMap<string, Offer> = new Map();
  #external: ReadonlyMap<string, Offer> = new Map();

  constructor(task: Task, url: string, rules: AdapterRules, pods: Informer<Pod>) {
    this.#task = task;
    this.#url = url;
    this.#rules = rules;
    this.#pods = pods;
  }

  /** Asks Prometheus which series exist. */
  async relist(): Promise<void> {
    this.#custom = await this.#offers(this.#rules.custom);
    this.#external = await this.#offers(this.#rules.external);
  }

  async #offers(rules: readonly AdapterRule[]): Promise<ReadonlyMap<string, Offer>> {
    const found = new Map<string, Offer>();
    for (const rule of rules) {
      const series = await this.#read<readonly Labels[]>(
        `/api/v1/series?match[]=${encodeURIComponent(rule.seriesQuery)}`,
      );
      for (const labels of series ?? []) {
        const name = seriesName(labels);
        if (rule.matches.test(name))
          found.set(metricName(rule, name), { rule, series: name, labels: Object.keys(labels) });
      }
    }
    return found;
  }

  async #read<T>(path: string): Promise<T | undefined> {
    const url = parseUrl(this.#url);
    if (url === undefined) return undefined;
    const answer = await askUrl(this.#task, url, { method: 'GET', path });
    const found = 'failure' in answer || answer.status !== 200 ? undefined : readJson(answer.body);
    if (isObject(found)) return found['data'] as T;
    const problem = 'failure' in answer ? answer.text : answer.body;
    logError(componentEnv(this.#task), 'provider.go:229', 'unable to update list of all metrics', problem);
    return undefined;
  }

  async #query(query: string): Promise<readonly Found[]> {
    const path = `/api/v1/query?query=${encodeURIComponent(query)}`;
    const found = await this.#read<{ readonly result: readonly Found[] }>(path);
    return found?.result ?? [];
  }

  resources(group: string): object {
    const isCustom = group === CUSTOM;
    const names = isCustom
      ? [...this.#custom].flatMap(([name, { rule, labels }]) =>
          ['namespaces', 'pods', 'services', 'nodes', 'jobs.batch', 'ingresses.networking.k8s.io', 'deployments.apps']
            .filter((resource) => labels.includes(labelOf(rule, resource) ?? ''))
            .map((resource) => `${resource}/${name}`),
        )
      : [...this.#external.keys()];
    const kind = isCustom ? 'MetricValueList' : 'ExternalMetricValueList';
    const resources = sortedStrings(names).map((name) => {
      const namespaced = !/^(?:namespaces|nodes)\//.test(name);
      return { name, singularName: '', namespaced, kind, verbs: ['get'] };
    });
    return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: group, resources };
  }

  /** The name `*` stands for all pods that the selector matches. Returns undefined for an unknown metric. */
  async custom({ namespace, resource, name, metric }: Question, selector: string): Promise<object | undefined> {
    const offer = this.#custom.get(metric);
    const label = offer && labelOf(offer.rule, resource);
    if (offer === undefined || label === undefined || !offer.labels.includes(label)) return undefined;
    const parsed = parseSelector(selector);
    const names =
      name === '*'
        ? this.#pods
            .list({ namespace })
            .filter(({ metadata }) => matchesLabels(parsed, metadata.labels))
            .map(({ metadata }) => metadata.name)
        : [name];
    const where = labelOf(offer.rule, 'namespaces');
    const matchers = {
      ...(where === undefined || resource === 'namespaces' ? {} : { [where]: namespace }),
      [label]: names.join('|'),
    };
    const found = names.length === 0 ? [] : await this.#query(queryFor(offer.rule, offer.series, matchers, label));
    const { kind, apiVersion } = KINDS[resource] ?? { kind: resource, apiVersion: '/v1' };
    const timestamp = formatTime(this.#task.env.now());
    const items = found.map(({ metric: labels, value }) => ({
      describedObject: {
        kind,
        ...(resource === 'namespaces' ? {} : { namespace }),
        name: labels[label] ?? name,
        apiVersion,
      },
      metricName: metric,
      timestamp,
      value: milliText(value[1]),
      selector: null,
    }));
    return { kind: 'MetricValueList', apiVersion: CUSTOM, metadata: {}, items };
  }

  async external(namespace: string, metric: string, selector: string): Promise<object | undefined> {
    const offer = this.#external.get(metric);
    if (offer === undefined) return undefined;
    const wanted = parseSelector(selector).requirements.map(({ key, values }) => [key, [...values].join('|')]);
    const where = labelOf(offer.rule, 'namespaces');
    const matchers = {
      ...(where === undefined ? {} : { [where]: namespace }),
      ...(Object.fromEntries(wanted) as Labels),
    };
    const timestamp = formatTime(this.#task.env.now());
    const items = (await this.#query(queryFor(offer.rule, offer.series, matchers, ''))).map(
      ({ metric: labels, value }) => ({
        metricName: metric,
        metricLabels: labels,
        timestamp,
        value: milliText(value[1]),
      }),
    );
    return { kind: 'ExternalMetricValueList', apiVersion: EXTERNAL, metadata: {}, items };
  }
}

const KINDS: Readonly<Record<string, { readonly kind: string; readonly apiVersion: string }>> = {
  namespaces: { kind: 'Namespace', apiVersion: '/v1' },
  pods: { kind: 'Pod', apiVersion: '/v1' },
  services: { kind: 'Service', apiVersion: '/v1' },
  nodes: { kind: 'Node', apiVersion: '/v1' },
  'ingresses.networking.k8s.io': { kind: 'Ingress', apiVersion: 'networking.k8s.io/v1' },
};

function milliText(text: string): string {
  const milli = Math.trunc(Number(text) * 1_000);
  return milli % 1_000 === 0 ? String(milli / 1_000) : `${milli}m`;
}

interface Question {
  readonly group: string;
  readonly namespace: string;
  readonly resource: string;
  readonly name: string;
  /** Empty: the path asks which metrics exist. */
  readonly metric: string;
}

/** `/apis/custom.metrics.k8s.io/v1beta1/namespaces/default/pods/web-0/requests` */
function questionOf(path: string): Question | undefined {
  const [, group = '', rest = ''] = /^\/apis\/([^/]+\/[^/]+)(.*)$/.exec(path) ?? [];
  if (group !== CUSTOM && group !== EXTERNAL) return undefined;
  const parts = rest.split('/').slice(1);
  const ask = (namespace = '', resource = '', name = '', metric = ''): Question => ({
    group,
    namespace,
    resource,
    name,
    metric,
  });
  const [, namespace, third, fourth, fifth] = parts;
  if (group === EXTERNAL) return ask(namespace, third, '', third);
  // `/namespaces/NAME/metrics/METRIC` is about the namespace itself.
  if (third === 'metrics') return ask(namespace, 'namespaces', namespace, fourth);
  return fifth === undefined ? ask('', ...parts) : ask(namespace, third, fourth, fifth);
}

/** Returns an ApiError for an invalid selector, and undefined for an unknown metric. */
async function answer(adapter: Adapter, question: Question, selector: string): Promise<object | undefined> {
  const { group, namespace, metric } = question;
  if (metric === '') return adapter.resources(group);
  try {
    return await (group === EXTERNAL
      ? adapter.external(namespace, metric, selector)
      : adapter.custom(question, selector));
  } catch (error) {
    if (error instanceof SelectorError) return badRequest(error.message);
    throw error;
  }
}

const command: Command = async (task) => {
  const env = componentEnv(task);
  const file = flag(task, 'config', '/etc/adapter/config.yaml');
  let rules: AdapterRules;
  try {
    if (task.fs.kind(file) !== 'file') throw new YamlError(`open ${file}: no such file or directory`);
    rules = readRules(task.fs.read(task.path(file)));
  } catch (error) {
    if (!(error instanceof YamlError) && !(error instanceof PatternError)) throw error;
    logError(env, 'adapter.go:279', 'unable to load metrics discovery config', error.message);
    return 1;
  }
  const client = inClusterClient(env, { userAgent: 'adapter' });
  const pods = createInformer(env, client, Pods);
  pods.start();
  const adapter = new Adapter(task, flag(task, 'prometheus-url', 'https://localhost'), rules, pods);
  const interval = parseDuration(flag(task, 'metrics-relist-interval', '10m'));
  env.spawn(async () => {
    for (;;) {
      await adapter.relist();
      await env.sleep(interval);
    }
  });
  const access = new Map([CUSTOM, EXTERNAL].map((group) => [group, new DelegatedAccess(env, client, group)]));
  const handle = async (exchange: Exchange): Promise<void> => {
    const [path = '', query = ''] = exchange.request.path.split('?');
    if (/^\/(?:healthz|livez|readyz)$/.test(path)) return exchange.respond(200, 'ok');
    const question = questionOf(path);
    const guard = access.get(question?.group ?? '');
    if (question === undefined || guard === undefined) return exchange.respond(404, '404 page not found\n');
    const { namespace, resource, name, metric } = question;
    const plural = resource === metric ? metric : `${resource}/${metric}`;
    const about = metric === '' ? {} : { resource: { plural, namespace, name: name === '*' ? '' : name } };
    const refusal = await guard.refusalOf(exchange, { verb: 'get', path, ...about });
    if (refusal !== undefined) return exchange.respond(refusal.code, refusal.text);
    const found = await answer(adapter, question, new URLSearchParams(query).get('labelSelector') ?? '');
    if (found instanceof ApiError) return exchange.respond(found.code, JSON.stringify(found.status), JSON_TYPE);
    if (found !== undefined) return exchange.respond(200, JSON.stringify(found), JSON_TYPE);
    const message = `the server could not find the metric ${metric} for ${resource}`;
    const { status } = notFound({ group: question.group, plural: resource }, metric);
    exchange.respond(404, JSON.stringify({ ...status, message }), JSON_TYPE);
  };
  const port = Number(flag(task, 'secure-port', '443'));
  logInfo(env, 'secure_serving.go:211', 'Serving securely on', { address: `[::]:${port}` });
  return serveUntilStopped(task, port, (exchange) => env.spawn(() => handle(exchange)));
};

export const content: ImageContent = { commands: { '/adapter': command, adapter: command } };
