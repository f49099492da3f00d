// Models pkg/registry/resource/resourceclaimtemplate.
import { define } from '../../definition.ts';
import { defaultDeviceClaim } from '../../devices/defaults.ts';
import { validateDeviceClaim } from '../../devices/validation.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { ResourceClaimTemplate } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import {
  validateAnnotations,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../validation/metadata.ts';
import { immutable } from '../../validation/storage.ts';
import { RESOURCE_CLAIM_TEMPLATE } from './kind.ts';
import { deviceWarnings } from '../../devices/warnings.ts';
import type { KubernetesRelease } from '../../releases.ts';

export const resourceClaimTemplateDefinition = define<ResourceClaimTemplate>({
  kind: RESOURCE_CLAIM_TEMPLATE,
  setDefaults: ({ spec }) => defaultDeviceClaim(spec?.spec?.devices),
  validate: validateTemplate,
  validateUpdate: (next, old, release) => [
    ...validateTemplate(next, release),
    ...validateObjectMetaUpdate(next, old),
    ...immutable('spec', next.spec, old.spec),
  ],
  warnings: deviceWarnings,
  table: { columns: [NAME, AGE], cells: (object, now) => [object.metadata.name, ageOf(object, now)] },
});

function validateTemplate(template: ResourceClaimTemplate, release: KubernetesRelease): FieldErrors {
  const { metadata, spec } = template.spec;
  return [
    ...validateObjectMeta(RESOURCE_CLAIM_TEMPLATE, template),
    ...validateAnnotations(metadata?.annotations, 'spec.metadata.annotations'),
    ...validateLabels(metadata?.labels, 'spec.metadata.labels'),
    ...validateDeviceClaim(spec.devices, 'spec.spec.devices', release),
  ];
}
