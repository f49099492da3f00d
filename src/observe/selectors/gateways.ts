// Gateways and HTTPRoutes in etcd. They are custom resources, so only well-formed ones count.
import { keyOfReference, namesGateway, namesListener, sharedHosts } from '../../api/gateway-api/attachment.ts';
import { isGateway, isRoute } from '../../api/gateway-api/shapes.ts';
import {
  GATEWAY_ANNOTATION,
  GATEWAY_GROUP,
  type Gateway,
  type HTTPRoute,
  type ParentRef,
} from '../../api/gateway-api/types.ts';
import type { Visit } from '../../api/visitors.ts';
import { formatUrl } from '../../lib/url.ts';
import { objectOf, PREFIX, readAs } from '../store/stored.ts';
import type { StoredObject, World } from '../model/world.ts';
import { storedUnder } from './stored-under.ts';

export const GATEWAY_API = `/registry/${GATEWAY_GROUP}/`;
export const GATEWAY_CLASSES = `${GATEWAY_API}gatewayclasses/`;
export const GATEWAYS = `${GATEWAY_API}gateways/`;
export const ROUTES = `${GATEWAY_API}httproutes/`;

function read<T>(world: World, key: string, is: (object: unknown) => object is T): T | undefined {
  const stored = world.objects.get(key);
  const object = stored && objectOf(stored);
  return is(object) ? object : undefined;
}

export const gatewayAt = (world: World, key: string): Gateway | undefined =>
  key.startsWith(GATEWAYS) ? read(world, key, isGateway) : undefined;
export const routeAt = (world: World, key: string): HTTPRoute | undefined =>
  key.startsWith(ROUTES) ? read(world, key, isRoute) : undefined;

/** The Service that leads from a Gateway's ports to the pods of its controller. */
export function serviceOfGateway(
  world: World,
  { metadata: { namespace = '', name } }: Gateway,
): StoredObject | undefined {
  return storedUnder(world, PREFIX.services).findLast(
    (stored) => readAs('services', stored).metadata?.annotations?.[GATEWAY_ANNOTATION] === `${namespace}/${name}`,
  );
}

export function routesIn(world: World): (readonly [key: string, route: HTTPRoute])[] {
  return storedUnder(world, ROUTES).flatMap(({ key }) => {
    const route = routeAt(world, key);
    return route === undefined ? [] : [[key, route] as const];
  });
}

export const parentKey = ({ metadata }: HTTPRoute, parent: ParentRef): string =>
  GATEWAYS + keyOfReference(parent, metadata.namespace);

export const parentsOf = ({ spec }: HTTPRoute): ParentRef[] => (spec.parentRefs ?? []).filter(namesGateway);

/** The addresses of a route at all its Gateways, or at one. A visitor sends a plain GET, so some rules have none. */
export function visitsOfRoute(world: World, route: HTTPRoute, only?: string): Visit[] {
  const paths = (route.spec.rules ?? [])
    .flatMap(({ matches = [{}] }) => matches)
    .filter(({ headers = [], method = 'GET' }) => headers.length === 0 && method === 'GET')
    .map(({ path, queryParams = [] }) => {
      const query = queryParams.map(({ name, value }) => `${name}=${encodeURIComponent(value)}`).join('&');
      return `${path?.value ?? '/'}${query && '?'}${query}`;
    });
  const visits = parentsOf(route).flatMap((parent) => {
    const key = parentKey(route, parent);
    const gateway = key === (only ?? key) ? gatewayAt(world, key) : undefined;
    const address = gateway?.status?.addresses?.[0]?.value;
    if (gateway === undefined || address === undefined) return [];
    const listeners = gateway.spec.listeners.filter(
      (one) => namesListener(parent, one) && /^HTTPS?$/.test(one.protocol),
    );
    return listeners.flatMap((listener) =>
      sharedHosts(route, listener).flatMap((pattern) => {
        const { port, protocol } = listener;
        const host = pattern.replace('*', 'www') || address;
        const resolve = pattern === '' ? {} : { resolve: `${host}:${port}:${address}` };
        return paths.map((path) => ({
          url: formatUrl({ secure: protocol === 'HTTPS', host, port, path }),
          ...resolve,
        }));
      }),
    );
  });
  return unique(visits);
}

export function visitsOfGateway(world: World, key: string): Visit[] {
  if (!key.startsWith(GATEWAYS)) return [];
  return unique(routesIn(world).flatMap(([, route]) => visitsOfRoute(world, route, key)));
}

const unique = (visits: readonly Visit[]): Visit[] => [...new Map(visits.map((one) => [one.url, one])).values()];
