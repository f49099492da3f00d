// Finds the parameters of a policy. Models CollectParams of admission/plugin/policy/generic.
import { keyOf } from '../../../api/scheme.ts';
import { labelSelector, matchesLabels } from '../../../api/selector.ts';
import type { KubeObject, ParamRef } from '../../../api/types.gen.ts';
import type { ServedResource } from '../server.ts';

/** `home`: the namespace of the request. A text is the reason why the binding is unusable. */
export async function paramsOf(
  resource: ServedResource,
  ref: ParamRef,
  home: string,
): Promise<readonly KubeObject[] | string> {
  const { kind, cache } = resource;
  const { name = '', namespace: named = '', selector = {} } = ref;
  const namespace = kind.namespaced && named === '' ? home : named;
  if (kind.namespaced && namespace === '')
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
  if (!kind.namespaced && namespace !== '')
    return 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`';
  if (!resource.cached) return `Kubarium does not support ${kind.plural} as parameters`;
  if (cache.generation === 0 && !(await cache.fresh(0)))
    return `paramKind kind \`${kind.kind}\` not yet synced to use for admission`;
  const wanted = labelSelector(selector);
  const stored =
    name === ''
      ? [...cache.range(keyOf(kind, namespace, ''))]
          .map(([, object]) => object)
          .filter(({ metadata }) => matchesLabels(wanted, metadata.labels))
      : [cache.get(keyOf(kind, namespace, name)) ?? []].flat();
  if (stored.length === 0 && ref.parameterNotFoundAction === 'Deny')
    return 'no params found for policy binding with `Deny` parameterNotFoundAction';
  await resource.converter?.load(stored);
  return stored.map((object) => resource.toServed(object));
}
