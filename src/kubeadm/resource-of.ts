import type { KubeObject } from '../api/types.gen.ts';
import type { Resource } from '../client/resources.ts';

/** kubeadm knows its kinds, so it needs no discovery. The plurals follow apimachinery/pkg/api/meta's UnsafeGuessKindToResource. */
export function resourceOf({ apiVersion = '', kind = '', metadata }: KubeObject): Resource {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const name = kind.toLowerCase();
  const plural = name.endsWith('s') ? `${name}es` : `${name}s`;
  return { group, version, kind, plural, namespaced: metadata.namespace !== undefined };
}
