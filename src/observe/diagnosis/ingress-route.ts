import type { HTTPIngressPath, Ingress } from '../../api/types.gen.ts';
import { parseUrl } from '../../lib/url.ts';

/** The Ingress that has a rule for an address, and the rule's backend. */
export function routeOf(ingresses: readonly Partial<Ingress>[], url: string) {
  const { host: hostname = '', path = '/' } = parseUrl(url) ?? {};
  const [pathname = '/'] = path.split('?');
  const routes = ingresses.flatMap(({ metadata, spec }) =>
    (spec?.rules ?? [])
      .filter(({ host }) => fitsHost(host, hostname))
      .flatMap(({ host = '', http }) => (http?.paths ?? []).map((one) => ({ ...one, host, metadata })))
      .filter((one) => fitsPath(one, pathname)),
  );
  const [route] = routes.sort((a, b) => b.host.length - a.host.length || (b.path ?? '').length - (a.path ?? '').length);
  const fallback = ingresses.find(({ spec }) => spec?.defaultBackend !== undefined);
  const { metadata, backend } = route ?? { metadata: fallback?.metadata, backend: fallback?.spec?.defaultBackend };
  return { metadata, backend, asked: hostname + pathname };
}

export function fitsHost(rule: string | undefined, host: string): boolean {
  return rule === undefined || rule === '' || rule === host || rule === host.replace(/^[^.]+/, '*');
}

/** Controllers read other types of paths in their own ways. The part before a pattern decides here. */
function fitsPath({ path = '/', pathType }: HTTPIngressPath, asked: string): boolean {
  if (pathType === 'Exact') return path === asked;
  if (pathType === 'Prefix') return `${asked}/`.startsWith(`${path.replace(/\/$/, '')}/`);
  return asked.startsWith(path.replace(/[(*[.].*/, ''));
}
