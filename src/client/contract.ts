import type { KubeObject } from '../api/types.gen.ts';
import type { Cancel, ClientTls, Env, Micros } from '../sim/env.ts';
import type { Client, ListOptions } from './client.ts';
import type { Resource } from './resources.ts';

/** `namespace/name`, or `name` for cluster-wide objects. */
export type Key = string;

/**
 * A program's cache of one kind. It lists once and then watches (Models client-go/tools/cache). Reads are synchronous. Callers must not
 * change the objects.
 */
export interface Informer<T extends KubeObject> {
  readonly resource: Resource<T>;
  readonly synced: boolean;
  /** The last resourceVersion: this program's knowledge of the kind. */
  readonly resourceVersion: string;
  get(key: Key): T | undefined;
  /** In key order. */
  list(filter?: { readonly namespace?: string; readonly labels?: Readonly<Record<string, string>> }): readonly T[];
  /** Objects whose index function returned `value`. */
  byIndex(index: string, value: string): readonly T[];
  addIndex(index: string, of: (object: T) => readonly string[]): void;
  /**
   * Called after a change of the cache, with the write's cause as ambient cause. `old` is undefined for an added object, `object` for a
   * deleted one. A late handler gets the existing objects as added.
   */
  onChange(handler: (object: T | undefined, old: T | undefined) => void): Cancel;
  start(): void;
  /** Ends the watch for good. */
  stop(): void;
  /** Runs `then` after the first list, or at once if the list is already in the cache. */
  whenSynced(then: () => void): void;
}
/** create-informer.ts */
export type CreateInformer = <T extends KubeObject>(
  env: Env,
  client: Client,
  resource: Resource<T>,
  options?: Pick<ListOptions, 'namespace' | 'fieldSelector' | 'labelSelector'>,
  /** Gets the failures in place of the log. */
  onError?: (error: Error) => void,
) => Informer<T>;

/** The program's informers, one per resource. See informers.ts: `createInformers(env, client)`. */
export interface Informers {
  for<T extends KubeObject>(resource: Resource<T>): Informer<T>;
  /** The shared informer of this resource, if there is one. */
  find(resource: Resource): Informer<KubeObject> | undefined;
  /** A started informer that runs until all who asked for it have released it. */
  acquire(resource: Resource): Informer<KubeObject>;
  release(resource: Resource): void;
  start(): void;
  /** Runs `then` after all requested informers are synced. */
  whenSynced(then: () => void): void;
}

/**
 * Models client-go/util/workqueue. One worker at a time handles a key. An add during the work runs it again. Failures back off for 5
 * ms·2^n, at most 1000 s. See work-queue.ts
 */
export interface WorkQueue {
  /** The causes of the first adds go with the key. */
  add(key: Key): void;
  addAfter(key: Key, delay: Micros): void;
  readonly length: number;
}
export type CreateWorkQueue = (
  env: Env,
  options: {
    readonly name: string;
    readonly workers: number;
    readonly work: (key: Key) => Promise<void> | void;
    /** The first and the longest delay after failures. Default: 5 ms and 1000 s. */
    readonly retry?: { readonly first: Micros; readonly longest: Micros };
  },
) => WorkQueue;

/**
 * See leader-election.ts (Models client-go/tools/leaderelection). A candidate measures the time since it observed a renewal and never
 * compares clocks. Defaults: 15 s, 10 s, 2 s.
 */
export interface LeaderElectionOptions {
  readonly lease: string;
  readonly namespace: string;
  readonly identity: string;
  readonly leaseDuration?: Micros;
  readonly renewDeadline?: Micros;
  readonly retryPeriod?: Micros;
  onStartedLeading(): void;
  /** kube-scheduler and kube-controller-manager exit here with "leaderelection lost", as upstream does. The kubelet restarts them. */
  onStoppedLeading(): void;
  onNewLeader?(identity: string): void;
  /** Records the event "… became leader" for the Lease. */
  readonly recorder?: EventRecorder;
}
export type RunLeaderElection = (env: Env, client: Client, options: LeaderElectionOptions) => void;

/** See events.ts (Models client-go/tools/record). It aggregates and counts events as upstream does. Lost events are not repeated. */
export interface EventRecorder {
  event(about: KubeObject | ObjectRef, type: 'Normal' | 'Warning', reason: string, message: string): void;
}
export interface ObjectRef {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly fieldPath?: string;
  readonly resourceVersion?: string;
}
export type CreateEventRecorder = (
  env: Env,
  client: Client,
  source: { readonly component: string; readonly host?: string },
) => EventRecorder;

/** rest-client.ts: a Client over the simulated HTTP to `servers` in turn (the balancer, or 127.0.0.1:6443). */
export interface RestClientOptions extends ClientTls {
  readonly servers: readonly string[];
  /** Name of the component: kubelet, kubectl … */
  readonly userAgent: string;
  /** Per request, µs; default 32 s. */
  readonly timeout?: Micros;
  /** Absent: none. */
  readonly limits?: Limits;
}
/** How many requests a client may send: so many a second, and so many at once after a pause. Watches are not counted. */
export interface Limits {
  readonly qps: number;
  readonly burst: number;
}
/** A client with its own connections. A command closes them at its end. */
export interface RestClient extends Client {
  /** The same connections with a bearer token. A server prefers the certificate of a connection, so this client must have none. */
  withToken(token: () => string): RestClient;
  /** The same connections with other limits. Each client that is made from another one has a bucket of its own. */
  withLimits(limits: Limits | undefined): RestClient;
  close(): void;
}
export type CreateRestClient = (env: Env, options: RestClientOptions) => RestClient;
