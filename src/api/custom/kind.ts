// Makes the kinds of a CustomResourceDefinition. Models crdHandler of apiextensions-apiserver/pkg/apiserver.
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { encodeBase64 } from '../../lib/base64.ts';
import { stringifyJson } from '../../lib/json-int64.ts';
import { attachCustom, type CustomType } from '../custom-type.ts';
import { define } from '../definition.ts';
import { defineKind, SCALE, statusOf, type Kind } from '../kind.ts';
import { apiVersionOf } from '../scheme.ts';
import { badRequest } from '../status.ts';
import { checkPaths } from '../structural/limits.ts';
import type { Schema } from '../structural/schema.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionVersion as Version } from '../types.gen.ts';
import { compareVersions } from '../version-order.ts';
import { decodeCustom } from './decode.ts';
import { createScaler } from './scale.ts';
import { customStrategy } from './strategy.ts';
import { structureOfResource } from './structure.ts';
import { customTable } from './table.ts';

/** Upstream's order in discovery. */
const VERBS = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'] as const;

/** A new kind with its rules. The definition must have accepted names. */
export function customKind(definition: CustomResourceDefinition, version: Version): Kind {
  const { group, scope, versions } = definition.spec;
  const names = definition.status?.acceptedNames ?? definition.spec.names;
  const { status, scale } = version.subresources ?? {};
  const stored = `${group}/${versions.find(({ storage }) => storage)?.name ?? ''}/${names.kind}`;
  const kind = defineKind({
    group,
    version: version.name,
    kind: names.kind,
    plural: names.plural,
    singular: names.singular ?? '',
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    namespaced: scope === 'Namespaced',
    verbs: VERBS,
    subresources: [...(status === undefined ? [] : [statusOf(names.kind)]), ...(scale === undefined ? [] : [SCALE])],
    storagePrefix: storagePrefixOf(definition),
    storageVersionHash: encodeBase64(sha256(utf8ToBytes(stored)).subarray(0, 8)),
    // No table of built-in types has such a name.
    type: `${group}/${version.name}/${names.kind}`,
    hasGeneration: true,
    selectableFields: (version.selectableFields ?? []).map(({ jsonPath }) => jsonPath.slice(1)),
  });
  const schema = schemaOf(version);
  attachCustom(kind, {
    definition: define({
      kind,
      ...customStrategy(kind, schema, scale),
      table: customTable(version.additionalPrinterColumns),
    }),
    schema,
    structure: structureOfResource(schema),
    listKind: names.listKind ?? `${names.kind}List`,
    deprecation: deprecationOf(kind, version, versions),
    scale: scale && createScaler(scale),
    checkType: typeCheckOf(kind),
    checkPaths,
    decode: (value) => decodeCustom(value, schema),
  });
  return kind;
}

export function storagePrefixOf({ spec }: CustomResourceDefinition): string {
  return `/registry/${spec.group}/${spec.names.plural}/`;
}

export function schemaOf(version: Version | undefined): Schema {
  return version?.schema?.openAPIV3Schema ?? { 'x-kubernetes-preserve-unknown-fields': true };
}

/** Another name of the kind is an error of validation, and not of decoding. */
function typeCheckOf(kind: Kind): CustomType['checkType'] {
  return (value) => {
    const { apiVersion = '', kind: name = '' } = value;
    if (typeof name !== 'string' || name === '') {
      const text = stringifyJson(value);
      const problem = `the object provided is unrecognized (must be of type ${kind.kind}): Object 'Kind' is missing`;
      throw badRequest(`${problem} in '${text}' (${text.length > 30 ? `${text.slice(0, 30)} ...` : text})`);
    }
    if (apiVersion === apiVersionOf(kind)) return { kind: name, version: kind.version };
    const said = typeof apiVersion === 'string' ? apiVersion : '';
    throw badRequest(
      `the API version in the data (${said}) does not match the expected API version (${apiVersionOf(kind)})`,
    );
  };
}

function deprecationOf(kind: Kind, version: Version, versions: readonly Version[]): string | undefined {
  if (version.deprecated !== true) return undefined;
  const [better] = versions
    .filter(({ name, served, deprecated }) => served && deprecated !== true && compareVersions(name, version.name) < 0)
    .map(({ name }) => name)
    .sort(compareVersions);
  const advice = better === undefined ? '' : `; use ${kind.group}/${better} ${kind.kind}`;
  return version.deprecationWarning ?? `${apiVersionOf(kind)} ${kind.kind} is deprecated${advice}`;
}
