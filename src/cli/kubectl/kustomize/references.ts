import { isObject } from '../../../lib/json.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { CliError } from '../errors.ts';
import { at, list, nameOf, namespaceOf, str } from '../object.ts';
import { changeField, isOfKind, type FieldSpec, type KindSelector } from './field-spec.ts';
import type { ReferenceFields } from './reference-fields.ts';
import { currentId, idOf, isNamespaced, kindOf, originalId, within, type Resource } from './resource.ts';

/** One field of a resource that may name another resource. */
interface Reference {
  readonly referrer: Resource;
  readonly field: FieldSpec;
  readonly target: KindSelector;
  readonly visible: readonly Resource[];
}

/** Makes references follow the resources that got another name or namespace. Models api/filters/nameref. */
export function updateReferences(resources: readonly Resource[], table: readonly ReferenceFields[]): void {
  for (const referrer of resources) {
    const visible = visibleTo(referrer, resources);
    const id = originalId(referrer);
    for (const { target, fields } of table)
      for (const field of fields.filter((each) => isOfKind(id, each)))
        within(
          `updating name reference in '${field.path}' field of '${idOf(referrer.object)}': considering field '${field.path}' of object ${idOf(referrer.object)}`,
          () =>
            changeField(referrer, { path: field.path }, (value) =>
              updated(value, { referrer, field, target, visible }),
            ),
        );
  }
}

/** An object sees its own namespace and the objects without one. A RoleBinding also sees the namespaces of its accounts. */
function visibleTo({ object }: Resource, resources: readonly Resource[]): readonly Resource[] {
  if (!isNamespaced(object)) return resources;
  const { namespace } = currentId(object);
  const ofAccounts = (kindOf(object) === 'RoleBinding' ? list(object, 'subjects') : [])
    .filter((subject) => str(subject, 'kind') === 'ServiceAccount')
    .map((subject) => at(subject, 'namespace'));
  if (ofAccounts.includes(null)) throw new CliError(`Invalid Input: namespace is blank for resource "${idOf(object)}"`);
  return resources.filter(
    (each) =>
      !isNamespaced(each.object) ||
      currentId(each.object).namespace === namespace ||
      ofAccounts.includes(namespaceOf(each.object)),
  );
}

/** A reference is a name, an object with a name and a namespace, or a list of these. */
function updated(value: Json, reference: Reference): Json {
  if (Array.isArray(value)) return value.map((each: Json) => updated(each, reference));
  if (!isObject(value)) {
    const found = referredTo(str(value), reference.visible, reference, ({ object }) => nameOf(object));
    return found === undefined ? value : nameOf(found.object);
  }
  const candidates = 'namespace' in value ? inNamespace(reference.visible, str(value, 'namespace')) : reference.visible;
  const found = referredTo(str(value, 'name'), candidates, reference, ({ object }) => idOf(object));
  if (found === undefined) return value;
  const namespace = namespaceOf(found.object);
  return { ...(value as JsonObject), name: nameOf(found.object), ...(namespace === '' ? {} : { namespace }) };
}

function inNamespace(resources: readonly Resource[], namespace: string): Resource[] {
  const original = resources.filter((each) => originalId(each).namespace === namespace);
  return original.length > 0 ? original : resources.filter((each) => currentId(each.object).namespace === namespace);
}

/** The resource that had this name. Several matches are no error if `result` is the same for all. */
function referredTo(
  name: string,
  candidates: readonly Resource[],
  reference: Reference,
  result: (resource: Resource) => string,
): Resource | undefined {
  const { referrer } = reference;
  let found = candidates.filter((each) => each.previous.some((id) => id.name === name) && fits(each, reference));
  // Two overlays of one base have the same original names. The referrer went through the same overlay as its target.
  if (found.length > 1) found = found.filter((each) => hasSameAffixes(each, referrer, true));
  if (found.length > 1) found = found.filter((each) => hasSameAffixes(each, referrer, false));
  if (new Set(found.map(result)).size <= 1) return found[0];
  throw new CliError(`found multiple possible referrals: ${found.map(({ object }) => idOf(object)).join(', ')}`);
}

function fits({ object, previous }: Resource, { referrer, field, target }: Reference): boolean {
  const wasOfKind = (kind: KindSelector): boolean => previous.some((id) => isOfKind(id, kind));
  const role = { group: str(referrer.object, 'roleRef', 'apiGroup'), kind: str(referrer.object, 'roleRef', 'kind') };
  if (!wasOfKind(target) || (field.path.endsWith('roleRef/name') && !wasOfKind(role))) return false;
  if (!isNamespaced(referrer.object) || !isNamespaced(object) || kindOf(object) === 'ServiceAccount') return true;
  return currentId(object).namespace === currentId(referrer.object).namespace;
}

function hasSameAffixes(a: Resource, b: Resource, noneFitsAll: boolean): boolean {
  const endAlike = (ours: readonly string[], theirs: readonly string[]): boolean => {
    const shared = Math.min(ours.length, theirs.length);
    if (shared === 0) return noneFitsAll || ours.length === theirs.length;
    return ours.slice(-shared).join() === theirs.slice(-shared).join();
  };
  return endAlike(a.prefixes, b.prefixes) && endAlike(a.suffixes, b.suffixes);
}
