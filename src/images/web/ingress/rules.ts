// The rules of Ingresses in the order in which a proxy tries them.
import type { Ingress, IngressBackend } from '../../../api/types.gen.ts';
import { sortBy } from '../../../lib/order.ts';
import type { Cluster } from './cluster.ts';

export interface Rule {
  /** Empty: all hosts. */
  readonly host: string;
  readonly path: string;
  readonly type: string;
  readonly ingress: Ingress;
  readonly service: string;
  /** The port's name or number in the Ingress. */
  readonly port: string;
  /** Undefined: the Service or its port does not exist. */
  readonly servers: readonly string[] | undefined;
}

const isWild = (host: string): boolean => host.startsWith('*.');

/** Exact hosts and paths come first, then long paths. Of two equal rules, the older Ingress wins. The default backend is the last rule. */
export function rulesOf(cluster: Cluster, ingresses: readonly Ingress[]): readonly Rule[] {
  const byAge = sortBy(
    ingresses,
    ({ metadata }) => metadata.creationTimestamp ?? '',
    ({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`,
  );
  const rules = byAge.flatMap((ingress) =>
    (ingress.spec.rules ?? []).flatMap(({ host = '', http }) =>
      (http?.paths ?? []).map(({ path = '/', pathType, backend }) =>
        ruleOf(cluster, ingress, host, path, pathType, backend),
      ),
    ),
  );
  const defaults = byAge.flatMap((ingress) => {
    const backend = ingress.spec.defaultBackend;
    return backend === undefined ? [] : [ruleOf(cluster, ingress, '', '/', 'Prefix', backend)];
  });
  const sorted = sortBy(
    rules,
    ({ host }) => (host === '' ? 2 : isWild(host) ? 1 : 0),
    ({ type }) => (type === 'Exact' ? 0 : 1),
    ({ path }) => -path.length,
  );
  return [...sorted, ...defaults];
}

function ruleOf(
  cluster: Cluster,
  ingress: Ingress,
  host: string,
  path: string,
  type: string,
  { service }: IngressBackend,
): Rule {
  const wanted = String(service?.port?.name ?? service?.port?.number ?? '');
  const key = `${ingress.metadata.namespace ?? ''}/${service?.name ?? ''}`;
  const port = cluster.service(key)?.spec.ports?.find((each) => String(each.port) === wanted || each.name === wanted);
  const servers = port === undefined ? undefined : cluster.endpoints(key, port.name ?? '');
  return { host: host.toLowerCase(), path, type, ingress, service: service?.name ?? '', port: wanted, servers };
}

export function matchesHost(host: string, wanted: string): boolean {
  return host === '' || host === wanted || (isWild(host) && wanted.replace(/^[^.]+/, '*') === host);
}

export function matchesPath({ path, type }: Pick<Rule, 'path' | 'type'>, wanted: string): boolean {
  if (type === 'Exact') return wanted === path;
  if (type !== 'Prefix') return wanted.startsWith(path);
  const folder = path.replace(/\/$/, '');
  return wanted === folder || wanted.startsWith(`${folder}/`);
}

/** Servers take turns. */
export class Turns {
  readonly #counts = new Map<string, number>();

  next(service: string, servers: readonly string[]): string | undefined {
    const turn = this.#counts.get(service) ?? 0;
    this.#counts.set(service, turn + 1);
    return servers[turn % servers.length];
  }
}
