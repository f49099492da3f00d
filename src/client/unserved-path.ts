import { hasFeature } from '../api/features.ts';
import type { KubernetesRelease } from '../api/releases.ts';

/** A component's response to a path that it has no handler for. */
export function unservedPath(
  release: KubernetesRelease,
  path: string,
  notFound = '404 page not found\n',
): [status: number, body: string] {
  const page = /^\/(flagz|statusz)(?=\?|$)/.exec(path)?.[0];
  if (page === undefined || !hasFeature(release, 'ComponentZPages')) return [404, notFound];
  // kubectl prints the body of a 500, but not that of a 501.
  return [500, `Kubarium does not simulate this component's ${page}.\n`];
}
