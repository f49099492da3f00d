import type { Json } from '../../../lib/json.ts';
import { CliError } from '../errors.ts';
import { bool, list, num, record, str, stringMap } from '../object.ts';
import type { Obj } from '../server.ts';
import { changeField, fieldSpecsOf, isOfKind, type FieldSpec } from './field-spec.ts';
import { ALL_LABELS, ANNOTATIONS, OWN_LABELS, TEMPLATE_LABELS } from './label-fields.ts';
import { setNamespace } from './namespace.ts';
import { change, hasName, kindOf, originalId, rememberId, type Resource } from './resource.ts';

/** Applies the changes for all resources in upstream's order. */
export function transform(
  resources: readonly Resource[],
  kustomization: Obj,
  namespaceFields: readonly FieldSpec[],
): void {
  setNamespace(resources, str(kustomization, 'namespace'), { fields: namespaceFields });
  addAffix(resources, 'prefix', str(kustomization, 'namePrefix'), [{ path: NAME }]);
  addAffix(resources, 'suffix', str(kustomization, 'nameSuffix'), [{ path: NAME }]);
  for (const each of list(kustomization, 'labels')) {
    const own = bool(each, 'includeTemplates') ? TEMPLATE_LABELS : OWN_LABELS;
    const fields = [...(bool(each, 'includeSelectors') ? ALL_LABELS : own), ...fieldSpecsOf(each, 'fields')];
    addPairs(resources, stringMap(each, 'pairs'), fields);
  }
  addPairs(resources, stringMap(kustomization, 'commonLabels'), ALL_LABELS);
  addPairs(resources, stringMap(kustomization, 'commonAnnotations'), ANNOTATIONS);
}

/** Applies the last changes, which find resources by any earlier name. */
export function setCountsAndImages(resources: readonly Resource[], kustomization: Obj): void {
  for (const each of list(kustomization, 'replicas')) {
    const name = str(each, 'name');
    const scaled = resources.filter((resource) => SCALED.includes(kindOf(resource.object)) && hasName(resource, name));
    if (scaled.length === 0)
      throw new CliError(
        `resource with name ${name} does not match a config with the following GVK [${SCALED.map((kind) => `${kind}.[noVer].[noGrp]`).join(' ')}]`,
      );
    for (const resource of scaled) change(resource, ['spec', 'replicas'], num(each, 'count') ?? 0);
  }
  for (const image of list(kustomization, 'images')) {
    const work = (value: Json): Json => (typeof value === 'string' ? imageText(value, image) : value);
    for (const resource of resources)
      for (const spec of TEMPLATES)
        for (const field of ['containers', 'initContainers'])
          changeField(resource, { path: [...spec, 'spec', field, 'image'].join('/') }, work);
  }
}

const NAME = 'metadata/name';
const NAMES_KEPT = ['APIService', 'CustomResourceDefinition', 'Namespace'];
const SCALED = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];
const TEMPLATES = [[], ['spec', 'template'], ['spec', 'jobTemplate', 'spec', 'template']];

export function addAffix(
  resources: readonly Resource[],
  side: 'prefix' | 'suffix',
  affix: string,
  fields: readonly FieldSpec[],
): void {
  if (affix === '') return;
  for (const resource of resources) {
    const id = originalId(resource);
    if (NAMES_KEPT.includes(id.kind)) continue;
    for (const field of fields.filter((each) => isOfKind(id, each))) {
      if (field.path === NAME) {
        rememberId(resource);
        (side === 'prefix' ? resource.prefixes : resource.suffixes).push(affix);
      }
      changeField(resource, field, (value) => (side === 'prefix' ? affix + str(value) : str(value) + affix));
    }
  }
}

/** Adds labels or annotations to the fields. */
export function addPairs(resources: readonly Resource[], pairs: Obj, fields: readonly FieldSpec[]): void {
  if (Object.keys(pairs).length === 0) return;
  for (const resource of resources)
    for (const field of fields) changeField(resource, field, (value) => ({ ...record(value), ...pairs }));
}

/** Models api/internal/image. */
function imageText(image: string, wanted: Obj): string {
  const [, name = '', tag = '', digest = ''] = /^(.*?)(:[^/@:]+)?(@.*)?$/.exec(image) ?? [];
  if (name !== str(wanted, 'name')) return image;
  const newName = str(wanted, 'newName') || name;
  const [newTag, newDigest] = [str(wanted, 'newTag'), str(wanted, 'digest')];
  if (newDigest !== '') return `${newName}@${newDigest}`;
  return newTag === '' ? `${newName}${tag}${digest}` : `${newName}:${newTag}`;
}
