import type {
  DaemonSetStatus,
  Deployment,
  DeploymentStatus,
  EndpointSlice,
  HorizontalPodAutoscaler,
  IngressStatus,
  Job,
  JobStatus,
  NetworkPolicy,
  Node,
  ObjectMeta,
  Pod,
  Service,
} from '../../api/types.gen.ts';
import { parseJson } from '../../lib/json-int64.ts';
import { isObject } from '../../lib/json.ts';

/** A value in etcd. A new version is a new object. */
export interface Stored {
  readonly key: string;
  readonly value: string;
}

/** The committed objects by etcd key. The tests' `GodView` and the page's `World` both have them. */
export interface Objects {
  readonly objects: ReadonlyMap<string, Stored>;
}

interface Kinds {
  readonly pods: Pod;
  readonly nodes: Node;
  readonly services: Service;
  readonly endpointslices: EndpointSlice;
  readonly deployments: Deployment;
  readonly jobs: Job;
  readonly autoscalers: HorizontalPodAutoscaler;
  readonly networkpolicies: NetworkPolicy;
  /** The fields in which workloads, claims and some other kinds report their state. */
  readonly reporting: {
    readonly metadata: ObjectMeta;
    readonly spec: { readonly replicas?: number };
    readonly status: Partial<DaemonSetStatus & DeploymentStatus & IngressStatus> &
      Pick<JobStatus, 'failed'> & { readonly phase?: string; readonly disruptionsAllowed?: number };
  };
  readonly any: { readonly metadata: ObjectMeta };
}

export const KEYS = {
  pods: '/registry/pods/',
  nodes: '/registry/minions/',
  services: '/registry/services/specs/',
  endpointslices: '/registry/endpointslices/',
  deployments: '/registry/deployments/',
  replicasets: '/registry/replicasets/',
  statefulsets: '/registry/statefulsets/',
  daemonsets: '/registry/daemonsets/',
  controllers: '/registry/controllers/',
  jobs: '/registry/jobs/',
  autoscalers: '/registry/horizontalpodautoscalers/',
} as const;

const cache = new WeakMap<Stored, object>();

/** Parses a value once. A missing value, and one that is no JSON object, read as an empty object. */
export function read<K extends keyof Kinds>(_kind: K, stored: Stored | undefined): Partial<Kinds[K]> {
  if (stored === undefined) return {};
  const object = cache.get(stored) ?? parseStored(stored.key, stored.value);
  cache.set(stored, object);
  return object as Partial<Kinds[K]>;
}

let fit = (_key: string, object: Record<string, unknown>): object => object;

/** Only `checkShapes` calls it. */
export function fitStoredWith(fitter: typeof fit): void {
  fit = fitter;
}

/** Every reader of the trace parses etcd's values here. The result has the types of the key's kind, or it is empty. */
export function parseStored(key: string, text: string): object {
  try {
    const value = parseJson(text);
    return isObject(value) ? fit(key, value) : {};
  } catch {
    // etcd also holds encrypted values, and any text of its users.
    return {};
  }
}

/** The objects of a kind, or those of one namespace. */
export function list<K extends keyof Kinds & keyof typeof KEYS>(
  { objects }: Objects,
  kind: K,
  namespace?: string,
): Partial<Kinds[K]>[] {
  const prefix = namespace === undefined ? KEYS[kind] : `${KEYS[kind]}${namespace}/`;
  const found: Partial<Kinds[K]>[] = [];
  for (const stored of objects.values()) if (stored.key.startsWith(prefix)) found.push(read(kind, stored));
  return found;
}

export function nameIn(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}
