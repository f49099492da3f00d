// Models pkg/registry/storage/csidriver and ValidateCSIDriver.
import { applyDefaults } from '../../defaults/table.ts';
import { define } from '../../definition.ts';
import { AGE, ageOf, NAME, UNSET } from '../../table.ts';
import type { CSIDriver } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { duplicate, invalid, notInSet, notSupported } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { immutable } from '../../validation/storage.ts';
import { CSI_DRIVER } from './kind.ts';

const GROUP_POLICIES = ['ReadWriteOnceWithFSType', 'File', 'None'];
const MODES = ['Persistent', 'Ephemeral'];

export const csiDriverDefinition = define<CSIDriver>({
  kind: CSI_DRIVER,
  setDefaults(driver) {
    applyDefaults(driver, [
      ['spec', {}],
      ['spec.attachRequired', true],
      ['spec.podInfoOnMount', false],
      ['spec.storageCapacity', false],
      ['spec.fsGroupPolicy', 'ReadWriteOnceWithFSType'],
      ['spec.volumeLifecycleModes', ['Persistent']],
      ['spec.requiresRepublish', false],
      ['spec.seLinuxMount', false],
    ]);
  },
  validate: (driver) => [...validateObjectMeta(CSI_DRIVER, driver), ...validateSpec(driver)],
  validateUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateSpec(next),
    ...immutable('spec.attachedRequired', next.spec.attachRequired, old.spec.attachRequired),
    ...immutable('spec.volumeLifecycleModes', next.spec.volumeLifecycleModes, old.spec.volumeLifecycleModes),
  ],
  table: {
    columns: [
      NAME,
      { name: 'AttachRequired', type: 'boolean' },
      { name: 'PodInfoOnMount', type: 'boolean' },
      { name: 'StorageCapacity', type: 'boolean' },
      { name: 'TokenRequests' },
      { name: 'RequiresRepublish', type: 'boolean' },
      { name: 'Modes' },
      AGE,
    ],
    cells(driver, now) {
      const { spec } = driver;
      const audiences = (spec.tokenRequests ?? []).map(({ audience }) => audience);
      const modes = spec.volumeLifecycleModes ?? [];
      return [
        driver.metadata.name,
        spec.attachRequired ?? true,
        spec.podInfoOnMount ?? false,
        spec.storageCapacity ?? false,
        audiences.length === 0 ? UNSET : audiences.join(','),
        spec.requiresRepublish ?? false,
        modes.length === 0 ? '<none>' : modes.join(','),
        ageOf(driver, now),
      ];
    },
  },
});

function validateSpec({ spec }: CSIDriver): FieldErrors {
  const { fsGroupPolicy = '', tokenRequests = [], volumeLifecycleModes = [] } = spec;
  const errors: FieldErrors = [];
  if (!GROUP_POLICIES.includes(fsGroupPolicy))
    errors.push(notInSet('spec.fsGroupPolicy', fsGroupPolicy, GROUP_POLICIES));
  tokenRequests.forEach(({ audience, expirationSeconds: seconds }, i) => {
    const at = `spec.tokenRequests[${i}]`;
    if (tokenRequests.findIndex((other) => other.audience === audience) < i)
      errors.push(duplicate(`${at}.audience`, audience));
    if (seconds !== undefined && seconds < 600)
      errors.push(invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration less than 10 minutes'));
    if (seconds !== undefined && seconds > 4_294_967_296)
      errors.push(invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration larger than 2^32 seconds'));
  });
  for (const mode of volumeLifecycleModes) {
    if (!MODES.includes(mode)) errors.push(notSupported('spec.volumeLifecycleModes', mode, MODES));
  }
  return errors;
}
