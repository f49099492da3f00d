// A small cluster as kubectl lists it, with one of everything that a restore must keep in place.
import type { JsonObject } from '../../sim/env.ts';

const ZONE = 'topology.kubernetes.io/zone';
const TOLERATIONS = ['not-ready', 'unreachable'].map((condition) => ({
  key: `node.kubernetes.io/${condition}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 300,
}));

const NODES = [
  node('cp-1', 'Rack_1', { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] }),
  node('a1.example.com', 'east'),
  node('a2.example.com', 'east'),
  node('laptop', 'west'),
  node('etcd-cordoned', 'north', { unschedulable: true }),
  node('not-ready', undefined, {}, 'False'),
];

export function mixedList(): JsonObject {
  const disk = { accessModes: ['ReadWriteOnce'], storageClassName: 'gp3' };
  const claim = { ...disk, resources: { requests: { storage: '1Gi' } } };
  const inEast = { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: ['east'] }] }] };
  const csi = { driver: 'ebs.csi.aws.com', volumeHandle: 'vol-0a1b' };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }];
  const everywhere = { tolerations: [{ operator: 'Exists' }] };
  const items = [
    ...NODES,
    workload('Deployment', 'web', { replicas: 2 }),
    ...['a1.example.com', 'laptop'].map((nodeName, i) => pod(`web-5d8f-${i}`, 'ReplicaSet/web-5d8f', { nodeName })),
    object('policy/v1', 'PodDisruptionBudget', 'web', { selector: { matchLabels: { app: 'web' } }, minAvailable: 1 }),
    workload('StatefulSet', 'db', { replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] }),
    pod('db-0', 'StatefulSet/db', { nodeName: 'a1.example.com', volumes }),
    object('v1', 'PersistentVolumeClaim', 'data-db-0', { ...claim, volumeName: 'pv-1' }),
    object('v1', 'PersistentVolume', 'pv-1', {
      ...disk,
      capacity: { storage: '1Gi' },
      csi,
      nodeAffinity: { required: inEast },
    }),
    {
      ...object('storage.k8s.io/v1', 'StorageClass', 'gp3', {}),
      provisioner: 'driver.longhorn.io',
      volumeBindingMode: 'WaitForFirstConsumer',
    },
    workload('DaemonSet', 'agent', {}),
    ...NODES.map(({ metadata }, i) => pod(`agent-${i}`, 'DaemonSet/agent', { ...everywhere, nodeName: metadata.name })),
    pod('bare', '', { nodeName: 'etcd-cordoned' }),
    { ...pod('pending', '', { nodeSelector: { gpu: 'yes' } }), status: { phase: 'Pending' } },
  ];
  return { apiVersion: 'v1', kind: 'List', items };
}

function node(name: string, zone: string | undefined, spec: JsonObject = {}, ready = 'True') {
  const labels = { 'kubernetes.io/hostname': name, ...(zone !== undefined && { [ZONE]: zone }) };
  const allocatable = { cpu: '4', memory: '8Gi', pods: '110' };
  const status = { allocatable, conditions: [{ type: 'Ready', status: ready }] };
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, spec, status };
}

function object(
  apiVersion: string,
  kind: string,
  name: string,
  spec: JsonObject,
  metadata: JsonObject = {},
): JsonObject {
  return { apiVersion, kind, metadata: { name, namespace: 'shop', ...metadata }, spec };
}

function workload(kind: string, app: string, spec: JsonObject): JsonObject {
  const template = { metadata: { labels: { app } }, spec: { containers: [{ name: app, image: app }] } };
  return object('apps/v1', kind, app, { selector: { matchLabels: { app } }, template, ...spec });
}

/** `owner`: `KIND/NAME`, or empty. */
function pod(name: string, owner: string, spec: JsonObject): JsonObject {
  const [app = ''] = name.split('-');
  const [kind = '', ownerName] = owner.split('/');
  const ownerReferences = ownerName ? [{ apiVersion: 'apps/v1', kind, name: ownerName, controller: true }] : [];
  const podSpec = { containers: [{ name: app, image: app }], tolerations: TOLERATIONS, ...spec };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  return { ...object('v1', 'Pod', name, podSpec, { labels: { app }, ownerReferences }), status };
}
