import type { KubeObject } from '../../api/types.gen.ts';
import type { Kind } from '../../api/kind.ts';
import type { Env } from '../../sim/env.ts';
import type { CreateHttpClient, HttpClient } from '../../sim/net/http.ts';
import type { AdmissionPlugin } from './admission/admission.ts';
import type { RemoteState } from './aggregation/remote-apis.ts';
import type { AdmissionConfiguration } from './admission/configuration.ts';
import type { AuditLog } from './audit/contract.ts';
import type { AuditIds } from './audit-ids.ts';
import type { Authenticator } from './auth/authenticate.ts';
import type { Authorizer } from './auth.ts';
import type { Rbac } from './auth/rbac.ts';
import type { StartHooks } from './start-hooks.ts';
import type { Admittance } from './flow-control/admittance.ts';
import type { FlowControl } from './flow-control/flow-control.ts';
import type { Options } from './options.ts';
import type { Rules } from './resources/rules.ts';
import type { EventLeases } from './storage/event-leases.ts';
import type { EtcdApi } from './storage/etcd-client.ts';
import type { Stored } from './storage/objects.ts';
import type { Store } from './storage/store.ts';
import type { WatchCache } from './storage/watch-cache.ts';
import type { PortAllocator } from './services/port-allocator.ts';
import type { IpAllocator } from './services/ip-allocator.ts';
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
}

/** Shared state of all handlers. etcd holds everything, so a restart loses nothing. */
export interface Server {
  readonly env: Env;
  readonly options: Options;
  readonly etcd: EtcdApi;
  readonly store: Store;
  readonly resources: readonly ServedResource[];
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly rbac: Rbac;
  readonly flowControl: FlowControl;
  readonly admittance: Admittance;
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
  /** Other API servers behind this one. */
  readonly remote: RemoteState;
  readonly startHooks: StartHooks;
  /** The number of answered requests by their code and target, for `/metrics`. */
  readonly answered: Map<string, number>;
  /** A watch on etcd that starts at a revision, or now at 0. Undefined: etcd has compacted the revision. */
  watchDirectly(kind: Kind, revision: number): Promise<WatchCache | undefined>;
  resource(group: string, version: string, plural: string): ServedResource | undefined;
  /** The resource that holds the stored form of this kind. */
  storage(kind: Kind): ServedResource;
}
