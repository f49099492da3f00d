// Models apiextensions-apiserver/pkg/registry/customresourcedefinition.
import type { KubernetesRelease } from '../../releases.ts';
import { deepClone } from '../../../lib/json.ts';
import type { Mutable } from '../../defaults/mutable.ts';
import { define } from '../../definition.ts';
import { quote } from '../../status.ts';
import { unknownFormats } from '../../structural/validate-schema.ts';
import type { CustomResourceDefinition } from '../../types.gen.ts';
import { CUSTOM_RESOURCE_DEFINITION } from './kind.ts';
import { validateDefinition, validateNames } from './validation.ts';
import { validateObjectMetaUpdate } from '../../validation/metadata.ts';

const HTTPS = 443;

export const customResourceDefinitionDefinition = define<CustomResourceDefinition>({
  kind: CUSTOM_RESOURCE_DEFINITION,
  setDefaults(definition) {
    const { spec } = definition;
    spec.names.singular ??= spec.names.kind.toLowerCase();
    if (spec.names.kind !== '') spec.names.listKind ??= `${spec.names.kind}List`;
    spec.conversion ??= { strategy: 'None' };
    const service = spec.conversion.webhook?.clientConfig?.service;
    if (service !== undefined) service.port ??= HTTPS;
    if ((definition.status?.storedVersions ?? []).length === 0) addStoredVersion(definition);
  },
  prepareForCreate(definition) {
    Object.assign(definition, { status: { conditions: null, acceptedNames: { plural: '', kind: '' } } });
    addStoredVersion(definition);
  },
  prepareForUpdate(next, old) {
    Object.assign(next, { status: deepClone(old.status) });
    addStoredVersion(next);
  },
  validate: (definition) => validateDefinition(definition),
  validateUpdate: validateDefinition,
  validateStatusUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateNames(next.status?.acceptedNames ?? { plural: '', kind: '' }, 'status.acceptedNames'),
  ],
  warnings: (definition, isNew, release) => (isNew ? formatWarnings(definition, release) : []),
  updateWarnings(next, old, release) {
    const known = new Set(formatWarnings(old, release));
    return formatWarnings(next, release).filter((warning) => !known.has(warning));
  },
});

function formatWarnings({ spec }: CustomResourceDefinition, release: KubernetesRelease): string[] {
  const formats = spec.versions.flatMap(({ schema }) => unknownFormats(schema?.openAPIV3Schema ?? {}, release));
  return [...new Set(formats)].map((format) => `unrecognized format ${quote(format)}`);
}

function addStoredVersion(definition: Mutable<CustomResourceDefinition>): void {
  const name = (definition.spec.versions ?? []).find(({ storage }) => storage)?.name;
  const { storedVersions = [] } = definition.status ?? {};
  if (name !== undefined && !storedVersions.includes(name))
    definition.status = { ...definition.status, storedVersions: [...storedVersions, name] };
}
