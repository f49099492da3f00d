import { heldSpec, nonZeroRequests, podRequests as requestsOf } from '../../api/pods.ts';
import { amountMilliValue, amountValue, parseQuantity } from '../../api/quantity.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import { deepEqual } from '../../lib/json.ts';

/** Amounts of resources: CPU in thousandths of a core, others in their own unit (bytes, counts). */
export type Resources = Readonly<Record<string, number>>;

/** A node with its bound and assumed pods. */
export interface NodeInfo {
  readonly name: string;
  readonly node: Node;
  readonly pods: readonly Pod[];
  /** Pods with rules about other pods. */
  readonly podsWithAffinity: readonly Pod[];
  readonly allocatable: Resources;
  readonly requested: Resources;
  /** As `requested`, but containers without requests count 100m CPU and 200Mi memory. Scores use these amounts. */
  readonly nonZeroRequested: Resources;
  /** Used host IPs by `protocol/port`. */
  readonly usedPorts: ReadonlyMap<string, ReadonlySet<string>>;
  /** Bytes by image name. */
  readonly images: ReadonlyMap<string, number>;
}

function resourceAmount(name: string, quantity: string): number {
  const amount = parseQuantity(quantity);
  return name === 'cpu' ? amountMilliValue(amount) : amountValue(amount);
}

export function resourcesOf(quantities: Readonly<Record<string, string>> | undefined): Resources {
  return Object.fromEntries(
    Object.entries(quantities ?? {}).map(([name, quantity]) => [name, resourceAmount(name, quantity)]),
  );
}

const requestCache = new WeakMap<Pod['spec'], { plain: Resources; nonZero: Resources }>();

/** The pod's requests. `nonZero`: containers without requests count, too. */
export function podRequests(pod: Pod, nonZero = false): Resources {
  const spec = heldSpec(pod);
  let both = requestCache.get(spec);
  if (both === undefined) {
    const plain = requestsOf(spec);
    both = { plain, nonZero: { ...plain, ...nonZeroRequests(spec) } };
    requestCache.set(spec, both);
  }
  return nonZero ? both.nonZero : both.plain;
}

export interface HostPort {
  readonly protocol: string;
  readonly ip: string;
  readonly port: number;
}

const portCache = new WeakMap<Pod['spec'], readonly HostPort[]>();

export function hostPorts(pod: Pod): readonly HostPort[] {
  const cached = portCache.get(pod.spec);
  if (cached !== undefined) return cached;
  const containers = [
    ...pod.spec.containers,
    ...(pod.spec.initContainers ?? []).filter((container) => container.restartPolicy === 'Always'),
  ];
  const ports = containers.flatMap((container) =>
    (container.ports ?? []).flatMap((port) =>
      port.hostPort === undefined || port.hostPort === 0
        ? []
        : [{ protocol: port.protocol ?? 'TCP', ip: port.hostIP ?? '0.0.0.0', port: port.hostPort }],
    ),
  );
  portCache.set(pod.spec, ports);
  return ports;
}

const NO_PODS = { pods: [], podsWithAffinity: [], requested: {}, nonZeroRequested: {}, usedPorts: new Map() };

/** Calculates the node's totals. */
export const nodeInfo = (node: Node, pods: readonly Pod[]): NodeInfo =>
  withPods({ name: node.metadata.name, node, ...staticPart(node), ...NO_PODS }, pods);

const staticCache = new WeakMap<Node, { allocatable: Resources; images: ReadonlyMap<string, number> }>();

function staticPart(node: Node): { allocatable: Resources; images: ReadonlyMap<string, number> } {
  const cached = staticCache.get(node);
  if (cached !== undefined) return cached;
  const images = new Map<string, number>();
  for (const image of node.status?.images ?? [])
    for (const name of image.names ?? []) images.set(name, Number(image.sizeBytes ?? 0));
  const part = { allocatable: resourcesOf(node.status?.allocatable), images };
  staticCache.set(node, part);
  return part;
}

const hasAffinity = ({ spec: { affinity } }: Pod): boolean =>
  affinity?.podAffinity !== undefined || affinity?.podAntiAffinity !== undefined;

/** Adds pods to the node's totals. */
export function withPods(info: NodeInfo, added: readonly Pod[]): NodeInfo {
  const usedPorts = new Map(info.usedPorts);
  const requested = { ...info.requested };
  const nonZeroRequested = { ...info.nonZeroRequested };
  for (const pod of added) {
    for (const [name, amount] of Object.entries(podRequests(pod))) requested[name] = (requested[name] ?? 0) + amount;
    for (const [name, amount] of Object.entries(podRequests(pod, true)))
      nonZeroRequested[name] = (nonZeroRequested[name] ?? 0) + amount;
    for (const { protocol, ip, port } of hostPorts(pod)) {
      const key = `${protocol}/${port}`;
      usedPorts.set(key, new Set(usedPorts.get(key)).add(ip));
    }
  }
  const podsWithAffinity = [...info.podsWithAffinity, ...added.filter(hasAffinity)];
  return { ...info, pods: [...info.pods, ...added], podsWithAffinity, requested, nonZeroRequested, usedPorts };
}

/** Replaces a pod by its next version. Undefined: the totals may have changed. */
export function withUpdatedPod(info: NodeInfo, old: Pod, pod: Pod): NodeInfo | undefined {
  const usage = (version: Pod): unknown => [podRequests(version), podRequests(version, true), hostPorts(version)];
  if (hasAffinity(old) !== hasAffinity(pod) || !deepEqual(usage(old), usage(pod))) return undefined;
  const replaced = (pods: readonly Pod[]): Pod[] => pods.map((other) => (other === old ? pod : other));
  return { ...info, pods: replaced(info.pods), podsWithAffinity: replaced(info.podsWithAffinity) };
}
