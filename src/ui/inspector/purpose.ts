import { isCustomKey, partsOfKey } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import type { MachineInfo, Role } from '../stores/map-layout.ts';
import { WAITING_PODS } from '../../explain/subject.ts';
import { GATEWAY_API } from '../../observe/selectors/gateways.ts';

/** One sentence for a student: the work that a part of the cluster does. */
export function purposeOf(target: Target, machines: readonly MachineInfo[], kind?: string): string | undefined {
  switch (target.kind) {
    case 'machine': {
      const machine = machines.find(({ name }) => name === target.host);
      if (machine?.isWorkerToo) return 'This Docker container runs the control plane, and your Pods too.';
      return machine && MACHINES[machine.role];
    }
    case 'component':
      return COMPONENTS[target.program];
    case 'pod':
      return KINDS['Pod'];
    case 'link':
      return carriedBy(target, machines);
    case 'request':
    case 'command':
    case 'zone':
    case 'run':
      return undefined;
    case 'object':
      if (target.key === WAITING_PODS)
        return 'These Pods stay Pending until the scheduler finds a node that has room and meets their constraints.';
      if (isCustomKey(target.key) && !(target.key.startsWith(GATEWAY_API) && Object.hasOwn(KINDS, kind ?? '')))
        return `A custom resource, defined by the CRD ${partsOfKey(target.key).resource}. It is only data until a controller acts on it.`;
      if (target.key.includes('/sh.helm.release.v1.'))
        return 'Helm stores one revision of a release here: its chart, values and manifests. helm history lists all revisions.';
      return kind === undefined ? undefined : KINDS[kind];
  }
}

const MACHINES: Readonly<Record<Role, string>> = {
  laptop: 'Your computer: kubectl sends your commands from here to the API server.',
  door: 'The entry point for kubectl and other programs on your real computer, outside this page.',
  etcd: 'This machine only runs etcd, the database that holds the state of the whole cluster.',
  'control-plane': 'A control plane machine stores the desired state and decides what runs on each worker.',
  balancer: 'The load balancer gives all API servers one address and sends each connection to a healthy one.',
  worker: 'A worker is a machine that runs your containers; Kubernetes calls it a Node.',
  internet: 'Visitors outside the cluster reach your Services through a port that is open on every worker.',
  registry: 'The registry stores container images, and each node pulls the ones its Pods need.',
  cloud: 'The cloud provider supplies the machines, addresses and disks that the cluster uses.',
};

const COMPONENTS: Readonly<Record<string, string>> = {
  etcd: 'etcd stores all of the cluster’s objects. A write is committed once a majority of members have it on disk.',
  'kube-apiserver':
    'All access to cluster data goes through the API server, which checks requests, stores objects in etcd and notifies watchers.',
  'kube-scheduler':
    'The scheduler chooses a node for each new Pod by filtering out unsuitable nodes and scoring the rest.',
  'kube-controller-manager':
    'The controller manager runs the controllers, which work to bring the current state to the desired state.',
  'cloud-controller-manager':
    'This component connects the cluster to the cloud provider’s machines, routes and load balancers.',
  kubelet: 'The kubelet runs the Pods assigned to its node and reports their status to the API server.',
  'kube-proxy': 'Each kube-proxy maintains its node’s iptables rules, which forward Service traffic to ready Pods.',
  containerd: 'The container runtime pulls images and starts and stops containers at the kubelet’s request.',
};

const KINDS: Readonly<Record<string, string>> = {
  Pod: 'A Pod is the smallest unit that Kubernetes runs: containers that share a node and an IP address.',
  Deployment: 'A Deployment keeps a set of identical Pods running and replaces them gradually when you update it.',
  ReplicaSet: 'A ReplicaSet maintains a fixed number of identical Pods. A Deployment creates one for each version.',
  StatefulSet: 'A StatefulSet runs Pods that keep their names and storage when they are replaced.',
  DaemonSet: 'A DaemonSet runs one Pod on every eligible node.',
  Job: 'A Job runs Pods until enough of them complete successfully.',
  CronJob: 'A CronJob creates Jobs on a schedule.',
  Service: 'A Service gives a changing group of Pods one stable address.',
  Ingress: 'An Ingress routes external requests to Services by host and path. An ingress controller implements it.',
  GatewayClass: 'A GatewayClass names the controller that implements its Gateways.',
  Gateway: 'A Gateway asks its controller for an address at which requests enter the cluster.',
  HTTPRoute: 'An HTTPRoute routes requests from a Gateway to Services by host, path, header and weight.',
  HorizontalPodAutoscaler: 'A HorizontalPodAutoscaler adjusts the replica count to keep a metric near its target.',
  MutatingAdmissionPolicy: 'Once it has a binding, this policy modifies objects before the API server stores them.',
  MutatingWebhookConfiguration: 'This registers webhooks that can modify an object before the API server stores it.',
  ValidatingWebhookConfiguration: 'This registers webhooks that must approve a change before the API server stores it.',
  PodDisruptionBudget: 'A PodDisruptionBudget sets how many Pods must stay available during voluntary evictions.',
  NetworkPolicy: 'A NetworkPolicy isolates Pods, blocking any connection that no policy allows.',
  PersistentVolumeClaim: 'A PersistentVolumeClaim requests storage that outlives the Pods using it.',
  IngressClass: 'An IngressClass names the controller that implements its Ingresses.',
  EndpointSlice: 'An EndpointSlice lists the addresses of the Pods behind a Service.',
  Endpoints: 'Endpoints list the addresses behind a Service in the older format.',
  Node: 'A Node is the API’s record of a machine: its capacity, health and taints.',
  Lease: 'A Lease is a lock that expires. If its holder stops renewing it, another can take over.',
  Namespace: 'A Namespace keeps names and permissions separate for users who share a cluster.',
  ConfigMap: 'A ConfigMap holds settings that Pods read as files or environment variables.',
  Secret: 'A Secret holds passwords and keys for Pods to use.',
  ServiceAccount: 'A ServiceAccount is the identity that a Pod uses to call the API server.',
  Event: 'An Event reports something that happened to an object; the API server deletes it after an hour.',
  Role: 'A Role lists permissions within one namespace.',
  RoleBinding: 'A RoleBinding grants a Role to users, groups or ServiceAccounts.',
  CustomResourceDefinition: 'A CustomResourceDefinition adds a new kind of object to the API.',
  ClusterRole: 'A ClusterRole lists permissions that can apply across the whole cluster.',
  ClusterRoleBinding: 'A ClusterRoleBinding grants a ClusterRole to users, groups or ServiceAccounts.',
};

/** By the roles of the two ends, in the order of the map from left to right. */
const LINKS: Readonly<Record<string, string>> = {
  'laptop balancer': 'This link carries kubectl’s requests to the API servers, and their responses.',
  'laptop control-plane': 'This link carries kubectl’s requests to the API server, and its responses.',
  'control-plane worker': 'The worker’s kubelet and kube-proxy talk to the API server over this link.',
  'control-plane internet': 'Visitors’ requests to your Services arrive over this link.',
  'door balancer': 'This link carries requests from your real computer to the API servers.',
  'etcd etcd': 'etcd members replicate writes and elect their leader over this link.',
  'etcd control-plane': 'The API server reads and writes cluster state over this link.',
  'control-plane control-plane': 'etcd members replicate writes and elect their leader over this link.',
  'control-plane balancer':
    'This link carries the load balancer’s health checks and the requests that it forwards to this API server.',
  'balancer worker': 'The worker’s kubelet and kube-proxy talk to the API servers over this link.',
  'worker internet': 'Visitors’ requests to your Services arrive over this link.',
  'worker registry': 'The worker pulls container images over this link.',
  'worker cloud': 'The worker reaches the cloud provider over this link.',
  'worker worker': 'Pods on the two workers talk to each other over this link.',
};

function carriedBy({ a, b }: Extract<Target, { kind: 'link' }>, machines: readonly MachineInfo[]): string | undefined {
  const role = (host: string): string => machines.find(({ name }) => name === host)?.role ?? '';
  return LINKS[`${role(a)} ${role(b)}`] ?? LINKS[`${role(b)} ${role(a)}`];
}
