import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import type { Env } from '../../sim/env.ts';
import type { CreateHttpClient } from '../../sim/net/http.ts';
import type { Options } from './options.ts';
import type { ServedResource, Server } from './server.ts';
import type { EtcdApi } from './storage/etcd-client.ts';
import { kindsIn } from '../../api/availability.ts';
import { imageRelease } from '../../api/releases.ts';
import { SERVICE_CIDR } from '../../api/kinds/index.ts';
import { selectableFieldOf } from '../../api/scheme.ts';
import { definitionOf, isDefined } from '../../api/strategy/index.ts';
import { must } from '../../lib/assert.ts';
import { DEFAULT_CONFIGURATION } from './admission/configuration.ts';
import { ADMISSION_PLUGINS } from './admission/index.ts';
import { AuditIds } from './audit-ids.ts';
import { Authenticator } from './auth/authenticate.ts';
import { createAuthorizer } from './auth/authorizer.ts';
import { Rbac } from './auth/rbac.ts';
import type { AuditLog } from './context.ts';
import { Deadlines } from './deadlines.ts';
import { createAdmittance } from './flow-control/admittance.ts';
import { FlowControl } from './flow-control/flow-control.ts';
import { Registry } from './registry.ts';
import { rulesOf } from './resources/index.ts';
import { IpAllocator } from './services/ip-allocator.ts';
import { readyRanges } from './services/service-ranges.ts';
import { PortAllocator } from './services/port-allocator.ts';
import { isCompacted, isFuture } from './storage/errors.ts';
import { EventLeases } from './storage/event-leases.ts';
import { publishDirectory } from './storage/publish-directory.ts';
import { Store } from './storage/store.ts';
import { fieldMark, WatchCache } from './storage/watch-cache.ts';
import { WatchHub } from './storage/watch-hub.ts';
import { StartHooks } from './start-hooks.ts';
import { GeneratedNames } from './storage/generated-names.ts';
import { Work } from './work.ts';

export function createServer(
  env: Env,
  etcd: EtcdApi,
  options: Options,
  createHttpClient: CreateHttpClient,
  admissionConfiguration = DEFAULT_CONFIGURATION,
  audit?: AuditLog,
  admission = ADMISSION_PLUGINS,
): Server {
  const release = imageRelease(env);
  const hub = new WatchHub(env, etcd);
  const store = new Store(etcd);
  const caches = new Map<string, WatchCache>();
  const cacheOf = (kind: Kind): WatchCache => {
    const { storagePrefix, indexedField } = kind;
    let cache = caches.get(storagePrefix);
    if (cache === undefined) {
      const markOf =
        indexedField === undefined
          ? undefined
          : (object: KubeObject) => fieldMark(selectableFieldOf(kind, object, indexedField));
      cache = new WatchCache(env, etcd, hub, storagePrefix, markOf);
      cache.onDeleted = (key) => store.deletions.sawDeletion(key);
      if (['', 'apps', 'batch'].includes(kind.group)) publishDirectory(env, kind.kind, cache);
      caches.set(storagePrefix, cache);
      if (isCached(kind)) cache.start();
    }
    return cache;
  };
  const registry = new Registry(kindsIn(release).map((kind) => served(kind, cacheOf(kind))));
  const rbac = new Rbac(cacheOf);
  const flowControl = new FlowControl(cacheOf);
  const deadlines = new Deadlines(env);
  return {
    env,
    release,
    started: env.uptime(),
    options,
    etcd,
    store,
    names: new GeneratedNames(env.choices, store.deletions),
    registry,
    authenticator: new Authenticator(options),
    authorizer: createAuthorizer(options.authorizationModes, rbac, cacheOf),
    rbac,
    flowControl,
    admittance: createAdmittance(env, options, deadlines, flowControl),
    work: new Work(env),
    auditIds: new AuditIds(env),
    admission,
    admissionConfiguration,
    audit,
    deadlines,
    eventLeases: new EventLeases(env, etcd, options.eventTtlSeconds),
    serviceIps: new IpAllocator(env, etcd, options.serviceClusterIpRange, () => readyRanges(cacheOf(SERVICE_CIDR))),
    nodePorts: new PortAllocator(env, etcd, options.nodePorts),
    createHttpClient,
    kubelets: new Map(),
    webhooks: new Map(),
    remote: { clients: new Map(), resources: new Map() },
    startHooks: new StartHooks(env),
    answered: new Map(),
    async watchDirectly({ storagePrefix }, revision) {
      const cache = new WatchCache(env, etcd, hub, storagePrefix, undefined, true);
      try {
        await cache.startAt(revision);
      } catch (error) {
        if (isCompacted(error)) return undefined;
        if (!isFuture(error)) throw error;
        await cache.startAt(0);
      }
      return cache;
    },
    startCache(prefix) {
      const cache = new WatchCache(env, etcd, hub, prefix);
      cache.start();
      return cache;
    },
    resource: (group, version, plural) => registry.find(group, version, plural),
    storage: (kind) => must(registry.find(kind.group, kind.version, kind.plural)),
  };
}

function same<T>(object: T): T {
  return object;
}

function isCached(kind: Kind): boolean {
  return !kind.expires;
}

function served(kind: Kind, cache: WatchCache): ServedResource {
  const { toServed = same, toStored = same } = isDefined(kind) ? (definitionOf(kind).conversion ?? {}) : {};
  return { kind, rules: rulesOf(kind), cached: isCached(kind), cache, toServed, toStored };
}
