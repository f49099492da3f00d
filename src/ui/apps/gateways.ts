// The cards of Gateways and HTTPRoutes, and the requests that each backend of a route gets.
import type { HTTPRoute, RouteRule } from '../../api/gateway-api/types.ts';
import { sortBy } from '../../lib/order.ts';
import type { History } from '../../observe/model/history.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';
import {
  conditionText,
  serviceKey,
  sharesOf,
  stateOfRoute,
  targetText,
  troubleOfGateway,
} from '../../explain/gateway-state.ts';
import {
  gatewayAt,
  GATEWAYS,
  routesIn,
  serviceOfGateway,
  visitsOfGateway,
  visitsOfRoute,
} from '../../observe/selectors/gateways.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import type { Card, ServiceCard, Share } from './model.ts';

export interface GatewayCard extends Card {
  readonly address: string | undefined;
  readonly nodePorts: readonly number[];
}

const MAX_RULES = 4;
/** The card counts this many of a rule's newest requests. */
const WINDOW = 100;

/** A Gateway in a hidden namespace has a card if a shown route uses it. */
export function gatewayCards(world: World, services: readonly ServiceCard[], isShown: (namespace: string) => boolean) {
  const routes = routesIn(world)
    .filter(([, { metadata }]) => isShown(metadata.namespace ?? ''))
    .map(([key, route]) => routeCard(world, key, route, services));
  const gateways = storedUnder(world, GATEWAYS).flatMap(({ key }): GatewayCard | [] => {
    const gateway = gatewayAt(world, key);
    const own = routes.filter((route) => route.gateways.includes(key));
    if (gateway === undefined || (own.length === 0 && !isShown(gateway.metadata.namespace ?? ''))) return [];
    const address = gateway.status?.addresses?.[0]?.value;
    const trouble = troubleOfGateway(world, gateway);
    const lines = [
      ...(address === undefined ? [] : [{ text: address }]),
      ...(trouble === undefined ? [] : [{ text: trouble.text, bad: trouble.waits !== true }]),
    ];
    const texts = { over: 'Gateway', title: gateway.metadata.name, lines };
    // A Gateway that refuses its only route stands beside it, without a link.
    const place = { row: (own[0] ?? routes[0])?.row ?? key, next: own.map(({ id }) => id) };
    const visits = visitsOfGateway(world, key);
    const service = serviceOfGateway(world, gateway);
    const nodePorts =
      (service && readAs('services', service).spec?.ports)?.flatMap(({ nodePort }) => nodePort ?? []) ?? [];
    return { id: key, key, kind: 'gateway', ...texts, stale: false, ...place, visits, address, nodePorts };
  });
  return { gateways, routes };
}

function routeCard(world: World, key: string, route: HTTPRoute, services: readonly ServiceCard[]) {
  const { hostnames = [], rules = [] } = route.spec;
  const { gateways, troubles } = stateOfRoute(world, route);
  const backends = rules.flatMap(({ backendRefs = [] }) => backendRefs.map((one) => serviceKey(route, one)));
  const reached = [...new Set(backends)].flatMap((id) => services.find((one) => one.id === id) ?? []);
  // A rule for all requests gets only the rest, so it comes last.
  const sorted = sortBy(rules.entries(), ([, rule]) => (conditionText(rule) === '' ? 1 : 0));
  const lines = [
    ...(hostnames.length === 0 ? [] : [{ text: hostnames.join(', ') }]),
    ...sorted.slice(0, MAX_RULES).flatMap(([index, rule]) => ruleLines(route, rule, index, gateways.length > 0)),
    ...(rules.length > MAX_RULES ? [{ text: `and ${rules.length - MAX_RULES} more` }] : []),
    ...troubles.map(({ text, waits }) => ({ text, bad: waits !== true })),
  ];
  const card: Card = {
    id: key,
    key,
    kind: 'route',
    over: 'HTTPRoute',
    title: route.metadata.name,
    lines,
    stale: false,
    row: reached[0]?.row ?? key,
    next: gateways.length === 0 ? [] : reached.map(({ id }) => id),
    visits: visitsOfRoute(world, route),
  };
  return { ...card, gateways };
}

function ruleLines({ metadata, spec }: HTTPRoute, rule: RouteRule, index: number, isServed: boolean): Card['lines'] {
  const from = conditionText(rule) || ((spec.rules?.length ?? 0) > 1 ? 'all others' : '');
  const shares = sharesOf(rule);
  if (shares.length < 2 || !isServed) return [{ text: `${from} → ${targetText(rule)}`.trim() }];
  const place = { uid: metadata.uid ?? '', generation: Number(metadata.generation ?? 0), index };
  return [
    ...(from === '' ? [] : [{ text: `${from}:` }]),
    ...shares.map(({ name: text, percent }, backend) => ({ text, share: { rule: place, backend, percent } })),
  ];
}

/** The outcomes of a rule's newest requests since its last change. `arrived`: a pod of this backend has answered. */
export function countsOf({ routings }: History, { rule: wanted, backend }: Share) {
  const all = routings.items
    .filter(
      ({ rule }) => rule?.uid === wanted.uid && rule.generation === wanted.generation && rule.index === wanted.index,
    )
    .slice(-WINDOW);
  const own = all.filter((one) => one.backend?.index === backend);
  return {
    total: all.length,
    arrived: own.filter(({ result }) => result === 'forwarded').length,
    failed: own.filter(({ status }) => status >= 500).length,
  };
}
