// Adds what the reader leaves out, so that the components find a settled cluster and have nothing to correct.
import { isPodReady, isSidecar } from '../../api/pods.ts';
import { Cloud } from '../../api/protocols/cloud.ts';
import { kindOf } from '../../api/scheme.ts';
import type {
  Container,
  ContainerStatus,
  CSINode,
  KubeObject,
  Lease,
  Node,
  NodeSystemInfo,
  Pod,
} from '../../api/types.gen.ts';
import { LIGHT_INFO } from '../../contracts/light-node.ts';
import { PROTECTION_FINALIZERS } from '../../control-plane/kube-apiserver/admission/storage-object-in-use-protection.ts';
import { fnv1a32 } from '../../lib/fnv.ts';
import { groupBy } from '../../lib/group-by.ts';
import { DAY, formatMicroTime, formatTime } from '../../lib/time.ts';
import { uuidText } from '../../lib/uuid.ts';
import type { Micros } from '../../sim/env.ts';
import { podCidrOf, workerMachines, type Topology } from '../topology.ts';
import { withAttachments } from './attachments.ts';
import { isKind, ofKind } from './of-kind.ts';

/** Longer than any `minReadySeconds`, so Ready Pods are available from the start. */
const AGE = DAY;
const LEASE_SECONDS = 40;
/** A Node's /24 network, without its own address, its gateway's and the broadcast address. */
const POD_ADDRESSES = 253;

/** `podNetwork`: the first three bytes of the Pods' addresses. */
interface Place {
  readonly ip: string;
  readonly podNetwork: string;
}

export function completeObjects(given: readonly KubeObject[], topology: Topology, epoch: Micros): KubeObject[] {
  const since = formatTime(epoch - AGE);
  const places = placesOf(topology);
  const podsByNode = groupBy(ofKind(given, 'Pod'), ({ spec }) => spec.nodeName ?? '');
  const placed = given.map((object) => {
    if (isKind(object, 'Node')) return completeNode(object, places.get(object.metadata.name), since);
    if (!isKind(object, 'Pod')) return object;
    const { nodeName = '' } = object.spec;
    return completePod(object, places.get(nodeName), podsByNode.get(nodeName)?.indexOf(object) ?? 0, since);
  });
  const all = [
    ...ofKind(given, 'Node').flatMap((node) => kubeletObjects(node, epoch)),
    ...ofKind(given, 'Namespace').map(serviceAccountOf),
    ...withAttachments(placed),
  ];
  return all.map((object) => {
    const finalizer = PROTECTION_FINALIZERS.get(kindOf(object));
    const added = { uid: uidOf(object), creationTimestamp: since, ...(finalizer && { finalizers: [finalizer] }) };
    return { ...object, metadata: { ...object.metadata, ...added } };
  });
}

function placesOf(topology: Topology): ReadonlyMap<string, Place> {
  const [first = 0, second = 0] = podCidrOf(topology).split('.').map(Number);
  return new Map(
    workerMachines(topology).map(({ name, ip }, i) => [
      name,
      { ip, podNetwork: `${first}.${second + Math.floor(i / 256)}.${i % 256}` },
    ]),
  );
}

function completeNode(node: Node, place: Place | undefined, since: string): Node {
  if (place === undefined) return node;
  const podCIDR = `${place.podNetwork}.0/24`;
  const addresses = [
    { type: 'InternalIP', address: place.ip },
    { type: 'Hostname', address: node.metadata.name },
  ];
  const conditions = node.status?.conditions?.map((condition) => ({
    ...condition,
    lastHeartbeatTime: since,
    lastTransitionTime: since,
  }));
  const spec = { ...node.spec, podCIDR, podCIDRs: [podCIDR] };
  // The Node must say that it is light before its kubelet's first report.
  const nodeInfo = LIGHT_INFO as NodeSystemInfo;
  return { ...node, spec, status: { ...node.status, addresses, nodeInfo, ...(conditions && { conditions }) } };
}

/** `index`: the Pod's position among those of its Node. */
function completePod(pod: Pod, place: Place | undefined, index: number, since: string): Pod {
  const conditions = pod.status?.conditions?.map((condition) => ({ ...condition, lastTransitionTime: since }));
  const status = { ...pod.status, ...(conditions && { conditions }) };
  if (place === undefined || status.phase !== 'Running') return { ...pod, status };
  const podIP = pod.spec.hostNetwork ? place.ip : `${place.podNetwork}.${index + 2}`;
  const running = (container: Container): ContainerStatus => containerStatus(container, isPodReady(pod), since);
  const completed = { terminated: { exitCode: 0, reason: 'Completed', startedAt: since, finishedAt: since } };
  const initContainerStatuses = pod.spec.initContainers?.map((container) =>
    isSidecar(container)
      ? running(container)
      : { ...running(container), state: completed, ready: true, started: false },
  );
  return {
    ...pod,
    status: {
      ...status,
      hostIP: place.ip,
      hostIPs: [{ ip: place.ip }],
      ...(index < POD_ADDRESSES && { podIP, podIPs: [{ ip: podIP }] }),
      startTime: since,
      ...(initContainerStatuses && { initContainerStatuses }),
      containerStatuses: pod.spec.containers.map(running),
    },
  };
}

function containerStatus({ name, image = '' }: Container, ready: boolean, startedAt: string): ContainerStatus {
  return {
    name,
    state: { running: { startedAt } },
    lastState: {},
    ready,
    restartCount: 0,
    image,
    imageID: '',
    started: true,
  };
}

/** The objects that a kubelet creates for its Node. */
function kubeletObjects(node: Node, epoch: Micros): [Lease, CSINode] {
  const { name } = node.metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid: uidOf(node) }];
  return [
    {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-node-lease', ownerReferences },
      spec: { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS, renewTime: formatMicroTime(epoch) },
    },
    {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSINode',
      metadata: { name, ownerReferences },
      // The real machine's limit of disks is unknown, and our cloud's may be lower.
      spec: { drivers: [{ name: Cloud.driver, nodeID: name }] },
    },
  ];
}

/** The API server rejects Pods until their ServiceAccount exists, and the reader leaves every Pod with the default one. */
const serviceAccountOf = ({ metadata }: KubeObject): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name: 'default', namespace: metadata.name },
});

function uidOf({ kind, metadata: { uid, namespace = '', name } }: KubeObject): string {
  if (uid !== undefined) return uid;
  const words = [0, 1, 2, 3].map((i) => fnv1a32(`${i} ${kind} ${namespace} ${name}`).toString(16).padStart(8, '0'));
  return uuidText(words.join(''));
}
