import type { Ingress } from '../../api/types.gen.ts';
import { formatUrl } from '../../lib/url.ts';
import type { FoundEntry } from './entry.ts';

/** A host and a part of a path that no rule names. */
const OTHER = 'drill';

/** One entry for each backend. `ip`: the address of the ingress controller. */
export function ingressEntries({ metadata, spec }: Ingress, ip: string): FoundEntry[] {
  const { rules = [], tls = [], defaultBackend } = spec;
  const annotation = (name: string) => metadata.annotations?.[`nginx.ingress.kubernetes.io/${name}`];
  const secure = tls.length > 0 || annotation('force-ssl-redirect') === 'true';
  const port = secure ? 443 : 80;
  const routes = [
    ...rules.flatMap(({ host = '', http }) =>
      (http?.paths ?? []).map(({ path = '/', backend }) => ({ host, path, backend })),
    ),
    ...(defaultBackend ? [{ host: rules[0]?.host ?? '', path: '', backend: defaultBackend }] : []),
  ];
  // A rule with the path "/" leaves nothing to the default backend.
  const used = routes.filter(
    ({ host, path }) => path !== '' || !routes.some((route) => route.host === host && route.path === '/'),
  );
  const backends = [...new Set(used.map(({ backend }) => JSON.stringify(backend)))];
  const title = `Ingress ${metadata.namespace}/${metadata.name}`;
  if (annotation('permanent-redirect') ?? annotation('temporal-redirect'))
    return [{ name: title, reason: 'It only redirects.', skipped: true }];
  if (backends.length === 0) return [{ name: title, reason: 'It has no backend.', skipped: true }];
  return backends.map((text) => {
    const own = used.filter(({ backend }) => JSON.stringify(backend) === text);
    const [first] = own;
    const name = backends.length === 1 ? title : `${title} ${first?.host}${first?.path || '/*'}`;
    const service = first?.backend.service?.name;
    // The controller of AWS names its own actions in this way.
    if (service === undefined || first?.backend.service?.port?.name === 'use-annotation')
      return { name, reason: 'Its backend is not a Service.', skipped: true };
    const visits = own.flatMap((route) => {
      const host = route.host.replace('*', OTHER) || ip;
      const resolve = host === ip ? {} : { resolve: `${host}:${port}:${ip}` };
      return pathsFor(route.path).map((path) => ({ url: formatUrl({ secure, host, port, path }), ...resolve }));
    });
    return { name, services: [`${metadata.namespace}/${service}`], visits };
  });
}

/** Paths that a prefix or a pattern may match. Other controllers' `/*` is plain text for ingress-nginx. */
function pathsFor(rule: string): string[] {
  const start = rule.replace(/(\.[*+]|[(*[$?\\]).*/, '') || '/';
  const paths = [start, `${start.replace(/\/$/, '')}/${OTHER}`, rule || '/'];
  return [...new Set(paths)].map((path) => path.replace(/[^!-~]/g, '_'));
}
