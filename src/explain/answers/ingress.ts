import type { IngressBackend, ServiceBackendPort, ServiceSpec } from '../../api/types.gen.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/model/parse.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import type { Answer } from './answer.ts';
import { readyEndpoints } from './service.ts';

/** Says whether a controller serves an Ingress, and which of its paths lead nowhere. */
export function answerOfIngress(world: World, stored: StoredObject): Answer {
  const { metadata, spec, status } = readAs('ingresses', stored);
  const name = spec?.ingressClassName;
  const annotated = metadata?.annotations?.['kubernetes.io/ingress.class'] !== undefined;
  if (name === undefined && !annotated)
    return { bad: true, says: 'No controller serves it: it names no IngressClass.' };
  if (name !== undefined && !world.objects.has(`/registry/ingressclasses/${name}`))
    return {
      bad: true,
      says: `No controller serves it: the IngressClass ${name} does not exist.`,
      details: ['Install a controller: kubectl apply -f ingress-nginx.yaml'],
    };
  const address = (status?.loadBalancer?.ingress ?? []).length > 0;
  const details = address ? [] : ['It has no address yet: its controller reports one within a minute.'];
  const paths = (spec?.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => ({ where: `${host}${path}`, backend })),
  );
  if (spec?.defaultBackend !== undefined) paths.push({ where: 'any other address', backend: spec.defaultBackend });
  const failures = paths.flatMap(({ where, backend }) => {
    const problem = problemOf(world, partsOfKey(stored.key).namespace ?? '', backend);
    return problem === undefined ? [] : [`Requests to ${where} fail: ${problem}.`];
  });
  const [first, ...others] = failures;
  if (first !== undefined) return { bad: true, says: first, details: [...others, ...details] };
  const routes = paths.map(({ where, backend }) => `${where} leads to the Service ${backend.service?.name ?? ''}.`);
  return { bad: false, says: 'Each of its paths leads to a ready endpoint.', details: [...routes, ...details] };
}

function problemOf(world: World, namespace: string, { service }: IngressBackend): string | undefined {
  if (service === undefined) return undefined;
  const key = `${PREFIX.services}${namespace}/${service.name}`;
  const stored = world.objects.get(key);
  if (stored === undefined) return `the Service ${service.name} does not exist`;
  const { spec } = readAs('services', stored);
  if (spec?.type === 'ExternalName') return undefined;
  if (!hasPort(spec, service.port))
    return `the Service ${service.name} has no port ${service.port?.number ?? service.port?.name ?? ''}`;
  return readyEndpoints(world, key) === 0 ? `the Service ${service.name} has no ready endpoint` : undefined;
}

export function hasPort(spec: ServiceSpec | undefined, { number, name }: ServiceBackendPort = {}): boolean {
  return (spec?.ports ?? []).some((port) => (number === undefined ? port.name === name : port.port === number));
}
