import type {
  CertificateSigningRequest,
  ClusterRole,
  ConfigMap,
  ControllerRevision,
  CronJob,
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  DaemonSet,
  Deployment,
  DeviceClass,
  Endpoints as EndpointsObject,
  EndpointSlice,
  Event,
  HorizontalPodAutoscaler,
  Ingress,
  IngressClass,
  IPAddress,
  Job,
  KubeObject,
  Lease,
  Namespace,
  NetworkPolicy,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  ResourceClaim,
  ResourceClaimTemplate,
  ResourceQuota,
  ResourceSlice,
  RuntimeClass,
  Secret,
  Service,
  ServiceAccount,
  ServiceCIDR,
  StatefulSet,
  StorageClass,
  ValidatingAdmissionPolicy,
  VolumeAttachment,
  VolumeAttributesClass,
} from '../api/types.gen.ts';

/** The facts about a kind that a client needs to call its API. They contain no schema, so small programs stay small. A scheme Kind satisfies it. */
export interface Resource<T extends KubeObject = KubeObject> {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly namespaced: boolean;
  /** Not built in, so it can go away, and its plural can be that of another group's kind. */
  readonly isCustom?: true;
  readonly _type?: T;
}

const core = <T extends KubeObject>(kind: string, plural: string, namespaced = true): Resource<T> => ({
  group: '',
  version: 'v1',
  kind,
  plural,
  namespaced,
});
const inGroup = <T extends KubeObject>(
  group: string,
  kind: string,
  plural: string,
  namespaced = true,
): Resource<T> => ({
  group,
  version: 'v1',
  kind,
  plural,
  namespaced,
});

export const Namespaces = core<Namespace>('Namespace', 'namespaces', false);
export const Nodes = core<Node>('Node', 'nodes', false);
export const Pods = core<Pod>('Pod', 'pods');
export const PersistentVolumes = core<PersistentVolume>('PersistentVolume', 'persistentvolumes', false);
export const PersistentVolumeClaims = core<PersistentVolumeClaim>('PersistentVolumeClaim', 'persistentvolumeclaims');
export const Services = core<Service>('Service', 'services');
export const Endpoints = core<EndpointsObject>('Endpoints', 'endpoints');
export const EndpointSlices = inGroup<EndpointSlice>('discovery.k8s.io', 'EndpointSlice', 'endpointslices');
export const ConfigMaps = core<ConfigMap>('ConfigMap', 'configmaps');
export const Secrets = core<Secret>('Secret', 'secrets');
export const ServiceAccounts = core<ServiceAccount>('ServiceAccount', 'serviceaccounts');
export const ResourceQuotas = core<ResourceQuota>('ResourceQuota', 'resourcequotas');
export const Events = core<Event>('Event', 'events');
export const CertificateSigningRequests = inGroup<CertificateSigningRequest>(
  'certificates.k8s.io',
  'CertificateSigningRequest',
  'certificatesigningrequests',
  false,
);
export const ClusterRoles = inGroup<ClusterRole>('rbac.authorization.k8s.io', 'ClusterRole', 'clusterroles', false);
export const Leases = inGroup<Lease>('coordination.k8s.io', 'Lease', 'leases');
export const NetworkPolicies = inGroup<NetworkPolicy>('networking.k8s.io', 'NetworkPolicy', 'networkpolicies');
export const PodDisruptionBudgets = inGroup<PodDisruptionBudget>(
  'policy',
  'PodDisruptionBudget',
  'poddisruptionbudgets',
);
export const RuntimeClasses = inGroup<RuntimeClass>('node.k8s.io', 'RuntimeClass', 'runtimeclasses', false);
export const Ingresses = inGroup<Ingress>('networking.k8s.io', 'Ingress', 'ingresses');
export const IngressClasses = inGroup<IngressClass>('networking.k8s.io', 'IngressClass', 'ingressclasses', false);
export const IpAddresses = inGroup<IPAddress>('networking.k8s.io', 'IPAddress', 'ipaddresses', false);
export const ServiceCidrs = inGroup<ServiceCIDR>('networking.k8s.io', 'ServiceCIDR', 'servicecidrs', false);
export const HorizontalPodAutoscalers: Resource<HorizontalPodAutoscaler> = {
  group: 'autoscaling',
  version: 'v2',
  kind: 'HorizontalPodAutoscaler',
  plural: 'horizontalpodautoscalers',
  namespaced: true,
};
export const Deployments = inGroup<Deployment>('apps', 'Deployment', 'deployments');
export const ReplicaSets = inGroup<ReplicaSet>('apps', 'ReplicaSet', 'replicasets');
export const StatefulSets = inGroup<StatefulSet>('apps', 'StatefulSet', 'statefulsets');
export const DaemonSets = inGroup<DaemonSet>('apps', 'DaemonSet', 'daemonsets');
export const ControllerRevisions = inGroup<ControllerRevision>('apps', 'ControllerRevision', 'controllerrevisions');
export const ReplicationControllers = core<ReplicationController>('ReplicationController', 'replicationcontrollers');
export const Jobs = inGroup<Job>('batch', 'Job', 'jobs');
export const CronJobs = inGroup<CronJob>('batch', 'CronJob', 'cronjobs');
export const StorageClasses = inGroup<StorageClass>('storage.k8s.io', 'StorageClass', 'storageclasses', false);
export const VolumeAttributesClasses = inGroup<VolumeAttributesClass>(
  'storage.k8s.io',
  'VolumeAttributesClass',
  'volumeattributesclasses',
  false,
);
export const VolumeAttachments = inGroup<VolumeAttachment>(
  'storage.k8s.io',
  'VolumeAttachment',
  'volumeattachments',
  false,
);
export const CSIDrivers = inGroup<CSIDriver>('storage.k8s.io', 'CSIDriver', 'csidrivers', false);
export const CSIStorageCapacities = inGroup<CSIStorageCapacity>(
  'storage.k8s.io',
  'CSIStorageCapacity',
  'csistoragecapacities',
);
export const CSINodes = inGroup<CSINode>('storage.k8s.io', 'CSINode', 'csinodes', false);

export const DeviceClasses = inGroup<DeviceClass>('resource.k8s.io', 'DeviceClass', 'deviceclasses', false);
export const ResourceClaims = inGroup<ResourceClaim>('resource.k8s.io', 'ResourceClaim', 'resourceclaims');
export const ResourceClaimTemplates = inGroup<ResourceClaimTemplate>(
  'resource.k8s.io',
  'ResourceClaimTemplate',
  'resourceclaimtemplates',
);
export const ResourceSlices = inGroup<ResourceSlice>('resource.k8s.io', 'ResourceSlice', 'resourceslices', false);

export const ValidatingAdmissionPolicies = inGroup<ValidatingAdmissionPolicy>(
  'admissionregistration.k8s.io',
  'ValidatingAdmissionPolicy',
  'validatingadmissionpolicies',
  false,
);

/** `/api/v1/namespaces/default/pods/web-0`, `/apis/apps/v1/deployments`. */
export function pathOf(resource: Resource, namespace?: string, name?: string, subresource?: string): string {
  const base = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`;
  const scope = resource.namespaced && namespace !== undefined ? `/namespaces/${namespace}` : '';
  return `${base}${scope}/${resource.plural}${name === undefined ? '' : `/${name}`}${subresource === undefined ? '' : `/${subresource}`}`;
}
