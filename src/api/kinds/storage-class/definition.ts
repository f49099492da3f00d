// Models pkg/registry/storage/storageclass and ValidateStorageClass.
import { deepEqual } from '../../../lib/json.ts';
import { define } from '../../definition.ts';
import { qualifiedName } from '../../names.ts';
import { isDefaultClass } from '../../storage.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { StorageClass, TopologySelectorTerm } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import {
  complaints,
  duplicate,
  forbiddenField,
  IMMUTABLE,
  invalid,
  notInSet,
  required,
  requiredOr,
} from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { STORAGE_CLASS } from './kind.ts';
import { hasFeature } from '../../features.ts';

const BINDING_MODES = ['Immediate', 'WaitForFirstConsumer'];
const POLICIES = ['Delete', 'Retain'];

export const storageClassDefinition = define<StorageClass>({
  kind: STORAGE_CLASS,
  setDefaults(storageClass) {
    storageClass.reclaimPolicy ??= 'Delete';
    storageClass.volumeBindingMode ??= 'Immediate';
  },
  validate: (storageClass) => [...validateObjectMeta(STORAGE_CLASS, storageClass), ...validateFields(storageClass)],
  validateUpdate(next, old, release) {
    const errors = [...validateFields(next), ...validateObjectMetaUpdate(next, old)];
    for (const field of ['parameters', 'provisioner', 'reclaimPolicy'] as const) {
      if (deepEqual(next[field], old[field])) continue;
      if (hasFeature(release, 'StorageClassImmutableErrors')) errors.push(invalid(field, next[field], IMMUTABLE));
      else errors.push(forbiddenField(field, `updates to ${field} are forbidden.`));
    }
    const { volumeBindingMode: mode } = next;
    return mode === old.volumeBindingMode ? errors : [...errors, invalid('volumeBindingMode', mode, IMMUTABLE)];
  },
  table: {
    columns: [
      NAME,
      { name: 'Provisioner' },
      { name: 'ReclaimPolicy' },
      { name: 'VolumeBindingMode' },
      { name: 'AllowVolumeExpansion' },
      AGE,
    ],
    cells: (storageClass, now) => [
      `${storageClass.metadata.name}${isDefaultClass(storageClass) ? ' (default)' : ''}`,
      storageClass.provisioner,
      storageClass.reclaimPolicy ?? 'Delete',
      storageClass.volumeBindingMode ?? 'Immediate',
      storageClass.allowVolumeExpansion ?? false,
      ageOf(storageClass, now),
    ],
  },
});

function validateFields(storageClass: StorageClass): FieldErrors {
  const { provisioner, parameters = {}, reclaimPolicy = '', volumeBindingMode = '' } = storageClass;
  const errors = requiredOr('provisioner', provisioner, (name) => qualifiedName(name.toLowerCase()));
  if (Object.hasOwn(parameters, '')) errors.push(invalid('parameters', '', 'field can not be empty.'));
  if (reclaimPolicy !== '' && !POLICIES.includes(reclaimPolicy))
    errors.push(notInSet('reclaimPolicy', reclaimPolicy, POLICIES));
  if (!BINDING_MODES.includes(volumeBindingMode))
    errors.push(notInSet('volumeBindingMode', volumeBindingMode, BINDING_MODES));
  return [...errors, ...validateTopologies(storageClass.allowedTopologies ?? [])];
}

function validateTopologies(terms: readonly TopologySelectorTerm[]): FieldErrors {
  return terms.flatMap((term, i) => {
    const path = `allowedTopologies[${i}].matchLabelExpressions`;
    const { matchLabelExpressions: rules = [] } = term;
    const errors = rules.flatMap(({ key, values = [] }, j) => [
      ...(values.length === 0 ? [required(`${path}[${j}].values`)] : []),
      ...values.flatMap((value, k) =>
        values.indexOf(value) < k ? [duplicate(`${path}[${j}].values[${k}]`, value)] : [],
      ),
      ...complaints(`${path}[${j}].key`, key, qualifiedName(key)),
      ...(rules.findIndex((rule) => rule.key === key) < j ? [duplicate(`${path}[${j}].key`, key)] : []),
    ]);
    // Terms without rules count as repeated, too.
    const isRepeated = rules.length === 0 || terms.findIndex((other) => deepEqual(other, term)) < i;
    return isRepeated ? [...errors, duplicate(path, '')] : errors;
  });
}
