// `/metrics`: the figures of the kubelet itself. Models pkg/kubelet/metrics.
import { componentMetrics } from '../../../client/component-metrics.ts';
import { metricsText, type MetricFamily } from '../../../lib/metrics-text.ts';
import { claimNameOf } from '../../../api/storage.ts';
import type { DiskSpace } from '../../../sim/disk-space.ts';
import { findMounted, spaceOf } from '../../../unix/mounted.ts';
import type { Kubelet } from '../context.ts';
import { uidOf } from '../format.ts';
import { keyOf } from '../volumes/persistent.ts';

const STATES = { CONTAINER_CREATED: 'created', CONTAINER_EXITED: 'exited', CONTAINER_RUNNING: 'running' };

export function kubeletMetrics(kubelet: Kubelet): string {
  const { env, pods, pleg, config } = kubelet;
  const found = pods.list().map((pod) => pleg.get(uidOf(pod)));
  const gauge = (name: string, help: string, samples: MetricFamily['samples']): MetricFamily => ({
    name: `kubelet_${name}`,
    help: `[ALPHA] ${help}`,
    type: 'gauge',
    samples,
  });
  const containers = found.flatMap((pod) => pod.containers);
  return metricsText([
    ...componentMetrics(env, config.release),
    gauge('node_name', "The node's name. The count is always 1.", [{ labels: { node: config.nodeName }, value: 1 }]),
    gauge('running_pods', 'Number of pods that have a running pod sandbox', [
      { value: found.filter((pod) => pod.containers.some(({ state }) => state === 'CONTAINER_RUNNING')).length },
    ]),
    gauge(
      'running_containers',
      'Number of containers currently running',
      Object.entries(STATES).map(([state, name]) => ({
        labels: { container_state: name },
        value: containers.filter((container) => container.state === state).length,
      })),
    ),
    ...volumeMetrics(kubelet, gauge),
  ]);
}

type Gauge = (name: string, help: string, samples: MetricFamily['samples']) => MetricFamily;

/** Only volumes with a file system of their own have figures, as with the CSI drivers of clouds. */
function volumeMetrics({ env: { disk }, pods, persistent }: Kubelet, gauge: Gauge): readonly MetricFamily[] {
  const claims = pods.list().flatMap((pod) =>
    (pod.spec.volumes ?? []).flatMap((volume) => {
      const mounted = findMounted(disk, persistent.get(keyOf(pod, volume))?.path ?? '');
      const labels = {
        namespace: pod.metadata.namespace ?? '',
        persistentvolumeclaim: claimNameOf(pod, volume) ?? '',
      };
      return mounted === undefined ? [] : [{ labels, space: spaceOf(disk, mounted) }];
    }),
  );
  if (claims.length === 0) return [];
  const row = (name: string, help: string, of: (space: DiskSpace) => number): MetricFamily =>
    gauge(
      `volume_stats_${name}_bytes`,
      help,
      claims.map(({ labels, space }) => ({ labels, value: of(space) })),
    );
  return [
    row('used', 'Number of used bytes in the volume', ({ used }) => used),
    row('capacity', 'Capacity in bytes of the volume', ({ size }) => size),
    row('available', 'Number of available bytes in the volume', ({ available }) => available),
  ];
}
