// The shared state of the server, and the contracts of the parts that it holds and that receive it.
import type { APIResource, KubeObject } from '../../api/types.gen.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubernetesRelease } from '../../api/releases.ts';
import type { Int64 } from '../../lib/json-int64.ts';
import type { Env } from '../../sim/env.ts';
import type { CreateHttpClient, Exchange, HttpClient } from '../../sim/net/http.ts';
import type { AdmissionConfiguration } from './admission/configuration.ts';
import type { AuditIds } from './audit-ids.ts';
import type { Authorizer, User } from './auth.ts';
import type { Rbac } from './auth/rbac.ts';
import type { AuditLog, AuditRecord, RequestContext, WriteContext } from './context.ts';
import type { StartHooks } from './start-hooks.ts';
import type { FlowControl } from './flow-control/flow-control.ts';
import type { Registry } from './registry.ts';
import type { Options } from './options.ts';
import type { DeleteRequest } from './request-options.ts';
import type { EventLeases } from './storage/event-leases.ts';
import type { EtcdApi } from './storage/etcd-client.ts';
import type { GeneratedNames } from './storage/generated-names.ts';
import type { Stored } from './storage/objects.ts';
import type { Store } from './storage/store.ts';
import type { WatchCache } from './storage/watch-cache.ts';
import type { PortAllocator } from './services/port-allocator.ts';
import type { IpAllocator } from './services/ip-allocator.ts';
import type { Work } from './work.ts';
import type { Deadlines } from './deadlines.ts';

/** A served resource: its kind, its storage and its special rules. */
export interface ServedResource {
  readonly kind: Kind;
  readonly rules: Rules;
  /** Reads use the cache. Events have none, because they are many and have few readers. Models registry/cachesize. */
  readonly cached: boolean;
  /** Stays empty unless the resource is cached. */
  readonly cache: WatchCache;
  /** Converts between the stored and the served version. */
  toServed(stored: Stored): KubeObject;
  toStored(object: KubeObject): KubeObject;
  /** Present if a webhook converts the versions. It replaces `toStored`, and must load an object before `toServed` gets it. */
  readonly converter?: Converter;
  /** Present if the resource can go away. Each watch adds a function that ends it. */
  readonly endings?: Set<() => void>;
}

/** Its promises reject with ApiError. */
export interface Converter {
  isLoaded(stored: Stored): boolean;
  load(objects: readonly Stored[]): Promise<void>;
  store(object: KubeObject): Promise<KubeObject>;
}

/** Shared state of all handlers. etcd holds everything, so a restart loses nothing. */
export interface Server {
  readonly env: Env;
  readonly release: KubernetesRelease;
  /** The machine's uptime when the server started. */
  readonly started: number;
  readonly options: Options;
  readonly etcd: EtcdApi;
  readonly store: Store;
  readonly names: GeneratedNames;
  readonly registry: Registry<ServedResource>;
  readonly authenticator: RequestAuthenticator;
  readonly authorizer: Authorizer;
  readonly rbac: Rbac;
  readonly flowControl: FlowControl;
  readonly admittance: Admittance;
  readonly work: Work;
  readonly auditIds: AuditIds;
  readonly admission: readonly AdmissionPlugin[];
  readonly admissionConfiguration: AdmissionConfiguration;
  readonly audit: AuditLog | undefined;
  readonly deadlines: Deadlines;
  readonly eventLeases: EventLeases;
  readonly serviceIps: IpAllocator;
  readonly nodePorts: PortAllocator;
  readonly createHttpClient: CreateHttpClient;
  /** Clients of kubelets by address. */
  readonly kubelets: Map<string, HttpClient>;
  /** Idle clients of webhooks by address, name and authorities. */
  readonly webhooks: Map<string, HttpClient>;
  /** Other API servers behind this one. */
  readonly remote: RemoteState;
  readonly startHooks: StartHooks;
  /** The number of answered requests by their code and target, for `/metrics`. */
  readonly answered: Map<string, number>;
  /** A watch on etcd that starts at a revision, or now at 0. Undefined: etcd has compacted the revision. */
  watchDirectly(kind: Kind, revision: number): Promise<WatchCache | undefined>;
  /** The cache of a custom kind. */
  startCache(prefix: string): WatchCache;
  resource(group: string, version: string, plural: string): ServedResource | undefined;
  /** The resource that holds the stored form of this kind. */
  storage(kind: Kind): ServedResource;
}

export interface AdmissionAttributes {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly kind: Kind;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly user: User;
  readonly dryRun: boolean;
  /** Identifies a new object for random choices, also before it has a name. */
  readonly subject?: string;
  /** Plugins add texts for `Warning` headers. */
  readonly warnings: string[];
  /** Plugins add annotations. */
  readonly audit?: AuditRecord | undefined;
  /** Webhooks and policies see the options in the URL, and those of a deletion. */
  readonly request?: Pick<RequestContext, 'info' | 'query' | 'stages'> | undefined;
  readonly deletion?: DeleteRequest;
  /** Another request has led to this one, as an eviction leads to a deletion. Webhooks and policies do not see it. */
  readonly isSideEffect?: boolean;
}

/** An admission plugin, one per file. The server may call it again if it retries a write. */
export interface AdmissionPlugin {
  readonly name: string;
  /** Objects in etcd configure the plugin. It also sees bindings, evictions and connections. */
  readonly isDynamic?: true;
  /** Returns the object to continue with. Throws ApiError to reject the request. */
  admit?(
    server: Server,
    attributes: AdmissionAttributes,
    object: KubeObject,
    old: KubeObject | undefined,
  ): Promise<KubeObject> | KubeObject;
  validate?(
    server: Server,
    attributes: AdmissionAttributes,
    object: KubeObject | undefined,
    old: KubeObject | undefined,
  ): Promise<void> | void;
}

/** A reservation for a write. A failed write releases it. */
export interface Reservation {
  readonly object: KubeObject;
  commit(): void;
  revert(): Promise<void> | void;
}

/** Storage rules of a kind, beside its strategy in src/api/strategy. Models the differences from the generic registry in pkg/registry. */
export interface Rules {
  /** An update may omit the resourceVersion. */
  readonly unconditionalUpdate: boolean;
  /** A delete answers with the object instead of a Status. */
  readonly returnsDeleted: boolean;
  /** The garbage collector handles the kind's dependents. */
  readonly garbageCollected: boolean;
  /** A deletion keeps the dependents, unless the client says otherwise. */
  readonly orphansDependents?: boolean;
  /** The server warns clients that do not say what happens to the dependents. */
  readonly deletionWarning?: string;
  /** Adds the creation time or the creator to a new object. */
  stamp?(object: KubeObject, now: string, user: User): KubeObject;
  /** Checks additional permissions for this object. Throws ApiError. `old` is absent for a creation. */
  authorize?(server: Server, resource: ServedResource, ctx: WriteContext, object: KubeObject, old?: KubeObject): void;
  /** Works as `stamp` for updates. */
  stampUpdate?(next: KubeObject, current: KubeObject, now: string): KubeObject;
  /** Marks the object at the first request to delete it, instead of the usual rules. */
  beginDeletion?(object: KubeObject, now: string): KubeObject;
  /** Seconds of grace for the object's component. Absent: deletion is immediate. */
  gracePeriod?(object: KubeObject, asked: Int64 | undefined): Int64;
  /** An update that removes the last finalizer may delete the object. */
  mayDeleteDuringUpdate?(next: KubeObject): boolean;
  reserveForCreate?(server: Server, object: KubeObject, dryRun: boolean): Promise<Reservation>;
  reserveForUpdate?(server: Server, next: KubeObject, current: KubeObject, dryRun: boolean): Promise<Reservation>;
  afterDelete?(server: Server, object: KubeObject): Promise<void>;
}

/** This server's knowledge of other API servers. */
export interface RemoteState {
  /** By address. */
  readonly clients: Map<string, HttpClient>;
  /** The last known resources, by APIService. */
  readonly resources: Map<string, readonly APIResource[]>;
}

/** The part of an answer that flow control needs. */
export interface Answering {
  /** Headers for every answer. */
  headers: Readonly<Record<string, string>>;
  given(): boolean;
  onAnswer(then: () => void): void;
}

/** Runs the request at once or later, or answers with a rejection. A watch keeps its seat until it has started. */
export type Admittance = (server: Server, ctx: RequestContext, answering: Answering, goOn: () => void) => void;

export type Handler = (server: Server, ctx: RequestContext, resource: ServedResource) => Promise<void>;

export interface RequestAuthenticator {
  /** Undefined: no credentials of the request are valid. */
  authenticate(server: Server, exchange: Exchange): User | undefined;
}
