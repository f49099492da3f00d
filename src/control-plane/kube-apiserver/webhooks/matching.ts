// Decides whether a webhook or a policy applies to a request. Models apiserver/pkg/admission/plugin/webhook/predicates.
import type { Kind } from '../../../api/kind.ts';
import { NAMESPACE } from '../../../api/kinds/index.ts';
import { keyOf } from '../../../api/scheme.ts';
import { labelSelector, matchesLabels, SelectorError, type Selector } from '../../../api/selector.ts';
import { internalError, notFound } from '../../../api/status.ts';
import type { KubeObject, LabelSelector, NamedRuleWithOperations } from '../../../api/types.gen.ts';
import { isEmptySelector } from '../../../api/validation/label-selector.ts';
import type { AdmissionAttributes, Server } from '../server.ts';

/** The objects of a kind in the server's cache, by name. */
export function storedObjects<T extends KubeObject>(server: Server, kind: Kind): readonly T[] {
  const { cache } = server.storage(kind);
  return [...cache.range(cache.prefix)].map(([, object]) => object as T);
}

/** The version in which one of the rules matches the request. The request's own version comes first. */
export function matchingKind(
  server: Server,
  attributes: AdmissionAttributes,
  rules: readonly NamedRuleWithOperations[] = [],
  matchPolicy?: string,
): Kind | undefined {
  const { kind, subresource } = attributes;
  if (rules.some((rule) => matchesRule(rule, attributes, kind))) return kind;
  if (matchPolicy !== 'Equivalent') return undefined;
  const equivalents = server.registry.all
    .map((resource) => resource.kind)
    .filter((other) => other.storagePrefix === kind.storagePrefix)
    .filter((other) => subresource === '' || other.subresources.some(({ name }) => name === subresource));
  return rules.flatMap((rule) => equivalents.filter((other) => matchesRule(rule, attributes, other)))[0];
}

function matchesRule(rule: NamedRuleWithOperations, attributes: AdmissionAttributes, kind: Kind): boolean {
  const { scope = '*', resourceNames = [], resources = [] } = rule;
  const has = (values: readonly string[] = [], value: string): boolean =>
    values.includes('*') || values.includes(value);
  return (
    has([scope], kind.namespaced ? 'Namespaced' : 'Cluster') &&
    has(rule.operations, attributes.operation) &&
    has(rule.apiGroups, kind.group) &&
    has(rule.apiVersions, kind.version) &&
    (resourceNames.length === 0 || resourceNames.includes(attributes.name)) &&
    resources.some((resource) => {
      const [plural = '', ...rest] = resource.split('/');
      return has([plural], kind.plural) && has([rest.join('/')], attributes.subresource);
    })
  );
}

/** A namespace matches by its own labels. Other objects without a namespace always match. Throws ApiError. */
export async function matchesNamespace(
  server: Server,
  { kind, namespace, subresource }: AdmissionAttributes,
  selector: LabelSelector = {},
  object?: KubeObject,
  old?: KubeObject,
): Promise<boolean> {
  if (isEmptySelector(selector) || (!kind.namespaced && kind !== NAMESPACE)) return true;
  const own = subresource === '' ? (object ?? old) : old;
  const home = kind === NAMESPACE ? own : await namespaceOf(server, namespace);
  return matchesLabels(parsed(selector), home?.metadata.labels);
}

/** The labels of the new or of the old object must match. Throws ApiError. */
export function matchesObject(selector: LabelSelector = {}, object?: KubeObject, old?: KubeObject): boolean {
  if (isEmptySelector(selector)) return true;
  return [object, old].some((each) => each !== undefined && matchesLabels(parsed(selector), each.metadata.labels));
}

/** The cache may not know a new namespace yet. Throws ApiError. */
export async function namespaceOf(server: Server, name: string): Promise<KubeObject> {
  const key = keyOf(NAMESPACE, '', name);
  const namespace = server.storage(NAMESPACE).cache.get(key) ?? (await server.store.get(key));
  if (namespace === undefined) throw notFound(NAMESPACE, name);
  return namespace;
}

function parsed(selector: LabelSelector): Selector {
  try {
    return labelSelector(selector);
  } catch (error) {
    throw error instanceof SelectorError ? internalError(error.message) : error;
  }
}
