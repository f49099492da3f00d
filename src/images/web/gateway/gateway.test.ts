import { describe, expect, it } from 'vitest';
import { isGateway, isRoute } from '../../../api/gateway-api/shapes.ts';
import { GATEWAY_GROUP, type Match, type Redirect } from '../../../api/gateway-api/types.ts';
import type { Service } from '../../../api/types.gen.ts';
import { filterRequest, redirectOf } from './filters.ts';
import { checkGateways } from './gateways.ts';
import { CONTROLLER_NAME, type Objects } from './objects.ts';
import * as resources from './resources.ts';
import { checkRoutes } from './routes.ts';
import { findRule, nextBackend, tableOf } from './routing.ts';
import { planServices } from './services.ts';
import { withGatewayStatus, withRouteStatus } from './status.ts';

const NOW = '2026-01-01T00:00:00Z';
const HTTP = { name: 'http', protocol: 'HTTP', port: 80 };

const head = (kind: string, name: string, namespace = 'default') => ({
  apiVersion: `${GATEWAY_GROUP}/v1`,
  kind,
  metadata: { name, namespace, uid: name, generation: 3 },
});
const gateway = (spec: object = {}, name = 'public') => ({
  ...head('Gateway', name),
  spec: { gatewayClassName: 'own', listeners: [HTTP], ...spec },
});
const route = (name: string, spec: object = {}, namespace?: string) => ({
  ...head('HTTPRoute', name, namespace),
  spec: { parentRefs: [{ name: 'public', namespace: 'default' }], ...spec },
});

function plan(all: readonly { readonly kind: string }[], more: Partial<Objects> = {}, services: Service[] = []) {
  const objects: Objects = {
    classes: [{ ...head('GatewayClass', 'own'), spec: { controllerName: CONTROLLER_NAME } }],
    gateways: all.filter(({ kind }) => kind === 'Gateway').flatMap((one) => (isGateway(one) ? one : [])),
    routes: all.filter(({ kind }) => kind === 'HTTPRoute').flatMap((one) => (isRoute(one) ? one : [])),
    grants: [],
    service: (key) =>
      key.endsWith('/web') ? { ...head('Service', 'web'), spec: { ports: [{ port: 80 }] } } : undefined,
    secret: () => undefined,
    namespace: (name) => ({ ...head('Namespace', name), metadata: { name, labels: { team: name } }, spec: {} }),
    endpoints: () => [],
    ...more,
  };
  const entrances = planServices(checkGateways(objects), services, 'gateway-system');
  return { entrances, routes: checkRoutes(objects, entrances) };
}

const request = (url: string, headers: Record<string, string> = {}, method = 'GET') => {
  const slash = url.indexOf('/');
  return { method, path: url.slice(slash), headers: { host: url.slice(0, slash), ...headers }, body: '' };
};

function router(...all: readonly { readonly kind: string }[]) {
  const { entrances, routes } = plan(all);
  const table = tableOf(entrances[0]?.listeners ?? [], routes);
  return (...args: Parameters<typeof request>) => findRule(table, request(...args))?.route.metadata.name;
}

const matching = (name: string, match: Match) => route(name, { rules: [{ matches: [match] }] });

describe('routing', () => {
  it('prefers an exact path, a long prefix, a method, more headers and more parameters, in this order', () => {
    const [a, b] = [
      { name: 'A', value: '1' },
      { name: 'b', value: '2 2' },
    ];
    const find = router(
      gateway(),
      route('1-any'),
      matching('2-query', { queryParams: [b] }),
      matching('3-header', { headers: [a] }),
      matching('4-headers', { headers: [a, b] }),
      matching('5-method', { method: 'POST' }),
      matching('6-prefix', { path: { value: '/cart/' } }),
      matching('7-longer', { path: { value: '/cart/items' } }),
      matching('8-exact', { path: { type: 'Exact', value: '/cart/items' } }),
      route('9-later'),
    );
    const both = { a: '1', b: '2 2' };
    expect(find('x/cart/items?b=2+2', both, 'POST')).toBe('8-exact');
    expect(find('x/cart/items/', both, 'POST')).toBe('7-longer');
    expect(find('x/cart', both, 'POST')).toBe('6-prefix');
    expect(find('x/carts', both, 'POST')).toBe('5-method');
    expect(find('x/', both)).toBe('4-headers');
    expect(find('x/?b=2+2', { a: '1' })).toBe('3-header');
    expect(find('x/?b=2%202')).toBe('2-query');
    expect(find('x/?B=2+2')).toBe('1-any');
  });

  it('prefers a full host to a wildcard, and keeps the routes of listeners apart', () => {
    const at = (sectionName: string) => [{ name: 'public', sectionName }];
    const find = router(
      gateway({ listeners: [HTTP, { ...HTTP, name: 'admin', hostname: 'admin.example' }] }),
      route('any', { parentRefs: at('http') }),
      route('short', { parentRefs: at('http'), hostnames: ['*.example'] }),
      route('wider', { parentRefs: at('http'), hostnames: ['*.eu.example'] }),
      route('x', { parentRefs: at('http'), hostnames: ['a.eu.example'] }),
    );
    const hosts = ['A.eu.example:80', 'a.b.eu.example', 'eu.example', 'example', 'admin.example'];
    expect(hosts.map((host) => find(`${host}/`))).toEqual(['x', 'wider', 'short', 'any', undefined]);
  });

  it.each([
    [[90, 10], 'aaaaabaaaa'],
    [[0, 1, 1], 'bcbcbcbcbc'],
    [[0, 0], '----------'],
  ])('spreads the weights %j evenly', (weights, order) => {
    const backendRefs = weights.map((weight, i) => ({ name: 'abc'[i], weight }));
    const { backends = [] } = plan([route('r', { rules: [{ backendRefs }] })]).routes[0]?.rules[0] ?? {};
    const credits: number[] = [];
    expect([...order].map(() => nextBackend(backends, credits)?.reference.name ?? '-').join('')).toBe(order);
  });
});

describe('filters', () => {
  it.each([
    ['/old/a?b=/', '/new/', '/new/a?b=/'],
    ['/old', '/new', '/new'],
    ['/old/', '/new', '/new/'],
    ['/old', '', '/'],
    ['/old/a', '/', '/a'],
  ])('rewrite the prefix of %s to "%s"', (path, replacePrefixMatch, result) => {
    const filters = [{ urlRewrite: { path: { replacePrefixMatch } } }];
    expect(filterRequest(request(`x${path}`), { path: { value: '/old/' } }, filters).path).toBe(result);
  });

  it.each<[Redirect, string]>([
    [{ hostname: 'y' }, 'http://y:8080/a?b'],
    [{ scheme: 'https' }, 'https://x/a?b'],
    [{ port: 80, path: { replaceFullPath: '/c' } }, 'http://x/c?b'],
  ])('redirect with %j', (redirect, location) => {
    const answer = redirectOf(request('x:8080/a?b'), {}, redirect, { port: 8080, secure: false });
    expect(answer).toMatchObject({ status: 302, headers: { location } });
  });
});

describe('status', () => {
  const reasons = (...args: Parameters<typeof plan>) =>
    plan(...args).routes.flatMap((one) =>
      (withRouteStatus(one, NOW).status?.parents ?? []).map(({ conditions }) =>
        conditions.map(({ reason }) => reason).join(),
      ),
    );
  const to = (backend: object) => ({ rules: [{ backendRefs: [{ name: 'web', port: 80, ...backend }] }] });

  it.each([
    [to({}), 'Accepted,ResolvedRefs'],
    [to({ port: 81 }), 'Accepted,BackendNotFound'],
    [to({ kind: 'Bucket' }), 'Accepted,InvalidKind'],
    [to({ namespace: 'other' }), 'Accepted,RefNotPermitted'],
    [{ hostnames: ['a.test'] }, 'NoMatchingListenerHostname,ResolvedRefs'],
    [{ parentRefs: [{ name: 'public', port: 81 }] }, 'NoMatchingParent,ResolvedRefs'],
    [{ parentRefs: [{ name: 'another' }] }, undefined],
    [{ rules: [{ filters: [{ type: 'RequestMirror' }] }] }, 'UnsupportedValue,ResolvedRefs'],
    [{ rules: [{ matches: [{ path: { type: 'RegularExpression' } }] }] }, 'UnsupportedValue,ResolvedRefs'],
    [{ rules: [{ retry: {} }] }, 'UnsupportedValue,ResolvedRefs'],
    [{ rules: [{ timeouts: { request: 'soon' } }] }, 'UnsupportedValue,ResolvedRefs'],
    [{ rules: 'malformed' }, undefined],
  ])('of the route %j is %s', (spec, expected) => {
    expect(reasons([gateway({ listeners: [{ ...HTTP, hostname: '*.example' }] }), route('r', spec)])[0]).toBe(expected);
  });

  it('lets a listener choose namespaces, and a ReferenceGrant open a Service', () => {
    const namespaces = { from: 'Selector', selector: { matchLabels: { team: 'blue' } } };
    const from = [{ group: GATEWAY_GROUP, kind: 'HTTPRoute', namespace: 'blue' }];
    const grants = [{ ...head('ReferenceGrant', 'g', 'other'), spec: { from, to: [{ group: '', kind: 'Service' }] } }];
    const routes = ['blue', 'red'].map((namespace) => route('r', to({ namespace: 'other' }), namespace));
    expect(
      reasons([gateway({ listeners: [{ ...HTTP, allowedRoutes: { namespaces } }] }), ...routes], { grants }),
    ).toEqual(['Accepted,ResolvedRefs', 'NotAllowedByListeners,RefNotPermitted']);
  });

  it("keeps another controller's entry, and the time of an unchanged condition", () => {
    const other = { parentRef: { name: 'theirs' }, controllerName: 'a.example/b', conditions: [] };
    const next = (old: { readonly kind: string }, now: string) =>
      plan([gateway(), old]).routes.map((one) => withRouteStatus(one, now))[0] ?? expect.fail('no route');
    const first = next(Object.assign(route('r'), { status: { parents: [other] } }), NOW);
    expect(first.status?.parents).toMatchObject([other, { conditions: [{ observedGeneration: 3 }, {}] }]);
    expect(next(first, '2027-01-01T00:00:00Z')).toBe(first);
  });

  const HTTPS = { name: 'https', protocol: 'HTTPS', port: 443, tls: { certificateRefs: [{ name: 'none' }] } };
  it.each([
    [{}, 'Accepted AddressNotAssigned Accepted NoConflicts ResolvedRefs Pending'],
    [{ addresses: [{ value: '1.2.3.4' }] }, 'UnsupportedAddress Invalid'],
    [{ tls: { frontend: {} } }, 'UnsupportedValue Invalid'],
    [{ listeners: [HTTPS] }, 'Accepted Invalid Accepted NoConflicts InvalidCertificateRef Invalid'],
    [{ listeners: [HTTP, { ...HTTPS, port: 80 }] }, 'ListenersNotValid Invalid PortUnavailable ProtocolConflict'],
    [{ listeners: [{ ...HTTP, allowedRoutes: { kinds: [{ kind: 'GRPCRoute' }] } }] }, 'InvalidRouteKinds'],
  ])('of the Gateway %j has %s', (spec, expected) => {
    const [{ status } = expect.fail('no Gateway')] = plan([gateway(spec)]).entrances.map((one) =>
      withGatewayStatus(one, [], undefined, NOW),
    );
    const all = [...(status?.conditions ?? []), ...(status?.listeners?.[0]?.conditions ?? [])];
    expect(all.map(({ reason }) => reason).join(' ')).toContain(expected);
  });
});

it('never gives two Gateways one port of the pods, and keeps the ports of existing Services', () => {
  const servicesOf = (names: string[], existing: Service[]) =>
    plan(
      names.map((name) => gateway({}, name)),
      {},
      existing,
    ).entrances.flatMap(({ wanted }) => wanted ?? []);
  const ports = (services: Service[]) => services.map(({ spec }) => spec.ports?.[0]?.targetPort);
  const [onlyA, onlyB] = [servicesOf(['a'], []), servicesOf(['b'], [])];
  expect(ports(servicesOf(['a', 'b'], onlyB))).toEqual([10_001, 10_000]);
  expect(ports(servicesOf(['a', 'b'], [...onlyA, ...onlyB]))).toEqual([10_000, 10_001]);
});

it('marks its resources as custom, so that the records of its informers name the group', () => {
  expect(Object.values(resources).map(({ isCustom }) => isCustom)).toEqual([true, true, true, true]);
});
