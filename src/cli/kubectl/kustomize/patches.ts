import { lateRegexpOf } from '../../../lib/late-regexp.ts';
import { applyJsonPatch } from '../../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../../api/patch/merge-patch.ts';
import { applyStrategicPatch } from '../../../api/patch/strategic.ts';
import { gvkOf } from '../../../api/scheme.ts';
import { isBuiltIn } from '../built-in.ts';
import { matchesLabels, parseSelector } from '../../../api/selector.ts';
import { parseNewerYaml, parseYaml, splitYamlDocuments } from '../../../lib/yaml/index.ts';
import { CliError } from '../errors.ts';
import { annotationsOf, bool, labelsOf, nameOf, namespaceOf, str, withValue } from '../object.ts';
import type { Obj } from '../server.ts';
import { currentId, idOf, kindOf, originalId, rememberId, withAnyId, type Resource } from './resource.ts';

/** Applies a patch: a list of operations or parts of objects. Models builtins.PatchTransformer. */
export function patchResources(resources: Resource[], text: string, target?: Obj, options: Obj = {}): void {
  const documents = splitYamlDocuments(text)
    // kustomize reads a list of operations with an older library than objects.
    .map((part) => (Array.isArray(parseYaml(part)) ? parseYaml(part) : parseNewerYaml(part)))
    .filter((each) => each !== null && each !== undefined);
  for (const patch of documents) {
    const operations = Array.isArray(patch);
    if (operations && target === undefined) throw new CliError(`must specify a target for JSON patch ${text.trim()}`);
    const chosen =
      target === undefined ? [targetOf(resources, patch as Obj)] : resources.filter((each) => isTarget(each, target));
    for (const resource of chosen) {
      if (operations || bool(options, 'allowNameChange') || bool(options, 'allowKindChange')) rememberId(resource);
      if (operations) resource.object = applyJsonPatch(resource.object, patch) as Obj;
      else if ((patch as Obj)['$patch'] === 'delete') resources.splice(resources.indexOf(resource), 1);
      else resource.object = merged(resource.object, patch as Obj, target !== undefined, options);
    }
  }
}

/** A patched object keeps its kind and its namespace. It also keeps its name if a target selected it. */
function merged(object: Obj, patch: Obj, chosen: boolean, options: Obj): Obj {
  const kind = kindOf(object);
  const isTyped = isBuiltIn(gvkOf({ apiVersion: str(object, 'apiVersion'), kind }));
  const result = (isTyped ? applyStrategicPatch(object, patch, kind) : applyMergePatch(object, patch)) as Obj;
  const name = bool(options, 'allowNameChange') ? nameOf(result) || nameOf(object) : nameOf(object);
  const metadata = withValue({ ...(result['metadata'] as Obj), name }, ['namespace'], namespaceOf(object) || undefined);
  if (bool(options, 'allowKindChange')) return { ...result, metadata };
  return chosen ? { ...result, apiVersion: object['apiVersion'] ?? '', kind, metadata } : { ...result, metadata };
}

function targetOf(resources: readonly Resource[], patch: Obj): Resource {
  const found = withAnyId(resources, patch);
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  const id = idOf(patch);
  throw new CliError(
    `no resource matches strategic merge patch "${id}": ${found.length === 0 ? `no matches for Id ${id}` : `multiple matches for Id ${id}`}; failed to find unique target for patch ${id}`,
  );
}

export function fitsWhole(wanted: string, ...values: readonly string[]): boolean {
  if (wanted === '') return true;
  const pattern = lateRegexpOf(`^(?:${wanted})$`);
  if (pattern === undefined) throw new CliError(`error parsing regexp: \`${wanted}\``);
  return values.some((value) => pattern.test(value));
}

/** Names are regular expressions that must match the whole name. Models types.Selector. */
function isTarget(resource: Resource, target: Obj): boolean {
  const [original, current] = [originalId(resource), currentId(resource.object)];
  return (
    (['group', 'version', 'kind'] as const).every((field) => fitsWhole(str(target, field), current[field])) &&
    (['name', 'namespace'] as const).every((field) => fitsWhole(str(target, field), original[field], current[field])) &&
    hasSelectedMetadata(resource.object, target)
  );
}

export function hasSelectedMetadata(object: Obj, target: Obj): boolean {
  const selected = (selector: string, labels: Readonly<Record<string, string>>): boolean =>
    selector === '' || matchesLabels(parseSelector(selector), labels);
  return (
    selected(str(target, 'labelSelector'), labelsOf(object)) &&
    selected(str(target, 'annotationSelector'), annotationsOf(object))
  );
}
