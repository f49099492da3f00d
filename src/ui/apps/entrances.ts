import type { IngressBackend } from '../../api/types.gen.ts';
import { parseVisitUrl, type Visit } from '../../api/visitors.ts';
import { parseUrl, resolvedBy } from '../../lib/url.ts';
import type { World } from '../../observe/model/world.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { addressesOfObject } from '../selectors/addresses.ts';
import { gatewayCards } from './gateways.ts';
import type { Card, ServiceCard } from './model.ts';
import type { Entry, Objects } from './objects.ts';

export interface Entrances {
  readonly cards: readonly Card[];
  /** The ids of the cards that a visit passes, from its visitors to its Service, or to the Gateway that chooses one. */
  wayOf(url: string): readonly string[];
}

interface Rule {
  readonly host: string | undefined;
  readonly path: string;
  readonly exact: boolean;
  readonly service: string;
}

interface IngressCard extends Card {
  readonly address: string;
  readonly rules: readonly Rule[];
}

interface Sources {
  readonly world: World;
  readonly objects: Objects;
  readonly machines: readonly MachineInfo[];
  readonly isShown: (namespace: string) => boolean;
}

/** The cards through which visitors reach the Services: load balancers, Ingresses, Gateways with their routes, and the visitors themselves. */
export function entrancesOf(sources: Sources, plain: readonly ServiceCard[]): Entrances {
  const { world, objects, machines, isShown } = sources;
  const visitsOf = (key: string): Visit[] => addressesOfObject(world, machines, key);
  const services = plain.map((service) => ({ ...service, visits: visitsOf(service.id) }));
  const ingresses = objects('ingresses')
    .filter(({ namespace }) => isShown(namespace))
    .map((ingress) => ({ ...ingressCard(ingress, services), visits: visitsOf(ingress.key) }));
  const balancers = objects('services').flatMap((service) => balancerCard(service, services, ingresses) ?? []);
  const { gateways, routes } = gatewayCards(world, services, isShown);
  const resolves = new Map(
    [...ingresses, ...gateways].flatMap(({ visits }) => visits).map(({ url, resolve }) => [url, resolve]),
  );
  for (const { url, resolve } of world.visitors) resolves.set(url, resolve);
  const wayBehind = (url: string): readonly Card[] => {
    const target = parseVisitUrl(url);
    if (target === undefined) return [];
    const ip = resolvedBy(resolves.get(url), target) ?? target.host;
    const inner = services.find(
      ({ name, namespace, clusterIp }) => clusterIp === ip || `${target.host}.`.startsWith(`${name}.${namespace}.svc.`),
    );
    if (inner !== undefined) return [inner];
    const isNode = machines.some((machine) => machine.ip === ip);
    const gateway = gateways.find(
      ({ address, nodePorts }) => address === ip || (isNode && nodePorts.includes(target.port)),
    );
    if (gateway !== undefined) return [gateway];
    const balancer = balancers.filter(({ title }) => title === ip).slice(0, 1);
    const atPort = services.filter(({ nodePorts }) => nodePorts.includes(target.port));
    const own = balancer.length === 0 ? atPort : services.filter(({ balancers }) => balancers.includes(ip));
    const candidates = ingresses.filter(({ address }) => address === ip || (isNode && own.length === 0));
    return [...balancer, ...(routeOf(candidates, services, target.host, target.path) ?? own.slice(0, 1))];
  };
  const visitors = new Map<string, Card>();
  const ways = new Map<string, readonly string[]>();
  for (const url of new Set([...world.visitors.map(({ url }) => url), ...[...world.visits.keys()].sort()])) {
    const way = wayBehind(url);
    const [first, last] = [way[0], way.at(-1)];
    if (first === undefined || last === undefined) continue;
    const id = `visitors ${first.id} ${last.kind === 'gateway' ? parseUrl(url)?.host : last.id}`;
    const card = visitors.get(id) ?? visitorsCard(id, last.row, first.id);
    visitors.set(id, { ...card, visits: [...card.visits, { url }] });
    ways.set(url, [id, ...way.map((one) => one.id)]);
  }
  const cards = [...visitors.values(), ...balancers, ...ingresses, ...gateways, ...routes, ...services];
  return { cards, wayOf: (url) => ways.get(url) ?? [] };
}

function visitorsCard(id: string, row: string, next: string): Card {
  const texts = { over: 'Visitors', title: '', lines: [] };
  return { id, key: undefined, kind: 'visitors', ...texts, stale: false, row, next: [next], visits: [] };
}

/** The Ingress with the longest path that matches, and its Service. */
function routeOf(ingresses: readonly IngressCard[], services: readonly Card[], host: string, path: string) {
  const matches = ingresses.flatMap((ingress) =>
    ingress.rules
      .filter((rule) => hostMatches(rule.host, host) && (rule.exact ? path === rule.path : path.startsWith(rule.path)))
      .map((rule) => ({ ingress, rule, rank: rule.path.length + (rule.host === undefined ? 0 : 1_000) })),
  );
  const [best] = matches.sort((a, b) => b.rank - a.rank);
  if (best === undefined) return ingresses.length === 0 ? undefined : ingresses.slice(0, 1);
  return [best.ingress, ...services.filter(({ id }) => id === best.rule.service)];
}

function hostMatches(wanted: string | undefined, host: string): boolean {
  return wanted === undefined || wanted === host || wanted === host.replace(/^[^.]+/, '*');
}

const MAX_RULES = 4;

function ingressCard(ingress: Entry<'ingresses'>, services: readonly ServiceCard[]): IngressCard {
  const { key, name, namespace, stale, object } = ingress;
  const { rules = [], defaultBackend } = object.spec ?? {};
  const routes: { host?: string | undefined; path: string; exact: boolean; backend: IngressBackend }[] = [
    ...rules.flatMap(({ host, http }) =>
      (http?.paths ?? []).map(({ path = '/', pathType, backend }) => ({
        host,
        path,
        exact: pathType === 'Exact',
        backend,
      })),
    ),
    ...(defaultBackend === undefined ? [] : [{ path: '', exact: false, backend: defaultBackend }]),
  ];
  const found = routes.map(({ host, path, exact, backend }) => {
    const wanted = backend.service?.name ?? '';
    const service = services.find((one) => one.namespace === namespace && one.name === wanted);
    const from = `${host ?? ''}${path === '/' && host !== undefined ? '' : path}` || 'all others';
    const line = { text: `${from} → ${wanted}${service === undefined ? ': no such Service' : ''}`, bad: !service };
    return { service, line, rule: { host, path: path.replace(/[(*$].*/, ''), exact, service: service?.id ?? '' } };
  });
  const address = object.status?.loadBalancer?.ingress?.[0]?.ip ?? '';
  const lines = [
    ...found.slice(0, MAX_RULES).map(({ line }) => line),
    ...(found.length > MAX_RULES ? [{ text: `and ${found.length - MAX_RULES} more` }] : []),
    ...(address === '' ? [{ text: 'No controller has assigned an address', bad: true }] : []),
  ];
  const reached = found.flatMap(({ service }) => service ?? []);
  const place = { row: reached[0]?.row ?? key, next: [...new Set(reached.map(({ id }) => id))] };
  const texts = { over: 'Ingress', title: name, lines };
  return {
    id: key,
    key,
    kind: 'ingress',
    ...texts,
    stale,
    ...place,
    visits: [],
    address,
    rules: found.map(({ rule }) => rule),
  };
}

/** The load balancer of an ingress controller leads to its Ingresses, also while the controller's namespace is hidden. */
function balancerCard(
  { key, stale, object: { spec, status } }: Entry<'services'>,
  services: readonly ServiceCard[],
  ingresses: readonly IngressCard[],
): Card | undefined {
  if (spec?.type !== 'LoadBalancer') return undefined;
  const ip = status?.loadBalancer?.ingress?.[0]?.ip;
  const next = [...ingresses.filter(({ address }) => address === ip), ...services.filter(({ id }) => id === key)];
  const [first] = next;
  if (first === undefined) return undefined;
  const texts = { over: 'Load balancer', title: ip ?? 'no address yet', lines: [] };
  return {
    id: `balancer ${key}`,
    key,
    kind: 'balancer',
    ...texts,
    stale,
    row: first.row,
    next: next.map(({ id }) => id),
    visits: [],
  };
}
