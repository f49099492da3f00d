// Turns the example's description into the List that kubectl would print for such a cluster.
import { ZONE_LABEL } from '../../api/kubelet-labels.ts';
import { randomSuffix } from '../../api/names.ts';
import { fnv1a32 } from '../../lib/fnv.ts';
import type { JsonObject } from '../../sim/env.ts';
import { DAEMON_SETS, GPU, POOLS, REGION, WORKLOADS, ZONES, type Pool, type Workload } from './description.ts';

const POOL_LABEL = 'node-pool';
const READY = [{ type: 'Ready', status: 'True' }];
const NODE_LOSS_TOLERATIONS = ['not-ready', 'unreachable'].map((condition) => ({
  key: `node.kubernetes.io/${condition}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 300,
}));

interface ExampleNode {
  readonly name: string;
  readonly zone: string;
  readonly pool: Pool;
  /** Millicores of the Pods that are placed so far. */
  requested: number;
}

export function productionList(): JsonObject {
  const nodes = ZONES.flatMap(nodesIn);
  const largestFirst = WORKLOADS.toSorted((a, b) => b.cpu - a.cpu);
  const namespaces = new Set(WORKLOADS.map(({ id }) => metadataOf(id).namespace));
  const items = [
    ...nodes.map(nodeObject),
    ...[...namespaces].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
    ...largestFirst.flatMap((workload) => workloadObjects(workload, place(workload, nodes))),
    ...Object.entries(DAEMON_SETS).flatMap(([id, cpu]) => daemonSetObjects(id, cpu, nodes)),
  ];
  return { apiVersion: 'v1', kind: 'List', items };
}

function nodesIn(zone: string, zoneIndex: number): ExampleNode[] {
  const pools = POOLS.flatMap((pool) => Array.from({ length: pool.nodes }, () => pool));
  return pools.map((pool, i) => ({ name: `ip-10-0-${zoneIndex + 1}-${17 + 31 * i}`, zone, pool, requested: 0 }));
}

function nodeObject({ name, zone, pool: { name: pool, allocatable } }: ExampleNode): JsonObject {
  const labels = {
    'kubernetes.io/hostname': name,
    'kubernetes.io/os': 'linux',
    'topology.kubernetes.io/region': REGION,
    [ZONE_LABEL]: zone,
    [POOL_LABEL]: pool,
  };
  const spec = { taints: pool === 'gpu' ? [{ key: GPU, effect: 'NoSchedule' }] : [] };
  const status = { allocatable, capacity: allocatable, conditions: READY };
  return { apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, spec, status };
}

/** The replicas take turns in the zones, and each gets the zone's emptiest node that has no other replica yet. */
function place({ replicas, cpu, gpu, zone }: Workload, nodes: readonly ExampleNode[]): ExampleNode[] {
  const chosen: ExampleNode[] = [];
  const isSmall = replicas <= ZONES.length;
  for (let i = 0; i < replicas; i++) {
    const node = nodes
      .filter(
        (each) => each.zone === (zone ?? ZONES[i % ZONES.length]) && (each.pool.name === 'gpu') === (gpu ?? false),
      )
      .filter((each) => !isSmall || !chosen.includes(each))
      .reduce((best, each) => (each.requested < best.requested ? each : best));
    node.requested += cpu;
    chosen.push(node);
  }
  return chosen;
}

function workloadObjects(workload: Workload, nodes: readonly ExampleNode[]): JsonObject[] {
  const { id, replicas, cpu, gpu, zone, budget } = workload;
  const metadata = metadataOf(id);
  const selector = { matchLabels: metadata.labels };
  const spread = { maxSkew: 1, topologyKey: ZONE_LABEL, whenUnsatisfiable: 'ScheduleAnyway', labelSelector: selector };
  const podSpec = {
    containers: containersOf(id, cpu, gpu && { [GPU]: '1' }),
    nodeSelector: { [POOL_LABEL]: gpu ? 'gpu' : 'general' },
    ...(zone === undefined && { topologySpreadConstraints: [spread] }),
    tolerations: [...NODE_LOSS_TOLERATIONS, ...(gpu ? [{ key: GPU, operator: 'Exists' }] : [])],
  };
  const spec = { replicas, selector, template: { metadata: { labels: metadata.labels }, spec: podSpec } };
  const objects = workload.volume
    ? statefulSetObjects(metadata, spec, nodes)
    : deploymentObjects(metadata, spec, nodes);
  if (budget === undefined) return objects;
  return [
    ...objects,
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, ...budget } },
  ];
}

type Metadata = ReturnType<typeof metadataOf>;
type Spec = JsonObject & { readonly template: { readonly spec: JsonObject } };

function deploymentObjects(metadata: Metadata, spec: Spec, nodes: readonly ExampleNode[]): JsonObject[] {
  const hash = suffix(metadata.name, 9);
  const labels = { ...metadata.labels, 'pod-template-hash': hash };
  const set = { ...ownedBy('Deployment', metadata, `${metadata.name}-${hash}`), labels };
  const setSpec = { ...spec, selector: { matchLabels: labels }, template: { ...spec.template, metadata: { labels } } };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: set, spec: setSpec },
    ...nodes.map((node, i) => pod(ownedBy('ReplicaSet', set, podName(set, i)), spec.template.spec, node)),
  ];
}

function statefulSetObjects(metadata: Metadata, spec: Spec, nodes: readonly ExampleNode[]): JsonObject[] {
  const { name, namespace } = metadata;
  const size = { storage: '100Gi' };
  const disk = { accessModes: ['ReadWriteOnce'], storageClassName: 'gp3' };
  const claim = { ...disk, resources: { requests: size } };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: claim }];
  const replicas = nodes.flatMap((node, i) => {
    const claimName = `data-${name}-${i}`;
    const volumeName = `pvc-${suffix(claimName, 8)}`;
    const inZone = { matchExpressions: [{ key: ZONE_LABEL, operator: 'In', values: [node.zone] }] };
    const volume = {
      ...disk,
      capacity: size,
      claimRef: { namespace, name: claimName },
      csi: { driver: 'ebs.csi.aws.com', volumeHandle: volumeName },
      nodeAffinity: { required: { nodeSelectorTerms: [inZone] } },
    };
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName } }];
    return [
      bound('PersistentVolume', { name: volumeName }, volume),
      bound('PersistentVolumeClaim', { name: claimName, namespace }, { ...claim, volumeName }),
      pod(ownedBy('StatefulSet', metadata, `${name}-${i}`), { ...spec.template.spec, volumes }, node),
    ];
  });
  const setSpec = { ...spec, serviceName: name, volumeClaimTemplates };
  return [{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec: setSpec }, ...replicas];
}

function daemonSetObjects(id: string, cpu: number, nodes: readonly ExampleNode[]): JsonObject[] {
  const metadata = metadataOf(id);
  const { labels } = metadata;
  const podSpec = { containers: containersOf(id, cpu), tolerations: [{ operator: 'Exists' }] };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } };
  return [
    { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata, spec },
    ...nodes.map((node, i) => pod(ownedBy('DaemonSet', metadata, podName(metadata, i)), podSpec, node)),
  ];
}

function metadataOf(id: string): { namespace: string; name: string; uid: string; labels: Record<string, string> } {
  const [namespace = '', name = ''] = id.split('/');
  const digits = [0, 1, 2, 3].map((i) => fnv1a32(`${i} ${id}`).toString(16).padStart(8, '0')).join('');
  const uid = digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return { namespace, name, uid, labels: { app: name } };
}

function ownedBy(kind: string, owner: Metadata, name: string): Metadata & JsonObject {
  const reference = { apiVersion: 'apps/v1', kind, name: owner.name, uid: owner.uid, controller: true };
  return { ...metadataOf(`${owner.namespace}/${name}`), labels: owner.labels, ownerReferences: [reference] };
}

function containersOf(id: string, cpu: number, devices: JsonObject = {}): JsonObject[] {
  const resources = { requests: { cpu: `${cpu}m`, memory: `${2 * cpu}Mi`, ...devices }, limits: devices };
  return [{ name: metadataOf(id).name, image: `registry.example.com/${id}:1.0`, resources }];
}

function pod(metadata: JsonObject, spec: JsonObject, node: ExampleNode): JsonObject {
  const status = { phase: 'Running', conditions: READY };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { ...spec, nodeName: node.name }, status };
}

function bound(kind: string, metadata: JsonObject, spec: JsonObject): JsonObject {
  return { apiVersion: 'v1', kind, metadata, spec, status: { phase: 'Bound' } };
}

const podName = ({ name }: Metadata, index: number): string => `${name}-${suffix(`${index} ${name}`, 5)}`;

function suffix(subject: string, length: number): string {
  let position = 0;
  return randomSuffix(length, (bound) => fnv1a32(`${position++} ${subject}`) % bound);
}
