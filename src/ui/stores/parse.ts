import { parseJson } from '../../lib/json-int64.ts';
import type {
  ConfigMap,
  ControllerRevision,
  CronJob,
  DaemonSet,
  Deployment,
  EndpointSlice,
  Endpoints,
  Event,
  HorizontalPodAutoscaler,
  Ingress,
  Job,
  Lease,
  NetworkPolicy,
  Node,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  Secret,
  Service,
  StatefulSet,
} from '../../api/types.gen.ts';
import type { StoredObject } from './world.ts';

/** Fields of every stored object. */
export interface ApiObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: {
    readonly name?: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly generation?: number;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly {
      readonly kind: string;
      readonly name: string;
      readonly uid: string;
      readonly controller?: boolean;
    }[];
  };
}

export interface Parsed {
  readonly pods: Pod;
  readonly nodes: Node;
  readonly leases: Lease;
  readonly events: Event;
  readonly services: Service;
  readonly ingresses: Ingress;
  readonly endpoints: Endpoints;
  readonly endpointslices: EndpointSlice;
  readonly replicasets: ReplicaSet;
  readonly deployments: Deployment;
  readonly statefulsets: StatefulSet;
  readonly daemonsets: DaemonSet;
  readonly controllers: ReplicationController;
  readonly controllerrevisions: ControllerRevision;
  readonly jobs: Job;
  readonly cronjobs: CronJob;
  readonly persistentvolumeclaims: PersistentVolumeClaim;
  readonly configmaps: ConfigMap;
  readonly secrets: Secret;
  readonly horizontalpodautoscalers: HorizontalPodAutoscaler;
  readonly poddisruptionbudgets: PodDisruptionBudget;
  readonly networkpolicies: NetworkPolicy;
}

/** Key prefixes of the API server by kind. */
export const PREFIX: { readonly [kind in keyof Parsed]: string } = {
  pods: '/registry/pods/',
  nodes: '/registry/minions/',
  leases: '/registry/leases/',
  events: '/registry/events/',
  services: '/registry/services/specs/',
  ingresses: '/registry/ingress/',
  endpoints: '/registry/services/endpoints/',
  endpointslices: '/registry/endpointslices/',
  replicasets: '/registry/replicasets/',
  deployments: '/registry/deployments/',
  statefulsets: '/registry/statefulsets/',
  daemonsets: '/registry/daemonsets/',
  controllers: '/registry/controllers/',
  controllerrevisions: '/registry/controllerrevisions/',
  jobs: '/registry/jobs/',
  cronjobs: '/registry/cronjobs/',
  persistentvolumeclaims: '/registry/persistentvolumeclaims/',
  configmaps: '/registry/configmaps/',
  secrets: '/registry/secrets/',
  horizontalpodautoscalers: '/registry/horizontalpodautoscalers/',
  poddisruptionbudgets: '/registry/poddisruptionbudgets/',
  networkpolicies: '/registry/networkpolicies/',
};

/** `/registry/pods/` of `/registry/pods/default/web`. */
export function kindPrefix(key: string): string {
  return /^\/registry\/(?:services\/)?[^/]+\//.exec(key)?.[0] ?? key;
}

const cache = new WeakMap<StoredObject, object>();

/** The object of a key, parsed once for each revision. Other data reads as an empty object. */
export function objectOf(stored: StoredObject): ApiObject {
  const known = cache.get(stored);
  if (known !== undefined) return known;
  const parsed = parseObject(stored.value);
  cache.set(stored, parsed);
  return parsed;
}

export function parseObject(value: string): ApiObject {
  try {
    const parsed = parseJson(value);
    return typeof parsed === 'object' && parsed !== null ? parsed : {};
  } catch {
    return {};
  }
}

/** The object with the type that its key implies. */
export function readAs<K extends keyof Parsed>(_kind: K, stored: StoredObject): Partial<Parsed[K]> {
  return objectOf(stored) as Partial<Parsed[K]>;
}

export interface KeyParts {
  readonly resource: string;
  readonly namespace?: string;
  readonly name: string;
}

const RENAMED: Readonly<Record<string, string>> = {
  minions: 'nodes',
  'services/specs': 'services',
  'services/endpoints': 'endpoints',
};

/** `/registry/pods/default/web-0` → pods, default, web-0. */
export function partsOfKey(key: string): KeyParts {
  const parts = key.replace(/^\/registry\//, '').split('/');
  const deep = `${parts[0] ?? ''}/${parts[1] ?? ''}`;
  const skip = RENAMED[deep] === undefined ? 1 : 2;
  const resource = RENAMED[deep] ?? RENAMED[parts[0] ?? ''] ?? parts[0] ?? '';
  const rest = parts.slice(skip);
  return rest.length > 1
    ? { resource, namespace: rest[0] ?? '', name: rest.slice(1).join('/') }
    : { resource, name: rest[0] ?? '' };
}
