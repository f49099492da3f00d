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
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  Secret,
  Service,
  StatefulSet,
} from '../../api/types.gen.ts';
import { parseJson } from '../../lib/json-int64.ts';
import { isObject } from '../../lib/json.ts';
import { TextCache } from '../../lib/text-cache.ts';
import { fitObject } from './shapes.ts';

/** A value in etcd. A new version is a new object. */
export interface Stored {
  readonly key: string;
  readonly value: string;
}

/** The committed objects by etcd key. The tests' `GodView` and the page's `World` both have them. */
export interface Objects {
  readonly objects: ReadonlyMap<string, Stored>;
}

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
    readonly annotations?: Readonly<Record<string, string>>;
    readonly finalizers?: readonly string[];
    readonly ownerReferences?: readonly OwnerName[];
  };
}

export interface OwnerName {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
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
  readonly persistentvolumes: PersistentVolume;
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
  persistentvolumes: '/registry/persistentvolumes/',
  configmaps: '/registry/configmaps/',
  secrets: '/registry/secrets/',
  horizontalpodautoscalers: '/registry/horizontalpodautoscalers/',
  poddisruptionbudgets: '/registry/poddisruptionbudgets/',
  networkpolicies: '/registry/networkpolicies/',
};

/** `/registry/pods/` of `/registry/pods/default/web`. Some keys have the group before the resource. */
export function kindPrefix(key: string): string {
  return /^\/registry\/(?:services\/|[^/.]*\.[^/]*\/)?[^/]+\//.exec(key)?.[0] ?? key;
}

/** The key of a custom resource has its group, which contains a dot. So do the keys of two built-in kinds. */
export function isCustomKey(key: string): boolean {
  return /^\/registry\/(?!api(?:extensions|registration)\.k8s\.io\/)[^/.]*\.[^/]*\//.test(key);
}

/** Several readers parse each new value. */
const recent = new TextCache<{ readonly key: string; readonly object: ApiObject }>();

/** Every reader of the trace parses etcd's values here. The result has the types of the key's kind, or it is empty. */
export function parseObject(value: string | undefined, key: string): ApiObject {
  if (value === undefined) return {};
  const known = recent.get(value);
  if (known?.key === key) return known.object;
  try {
    const parsed = parseJson(value);
    const object = isObject(parsed) ? fitObject(key, parsed) : {};
    recent.set(value, { key, object });
    return object;
  } catch {
    // etcd also holds encrypted values, and any text of its users.
    return {};
  }
}

const cache = new WeakMap<Stored, ApiObject>();

/** The object of a key, parsed once for each revision. A missing value and other data read as an empty object. */
export function objectOf(stored: Stored | undefined): ApiObject {
  if (stored === undefined) return {};
  let object = cache.get(stored);
  if (object === undefined) cache.set(stored, (object = parseObject(stored.value, stored.key)));
  return object;
}

/** The object with the type that its key implies. A custom resource of another kind reads as empty, whatever its fields are called. */
export function readAs<K extends keyof Parsed>(kind: K, stored: Stored | undefined): Partial<Parsed[K]> {
  const isForeign = stored !== undefined && !stored.key.startsWith(PREFIX[kind]) && isCustomKey(stored.key);
  return (isForeign ? {} : objectOf(stored)) as Partial<Parsed[K]>;
}

/** The objects of a kind, or those of one namespace. */
export function list<K extends keyof Parsed>({ objects }: Objects, kind: K, namespace?: string): Partial<Parsed[K]>[] {
  const prefix = namespace === undefined ? PREFIX[kind] : `${PREFIX[kind]}${namespace}/`;
  const found: Partial<Parsed[K]>[] = [];
  for (const stored of objects.values()) if (stored.key.startsWith(prefix)) found.push(readAs(kind, stored));
  return found;
}

export function nameIn(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}

/** The kind for a text. A custom kind gets its group if the page knows another kind by this name. */
export function kindText(key: string, { kind }: ApiObject): string {
  const { resource } = partsOfKey(key);
  const [plural = '', ...group] = resource.split('.');
  const twin = Object.entries(PREFIX).find(([name]) => name === plural || name === `${kind?.toLowerCase() ?? ''}s`);
  const isTwin = isCustomKey(key) && twin !== undefined && !key.startsWith(twin[1]);
  return kind === undefined ? resource : isTwin ? `${kind} (${group.join('.')})` : kind;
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

/** `/registry/pods/default/web-0` → pods, default, web-0. A custom resource has its group, as in kubectl: `trees.example.org`. */
export function partsOfKey(key: string): KeyParts {
  const parts = key.replace(/^\/registry\//, '').split('/');
  const [first = '', second = ''] = parts;
  const hasGroup = first.includes('.') && key.startsWith('/registry/');
  const deep = hasGroup ? (isCustomKey(key) ? `${second}.${first}` : second) : RENAMED[`${first}/${second}`];
  const skip = deep === undefined ? 1 : 2;
  const resource = deep ?? RENAMED[first] ?? first;
  const rest = parts.slice(skip);
  return rest.length > 1
    ? { resource, namespace: rest[0] ?? '', name: rest.slice(1).join('/') }
    : { resource, name: rest[0] ?? '' };
}
