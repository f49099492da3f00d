// The objects of a cluster as ingress controllers use them.
import type { EndpointSlice, Ingress, IngressClass, KubeObject, Secret, Service } from '../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import type { Informer } from '../../../client/contract.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { Endpoints, EndpointSlices, IngressClasses, Ingresses, Secrets, Services } from '../../../client/resources.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { SECOND, type Credentials, type Env } from '../../../sim/env.ts';
import { credentialsOf } from '../ingress-nginx/certificate.ts';

/** A short pause joins the changes of one moment. */
const PAUSE = SECOND / 10;

/** Keys are `namespace/name`. */
export interface Cluster {
  readonly ingresses: readonly Ingress[];
  readonly classes: readonly IngressClass[];
  service(key: string): Service | undefined;
  secret(key: string): Secret | undefined;
  /** Addresses of pods behind a named port of the Service. `all`: also of pods that are not ready. */
  endpoints(key: string, port: string, all?: boolean): readonly string[];
}

/** Calls `changed` when all objects are known, and after their changes. `classes`: the controller may read IngressClasses. */
export async function watchCluster(
  env: Env,
  client: Client,
  changed: (cluster: Cluster) => void,
  { hasClasses = true } = {},
): Promise<void> {
  // Roles of older tutorials allow Endpoints only.
  const hasSlices = await isAllowed(client);
  const ingresses = createInformer(env, client, Ingresses);
  const services = createInformer(env, client, Services);
  const secrets = createInformer(env, client, Secrets);
  const slices = createInformer(env, client, EndpointSlices);
  const endpoints = createInformer(env, client, Endpoints);
  const classes = createInformer(env, client, IngressClasses);
  const inSlices = serversIn(slices);
  const inEndpoints = (key: string, port: string, all: boolean): readonly string[] =>
    (endpoints.get(key)?.subsets ?? []).flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }) => {
      const number = ports.find(({ name = '' }) => name === port)?.port;
      const found = all ? [...addresses, ...notReadyAddresses] : addresses;
      return number === undefined ? [] : found.map(({ ip }) => `${ip}:${number}`);
    });
  const addresses = hasSlices ? slices : endpoints;
  watchTogether(env, [ingresses, services, secrets, addresses, ...(hasClasses ? [classes] : [])], () => {
    if (!ingresses.synced || !services.synced || !addresses.synced) return;
    changed({
      ingresses: ingresses.list(),
      classes: classes.list(),
      service: (key) => services.get(key),
      secret: (key) => secrets.get(key),
      endpoints: (key, port, all = false) => [...new Set((hasSlices ? inSlices : inEndpoints)(key, port, all))].sort(),
    });
  });
}

/** Returns a function that finds the addresses behind a named port of a Service. */
export function serversIn(slices: Informer<EndpointSlice>): (key: string, port: string, all: boolean) => string[] {
  slices.addIndex('service', ({ metadata }) => [
    `${metadata.namespace ?? ''}/${metadata.labels?.['kubernetes.io/service-name'] ?? ''}`,
  ]);
  return (key, port, all) =>
    slices.byIndex('service', key).flatMap((slice) => {
      const number = slice.ports?.find(({ name = '' }) => name === port)?.port;
      const ready = (slice.endpoints ?? []).filter(({ conditions: { ready: isReady, terminating } = {} }) =>
        all ? terminating !== true : isReady !== false,
      );
      return number === undefined ? [] : ready.flatMap(({ addresses }) => addresses.map((ip) => `${ip}:${number}`));
    });
}

/** Starts the informers, and calls `sync` after their first lists and their changes. */
export function watchTogether(env: Env, informers: readonly Informer<KubeObject>[], sync: () => void): void {
  let isWaiting = false;
  const later = (): void => {
    if (isWaiting) return;
    isWaiting = true;
    env.after(PAUSE, () => {
      isWaiting = false;
      sync();
    });
  };
  for (const each of informers) {
    each.onChange(later);
    each.whenSynced(later);
    each.start();
  }
}

async function isAllowed(client: Client): Promise<boolean> {
  try {
    await client.list(EndpointSlices, { limit: 1 });
    return true;
  } catch (error) {
    if (error instanceof ApiError || error instanceof RpcFailure) return !(error instanceof ApiError);
    throw error;
  }
}

/** Certificates by host. */
export type Certificates = Readonly<Record<string, Credentials>>;

export function certificatesOf(ingresses: readonly Ingress[], { secret }: Pick<Cluster, 'secret'>): Certificates {
  const found = ingresses.flatMap(({ metadata, spec }) =>
    (spec.tls ?? []).flatMap(({ hosts = [], secretName = '' }) => {
      const credentials = credentialsOf(secret(`${metadata.namespace ?? ''}/${secretName}`));
      const names = hosts.length > 0 ? hosts : (spec.rules ?? []).map(({ host = '' }) => host);
      return credentials === undefined ? [] : names.map((host) => [host, credentials] as const);
    }),
  );
  return Object.fromEntries(found);
}
