// Models pkg/registry/core/persistentvolumeclaim.
import type { Mutable } from '../../defaults/mutable.ts';
import { applyDefaults } from '../../defaults/table.ts';
import { define } from '../../definition.ts';
import { canonicalQuantity, parseQuantity } from '../../quantity.ts';
import { accessModesText, classOf } from '../../storage.ts';
import { keepStatus } from '../../strategy/strategy.ts';
import { AGE, ageOf, NAME, UNSET } from '../../table.ts';
import type { PersistentVolumeClaim } from '../../types.gen.ts';
import { validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { PERSISTENT_VOLUME_CLAIM } from './kind.ts';
import { OLD_CLASS, validateClaim, validateClaimUpdate } from './validation.ts';

/** Models GetWarningsForPersistentVolumeClaim. */
function claimWarnings({ metadata, spec }: PersistentVolumeClaim): string[] {
  const storage = spec.resources?.requests?.['storage'] ?? '0';
  return [
    ...(metadata.annotations?.[OLD_CLASS] === undefined
      ? []
      : [`metadata.annotations[${OLD_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`]),
    ...(parseQuantity(storage).nanos % 1_000_000_000n === 0n
      ? []
      : [`spec.resources.requests[storage]: fractional byte value "${storage}" is invalid, must be an integer`]),
  ];
}

export const persistentVolumeClaimDefinition = define<PersistentVolumeClaim>({
  kind: PERSISTENT_VOLUME_CLAIM,
  setDefaults(claim) {
    claim.status ??= {};
    claim.status.phase ??= 'Pending';
    claim.spec ??= {};
    claim.spec.volumeMode ??= 'Filesystem';
    // Go writes the missing group as null.
    applyDefaults(claim.spec, [
      ['dataSource.apiGroup', null],
      ['dataSourceRef.apiGroup', null],
    ]);
  },
  prepareForCreate(claim) {
    claim.status = { phase: 'Pending' };
    // The feature CrossNamespaceVolumeDataSource is off.
    if ((claim.spec.dataSourceRef?.namespace ?? '') !== '') delete claim.spec.dataSourceRef;
    if (!keepsDataSource(claim)) delete claim.spec.dataSource;
    completeDataSources(claim);
  },
  prepareForUpdate(next, old) {
    keepStatus(next, old);
    if (old.spec.dataSource === undefined && !keepsDataSource(next)) delete next.spec.dataSource;
    completeDataSources(next);
  },
  warnings: claimWarnings,
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  validateStatusUpdate: validateObjectMetaUpdate,
  table: {
    columns: [
      NAME,
      { name: 'Status' },
      { name: 'Volume' },
      { name: 'Capacity' },
      { name: 'Access Modes' },
      { name: 'StorageClass' },
      { name: 'VolumeAttributesClass' },
      AGE,
      { name: 'VolumeMode', wide: true },
    ],
    cells(claim, now) {
      const { metadata, spec, status } = claim;
      const { volumeName = '' } = spec;
      return [
        metadata.name,
        metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
        volumeName,
        volumeName === '' ? '' : canonicalQuantity(status?.capacity?.['storage'] ?? '0'),
        volumeName === '' ? '' : accessModesText(status?.accessModes),
        classOf(claim),
        spec.volumeAttributesClassName ?? UNSET,
        ageOf(claim, now),
        spec.volumeMode ?? UNSET,
      ];
    },
  },
});

/** Other data sources belong in dataSourceRef. Models EnforceDataSourceBackwardsCompatibility. */
function keepsDataSource({ spec: { dataSource, dataSourceRef } }: Mutable<PersistentVolumeClaim>): boolean {
  if (dataSourceRef !== undefined) return true;
  const { kind } = dataSource ?? {};
  if (kind === 'PersistentVolumeClaim') return (dataSource?.apiGroup ?? '') === '';
  return kind === 'VolumeSnapshot' && dataSource?.apiGroup === 'snapshot.storage.k8s.io';
}

/** Copies a data source between its two fields. Models NormalizeDataSources. */
function completeDataSources({ spec }: Mutable<PersistentVolumeClaim>): void {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource !== undefined && dataSourceRef === undefined) spec.dataSourceRef = { ...dataSource };
  if (dataSource === undefined && dataSourceRef !== undefined) {
    const { apiGroup, kind, name } = dataSourceRef;
    spec.dataSource = { ...(apiGroup === undefined ? {} : { apiGroup }), kind, name };
  }
}
