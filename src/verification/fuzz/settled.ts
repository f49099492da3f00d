import { isConditionTrue } from '../../api/conditions.ts';
import { isMirrorPod } from '../../api/pods.ts';
import type {
  ConfigMap,
  DaemonSet,
  Deployment,
  EndpointSlice,
  Job,
  KubeObject,
  Node,
  Pod,
  Secret,
  Service,
  StatefulSet,
} from '../../api/types.gen.ts';
import type { Micros } from '../../sim/env.ts';
import type { GodView } from '../../observe/god-view.ts';
import { runtimeUid } from '../../observe/model/sandboxes.ts';
import { controlPlaneMachines, etcdMachines, namesOf, workerMachines, type Topology } from '../../cluster/topology.ts';
import type { RunWatch } from './run-watch.ts';

/** Describes the first difference between an undisturbed cluster and its desired state, or returns ''. */
export function unsettled(view: GodView, watch: RunWatch, topology: Topology, now: Micros): string {
  return (
    members(view, topology) ||
    nodes(view, watch, topology) ||
    deployments(view) ||
    sets(view) ||
    jobs(view) ||
    pods(view) ||
    loadBalancers(view, topology) ||
    endpoints(view, watch) ||
    orphans(view) ||
    outdatedMirrors(view) ||
    uncollected(view) ||
    leases(watch, now)
  );
}

/** A member may be this many entries behind the most advanced one. */
const IN_STEP = 100;

function members(view: GodView, topology: Topology): string {
  const most = Math.max(0, ...[...view.members.values()].map(({ commit }) => commit));
  const behind = etcdMachines(topology).filter(({ name }) => (view.members.get(name)?.commit ?? 0) < most - IN_STEP);
  return behind.length === 0 ? '' : `members of etcd that do not keep up: ${behind.map(({ name }) => name).join(' ')}`;
}

/** Each machine has a node, and each node a machine. */
function nodes(view: GodView, watch: RunWatch, topology: Topology): string {
  const expected = [
    ...watch.machinesAfter(namesOf(workerMachines(topology))),
    ...(topology.controlPlaneNodes ? namesOf(controlPlaneMachines(topology)) : []),
  ];
  const all = view.list<Node>('/registry/minions/');
  const well = all.filter(
    (node) =>
      isConditionTrue(node.status?.conditions, 'Ready') &&
      !(node.spec.taints ?? []).some(({ key }) => key.startsWith('node.')),
  );
  const ill = expected.filter((name) => !well.some(({ metadata }) => metadata.name === name));
  if (ill.length > 0) return `nodes not Ready, or tainted: ${ill.join(' ')}`;
  const left = all.filter(({ metadata }) => !expected.includes(metadata.name));
  return left.length === 0 ? '' : `nodes without a machine: ${left.map(({ metadata }) => metadata.name).join(' ')}`;
}

function deployments(view: GodView): string {
  const behind = view.list<Deployment>('/registry/deployments/').filter(({ spec, status, metadata }) => {
    const wanted = spec.replicas ?? 1;
    return (
      (status?.observedGeneration ?? 0) < (metadata.generation ?? 0) ||
      (status?.availableReplicas ?? 0) !== wanted ||
      (status?.updatedReplicas ?? 0) !== wanted ||
      (status?.replicas ?? 0) !== wanted
    );
  });
  const told = behind.map(
    ({ metadata, spec, status }) => `${metadata.name} ${status?.availableReplicas ?? 0}/${spec.replicas ?? 1}`,
  );
  return told.length === 0 ? '' : `deployments: ${told.join(' ')}`;
}

function sets(view: GodView): string {
  const behind = [
    ...view
      .list<StatefulSet>('/registry/statefulsets/')
      .filter(({ spec, status }) => (status?.availableReplicas ?? 0) !== (spec.replicas ?? 1)),
    ...view
      .list<DaemonSet>('/registry/daemonsets/')
      .filter(({ status }) => (status?.numberAvailable ?? 0) !== status?.desiredNumberScheduled),
  ];
  return behind.length === 0 ? '' : `sets without all pods: ${behind.map(({ metadata }) => metadata.name).join(' ')}`;
}

function jobs(view: GodView): string {
  const open = view
    .list<Job>('/registry/jobs/')
    .filter(({ status }) => !isConditionTrue(status?.conditions, 'Complete'));
  return open.length === 0 ? '' : `jobs not complete: ${open.map(({ metadata }) => metadata.name).join(' ')}`;
}

/** Only a cloud has load balancers. */
function loadBalancers(view: GodView, { cloud }: Topology): string {
  const services = view
    .list<Service>('/registry/services/specs/')
    .filter(
      ({ metadata, spec, status }) =>
        metadata.deletionTimestamp !== undefined ||
        (cloud && spec.type === 'LoadBalancer' && (status?.loadBalancer?.ingress ?? []).length === 0),
    );
  const names = services.map(({ metadata }) => metadata.name);
  return names.length === 0 ? '' : `services terminating or without an address: ${names.join(' ')}`;
}

function pods(view: GodView): string {
  const left = view
    .list<Pod>('/registry/pods/default/')
    .filter(
      ({ metadata, status }) =>
        metadata.deletionTimestamp !== undefined ||
        (status?.phase !== 'Succeeded' && !isConditionTrue(status?.conditions, 'Ready')),
    );
  return left.length === 0
    ? ''
    : `pods terminating or not Ready: ${left.map(({ metadata }) => metadata.name).join(' ')}`;
}

function endpoints(view: GodView, watch: RunWatch): string {
  const services = new Map<string, string[]>();
  for (const service of view.list<{ metadata: { name: string }; spec: { selector?: Record<string, string> } }>(
    '/registry/services/specs/default/',
  )) {
    const { selector } = service.spec;
    if (selector === undefined) continue;
    const matching = view
      .list<Pod>('/registry/pods/default/')
      .filter((pod) => Object.entries(selector).every(([key, value]) => pod.metadata.labels?.[key] === value));
    services.set(service.metadata.name, matching.map((pod) => pod.status?.podIP ?? '').sort());
  }
  const all = new Set<string>();
  for (const [name, wanted] of services) {
    const slices = view
      .list<EndpointSlice>('/registry/endpointslices/default/')
      .filter((slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === name);
    // Every pod is Ready now, so an endpoint that is not ready is outdated.
    const named = slices.flatMap((slice) => slice.endpoints ?? []);
    const ready = named.flatMap(({ addresses, conditions }) =>
      addresses.map((address) => (conditions?.ready === false ? `${address} (not ready)` : address)),
    );
    for (const address of ready) all.add(address);
    if (ready.sort().join(' ') !== wanted.join(' '))
      return `endpoints of ${name}: ${ready.join(' ')}; its pods: ${wanted.join(' ')}`;
  }
  // Add-ons have Services, too.
  for (const { endpoints: others = [] } of view.list<EndpointSlice>('/registry/endpointslices/kube-system/'))
    for (const { addresses, conditions } of others)
      if (conditions?.ready !== false) for (const address of addresses) all.add(address);
  for (const [host, targets] of watch.targets()) {
    if (view.hostsOff.has(host)) continue;
    const addresses = new Set([...targets].map((target) => target.slice(0, target.indexOf(':'))));
    const wrong = [...addresses].filter((address) => !all.has(address));
    const missing = [...all].filter((address) => !addresses.has(address));
    if (wrong.length + missing.length > 0)
      return `iptables of ${host} lead to ${wrong.join(' ') || 'nothing wrong'} and lack ${missing.join(' ') || 'nothing'}`;
  }
  return '';
}

/** Containers of deleted pods. Static pods run without the API. */
function orphans(view: GodView): string {
  const uids = new Set(view.list<Pod>('/registry/pods/').map(({ metadata }) => metadata.uid));
  const left = [...view.containers.values()].filter(
    ({ state, uid, pod }) => state === 'running' && !uids.has(uid) && !pod.startsWith('kube-system/'),
  );
  return left.length === 0
    ? ''
    : `containers of pods that are gone: ${left.map(({ pod, node }) => `${pod} on ${node}`).join(' ')}`;
}

/** If a static Pod changes while the API is unreachable, the kubelet replaces its mirror Pod at a later sync (seed 64860876). */
function outdatedMirrors(view: GodView): string {
  const running = [...view.containers.values()].filter(({ state }) => state === 'running');
  const isOutdated = (mirror: Pod): boolean =>
    running.some(({ pod, uid }) => pod === `kube-system/${mirror.metadata.name}` && uid !== runtimeUid(mirror));
  const left = view.list<Pod>('/registry/pods/kube-system/').filter(isMirrorPod).filter(isOutdated);
  return left.length === 0 ? '' : `outdated mirror Pods: ${left.map(({ metadata }) => metadata.name).join(' ')}`;
}

/** Objects that the garbage collector should have deleted: all owners are gone, or an owner still waits. */
function uncollected(view: GodView): string {
  const uids = new Set(view.list<ConfigMap>('/registry/configmaps/default/').map(({ metadata }) => metadata.uid));
  const widgets = view.list<KubeObject>('/registry/example.org/widgets/');
  const hasLostWidget = ({ metadata: { ownerReferences: owners = [] } }: KubeObject): boolean =>
    owners.some(({ kind, uid }) => kind === 'Widget' && !widgets.some(({ metadata }) => metadata.uid === uid));
  const left = [
    ...widgets.filter(isGoing),
    ...['configmaps', 'deployments'].flatMap((kind) =>
      view.list<KubeObject>(`/registry/${kind}/default/`).filter(hasLostWidget),
    ),
    ...view.list<ConfigMap>('/registry/configmaps/default/').filter(isGoing),
    ...view
      .list<Secret>('/registry/secrets/default/')
      .filter(({ metadata: { ownerReferences: owners = [] } }) => owners.some(({ uid }) => !uids.has(uid))),
  ];
  return left.length === 0 ? '' : `not collected: ${left.map(({ metadata }) => metadata.name).join(' ')}`;
}

const isGoing = ({ metadata }: KubeObject): boolean => metadata.deletionTimestamp !== undefined;

function leases(watch: RunWatch, now: Micros): string {
  const free = ['kube-scheduler', 'kube-controller-manager'].filter((lease) => !watch.leaseHeld(lease, now));
  return free.length === 0 ? '' : `leases that nobody renews: ${free.join(' ')}`;
}
