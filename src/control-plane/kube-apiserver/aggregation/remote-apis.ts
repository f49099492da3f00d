import { joinHeaderValues } from '../../../lib/repeated-headers.ts';
import { decodeBase64 } from '../../../lib/base64.ts';
import { API_SERVICE, ENDPOINT_SLICE, SERVICE } from '../../../api/kinds/index.ts';
import { conditionOf } from '../../../api/conditions.ts';
import { keyOf, prefixOf } from '../../../api/scheme.ts';
import type { APIService, EndpointSlice, KubeObject, Service, ServiceReference } from '../../../api/types.gen.ts';
import { sortBy } from '../../../lib/order.ts';
import { SECOND } from '../../../lib/time.ts';
import type { HttpClient } from '../../../sim/net/http.ts';
import type { User } from '../auth.ts';
import type { Server } from '../server.ts';

const DIAL_TIMEOUT = 5 * SECOND;

/** An APIService whose group another API server serves. */
export type RemoteApi = APIService & { readonly spec: { readonly service: ServiceReference } };

export function remoteApiOf(server: Server, group: string, version: string): RemoteApi | undefined {
  return asRemote(server.storage(API_SERVICE).cache.get(keyOf(API_SERVICE, undefined, `${version}.${group}`)));
}

/** The most important group comes first. */
export function remoteApis(server: Server): readonly RemoteApi[] {
  const { cache } = server.storage(API_SERVICE);
  const found = [...cache.range(API_SERVICE.storagePrefix)].flatMap(([, object]) => asRemote(object) ?? []);
  return sortBy(
    found,
    ({ spec }) => -spec.groupPriorityMinimum,
    ({ spec }) => spec.group ?? '',
    ({ spec }) => -spec.versionPriority,
  );
}

function asRemote(object: unknown): RemoteApi | undefined {
  const api = object as APIService | undefined;
  return api?.spec.service === undefined ? undefined : (api as RemoteApi);
}

export function isAvailable({ status }: RemoteApi): boolean {
  return conditionOf(status?.conditions, 'Available')?.status === 'True';
}

export function serviceOf(server: Server, { namespace = '', name = '' }: ServiceReference): Service | undefined {
  return server.storage(SERVICE).cache.get(keyOf(SERVICE, namespace, name)) as Service | undefined;
}

export function slicesOf(server: Server, { namespace = '', name = '' }: ServiceReference): readonly EndpointSlice[] {
  return [...server.storage(ENDPOINT_SLICE).cache.range(prefixOf(ENDPOINT_SLICE, namespace))]
    .map(([, object]) => object as KubeObject as EndpointSlice)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
}

/** Addresses of the ready endpoints. */
export function endpointsOf(slices: readonly EndpointSlice[], portName = ''): readonly string[] {
  return slices.flatMap(({ ports, endpoints }) => {
    const port = ports?.find(({ name = '' }) => name === portName)?.port;
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
    return port === undefined ? [] : ready.flatMap(({ addresses }) => addresses.map((ip) => `${ip}:${port}`));
  });
}

/** The Service's address. With `--enable-aggregator-routing`, an endpoint, because kube-proxy does not run on this machine. */
export function addressOf(server: Server, reference: ServiceReference): string | undefined {
  const { clusterIP = '', ports = [] } = serviceOf(server, reference)?.spec ?? {};
  const { port = 443 } = reference;
  if (server.options.aggregatorRouting)
    return endpointsOf(slicesOf(server, reference), ports.find((each) => each.port === port)?.name)[0];
  return clusterIP === '' || clusterIP === 'None' ? undefined : `${clusterIP}:${port}`;
}

/** Models kube-aggregator/pkg/apiserver/resolvers.go. */
export function clientOf(server: Server, { spec: { service, caBundle } }: RemoteApi): HttpClient | undefined {
  const address = addressOf(server, service);
  if (address === undefined) return undefined;
  const known = server.remote.clients.get(address);
  if (known !== undefined) return known;
  const client = server.createHttpClient(server.env, address, {
    protocol: 'api',
    connectTimeout: DIAL_TIMEOUT,
    credentials: server.options.proxyCredentials,
    authorities: caBundle === undefined ? undefined : new TextDecoder().decode(decodeBase64(caBundle)),
  });
  server.remote.clients.set(address, client);
  return client;
}

/** Tells the other server who asks. Models client-go/transport SetAuthProxyHeaders. */
export function userHeaders({ name, uid, groups, extra = {} }: User): Readonly<Record<string, string>> {
  return {
    'x-remote-user': name,
    'x-remote-group': joinHeaderValues(groups),
    ...(uid === undefined ? {} : { 'x-remote-uid': uid }),
    ...Object.fromEntries(
      Object.entries(extra).map(([key, values]) => [
        `x-remote-extra-${encodeURIComponent(key.toLowerCase())}`,
        joinHeaderValues(values),
      ]),
    ),
  };
}
