// HTTPRoutes. Their Gateways belong to the cluster's operator, so the drill replaces them with some that its controller serves.
import { keyOfReference } from '../../api/gateway-api/attachment.ts';
import { isGateway } from '../../api/gateway-api/shapes.ts';
import { GATEWAY_GROUP, type Gateway, type HTTPRoute, type Listener } from '../../api/gateway-api/types.ts';
import type { World } from '../../observe/model/world.ts';
import { gatewayAt, parentKey, parentsOf, routesIn, visitsOfRoute } from '../../observe/selectors/gateways.ts';
import { MINUTE } from '../../sim/env.ts';
import type { Application, SourceObject } from '../application/application.ts';
import type { DrillRun } from '../drill-run.ts';
import type { FoundEntry } from './entry.ts';

const SPARE_PORTS = 8000;

/** Applies the routes and their Gateways. Returns the assumptions. */
export async function applyRoutes(run: DrillRun, { objects }: Application): Promise<string[]> {
  const ofKind = (wanted: string) => objects.filter(({ kind }) => kind === wanted).map(inNamespace);
  if (ofKind('HTTPRoute').length === 0) return [];
  await apply(run, 'routes', [...ofKind('HTTPRoute'), ...ofKind('ReferenceGrant')]);
  const { world } = run.model;
  const routes = () => routesIn(world).map(([, route]) => route);
  const gateways = gatewaysFor(routes(), ofKind('Gateway').filter(isGateway));
  const namespaces = [...new Set(gateways.map(({ metadata }) => metadata.namespace))]
    .filter((name) => !world.objects.has(`/registry/namespaces/${name}`))
    .map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }));
  await apply(run, 'gateways', [...namespaces, ...gateways]);
  const hasAddresses = (route: HTTPRoute) =>
    parentsOf(route).every((parent) => gatewayAt(world, parentKey(route, parent))?.status?.addresses?.length);
  await run.until(() => routes().every(hasAddresses), MINUTE);
  return gateways.map(
    ({ metadata }) =>
      `Gateway ${metadata.namespace}/${metadata.name} is replaced with one that uses Kubarium's GatewayClass, without TLS.`,
  );
}

export async function apply(run: DrillRun, name: string, items: readonly object[]): Promise<void> {
  if (items.length === 0) return;
  await run.save(`drill-${name}.json`, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2));
  await run.must(`kubectl apply -f drill-${name}.json`);
}

function inNamespace({ object, namespace, name }: SourceObject): object {
  return { ...object, metadata: { namespace: namespace || 'default', name } };
}

/** A given Gateway keeps its listeners. A missing one gets those that the routes name. */
export function gatewaysFor(routes: readonly HTTPRoute[], given: readonly Gateway[]): Gateway[] {
  const parents = routes.flatMap((route) =>
    parentsOf(route).map((parent) => ({ ...parent, key: keyOfReference(parent, route.metadata.namespace) })),
  );
  return [...new Set(parents.map(({ key }) => key))].map((key) => {
    const [namespace = '', name = ''] = key.split('/');
    const wanted = new Map(
      parents
        .filter((parent) => parent.key === key)
        .map(({ sectionName, port }) => [sectionName ?? `http${port ?? ''}`, port]),
    );
    const listeners: readonly Listener[] =
      given.find(({ metadata }) => keyOfReference(metadata) === key)?.spec.listeners ??
      [...wanted].map(([name, port], i) => ({
        name,
        port: port ?? (wanted.size === 1 ? 80 : SPARE_PORTS + i),
        protocol: 'HTTP',
        allowedRoutes: { namespaces: { from: 'All' } },
      }));
    const plain = listeners.map((listener) => {
      const { tls: _, ...rest } = listener;
      return listener.protocol === 'HTTPS' ? { ...rest, protocol: 'HTTP' } : listener;
    });
    const spec = { gatewayClassName: 'kubarium', listeners: plain };
    return { apiVersion: `${GATEWAY_GROUP}/v1`, kind: 'Gateway', metadata: { namespace, name }, spec };
  });
}

/** One entry for each rule. The entrance's rules know the address of the Gateway's load balancer, so no other node takes part. */
export function routeEntries(world: World, via: string): FoundEntry[] {
  return routesIn(world).flatMap(([, route]) => {
    const { metadata, spec, status } = route;
    const { rules = [] } = spec;
    const verdicts = (status?.parents ?? []).flatMap(({ conditions }) =>
      conditions.filter(({ type }) => type === 'Accepted'),
    );
    const refusal = verdicts.every((verdict) => verdict.status === 'False') ? verdicts[0] : undefined;
    const title = `HTTPRoute ${keyOfReference(metadata)}`;
    const skip = (name: string, reason: string) => ({ name, reason, skipped: true as const });
    if (parentsOf(route).length === 0) return skip(title, 'It has no parent Gateway.');
    if (refusal?.reason === 'UnsupportedValue') return skip(title, `${refusal.message}.`);
    if (refusal !== undefined) return { name: title, reason: `Its Gateway rejected it: ${refusal.message}.` };
    return rules.map((rule, i): FoundEntry => {
      const name = rules.length === 1 ? title : `${title} rule ${i + 1}`;
      const backends = (rule.backendRefs ?? []).filter(({ weight }) => weight !== 0);
      if (backends.length === 0) return skip(name, 'It does not route to a Service.');
      const visits = visitsOfRoute(world, { ...route, spec: { ...spec, rules: [rule] } }).map((visit) => ({
        ...visit,
        via,
      }));
      if (visits.length === 0) return skip(name, 'A plain GET request does not match it.');
      return { name, services: backends.map((backend) => keyOfReference(backend, metadata.namespace)), visits };
    });
  });
}
