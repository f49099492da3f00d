// Attaches HTTPRoutes to listeners, and resolves their backends.
import { keyOfReference, namesGateway, namesListener, sharedHosts } from '../../../api/gateway-api/attachment.ts';
import { unsupportedInRoute } from '../../../api/gateway-api/shapes.ts';
import type { BackendRef, HTTPRoute, ParentRef, RouteRule } from '../../../api/gateway-api/types.ts';
import { DurationError, parseDuration } from '../../../lib/duration.ts';
import { sortBy } from '../../../lib/order.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import type { CheckedGateway, CheckedListener } from './gateways.ts';
import { keyOf, missingGrant, problem, unsupported, type Objects, type Problem } from './objects.ts';

const DEFAULT_TIMEOUT: Micros = 30 * SECOND;
/** `0s` asks for the longest time-out that the proxy has. */
const MAX_TIMEOUT: Micros = 3_600 * SECOND;

export interface Backend {
  readonly reference: BackendRef;
  /** `namespace/name` */
  readonly service: string;
  readonly weight: number;
  readonly unresolved: Problem | undefined;
  /** The addresses of its ready endpoints. */
  readonly servers: readonly string[];
}

export interface CheckedRule {
  readonly rule: RouteRule;
  readonly backends: readonly Backend[];
  readonly timeout: Micros;
}

export interface Parent {
  readonly reference: ParentRef;
  readonly refusal: Problem | undefined;
  readonly listeners: readonly CheckedListener[];
}

export interface CheckedRoute {
  readonly route: HTTPRoute;
  readonly rules: readonly CheckedRule[];
  /** Only the Gateways of this controller. */
  readonly parents: readonly Parent[];
}

/** The oldest route comes first, because it wins a tie. */
export function checkRoutes(objects: Objects, gateways: readonly CheckedGateway[]): CheckedRoute[] {
  const byKey = new Map(gateways.map((one) => [keyOf(one.gateway), one]));
  return sortBy(objects.routes, ({ metadata }) => metadata.creationTimestamp ?? '', keyOf).map((route) => {
    const { parentRefs = [], rules: wanted = [{}] } = route.spec;
    const rules = wanted.map((rule) => ({
      rule,
      backends: (rule.backendRefs ?? []).map((reference) => backendOf(objects, route, reference)),
      timeout: timeoutOf(rule),
    }));
    const wrongTime = rules.findIndex(({ timeout }) => !(timeout > 0));
    const [path] = [...unsupportedInRoute(route), ...(wrongTime < 0 ? [] : [`spec.rules[${wrongTime}].timeouts`])];
    const parents = parentRefs.filter(namesGateway).flatMap((reference) => {
      const gateway = byKey.get(keyOfReference(reference, route.metadata.namespace));
      if (gateway === undefined) return [];
      const found = unsupported(path) ?? listenersFor(route, reference, gateway);
      return 'reason' in found
        ? { reference, refusal: found, listeners: [] }
        : { reference, refusal: undefined, listeners: found };
    });
    return { route, rules, parents };
  });
}

export function routesAt(listener: CheckedListener, routes: readonly CheckedRoute[]): CheckedRoute[] {
  return routes.filter(({ parents }) => parents.some(({ listeners }) => listeners.includes(listener)));
}

function listenersFor(route: HTTPRoute, parent: ParentRef, { listeners }: CheckedGateway): CheckedListener[] | Problem {
  const { namespace = '' } = route.metadata;
  const { name, sectionName, port } = parent;
  const named = listeners.filter(({ listener }) => namesListener(parent, listener));
  if (named.length === 0) {
    const wanted = [sectionName ?? [], port === undefined ? [] : `on port ${port}`].flat().join(' ');
    return problem('NoMatchingParent', `The Gateway ${name} has no listener ${wanted}`);
  }
  const allowed = named.filter((one) => one.takesRoutes && one.allowsNamespace(namespace));
  if (allowed.length === 0)
    return problem('NotAllowedByListeners', `The Gateway ${name} allows no HTTPRoute of the namespace ${namespace}`);
  const fitting = allowed.filter(({ listener }) => sharedHosts(route, listener).length > 0);
  if (fitting.length > 0) return fitting;
  return problem('NoMatchingListenerHostname', `No listener of the Gateway ${name} has a hostname of this route`);
}

function backendOf(objects: Objects, route: HTTPRoute, reference: BackendRef): Backend {
  const service = keyOfReference(reference, route.metadata.namespace);
  const port = portOf(objects, route, reference, service);
  const common = { reference, service, weight: Math.max(0, reference.weight ?? 1) };
  return typeof port === 'string'
    ? { ...common, unresolved: undefined, servers: objects.endpoints(service, port) }
    : { ...common, unresolved: port, servers: [] };
}

/** The name of the Service's port. */
function portOf(objects: Objects, route: HTTPRoute, reference: BackendRef, key: string): string | Problem {
  const { group = '', kind = 'Service', name, port } = reference;
  if (group !== '' || kind !== 'Service') return problem('InvalidKind', `The backend ${name} must be a Service`);
  const refusal = missingGrant(objects, route, 'Service', reference);
  if (refusal !== undefined) return refusal;
  const spec = objects.service(key)?.spec;
  if (spec === undefined) return problem('BackendNotFound', `The Service ${name} does not exist`);
  if (spec.type === 'ExternalName')
    return problem('UnsupportedValue', `This controller does not support the type ExternalName of the Service ${name}`);
  const found = spec.ports?.find((one) => one.port === port && (one.protocol ?? 'TCP') === 'TCP');
  if (found === undefined) return problem('BackendNotFound', `The Service ${name} has no TCP port ${port ?? 0}`);
  return found.name ?? '';
}

/** The proxy tries once, so the shorter of the two limits counts. NaN: one is no duration. */
function timeoutOf({ timeouts: { request, backendRequest } = {} }: RouteRule): Micros {
  try {
    const limits = [request ?? [], backendRequest ?? []].flat().map((text) => parseDuration(text) || MAX_TIMEOUT);
    return limits.length === 0 ? DEFAULT_TIMEOUT : Math.min(MAX_TIMEOUT, ...limits);
  } catch (error) {
    if (!(error instanceof DurationError)) throw error;
    return NaN;
  }
}
