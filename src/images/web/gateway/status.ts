// The status of GatewayClasses, Gateways and HTTPRoutes, with the conditions and reasons of the Gateway API.
import { conditionOf } from '../../../api/conditions.ts';
import { GATEWAY_GROUP, type Gateway, type GatewayClass, type HTTPRoute } from '../../../api/gateway-api/types.ts';
import type { Condition, KubeObject } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import { isAccepted, isServed, refusalOfClass, type CheckedListener } from './gateways.ts';
import { CONTROLLER_NAME, problem, type Problem } from './objects.ts';
import { routesAt, type CheckedRoute } from './routes.ts';
import type { Entrance } from './services.ts';

type Fact = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>;

/** The condition is true unless there is a problem. Its reason is its type then. */
const fact = (type: string, trouble: Problem | undefined, message: string): Fact =>
  trouble === undefined ? { type, status: 'True', reason: type, message } : { type, status: 'False', ...trouble };

/** A transition time changes only with the status. Conditions of other types belong to others, and stay. */
function stamped({ metadata }: KubeObject, old: readonly Condition[] = [], now: string, facts: Fact[]): Condition[] {
  const own = facts.map((one) => {
    const before = conditionOf(old, one.type);
    const lastTransitionTime = before?.status === one.status ? before.lastTransitionTime : now;
    return { ...one, observedGeneration: metadata.generation ?? 0, lastTransitionTime };
  });
  return [...own, ...old.filter(({ type }) => conditionOf(own, type) === undefined)];
}

export function withClassStatus(own: GatewayClass, now: string): GatewayClass {
  const facts = [fact('Accepted', refusalOfClass(own), 'The controller serves the Gateways of this class')];
  return { ...own, status: { ...own.status, conditions: stamped(own, own.status?.conditions, now, facts) } };
}

/** `refused`: the API server's answer, if it has refused the Gateway's Service. */
export function withGatewayStatus(
  entrance: Entrance,
  routes: readonly CheckedRoute[],
  refused: string | undefined,
  now: string,
): Gateway {
  const { gateway, wanted, existing, listeners } = entrance;
  const ips = wanted === undefined ? [] : (existing?.status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? []);
  const waits = whyNotProgrammed(entrance, ips.length > 0, refused);
  const facts = [acceptanceOf(entrance), fact('Programmed', waits, 'The Gateway has an address and takes requests')];
  const status = {
    ...(ips.length === 0 ? {} : { addresses: ips.map((value) => ({ type: 'IPAddress', value })) }),
    conditions: stamped(gateway, gateway.status?.conditions, now, facts),
    listeners: listeners.map((one) => {
      const { name } = one.listener;
      const before = gateway.status?.listeners?.find((each) => each.name === name)?.conditions;
      return {
        name,
        supportedKinds: one.takesRoutes ? [{ group: GATEWAY_GROUP, kind: 'HTTPRoute' }] : [],
        attachedRoutes: routesAt(one, routes).length,
        conditions: stamped(gateway, before, now, factsOfListener(one, waits)),
      };
    }),
  };
  return { ...gateway, status };
}

const troubleOf = ({ refusal, conflict, unresolved }: CheckedListener): string =>
  (refusal ?? conflict ?? unresolved)?.message ?? '';

function acceptanceOf({ refusal, listeners }: Entrance): Fact {
  const invalid = listeners.find((one) => !isAccepted(one));
  if (refusal !== undefined || invalid === undefined) return fact('Accepted', refusal, 'The Gateway is valid');
  return {
    type: 'Accepted',
    status: listeners.some(isAccepted) ? 'True' : 'False',
    ...problem('ListenersNotValid', `The listener ${invalid.listener.name} is invalid: ${troubleOf(invalid)}`),
  };
}

function whyNotProgrammed(entrance: Entrance, hasAddress: boolean, refused: string | undefined): Problem | undefined {
  const { wanted, existing, refusal, listeners } = entrance;
  if (wanted === undefined || !listeners.some(isServed))
    return problem('Invalid', refusal?.message ?? listeners.map(troubleOf)[0] ?? 'The Gateway has no listener');
  if (refused !== undefined) return problem('NoResources', `The API server refuses the Gateway's Service: ${refused}`);
  const service = `The Service ${wanted.metadata.name} in ${wanted.metadata.namespace ?? ''}`;
  if (!hasAddress) return problem('AddressNotAssigned', `${service} has no external address yet`);
  return deepEqual(wanted.spec, existing?.spec) ? undefined : problem('Pending', `${service} gets new ports`);
}

function factsOfListener(one: CheckedListener, waits: Problem | undefined): Fact[] {
  const { refusal, conflict, unresolved } = one;
  const idle = isServed(one) ? waits && problem('Pending', waits.message) : problem('Invalid', troubleOf(one));
  return [
    fact('Accepted', refusal ?? (conflict && problem('PortUnavailable', conflict.message)), 'The listener is valid'),
    conflict === undefined
      ? { type: 'Conflicted', status: 'False', ...problem('NoConflicts', 'No other listener conflicts with it') }
      : { type: 'Conflicted', status: 'True', ...conflict },
    fact('ResolvedRefs', unresolved, 'All references are resolved'),
    fact('Programmed', idle, 'The listener takes requests'),
  ];
}

/** The entries of other controllers stay. */
export function withRouteStatus({ route, rules, parents }: CheckedRoute, now: string): HTTPRoute {
  const old = route.status?.parents ?? [];
  const others = old.filter(({ controllerName }) => controllerName !== CONTROLLER_NAME);
  const [unresolved] = rules.flatMap(({ backends }) => backends.flatMap((backend) => backend.unresolved ?? []));
  const own = parents.map(({ reference, refusal }) => {
    const before = old.find((one) => !others.includes(one) && deepEqual(one.parentRef, reference))?.conditions;
    const facts = [
      fact('Accepted', refusal, 'The Gateway serves this route'),
      fact('ResolvedRefs', unresolved, 'All references are resolved'),
    ];
    return { parentRef: reference, controllerName: CONTROLLER_NAME, conditions: stamped(route, before, now, facts) };
  });
  // Another controller may put its entries last, too. A new order alone is no reason to write.
  const isSame = deepEqual(
    own,
    old.filter((one) => !others.includes(one)),
  );
  return isSame ? route : { ...route, status: { parents: [...others, ...own] } };
}
