import { isCustomKey, partsOfKey } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import type { MachineInfo, Role } from '../stores/map-layout.ts';
import { WAITING_PODS } from '../../explain/subject.ts';
import { GATEWAY_API } from '../../observe/selectors/gateways.ts';

/** One sentence for a student: the work that a part of the cluster does. */
export function purposeOf(target: Target, machines: readonly MachineInfo[], kind?: string): string | undefined {
  switch (target.kind) {
    case 'machine': {
      const role = machines.find(({ name }) => name === target.host)?.role;
      return role === undefined ? undefined : MACHINES[role];
    }
    case 'component':
      return COMPONENTS[target.program];
    case 'pod':
      return KINDS['Pod'];
    case 'link':
      return carriedBy(target, machines);
    case 'request':
    case 'command':
    case 'run':
      return undefined;
    case 'object':
      if (target.key === WAITING_PODS)
        return 'These pods wait until the scheduler finds a machine with room for them that fits their rules.';
      if (isCustomKey(target.key) && !(target.key.startsWith(GATEWAY_API) && Object.hasOwn(KINDS, kind ?? '')))
        return `A custom resource: the definition ${partsOfKey(target.key).resource} adds its kind, and a controller gives it a meaning.`;
      return kind === undefined ? undefined : KINDS[kind];
  }
}

const MACHINES: Readonly<Record<Role, string>> = {
  laptop: 'Your computer: kubectl sends your commands from here to the API server, through the load balancer.',
  door: 'The entrance for kubectl and other programs on your real computer, outside this page.',
  etcd: 'This machine only runs etcd, the database that holds the state of the whole cluster.',
  'control-plane': 'A control-plane machine decides: it stores what you ask for and tells the workers what to run.',
  balancer: 'The load balancer gives all API servers one address and sends each connection to a healthy one.',
  worker: 'A worker is a machine that runs your containers; Kubernetes calls it a Node.',
  internet: 'Visitors from outside: they reach your Services through a port that every worker opens.',
  registry: 'The registry stores container images; each machine downloads from here the images that its pods need.',
  cloud: 'The cloud provider rents out the machines, addresses and disks that the cluster uses.',
};

const COMPONENTS: Readonly<Record<string, string>> = {
  etcd: 'etcd stores every object of the cluster; a write counts once a majority of its members has it on disk.',
  'kube-apiserver':
    'The API server is the only way to the cluster’s data: it checks each request, stores objects in etcd and reports every change.',
  'kube-scheduler':
    'The scheduler chooses a machine for each new pod: it rules out those that do not fit and takes the best of the rest.',
  'kube-controller-manager':
    'It runs the controllers: each compares what you asked for with what exists, and corrects the difference.',
  'cloud-controller-manager':
    'It connects the cluster to the cloud provider, which supplies machines, routes and load balancers.',
  kubelet:
    'The kubelet makes its machine run the pods that are assigned to it, and reports to the API server how they are.',
  'kube-proxy': 'It writes the packet rules of its machine, so that the address of a Service leads to a ready pod.',
  containerd: 'The container runtime downloads images, and starts and stops containers when the kubelet asks for it.',
};

const KINDS: Readonly<Record<string, string>> = {
  Pod: 'A pod is the smallest thing that Kubernetes runs: containers that share one address and one machine.',
  Deployment:
    'A Deployment keeps a number of identical pods running and replaces them step by step when you change it.',
  ReplicaSet: 'A ReplicaSet keeps a fixed number of identical pods; a Deployment makes a new one for each version.',
  StatefulSet: 'A StatefulSet runs pods that keep their name and their storage when they are replaced.',
  DaemonSet: 'A DaemonSet runs one pod on every machine that fits.',
  Job: 'A Job runs pods until enough of them have ended successfully.',
  CronJob: 'A CronJob creates a Job at set times.',
  Service: 'A Service gives a changing group of pods one lasting address.',
  Ingress:
    'An Ingress leads requests from outside to Services by their host and path; an ingress controller serves it.',
  GatewayClass: 'A GatewayClass names the controller that serves its Gateways.',
  Gateway: 'A Gateway asks its controller for an address at which requests enter the cluster.',
  HTTPRoute:
    'An HTTPRoute leads the requests of a Gateway to Services, by their host, path and headers, and by weights.',
  HorizontalPodAutoscaler: 'An autoscaler changes the number of replicas, so that a metric stays near its target.',
  MutatingWebhookConfiguration: 'It names servers that may change a request before the API server stores it.',
  ValidatingWebhookConfiguration: 'It names servers that must allow a request before the API server stores it.',
  PodDisruptionBudget: 'A PodDisruptionBudget says how many pods must stay when somebody evicts pods.',
  NetworkPolicy: 'A NetworkPolicy isolates pods: only the connections that a policy allows still pass.',
  PersistentVolumeClaim: 'A claim asks for storage that outlives the pods that use it.',
  IngressClass: 'An IngressClass names the controller that carries out its Ingresses.',
  EndpointSlice: 'An EndpointSlice lists the addresses of the pods behind a Service.',
  Endpoints: 'Endpoints list the addresses behind a Service in the older format.',
  Node: 'A Node is the API’s record of a machine: its room, its health and its taints.',
  Lease: 'A Lease is a lock with a time limit: its holder must renew it, or another one takes over.',
  Namespace: 'A Namespace separates the names and the rights of different users in one cluster.',
  ConfigMap: 'A ConfigMap holds settings that pods read as files or environment variables.',
  Secret: 'A Secret holds passwords and keys that pods may read.',
  ServiceAccount: 'A ServiceAccount is the identity with which the programs in a pod call the API server.',
  Event: 'An Event reports something that happened to an object; the API server deletes it after an hour.',
  Role: 'A Role lists what its holders may do in one namespace.',
  RoleBinding: 'A RoleBinding gives a Role to users, groups or service accounts.',
  CustomResourceDefinition: 'A CustomResourceDefinition adds a kind of object to the API.',
  ClusterRole: 'A ClusterRole lists what its holders may do in the whole cluster.',
  ClusterRoleBinding: 'A ClusterRoleBinding gives a ClusterRole to users, groups or service accounts.',
};

/** By the roles of the two ends, in the order of the map from left to right. */
const LINKS: Readonly<Record<string, string>> = {
  'laptop balancer': 'Your kubectl commands travel here to the API servers, and their answers come back.',
  'door balancer': 'Requests from your real computer travel here to the API servers.',
  'etcd etcd': 'etcd’s members copy each write to one another here, and elect their leader.',
  'etcd control-plane': 'The API server reads and writes the state of the cluster here.',
  'control-plane control-plane': 'etcd’s members copy each write to one another here, and elect their leader.',
  'control-plane balancer':
    'Requests reach this machine’s API server here; its own components send theirs the same way.',
  'balancer worker': 'The worker’s kubelet and kube-proxy talk to the API servers here.',
  'worker internet': 'Visitors’ requests to your Services arrive here.',
  'worker registry': 'The worker downloads container images here.',
  'worker cloud': 'The worker reaches the cloud provider here.',
  'worker worker': 'Pods on the two workers talk to each other here.',
};

function carriedBy({ a, b }: Extract<Target, { kind: 'link' }>, machines: readonly MachineInfo[]): string | undefined {
  const role = (host: string): string => machines.find(({ name }) => name === host)?.role ?? '';
  return LINKS[`${role(a)} ${role(b)}`] ?? LINKS[`${role(b)} ${role(a)}`];
}
