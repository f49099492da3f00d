// Objects as a real API server returns them, with CANARY in every field that must stay out of a run.
import type { JsonObject } from '../lib/json.ts';

export const CANARY = 'canary7f3a';

export const listOf = (...items: readonly object[]): string =>
  JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, null, 4);

export const ownedBy = (kind: string, name: string, apiVersion = 'apps/v1'): JsonObject => ({
  ownerReferences: [{ apiVersion, kind, name, uid: CANARY, controller: true }],
});

export function object(apiVersion: string, kind: string, name: string, parts: JsonObject = {}): JsonObject {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': CANARY };
  const metadata = { name, namespace: 'shop', annotations, resourceVersion: '7', managedFields: [{ manager: CANARY }] };
  return { apiVersion, kind, ...parts, metadata: { ...metadata, ...(parts['metadata'] as JsonObject) } };
}

export const node = (name: string, zone: string, spec: JsonObject = {}, ready = 'True'): JsonObject =>
  object('v1', 'Node', name, {
    metadata: { labels: { 'kubernetes.io/hostname': name, 'failure-domain.beta.kubernetes.io/zone': zone } },
    spec: { providerID: CANARY, ...spec },
    status: {
      allocatable: { cpu: '4', memory: '16Gi', pods: '110' },
      addresses: [{ type: 'ExternalDNS', address: CANARY }],
      conditions: [{ type: 'Ready', status: ready, message: CANARY }],
      nodeInfo: { kubeletVersion: `v1.24.3-${CANARY}`, machineID: CANARY },
    },
  });

export const container = (name: string, cpu = '100m'): JsonObject => ({
  name,
  image: `registry.example/${name}:1`,
  command: [CANARY],
  args: [CANARY],
  env: [{ name: CANARY, value: CANARY }],
  envFrom: [{ secretRef: { name: CANARY } }],
  resources: { requests: { cpu } },
  readinessProbe: { initialDelaySeconds: 5, httpGet: { port: 80, httpHeaders: [{ name: 'token', value: CANARY }] } },
  livenessProbe: { exec: { command: [CANARY] } },
  lifecycle: { preStop: { exec: { command: [CANARY] } } },
});

export const podSpec = (spec: JsonObject = {}): JsonObject => ({
  containers: [container('app')],
  serviceAccountName: CANARY,
  imagePullSecrets: [{ name: CANARY }],
  volumes: [
    { name: 'token', secret: { secretName: CANARY } },
    { name: 'vault', csi: { driver: 'vault', volumeAttributes: { role: CANARY } } },
  ],
  ...spec,
});

export const pod = (name: string, metadata: JsonObject, spec: JsonObject, status: JsonObject = {}): JsonObject =>
  object('v1', 'Pod', name, {
    metadata,
    spec: podSpec(spec),
    status: {
      phase: 'Running',
      message: CANARY,
      conditions: [{ type: 'Ready', status: 'True', message: CANARY }],
      containerStatuses: [{ name: 'app', lastState: { terminated: { message: CANARY } } }],
      ...status,
    },
  });

export function workload(kind: string, name: string, labels: JsonObject, spec: JsonObject, metadata = {}): JsonObject {
  const template = { metadata: { labels, annotations: { checksum: CANARY } }, spec: podSpec() };
  return object('apps/v1', kind, name, {
    metadata: { labels, ...metadata },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  });
}

const web = (hash: string): JsonObject => ({ app: 'web', 'pod-template-hash': hash });
const webSet = (hash: string, revision: number, replicas: number): JsonObject =>
  workload(
    'ReplicaSet',
    `web-${hash}`,
    web(hash),
    { replicas, minReadySeconds: 60 },
    {
      ...ownedBy('Deployment', 'web', 'extensions/v1beta1'),
      annotations: { 'deployment.kubernetes.io/revision': String(revision), cause: CANARY },
    },
  );
const webPod = (hash: string, id: string, nodeName: string, status?: JsonObject): JsonObject =>
  pod(
    `web-${hash}-${id}`,
    { labels: web(hash), ...ownedBy('ReplicaSet', `web-${hash}`) },
    {
      nodeName,
      containers: [container('app'), container('injected', '250m')],
      priorityClassName: 'high',
      priority: 900,
    },
    status,
  );
const NOT_READY = { conditions: [{ type: 'Ready', status: 'False' }] };
const agentPod = (nodeName: string, hash: string): JsonObject =>
  pod(
    `agent-${nodeName}`,
    { labels: { app: 'agent', 'controller-revision-hash': hash }, ...ownedBy('DaemonSet', 'agent') },
    { nodeName },
  );

/** A cluster with everything that tempts a controller to move a Pod once the fields are stripped. */
export const AWKWARD_CLUSTER: readonly JsonObject[] = [
  node('a', 'east-1'),
  node('b', 'east-2'),
  object('v1', 'Namespace', 'shop', {
    metadata: { labels: { team: 'shop', 'pod-security.kubernetes.io/enforce': 'restricted' } },
  }),
  object('v1', 'Secret', CANARY, { data: { password: CANARY } }),
  object('v1', 'ConfigMap', CANARY, { data: { password: CANARY } }),
  // A rollout that is stuck, between templates that differ only in their environment.
  workload('Deployment', 'web', { app: 'web' }, { replicas: 2, minReadySeconds: 60 }),
  webSet('a1', 1, 0),
  webSet('b2', 2, 2),
  webSet('c3', 3, 1),
  webPod('b2', 'x', 'a'),
  webPod('b2', 'y', 'b'),
  webPod('c3', 'z', 'a', NOT_READY),
  workload('DaemonSet', 'agent', { app: 'agent' }, {}),
  agentPod('a', 'old'),
  agentPod('b', 'new'),
  workload(
    'StatefulSet',
    'db',
    { app: 'db' },
    {
      volumeClaimTemplates: [
        {
          metadata: { name: 'data', annotations: { key: CANARY } },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    },
  ),
  pod(
    'db-0',
    { labels: { app: 'db', 'controller-revision-hash': 'db-5f6d' }, ...ownedBy('StatefulSet', 'db') },
    { nodeName: 'b', volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }] },
  ),
  object('v1', 'PersistentVolumeClaim', 'data-db-0', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, volumeName: 'disk' },
  }),
  object('v1', 'PersistentVolume', 'disk', {
    metadata: { labels: { 'failure-domain.beta.kubernetes.io/zone': 'east-2' } },
    spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, awsElasticBlockStore: { volumeID: CANARY } },
  }),
  object('v1', 'PersistentVolume', 'share', {
    spec: {
      accessModes: ['ReadWriteMany'],
      capacity: { storage: '1Gi' },
      csi: { driver: 'efs.csi.aws.com', volumeHandle: CANARY, volumeAttributes: { key: CANARY } },
    },
  }),
  object('storage.k8s.io/v1', 'StorageClass', 'fast', { provisioner: 'ebs.csi.aws.com', parameters: { key: CANARY } }),
  pod('kafka-0', { labels: { app: 'kafka' }, ...ownedBy('PodSet', 'kafka', 'kafka.example/v1') }, { nodeName: 'a' }),
  object('policy/v1beta1', 'PodDisruptionBudget', 'kafka', {
    spec: { selector: { matchLabels: { app: 'kafka' } }, maxUnavailable: 1 },
    status: { expectedPods: 1, currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1 },
  }),
  workload('ReplicaSet', 'argo-1', { app: 'argo' }, {}, ownedBy('Rollout', 'argo', 'argoproj.io/v1alpha1')),
  pod('argo-1-x', { labels: { app: 'argo' }, ...ownedBy('ReplicaSet', 'argo-1') }, { nodeName: 'b' }),
  pod('lost-9-x', { labels: { app: 'lost' }, ...ownedBy('ReplicaSet', 'lost-9') }, { nodeName: 'b' }),
  pod(
    'etcd-a',
    { annotations: { 'kubernetes.io/config.mirror': CANARY }, ...ownedBy('Node', 'a', 'v1') },
    { nodeName: 'a' },
  ),
  object('batch/v1', 'CronJob', 'report', { spec: { schedule: '* * * * *' } }),
  pod('report-1-x', ownedBy('Job', 'report-1', 'batch/v1'), { nodeName: 'a', restartPolicy: 'Never' }),
  pod('finished', {}, { nodeName: 'a' }, { phase: 'Succeeded' }),
  pod('leaving', { deletionTimestamp: '2024-01-01T00:00:00Z' }, { nodeName: 'a' }),
];
