import { hasFeature } from '../../api/features.ts';
import { declaredFeatures } from '../../api/node-features.ts';
import { KERNEL_RELEASE } from '../../sim/hardware.ts';
import type { ContainerImage, Node, NodeCondition, NodeStatus } from '../../api/types.gen.ts';
import { Ports } from '../../api/ports.ts';
import { conditionOf } from '../../api/conditions.ts';
import { isExtendedResource } from '../../api/resource-names.ts';
import { quantityMilliValue } from '../../api/quantity.ts';
import type { Image } from '../../api/protocols/cri.ts';
import { sortBy } from '../../lib/order.ts';
import { formatTime } from '../../lib/time.ts';
import { uuidText } from '../../lib/uuid.ts';
import type { Micros } from '../../sim/env.ts';
import { allocatableMemory, allocatableStorage } from './allocatable.ts';
import type { KubeletConfig } from './config.ts';
import type { Pressure } from './eviction/thresholds.ts';

/** Number of images in the node's status: nodeStatusMaxImages. */
const MAX_IMAGES = 50;

export interface NodeFacts {
  readonly config: KubeletConfig;
  readonly bootId: string;
  readonly machineId: string;
  readonly images: readonly ContainerImage[];
  /** All reasons why the node is not ready. */
  readonly problems: readonly string[];
  /** Types of conditions that are true. */
  readonly pressures: readonly Pressure[];
  readonly volumesInUse: readonly string[] | undefined;
  readonly now: Micros;
}

/** The node object that the kubelet registers. Models pkg/kubelet/kubelet_node_status.go. */
export function initialNode(facts: NodeFacts): Node {
  const { cloudProvider, nodeIp, nodeName, nodeLabels, taints } = facts.config;
  const provided: Readonly<Record<string, string>> =
    cloudProvider === 'external' ? { 'alpha.kubernetes.io/provided-node-ip': nodeIp } : {};
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: nodeName,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': nodeName,
        'kubernetes.io/os': 'linux',
        ...nodeLabels,
      },
      annotations: { ...provided, 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: taints.length === 0 ? {} : { taints },
    status: nodeStatus(facts, undefined),
  };
}

export function nodeStatus(facts: NodeFacts, old: NodeStatus | undefined): NodeStatus {
  const { config, images, bootId, machineId } = facts;
  const { capacity, reserved } = config;
  const cpu = Math.max(0, quantityMilliValue(capacity.cpu) - reserved.cpu);
  const huge = { 'hugepages-1Gi': '0', 'hugepages-2Mi': '0' };
  // Users advertise extended resources in the node's capacity. The kubelet keeps them and offers them to pods.
  const extended = Object.fromEntries(Object.entries(old?.capacity ?? {}).filter(([name]) => isExtendedResource(name)));
  return {
    addresses: [
      { type: 'InternalIP', address: config.nodeIp },
      { type: 'Hostname', address: config.nodeName },
    ],
    capacity: {
      cpu: capacity.cpu,
      'ephemeral-storage': capacity.ephemeralStorage,
      ...huge,
      memory: capacity.memory,
      pods: capacity.pods,
      ...extended,
    },
    allocatable: {
      cpu: cpu % 1_000 === 0 ? String(cpu / 1_000) : `${cpu}m`,
      'ephemeral-storage': String(allocatableStorage(config)),
      ...huge,
      memory: `${Math.floor(allocatableMemory(config) / 1024)}Ki`,
      pods: capacity.pods,
      ...extended,
    },
    conditions: conditionsOf(facts, old),
    daemonEndpoints: { kubeletEndpoint: { Port: Ports.kubelet } },
    nodeInfo: {
      architecture: 'amd64',
      bootID: bootId,
      containerRuntimeVersion: 'containerd://2.1.5',
      kernelVersion: KERNEL_RELEASE,
      kubeProxyVersion: '',
      kubeletVersion: config.release.gitVersion,
      machineID: machineId,
      operatingSystem: 'linux',
      osImage: 'Debian GNU/Linux 13 (trixie)',
      systemUUID: uuidText(machineId),
    },
    images,
    runtimeHandlers: [
      { features: { recursiveReadOnlyMounts: true, userNamespaces: true } },
      { name: 'runc', features: { recursiveReadOnlyMounts: true, userNamespaces: true } },
    ],
    features: { supplementalGroupsPolicy: true },
    ...(hasFeature(config.release, 'NodeDeclaredFeatures')
      ? { declaredFeatures: declaredFeatures(config.release) }
      : {}),
    ...(facts.volumesInUse === undefined ? {} : { volumesInUse: facts.volumesInUse }),
  };
}

/** Largest images first. The names of an image are sorted by length, longest first. */
export function imagesOf(images: readonly Image[]): readonly ContainerImage[] {
  return sortBy(
    images,
    ({ size }) => -size,
    ({ id }) => id,
  )
    .slice(0, MAX_IMAGES)
    .map(({ repoDigests, repoTags, size }) => ({ names: [...repoDigests, ...repoTags].slice(0, 5), sizeBytes: size }));
}

function conditionsOf({ problems, pressures, now }: NodeFacts, old: NodeStatus | undefined): readonly NodeCondition[] {
  const kubelet: NodeCondition[] = [];
  const add = (type: string, status: 'True' | 'False', reason: string, message: string): void => {
    const before = conditionOf(old?.conditions, type);
    const lastTransitionTime = before?.status === status ? before.lastTransitionTime : undefined;
    kubelet.push({
      type,
      status,
      lastHeartbeatTime: formatTime(now),
      lastTransitionTime: lastTransitionTime ?? formatTime(now),
      reason,
      message,
    });
  };
  if (pressures.includes('MemoryPressure'))
    add('MemoryPressure', 'True', 'KubeletHasInsufficientMemory', 'kubelet has insufficient memory available');
  else add('MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available');
  if (pressures.includes('DiskPressure'))
    add('DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure');
  else add('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure');
  if (pressures.includes('PIDPressure'))
    add('PIDPressure', 'True', 'KubeletHasInsufficientPID', 'kubelet has insufficient PID available');
  else add('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available');
  if (problems.length === 0) add('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status');
  else
    add('Ready', 'False', 'KubeletNotReady', problems.length === 1 ? (problems[0] ?? '') : `[${problems.join(', ')}]`);
  const others = (old?.conditions ?? []).filter(({ type }) => !kubelet.some((condition) => condition.type === type));
  return [...others, ...kubelet];
}
