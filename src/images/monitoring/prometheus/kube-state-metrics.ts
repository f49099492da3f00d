// Shows the state of the cluster's objects. Models kubernetes/kube-state-metrics.
import { quantityValue, parseQuantity } from '../../../api/quantity.ts';
import type { KubeObject, NodeCondition, PodCondition } from '../../../api/types.gen.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import type { Informers } from '../../../client/contract.ts';
import { createInformers } from '../../../client/informers.ts';
import * as resources from '../../../client/resources.ts';
import { metricsText, type MetricFamily, type MetricSample } from '../../../lib/metrics-text.ts';
import { parseTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Command } from '../../../unix/task.ts';
import { html, webService, type ServiceSpec } from '../../apps/service.ts';
import { componentEnv, flag } from '../../common/server.ts';
import type { Labels } from './labels.ts';

type Sample = readonly [labels: Labels, value: number | string | undefined];

/** A metric of each object of a kind. Undefined values are left out. */
interface Metric<T extends KubeObject> {
  readonly name: string;
  readonly help: string;
  readonly of: (object: T) => readonly Sample[];
}

const value = <T extends KubeObject>(name: string, help: string, of: (object: T) => number | undefined): Metric<T> => ({
  name,
  help,
  of: (object) => [[{}, of(object)]],
});

const STATUSES = ['true', 'false', 'unknown'];
const conditions = (list: readonly (PodCondition | NodeCondition)[] = []): readonly Sample[] =>
  list.flatMap(({ type, status }) =>
    STATUSES.map((each): Sample => [{ condition: type, status: each }, Number(status.toLowerCase() === each)]),
  );
const created = <T extends KubeObject>(): Metric<T> =>
  value(
    'created',
    'Unix creation timestamp',
    ({ metadata }) => (parseTime(metadata.creationTimestamp ?? '') ?? 0) / SECOND,
  );

const UNITS: Readonly<Record<string, string>> = { cpu: 'core', pods: 'integer' };
const amounts = (list: Readonly<Record<string, string>> | undefined, labels: Labels = {}): readonly Sample[] =>
  Object.entries(list ?? {}).map(([resource, amount]) => [
    { ...labels, resource: resource.replace(/\W/g, '_'), unit: UNITS[resource] ?? 'byte' },
    resource === 'cpu' ? Number(parseQuantity(amount).nanos) / 1e9 : quantityValue(amount),
  ]);

const phases = (names: string, phase: string | undefined): readonly Sample[] =>
  names.split(' ').map((each) => [{ phase: each }, Number(phase === each)]);

/** All metrics of a kind. `label`: the label with the object's name. Default: the kind's part of the metrics' names. */
function family<T extends KubeObject>(
  resource: resources.Resource<T>,
  kind: string,
  metrics: readonly Metric<T>[],
  label = kind,
): (informers: Informers) => readonly MetricFamily[] {
  return (informers) => {
    const objects = informers.for(resource).list();
    return metrics.map(({ name, help, of }) => ({
      name: `kube_${kind}_${name}`,
      help: `[STABLE] ${help}`,
      type: 'gauge',
      samples: objects.flatMap((object) => {
        const { namespace, name: own } = object.metadata;
        const common = { ...(namespace === undefined ? {} : { namespace }), [label]: own };
        return of(object).flatMap(([labels, amount]): readonly MetricSample[] =>
          amount === undefined ? [] : [{ labels: { ...common, ...labels }, value: Number(amount) }],
        );
      }),
    }));
  };
}

const containers = (list: readonly { readonly name: string }[] = []): readonly Labels[] =>
  list.map(({ name }) => ({ container: name }));

const FAMILIES = [
  family(resources.Pods, 'pod', [
    created(),
    {
      name: 'info',
      help: 'Information about pod.',
      of: ({ spec, status, metadata: { uid = '', ownerReferences: [owner] = [] } }) => [
        [
          {
            uid,
            node: spec.nodeName ?? '',
            pod_ip: status?.podIP ?? '',
            host_ip: status?.hostIP ?? '',
            created_by_kind: owner?.kind ?? '',
            created_by_name: owner?.name ?? '',
          },
          1,
        ],
      ],
    },
    {
      name: 'status_phase',
      help: 'The pods current phase.',
      of: ({ status }) => phases('Pending Succeeded Failed Unknown Running', status?.phase),
    },
    {
      name: 'status_ready',
      help: 'Describes whether the pod is ready to serve requests.',
      of: ({ status }) =>
        STATUSES.map((each) => [
          { condition: each },
          Number(status?.conditions?.find(({ type }) => type === 'Ready')?.status.toLowerCase() === each),
        ]),
    },
    {
      name: 'container_status_restarts_total',
      help: 'The number of container restarts per container.',
      of: ({ status }) =>
        (status?.containerStatuses ?? []).map((each) => [{ container: each.name }, each.restartCount]),
    },
    {
      name: 'container_status_ready',
      help: 'Describes whether the containers readiness check succeeded.',
      of: ({ status }) =>
        (status?.containerStatuses ?? []).map((each) => [{ container: each.name }, Number(each.ready)]),
    },
    {
      name: 'container_status_waiting_reason',
      help: 'Describes the reason the container is currently in waiting state.',
      of: ({ status }) =>
        (status?.containerStatuses ?? []).flatMap(({ name, state }): readonly Sample[] =>
          state?.waiting === undefined ? [] : [[{ container: name, reason: state.waiting.reason ?? '' }, 1]],
        ),
    },
    {
      name: 'container_resource_requests',
      help: 'The number of requested request resource by a container.',
      of: ({ spec }) =>
        spec.containers.flatMap(({ name, resources }) => amounts(resources?.requests, { container: name })),
    },
    {
      name: 'container_resource_limits',
      help: 'The number of requested limit resource by a container.',
      of: ({ spec }) =>
        spec.containers.flatMap(({ name, resources }) => amounts(resources?.limits, { container: name })),
    },
    {
      name: 'container_info',
      help: 'Information about a container in a pod.',
      of: ({ spec }) =>
        containers(spec.containers).map((labels, i) => [{ ...labels, image: spec.containers[i]?.image ?? '' }, 1]),
    },
  ]),
  family(resources.Deployments, 'deployment', [
    created(),
    value(
      'metadata_generation',
      'Sequence number representing a specific generation of the desired state.',
      ({ metadata }) => Number(metadata.generation ?? 1),
    ),
    value('status_observed_generation', 'The generation observed by the deployment controller.', ({ status }) =>
      Number(status?.observedGeneration ?? 0),
    ),
    value(
      'spec_paused',
      'Whether the deployment is paused and will not be processed by the deployment controller.',
      ({ spec }) => Number(spec.paused === true),
    ),
    value('spec_replicas', 'Number of desired pods for a deployment.', ({ spec }) => spec.replicas),
    value('status_replicas', 'The number of replicas per deployment.', ({ status }) => status?.replicas ?? 0),
    value(
      'status_replicas_ready',
      'The number of ready replicas per deployment.',
      ({ status }) => status?.readyReplicas ?? 0,
    ),
    value(
      'status_replicas_available',
      'The number of available replicas per deployment.',
      ({ status }) => status?.availableReplicas ?? 0,
    ),
    value(
      'status_replicas_unavailable',
      'The number of unavailable replicas per deployment.',
      ({ status }) => status?.unavailableReplicas ?? 0,
    ),
    value(
      'status_replicas_updated',
      'The number of updated replicas per deployment.',
      ({ status }) => status?.updatedReplicas ?? 0,
    ),
  ]),
  family(resources.ReplicaSets, 'replicaset', [
    value('spec_replicas', 'Number of desired pods for a ReplicaSet.', ({ spec }) => spec?.replicas),
    value(
      'status_ready_replicas',
      'The number of ready replicas per ReplicaSet.',
      ({ status }) => status?.readyReplicas ?? 0,
    ),
  ]),
  family(resources.StatefulSets, 'statefulset', [
    value('replicas', 'Number of desired pods for a StatefulSet.', ({ spec }) => spec.replicas),
    value(
      'status_replicas_ready',
      'The number of ready replicas per StatefulSet.',
      ({ status }) => status?.readyReplicas ?? 0,
    ),
  ]),
  family(resources.DaemonSets, 'daemonset', [
    value(
      'status_desired_number_scheduled',
      'The number of nodes that should be running the daemon pod.',
      ({ status }) => status?.desiredNumberScheduled,
    ),
    value(
      'status_number_ready',
      'The number of nodes that should be running the daemon pod and have one or more of the daemon pod running and ready.',
      ({ status }) => status?.numberReady,
    ),
    value(
      'status_number_unavailable',
      'The number of nodes that should be running the daemon pod and have none of the daemon pod running and available',
      ({ status }) => status?.numberUnavailable ?? 0,
    ),
  ]),
  family(
    resources.Jobs,
    'job',
    [
      value('status_active', 'The number of actively running pods.', ({ status }) => status?.active ?? 0),
      value(
        'status_succeeded',
        'The number of pods which reached Phase Succeeded.',
        ({ status }) => status?.succeeded ?? 0,
      ),
      value(
        'status_failed',
        'The number of pods which reached Phase Failed and the reason for failure.',
        ({ status }) => status?.failed ?? 0,
      ),
    ],
    'job_name',
  ),
  family(resources.HorizontalPodAutoscalers, 'horizontalpodautoscaler', [
    value(
      'status_current_replicas',
      'Current number of replicas of pods managed by this autoscaler.',
      ({ status }) => status?.currentReplicas,
    ),
    value(
      'status_desired_replicas',
      'Desired number of replicas of pods managed by this autoscaler.',
      ({ status }) => status?.desiredReplicas,
    ),
  ]),
  family(resources.Nodes, 'node', [
    created(),
    {
      name: 'info',
      help: 'Information about a cluster node.',
      of: ({ status }) => [
        [{ kubelet_version: status?.nodeInfo?.kubeletVersion ?? '', os_image: status?.nodeInfo?.osImage ?? '' }, 1],
      ],
    },
    {
      name: 'status_condition',
      help: 'The condition of a cluster node.',
      of: ({ status }) => conditions(status?.conditions),
    },
    {
      name: 'status_capacity',
      help: 'The capacity for different resources of a node.',
      of: ({ status }) => amounts(status?.capacity),
    },
    {
      name: 'status_allocatable',
      help: 'The allocatable for different resources of a node that are available for scheduling.',
      of: ({ status }) => amounts(status?.allocatable),
    },
    value('spec_unschedulable', 'Whether a node can schedule new pods.', ({ spec }) =>
      Number(spec.unschedulable === true),
    ),
  ]),
  family(resources.Namespaces, 'namespace', [
    {
      name: 'status_phase',
      help: 'kubernetes namespace status phase.',
      of: ({ status }) => phases('Active Terminating', status?.phase),
    },
  ]),
  family(resources.Services, 'service', [
    { name: 'info', help: 'Information about service.', of: ({ spec }) => [[{ cluster_ip: spec.clusterIP ?? '' }, 1]] },
  ]),
  family(resources.PersistentVolumeClaims, 'persistentvolumeclaim', [
    {
      name: 'status_phase',
      help: 'The phase the persistent volume claim is currently in.',
      of: ({ status }) => phases('Lost Bound Pending', status?.phase),
    },
  ]),
  family(resources.PersistentVolumes, 'persistentvolume', [
    {
      name: 'status_phase',
      help: 'The phase indicates if a volume is available, bound to a claim, or released by a claim.',
      of: ({ status }) => phases('Pending Available Bound Released Failed', status?.phase),
    },
  ]),
];

const command: Command = async (task) => {
  const env = componentEnv(task);
  const informers = createInformers(env, inClusterClient(env, { userAgent: 'kube-state-metrics' }));
  for (const metricsOf of FAMILIES) metricsOf(informers);
  informers.start();
  const spec: ServiceSpec = {
    port: Number(flag(task, 'port', '8080')),
    routes: {
      '/': () => html('Kube Metrics Server', '<h1>Kube Metrics</h1>\n<a href="/metrics">metrics</a>'),
      '/healthz': 'OK',
      '/livez': 'OK',
      '/readyz': 'OK',
      '/metrics': () => metricsText(FAMILIES.flatMap((metricsOf) => metricsOf(informers))),
    },
  };
  const telemetry: ServiceSpec = {
    port: Number(flag(task, 'telemetry-port', '8081')),
    routes: { '/metrics': '', '/livez': 'OK', '/readyz': 'OK' },
  };
  task.env.spawn(async () => void (await webService(telemetry)(task)));
  return webService(spec)(task);
};

export const content: ImageContent = { commands: { '/kube-state-metrics': command, 'kube-state-metrics': command } };
