// Kong's declarative configuration, and how Kong chooses a route. Models kong/router/traditional.lua.
import { regexpOf } from '../../../lib/regexp.ts';
import { sortBy } from '../../../lib/order.ts';

export interface Route {
  readonly name?: string;
  readonly hosts?: readonly string[];
  /** `~` starts a regular expression. */
  readonly paths?: readonly string[];
  readonly methods?: readonly string[];
  readonly strip_path?: boolean;
  readonly preserve_host?: boolean;
}

export interface Service {
  readonly name?: string;
  readonly url?: string;
  readonly protocol?: string;
  /** A host, or the name of an upstream. */
  readonly host?: string;
  readonly port?: number;
  readonly path?: string;
  readonly routes?: readonly Route[];
}

export interface Configuration {
  readonly services?: readonly Service[];
  readonly upstreams?: readonly { readonly name: string; readonly targets?: readonly { readonly target: string }[] }[];
  readonly certificates?: readonly {
    readonly cert: string;
    readonly key: string;
    readonly snis?: readonly { readonly name: string }[];
  }[];
}

/** A path of a route. */
export interface Candidate {
  readonly service: Service;
  readonly route: Route;
  readonly path: string;
}

/** Routes with a host come first, then regular expressions, then long paths. */
export function candidatesOf({ services = [] }: Configuration): readonly Candidate[] {
  const all = services.flatMap((service) =>
    (service.routes ?? []).flatMap((route) => (route.paths ?? ['/']).map((path) => ({ service, route, path }))),
  );
  return sortBy(
    all,
    ({ route }) => (route.hosts === undefined ? 2 : route.hosts.some((host) => host.includes('*')) ? 1 : 0),
    ({ path }) => (path.startsWith('~') ? 0 : 1),
    ({ path }) => -path.length,
  );
}

/** The part of the path that the route names. Undefined: the route is for other requests. */
export function matchOf({ route, path }: Candidate, method: string, host: string, wanted: string): string | undefined {
  const isHost = ({ hosts }: Route): boolean =>
    hosts === undefined ||
    hosts.some((each) => each === host || (each.startsWith('*.') && host.endsWith(each.slice(1))));
  if (!isHost(route) || route.methods?.includes(method) === false) return undefined;
  if (path.startsWith('~')) return regexpOf(`^(?:${path.slice(1)})`)?.exec(wanted)?.[0];
  return wanted.startsWith(path) ? path : undefined;
}
