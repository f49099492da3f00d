// Models ValidatePersistentVolumeClaim and ValidatePersistentVolumeClaimUpdate of pkg/apis/core/validation.
import { deepEqual } from '../../../lib/json.ts';
import { compareQuantities } from '../../quantity.ts';
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { forbiddenField, IMMUTABLE, invalid } from '../../validation/field.ts';
import { goDump } from '../../validation/go-dump.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { unifiedDiff } from '../../validation/unified-diff.ts';
import { validateVolumeClaimSpec } from '../../validation/volume-claim.ts';
import { PERSISTENT_VOLUME_CLAIM } from './kind.ts';

export function validateClaim(claim: PersistentVolumeClaim): FieldErrors {
  return [...validateObjectMeta(PERSISTENT_VOLUME_CLAIM, claim), ...validateVolumeClaimSpec(claim.spec, 'spec')];
}

export const OLD_CLASS = 'volume.beta.kubernetes.io/storage-class';
const SIZE = 'spec.resources.requests.storage';
const CLASS = 'spec.volumeAttributesClassName';

export function validateClaimUpdate(next: PersistentVolumeClaim, old: PersistentVolumeClaim): FieldErrors {
  const errors = [...validateObjectMetaUpdate(next, old), ...validateClaim(next)];
  const [annotated, wasAnnotated] = [next, old].map(({ metadata }) => metadata.annotations?.[OLD_CLASS]);
  const movesClass =
    annotated === undefined && old.spec.storageClassName === undefined && next.spec.storageClassName === wasAnnotated;
  if (!movesClass && (annotated ?? '') !== (wasAnnotated ?? ''))
    errors.push(invalid(`metadata.annotations.${OLD_CLASS}`, annotated ?? '', IMMUTABLE));
  const before = comparable(old.spec, next.spec, wasAnnotated);
  const after = next.status?.phase === 'Bound' ? withoutUpdates(next.spec, old.spec) : next.spec;
  if (!deepEqual(before, after)) {
    const text = (spec: PersistentVolumeClaimSpec): string =>
      JSON.stringify(goDump('PersistentVolumeClaimSpec', spec), undefined, 1);
    const rule =
      'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
    errors.push(forbiddenField('spec', `${rule}\n${unifiedDiff(text(before), text(after))}`));
  }
  const size = sizeOf(next.spec);
  const capacity = old.status?.capacity?.['storage'] ?? '0';
  if (compareQuantities(size, sizeOf(old.spec)) < 0 && compareQuantities(size, capacity) <= 0)
    errors.push(forbiddenField(SIZE, 'field can not be less than status.capacity'));
  if (next.spec.volumeMode !== old.spec.volumeMode) errors.push(invalid('volumeMode', next.spec.volumeMode, IMMUTABLE));
  if (old.status?.currentVolumeAttributesClassName === undefined) return errors;
  const { volumeAttributesClassName: name } = next.spec;
  const no = 'is forbidden when status.currentVolumeAttributesClassName is not nil';
  if (name === undefined) errors.push(forbiddenField(CLASS, `update to nil ${no}`));
  if (name === '') errors.push(forbiddenField(CLASS, `update to empty string ${no}`));
  return errors;
}

function sizeOf({ resources }: PersistentVolumeClaimSpec): string {
  return resources?.requests?.['storage'] ?? '0';
}

/** The volume can be set once, and so can a missing class, unless the deprecated annotation names another. */
function comparable(
  old: PersistentVolumeClaimSpec,
  next: PersistentVolumeClaimSpec,
  annotated: string | undefined,
): PersistentVolumeClaimSpec {
  const { volumeName, storageClassName } = next;
  const maySetClass = old.storageClassName === undefined && (annotated ?? storageClassName) === storageClassName;
  return {
    ...old,
    ...((old.volumeName ?? '') === '' && volumeName !== undefined ? { volumeName } : {}),
    ...(maySetClass && storageClassName !== undefined ? { storageClassName } : {}),
  };
}

function withoutUpdates(next: PersistentVolumeClaimSpec, old: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { volumeAttributesClassName: _, ...spec } = next;
  const { volumeAttributesClassName } = old;
  return {
    ...spec,
    resources: { ...next.resources, requests: { ...next.resources?.requests, storage: sizeOf(old) } },
    ...(volumeAttributesClassName === undefined ? {} : { volumeAttributesClassName }),
  };
}
