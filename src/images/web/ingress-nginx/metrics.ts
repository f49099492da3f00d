// The controller's metrics. Models internal/ingress/metric.
import { Histogram, metricsText, type MetricFamily, type MetricSample } from '../../../lib/metrics-text.ts';
import { SECOND, type Env, type Micros } from '../../../sim/env.ts';
import type { Identity } from './status.ts';
import type { Answered, Visit } from './variables.ts';

const SECONDS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
const SIZES = [10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000];

export class Metrics {
  readonly #env: Env;
  readonly #controller: Readonly<Record<string, string>>;
  readonly #version: string;
  readonly #requests = new Map<string, { readonly labels: Readonly<Record<string, string>>; value: number }>();
  readonly #durations = new Histogram(SECONDS);
  readonly #responses = new Histogram(SECONDS);
  readonly #sizes = new Histogram(SIZES);
  #handled = 0;
  #reloads = 0;
  #reloadedAt: Micros | undefined;
  leads = false;

  constructor(env: Env, { namespace, pod }: Identity, controllerClass: string, version: string) {
    this.#env = env;
    this.#version = version;
    this.#controller = { controller_class: controllerClass, controller_namespace: namespace, controller_pod: pod };
  }

  reloaded(): void {
    this.#reloads++;
    this.#reloadedAt = this.#env.now();
  }

  served({ location, request, tries, alternative, host }: Visit, { status, bytes, took }: Answered): void {
    this.#handled++;
    if (location === undefined) return;
    const labels = {
      ...this.#controller,
      host,
      ingress: location.ingress,
      method: request.method,
      namespace: location.namespace,
      path: location.path,
      service: location.service,
      status: String(status),
      canary: alternative,
    };
    const key = JSON.stringify(labels);
    const counted = this.#requests.get(key) ?? { labels, value: 0 };
    counted.value++;
    this.#requests.set(key, counted);
    this.#durations.observe(took / SECOND, labels);
    if (tries.length > 0) this.#responses.observe(tries.reduce((sum, one) => sum + one.took, 0) / SECOND, labels);
    this.#sizes.observe(bytes, labels);
  }

  text(active: number): string {
    const own = this.#controller;
    const family = (
      name: string,
      type: MetricFamily['type'],
      help: string,
      ...samples: readonly MetricSample[]
    ): MetricFamily => ({ name: `nginx_ingress_controller_${name}`, type, help, samples });
    const at = this.#reloadedAt;
    return metricsText([
      family('build_info', 'gauge', 'A metric with a constant value labeled with information about the build.', {
        labels: { ...own, release: this.#version, repository: 'https://github.com/kubernetes/ingress-nginx' },
        value: 1,
      }),
      family('config_last_reload_successful', 'gauge', 'Whether the last configuration reload attempt was successful', {
        labels: own,
        value: at === undefined ? 0 : 1,
      }),
      family(
        'config_last_reload_successful_timestamp_seconds',
        'gauge',
        'Timestamp of the last successful configuration reload.',
        ...(at === undefined ? [] : [{ labels: own, value: Math.floor(at / SECOND) }]),
      ),
      family('success', 'counter', 'Cumulative number of Ingress controller reload operations', {
        labels: own,
        value: this.#reloads,
      }),
      family(
        'leader_election_status',
        'gauge',
        'Gauge reporting status of the leader election, 0 indicates follower, 1 indicates leader',
        {
          labels: { ...own, name: 'ingress-controller-leader' },
          value: this.leads ? 1 : 0,
        },
      ),
      family(
        'nginx_process_connections',
        'gauge',
        'current number of client connections with state {active, reading, writing, waiting}',
        ...['active', 'reading', 'waiting', 'writing'].map((state) => ({
          labels: { ...own, state },
          value: state === 'active' || state === 'writing' ? active : 0,
        })),
      ),
      family('nginx_process_requests_total', 'counter', 'total number of client requests', {
        labels: own,
        value: this.#handled,
      }),
      family('requests', 'counter', 'The total number of client requests', ...this.#requests.values()),
      family(
        'request_duration_seconds',
        'histogram',
        'The request processing time in milliseconds',
        ...this.#durations.samples(),
      ),
      family(
        'response_duration_seconds',
        'histogram',
        'The time spent on receiving the response from the upstream server',
        ...this.#responses.samples(),
      ),
      family(
        'response_size',
        'histogram',
        'The response length (including request line, header, and request body)',
        ...this.#sizes.samples(),
      ),
    ]);
  }
}
