// Models pkg/registry/resource/resourceclaim.
import { define } from '../../definition.ts';
import { defaultDeviceClaim } from '../../devices/defaults.ts';
import { validateDeviceClaim } from '../../devices/validation.ts';
import { dropStatus, keepStatus } from '../../strategy/strategy.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { ResourceClaim } from '../../types.gen.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { immutable } from '../../validation/storage.ts';
import { RESOURCE_CLAIM } from './kind.ts';
import { validateClaimStatus } from './status.ts';
import { deviceWarnings } from '../../devices/warnings.ts';

export const resourceClaimDefinition = define<ResourceClaim>({
  kind: RESOURCE_CLAIM,
  setDefaults: ({ spec }) => defaultDeviceClaim(spec?.devices),
  defaultsOnlySpec: true,
  prepareForCreate: dropStatus,
  prepareForUpdate: keepStatus,
  validate: (claim, release) => [
    ...validateObjectMeta(RESOURCE_CLAIM, claim),
    ...validateDeviceClaim(claim.spec.devices, 'spec.devices', release),
  ],
  validateUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...immutable('spec', next.spec, old.spec)],
  validateStatusUpdate: validateClaimStatus,
  warnings: deviceWarnings,
  table: {
    columns: [NAME, { name: 'State' }, AGE],
    cells: (claim, now) => [claim.metadata.name, stateOf(claim), ageOf(claim, now)],
  },
});

function stateOf({ metadata, status }: ResourceClaim): string {
  const isDeleted = metadata.deletionTimestamp !== undefined;
  const isReserved = (status?.reservedFor ?? []).length > 0;
  if (status?.allocation === undefined) return isDeleted ? 'deleted' : 'pending';
  return [...(isDeleted ? ['deleted'] : []), 'allocated', ...(isReserved ? ['reserved'] : [])].join(',');
}
