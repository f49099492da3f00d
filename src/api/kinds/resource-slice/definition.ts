// Models pkg/registry/resource/resourceslice and ValidateResourceSlice.
import { define } from '../../definition.ts';
import { each, validateQualifiedName } from '../../devices/validation.ts';
import { dns1123Label, dns1123Subdomain } from '../../names.ts';
import { AGE, ageOf, NAME, UNSET } from '../../table.ts';
import type { Device, ResourceSlice } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, invalid, required, requiredOr } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { validateNodeSelector } from '../../validation/scheduling.ts';
import { immutable, validateDriverName } from '../../validation/storage.ts';
import { RESOURCE_SLICE } from './kind.ts';
import { deviceWarnings } from '../../devices/warnings.ts';

const MAX_DEVICES = 128;
const ONE_PLACE = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';

export const resourceSliceDefinition = define<ResourceSlice>({
  kind: RESOURCE_SLICE,
  setDefaults: () => undefined,
  validate: (slice) => [...validateObjectMeta(RESOURCE_SLICE, slice), ...validateSpec(slice)],
  validateUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateSpec(next),
    ...immutable('spec.pool.name', next.spec.pool.name, old.spec.pool.name),
    ...immutable('spec.driver', next.spec.driver, old.spec.driver),
    ...immutable('spec.nodeName', next.spec.nodeName, old.spec.nodeName),
  ],
  warnings: deviceWarnings,
  table: {
    columns: [NAME, { name: 'Node' }, { name: 'Driver' }, { name: 'Pool' }, AGE],
    cells: (slice, now) => {
      const { nodeName = UNSET, driver, pool } = slice.spec;
      return [slice.metadata.name, nodeName, driver, pool.name, ageOf(slice, now)];
    },
  },
});

function validateSpec({ spec }: ResourceSlice): FieldErrors {
  const { driver, pool, devices = [], nodeName, nodeSelector, allNodes, perDeviceNodeSelection } = spec;
  const errors = [...validateDriverName(driver, 'spec.driver'), ...validatePool(pool)];
  const places = Object.entries({ nodeName, nodeSelector, allNodes, perDeviceNodeSelection })
    .filter(([, value]) => value !== undefined)
    .map(([name]) => `\`${name}\``);
  if (nodeName === '')
    errors.push(invalid('spec.nodeName', nodeName, 'must be either unset or set to a non-empty string'));
  if (nodeSelector !== undefined)
    errors.push(...validateNodeSelector(nodeSelector.nodeSelectorTerms, 'spec.nodeSelector'));
  for (const [name, value] of Object.entries({ allNodes, perDeviceNodeSelection }))
    if (value === false) errors.push(invalid(`spec.${name}`, value, 'must be either unset or set to true'));
  if (places.length === 0) errors.push(required('spec', ONE_PLACE));
  if (places.length > 1)
    errors.push(invalid('spec', `{${places.join(', ')}}`, `${ONE_PLACE}, but multiple fields are set`));
  return [...errors, ...each(devices, 'spec.devices', validateDevice, ({ name }) => name, MAX_DEVICES)];
}

function validatePool({ name, generation, resourceSliceCount }: ResourceSlice['spec']['pool']): FieldErrors {
  const errors = requiredOr('spec.pool.name', name, (text) => text.split('/').flatMap(dns1123Subdomain));
  if (resourceSliceCount <= 0)
    errors.push(invalid('spec.pool.resourceSliceCount', resourceSliceCount, 'must be greater than zero'));
  if (generation < 0) errors.push(invalid('spec.pool.generation', generation, 'must be greater than or equal to zero'));
  return errors;
}

function validateDevice({ name, attributes = {}, capacity = {} }: Device, path: string): FieldErrors {
  const errors = complaints(`${path}.name`, name, dns1123Label(name));
  for (const [key, attribute] of Object.entries(attributes)) {
    const at = `${path}.attributes[${key}]`;
    errors.push(...validateQualifiedName(key, at));
    const count = Object.keys(attribute).length;
    if (count === 0) errors.push(required(at, 'exactly one value must be specified'));
    if (count > 1) errors.push(invalid(at, attribute, 'exactly one value must be specified'));
  }
  for (const key of Object.keys(capacity)) errors.push(...validateQualifiedName(key, `${path}.capacity[${key}]`));
  return errors;
}
