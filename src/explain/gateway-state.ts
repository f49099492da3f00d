// The state of Gateways and HTTPRoutes in words. The reasons come from their status, if a controller has written one.
import { conditionOf } from '../api/conditions.ts';
import { keyOfReference } from '../api/gateway-api/attachment.ts';
import type { BackendRef, Gateway, HTTPRoute, Match, RouteRule } from '../api/gateway-api/types.ts';
import type { Condition } from '../api/types.gen.ts';
import { deepEqual } from '../lib/json.ts';
import { PREFIX } from '../observe/store/stored.ts';
import type { World } from '../observe/model/world.ts';
import { readyEndpoints } from './answers/service.ts';
import { GATEWAY_CLASSES, gatewayAt, parentKey, parentsOf, serviceOfGateway } from '../observe/selectors/gateways.ts';

export interface Trouble {
  /** A sentence without its full stop. */
  readonly text: string;
  /** It usually ends by itself. */
  readonly waits?: true;
}

const NOT_YET_ACCEPTED: Trouble = { text: 'No controller has accepted it yet', waits: true };

const failed = (conditions: readonly Condition[] | undefined, ...types: string[]): Condition | undefined =>
  conditions?.find(({ type, status }) => types.includes(type) && status === 'False');

export function troubleOfGateway(world: World, gateway: Gateway): Trouble | undefined {
  const { spec, status } = gateway;
  if (!world.objects.has(GATEWAY_CLASSES + spec.gatewayClassName))
    return { text: `GatewayClass ${spec.gatewayClassName} does not exist` };
  if ((conditionOf(status?.conditions, 'Accepted')?.status ?? 'Unknown') === 'Unknown') return NOT_YET_ACCEPTED;
  const own = failed(status?.conditions, 'Accepted', 'Programmed');
  if (own !== undefined)
    return { text: own.message, ...(/^(AddressNotAssigned|Pending)$/.test(own.reason) ? { waits: true } : {}) };
  // A controller that is gone leaves its last status behind.
  const service = serviceOfGateway(world, gateway);
  if (service !== undefined && readyEndpoints(world, service.key) === 0)
    return { text: 'Its controller has no Ready Pods' };
  const listeners = (status?.listeners ?? []).flatMap(({ name, conditions }) => {
    const message = failed(conditions, 'Accepted', 'ResolvedRefs')?.message;
    return message === undefined ? [] : { text: `Listener ${name}: ${message}` };
  });
  return listeners[0];
}

export function stateOfRoute(world: World, route: HTTPRoute) {
  const parents = parentsOf(route).map((parent) => {
    const key = parentKey(route, parent);
    const conditions = route.status?.parents?.find(({ parentRef }) => deepEqual(parentRef, parent))?.conditions;
    const refusal = failed(conditions, 'Accepted');
    const trouble: Trouble | undefined =
      gatewayAt(world, key) === undefined
        ? { text: `Gateway ${parent.name} does not exist` }
        : conditions === undefined
          ? NOT_YET_ACCEPTED
          : refusal && { text: `Not accepted: ${refusal.message}` };
    return { key, trouble, unresolved: failed(conditions, 'ResolvedRefs')?.message };
  });
  const troubles: Trouble[] = [
    ...(parents.length === 0 ? [{ text: "It doesn't reference a Gateway" }] : []),
    ...parents.flatMap(({ trouble }) => trouble ?? []),
    ...parents.flatMap(({ unresolved }) => (unresolved === undefined ? [] : { text: unresolved })),
  ];
  return {
    /** Keys of the Gateways that have accepted it. */
    gateways: parents.flatMap(({ key, trouble }) => (trouble === undefined ? key : [])),
    troubles: [...new Map(troubles.map((trouble) => [trouble.text, trouble])).values()],
  };
}

export const serviceKey = ({ metadata }: HTTPRoute, backend: BackendRef): string =>
  PREFIX.services + keyOfReference(backend, metadata.namespace);

/** The backends of a rule, each with its share of the requests in percent. */
export function sharesOf({ backendRefs = [] }: RouteRule): (BackendRef & { readonly percent: number })[] {
  const total = backendRefs.reduce((sum, { weight = 1 }) => sum + weight, 0);
  return backendRefs.map((backend) => ({ ...backend, percent: total > 0 ? ((backend.weight ?? 1) * 100) / total : 0 }));
}

export const percentText = (percent: number): string => `${Number(percent.toPrecision(3))} %`;

function matchText({ method, path, headers = [], queryParams = [] }: Match): string {
  const isAll = (path?.value ?? '/') === '/' && path?.type !== 'Exact';
  return [
    method ?? [],
    isAll ? [] : (path?.value ?? '/'),
    queryParams.map(({ name, value }) => `?${name}=${value}`),
    headers.map(({ name, value }) => `${name}: ${value}`),
  ]
    .flat()
    .join(' ');
}

/** Empty: the rule matches all requests. */
export function conditionText({ matches = [] }: RouteRule): string {
  const all = matches.map(matchText);
  return all.includes('') ? '' : all.join(' or ');
}

/** `shop-v1 (90 %) and shop-v2 (10 %)` */
export function targetText(rule: RouteRule): string {
  if (rule.filters?.some(({ requestRedirect }) => requestRedirect !== undefined)) return 'a redirect';
  const used = sharesOf(rule).filter(({ percent }) => percent > 0);
  const names = used.map(({ name, percent }) => (used.length > 1 ? `${name} (${percentText(percent)})` : name));
  return names.join(' and ') || 'no backend';
}
