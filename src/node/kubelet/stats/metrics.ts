import { metricsText, type MetricFamily, type MetricSample } from '../../../lib/metrics-text.ts';
import { IDLE, SECOND, type InterfaceTraffic } from '../../../sim/env.ts';
import { CORES, MEMORY_SIZE } from '../../../sim/hardware.ts';
import { limitsOf, machineUsage } from '../../../unix/control-group.ts';
import type { Kubelet } from '../context.ts';
import { podAddress, podStats, type ContainerStats, type PodStats } from './pod-stats.ts';

const CPU = 'Cumulative cpu time consumed by the';
const MEMORY = 'Current working set of the';

/** `/metrics/resource`, which metrics-server reads. Models pkg/kubelet/metrics/collectors/resource_metrics.go. */
export function resourceMetrics(kubelet: Kubelet): string {
  const { env } = kubelet;
  const at = env.now();
  const pods = podStats(kubelet);
  const node = machineUsage(env);
  const ofPods = (value: (stats: PodStats) => number): readonly MetricSample[] =>
    pods.map((stats) => ({ labels: podLabels(stats), value: value(stats), at }));
  const ofContainers = (value: (stats: ContainerStats) => number, time?: number): readonly MetricSample[] =>
    pods.flatMap((stats) =>
      stats.containers.map((container) => ({
        labels: { ...podLabels(stats), container: container.name },
        value: value(container),
        ...(time === undefined ? {} : { at: time }),
      })),
    );
  const seconds = (what: string, samples: readonly MetricSample[]): MetricFamily => ({
    name: `${what}_cpu_usage_seconds_total`,
    help: `[STABLE] ${CPU} ${what} in core-seconds`,
    type: 'counter',
    samples,
  });
  const bytes = (what: string, samples: readonly MetricSample[]): MetricFamily => ({
    name: `${what}_memory_working_set_bytes`,
    help: `[STABLE] ${MEMORY} ${what} in bytes`,
    type: 'gauge',
    samples,
  });
  return metricsText([
    seconds(
      'container',
      ofContainers(({ cpu }) => cpu / SECOND, at),
    ),
    bytes(
      'container',
      ofContainers(({ memory }) => memory, at),
    ),
    {
      name: 'container_start_time_seconds',
      help: '[STABLE] Start time of the container since unix epoch in seconds',
      type: 'gauge',
      samples: ofContainers(({ startedAt }) => startedAt / SECOND),
    },
    seconds('node', [{ value: node.cpu / SECOND, at }]),
    bytes('node', [{ value: node.memory, at }]),
    seconds(
      'pod',
      ofPods(({ cpu }) => cpu / SECOND),
    ),
    bytes(
      'pod',
      ofPods(({ memory }) => memory),
    ),
    {
      name: 'resource_scrape_error',
      help: '[STABLE] 1 if there was an error while getting container metrics, 0 otherwise',
      type: 'gauge',
      samples: [{ value: 0 }],
    },
  ]);
}

function podLabels({ pod: { metadata } }: PodStats): Readonly<Record<string, string>> {
  return { namespace: metadata.namespace ?? '', pod: metadata.name };
}

/** A pod's interface belongs to its sandbox. */
function networkMetrics(
  kubelet: Kubelet,
  traffic: Readonly<Record<string, InterfaceTraffic>>,
): readonly MetricFamily[] {
  const at = kubelet.env.now();
  const pods = podStats(kubelet).filter(({ pod }) => pod.spec.hostNetwork !== true);
  return (['receive', 'transmit'] as const).flatMap((way) =>
    (['bytes', 'packets'] as const).map((unit) => ({
      name: `container_network_${way}_${unit}_total`,
      help: `Cumulative count of ${unit} ${way === 'receive' ? 'received' : 'transmitted'}`,
      type: 'counter',
      samples: pods.map((stats) => {
        const { received, sent } = traffic[podAddress(kubelet, stats.pod)] ?? IDLE;
        const image = `registry.k8s.io/pause:${kubelet.config.release.pause}`;
        const labels = { ...podLabels(stats), container: '', image, interface: 'eth0' };
        return { labels, value: (way === 'receive' ? received : sent)[unit], at };
      }),
    })),
  );
}

/** `/metrics/cadvisor`: the figures that dashboards use most. */
export function cadvisorMetrics(kubelet: Kubelet, traffic: Readonly<Record<string, InterfaceTraffic>>): string {
  const { env } = kubelet;
  const at = env.now();
  const all = podStats(kubelet).flatMap((stats) =>
    stats.containers.map((container) => {
      const image = kubelet.pleg
        .get(stats.pod.metadata.uid ?? '')
        .containers.find(({ id }) => id === container.id)?.image;
      const labels = {
        ...podLabels(stats),
        container: container.name,
        id: `/kubepods/${container.id}`,
        image: image ?? '',
        name: container.id,
      };
      return { container, labels, limits: limitsOf(env.disk, container.id) };
    }),
  );
  const gauge = (
    name: string,
    help: string,
    value: (item: (typeof all)[number]) => number | undefined,
  ): MetricFamily => ({
    name,
    help,
    type: 'gauge',
    samples: all.flatMap((item) => {
      const found = value(item);
      return found === undefined ? [] : [{ labels: item.labels, value: found, at }];
    }),
  });
  const ofQuota = (name: string, help: string, value: (stats: ContainerStats) => number): MetricFamily => ({
    ...gauge(`container_cpu_cfs_${name}_total`, help, ({ container, limits }) =>
      limits.cpu === undefined ? undefined : value(container),
    ),
    type: 'counter',
  });
  return metricsText([
    ofQuota('periods', 'Number of elapsed enforcement period intervals.', (stats) => stats.periods),
    ofQuota('throttled_periods', 'Number of throttled period intervals.', (stats) => stats.throttledPeriods),
    ofQuota(
      'throttled_seconds',
      'Total time duration the container has been throttled.',
      (stats) => stats.throttledTime / SECOND,
    ),
    {
      name: 'container_cpu_usage_seconds_total',
      help: 'Cumulative cpu time consumed in seconds.',
      type: 'counter',
      samples: all.map(({ container, labels }) => ({
        labels: { ...labels, cpu: 'total' },
        value: container.cpu / SECOND,
        at,
      })),
    },
    gauge(
      'container_memory_usage_bytes',
      'Current memory usage in bytes, including all memory regardless of when it was accessed',
      ({ container }) => container.memory,
    ),
    gauge('container_memory_working_set_bytes', 'Current working set in bytes.', ({ container }) => container.memory),
    gauge(
      'container_processes',
      'Number of processes running inside the container.',
      ({ container }) => container.processes,
    ),
    gauge('container_spec_cpu_period', 'CPU period of the container.', ({ limits }) =>
      limits.cpu === undefined ? undefined : 100_000,
    ),
    gauge('container_spec_cpu_quota', 'CPU quota of the container.', ({ limits }) =>
      limits.cpu === undefined ? undefined : limits.cpu * 100,
    ),
    ...networkMetrics(kubelet, traffic),
    gauge('container_spec_memory_limit_bytes', 'Memory limit for the container.', ({ limits }) => limits.memory ?? 0),
    gauge('container_start_time_seconds', 'Start time of the container since unix epoch in seconds.', ({ container }) =>
      Math.floor(container.startedAt / SECOND),
    ),
    { name: 'machine_cpu_cores', help: 'Number of logical CPU cores.', type: 'gauge', samples: [{ value: CORES }] },
    {
      name: 'machine_memory_bytes',
      help: 'Amount of memory installed on the machine.',
      type: 'gauge',
      samples: [{ value: MEMORY_SIZE }],
    },
  ]);
}
