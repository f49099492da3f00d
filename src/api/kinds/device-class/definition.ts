// Models pkg/registry/resource/deviceclass.
import { deepEqual } from '../../../lib/json.ts';
import { define } from '../../definition.ts';
import { each, validateConfiguration, validateSelectors } from '../../devices/validation.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { DeviceClass } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { DEVICE_CLASS } from './kind.ts';
import { deviceWarnings } from '../../devices/warnings.ts';

export const deviceClassDefinition = define<DeviceClass>({
  kind: DEVICE_CLASS,
  setDefaults: () => undefined,
  validate: (object) => [...validateObjectMeta(DEVICE_CLASS, object), ...validateSpec(object)],
  validateUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...validateSpec(next, old)],
  warnings: deviceWarnings,
  table: { columns: [NAME, AGE], cells: (object, now) => [object.metadata.name, ageOf(object, now)] },
});

/** Unchanged expressions stay valid, even if the rules have changed. */
function validateSpec({ spec }: DeviceClass, old?: DeviceClass): FieldErrors {
  const { selectors = [], config = [] } = spec;
  return [
    ...(old !== undefined && deepEqual(selectors, old.spec.selectors)
      ? []
      : validateSelectors(selectors, 'spec.selectors')),
    ...each(config, 'spec.config', validateConfiguration),
  ];
}
