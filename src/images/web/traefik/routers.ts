// Makes Traefik's routers from Ingresses. Models pkg/provider/kubernetes/ingress.
import type { HTTPIngressPath, Ingress, IngressBackend } from '../../../api/types.gen.ts';
import { sortBy } from '../../../lib/order.ts';
import type { Cluster as Objects } from '../ingress/cluster.ts';
import { matchesHost } from '../ingress/rules.ts';

const CONTROLLER = 'traefik.io/ingress-controller';
const CLASS = 'kubernetes.io/ingress.class';
const ROUTER = 'traefik.ingress.kubernetes.io/router';

export interface Cluster extends Omit<Objects, 'secret'> {
  /** `--providers.kubernetesingress.ingressclass` */
  readonly ingressClass: string;
}

export interface Router {
  readonly name: string;
  readonly rule: string;
  readonly priority: number;
  readonly service: string;
  /** Undefined: all. */
  readonly entryPoints?: readonly string[];
  readonly tls: boolean;
  readonly host: string;
  readonly path: string;
  readonly exact: boolean;
  readonly servers: readonly string[];
}

/** Why an Ingress has no router. */
export interface Problem {
  readonly text: string;
  readonly error?: string;
  readonly ingress: Ingress;
  readonly backend: IngressBackend;
}

export interface Routing {
  /** In the order in which Traefik tries them. */
  readonly routers: readonly Router[];
  readonly problems: readonly Problem[];
}

export const isOwn = ({ metadata, spec }: Ingress, { classes, ingressClass }: Omit<Cluster, 'ingresses'>): boolean => {
  if (spec.ingressClassName !== undefined)
    return classes.some(
      (each) =>
        each.metadata.name === spec.ingressClassName &&
        each.spec.controller === CONTROLLER &&
        (ingressClass === '' || each.metadata.name === ingressClass),
    );
  const annotated = metadata.annotations?.[CLASS] ?? '';
  return annotated === ingressClass || (ingressClass === '' && annotated === 'traefik');
};

export function routingOf(cluster: Cluster): Routing {
  const routers: Router[] = [];
  const problems: Problem[] = [];
  const add = (ingress: Ingress, host: string, path: HTTPIngressPath, isDefault: boolean): void => {
    const found = serversOf(cluster, ingress, path.backend);
    if (Array.isArray(found)) routers.push(routerOf(ingress, host, path, found, isDefault));
    else problems.push({ ...found, ingress, backend: path.backend });
  };
  for (const ingress of cluster.ingresses.filter((each) => isOwn(each, cluster))) {
    const { rules = [], defaultBackend } = ingress.spec;
    if (rules.length === 0 && defaultBackend !== undefined)
      add(ingress, '', { path: '/', pathType: 'Prefix', backend: defaultBackend }, true);
    for (const { host = '', http } of rules) for (const path of http?.paths ?? []) add(ingress, host, path, false);
  }
  return {
    routers: sortBy(
      routers,
      ({ priority }) => -priority,
      ({ name }) => name,
    ),
    problems,
  };
}

const portText = ({ service }: IngressBackend): string => String(service?.port?.name ?? service?.port?.number ?? '');

function serversOf(
  cluster: Cluster,
  { metadata }: Ingress,
  backend: IngressBackend,
): string[] | Pick<Problem, 'text' | 'error'> {
  const key = `${metadata.namespace ?? ''}/${backend.service?.name ?? ''}`;
  const service = cluster.service(key);
  const refused = (error: string): Pick<Problem, 'text' | 'error'> => ({ text: 'Cannot create service', error });
  if (backend.service === undefined) return refused('resource backends are not supported');
  if (service === undefined) return refused('service not found');
  if (service.spec.type === 'ExternalName') return refused(`externalName services not allowed: ${key}`);
  const wanted = portText(backend);
  const port = service.spec.ports?.find((each) => String(each.port) === wanted || each.name === wanted);
  if (port === undefined) return refused('service port not found');
  const servers = cluster.endpoints(key, port.name ?? '');
  return servers.length === 0 ? { text: 'Skipping service: no endpoints found' } : [...servers];
}

/** Letters and digits with single dashes between them. */
const normalized = (text: string): string =>
  text
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean)
    .join('-');

function routerOf(
  { metadata }: Ingress,
  host: string,
  { path = '', pathType, backend }: HTTPIngressPath,
  servers: readonly string[],
  isDefault: boolean,
): Router {
  const { namespace = '', name, annotations = {} } = metadata;
  const option = (key: string): string | undefined => annotations[`${ROUTER}.${key}`];
  const matcher = pathType === 'Exact' ? 'Path' : pathType === 'Prefix' ? undefined : option('pathmatcher');
  const hostRule = host.startsWith('*.')
    ? `HostRegexp(\`^[a-zA-Z0-9-]+\\.${host.slice(2).replaceAll('.', '\\.')}$\`)`
    : `Host(\`${host}\`)`;
  const parts = [
    ...(host === '' ? [] : [hostRule]),
    ...(path === '' ? [] : [`${matcher ?? 'PathPrefix'}(\`${path}\`)`]),
  ];
  const rule = parts.join(' && ');
  const entryPoints = option('entrypoints')?.toLowerCase().split(/,\s*/);
  return {
    name: isDefault ? 'default-router' : normalized(`${namespace}-${name}-${host}${path}`),
    rule,
    priority: isDefault ? -1 : Number(option('priority') ?? rule.length),
    service: isDefault
      ? 'default-backend'
      : normalized(`${namespace}-${backend.service?.name ?? ''}-${portText(backend)}`),
    ...(entryPoints === undefined ? {} : { entryPoints }),
    tls: option('tls') === 'true' || Object.keys(annotations).some((key) => key.startsWith(`${ROUTER}.tls.`)),
    host: host.toLowerCase(),
    path,
    exact: matcher === 'Path',
    servers,
  };
}

export function matches({ host, path, exact }: Router, wantedHost: string, wantedPath: string): boolean {
  return matchesHost(host, wantedHost) && (exact ? wantedPath === path : wantedPath.startsWith(path));
}
