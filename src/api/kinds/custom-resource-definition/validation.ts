// Models apiextensions-apiserver/pkg/apis/apiextensions/validation.
import { base64ToText } from '../../../lib/base64.ts';
import { LimitError } from '../../../lib/limits.ts';
import { readPem } from '../../../lib/x509/pem.ts';
import { isConditionTrue } from '../../conditions.ts';
import { dns1035Label, dns1123Subdomain } from '../../names.ts';
import { MAX_REPORTED } from '../../structural/limits.ts';
import type {
  CustomResourceConversion,
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
} from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, forbiddenField, IMMUTABLE, invalid, notSupported, required } from '../../validation/field.ts';
import { validateObjectMeta } from '../../validation/metadata.ts';
import { validateClientConfig } from '../../validation/webhook-client.ts';
import { APPROVAL, approvalOf } from './approval.ts';
import { CUSTOM_RESOURCE_DEFINITION } from './kind.ts';
import { joinedComplaints, validateSharedParts, validateVersions } from './versions.ts';

/** `old`: the stored definition, in an update. */
export function validateDefinition(definition: CustomResourceDefinition, old?: CustomResourceDefinition): FieldErrors {
  const { metadata, spec } = definition;
  const isMisnamed =
    old === undefined && metadata.name !== '' && metadata.name !== `${spec.names.plural}.${spec.group}`;
  const instead = 'set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead';
  return [
    ...validateObjectMeta(CUSTOM_RESOURCE_DEFINITION, definition),
    ...(isMisnamed ? [invalid('metadata.name', metadata.name, 'must be spec.names.plural+"."+spec.group')] : []),
    ...validateSpec(spec),
    ...(old === undefined ? [] : [...validateAuthorities(spec, old), ...validateImmutable(spec, old)]),
    ...validateStoredVersions(definition),
    ...validateApproval(definition, old),
    ...(spec.preserveUnknownFields === true
      ? [invalid('spec.preserveUnknownFields', true, `cannot set to true, ${instead}`)]
      : []),
  ].slice(0, MAX_REPORTED);
}

function validateSpec(spec: CustomResourceDefinitionSpec): FieldErrors {
  const { group, scope, names, versions = [] } = spec;
  const errors =
    group === '' ? [required('spec.group')] : joinedComplaints('spec.group', group, dns1123Subdomain(group));
  if (errors.length === 0 && !group.includes('.'))
    errors.push(invalid('spec.group', group, 'should be a domain with at least one dot'));
  const missing = (['plural', 'singular', 'kind', 'listKind'] as const).filter((name) => (names[name] ?? '') === '');
  return [
    ...errors,
    ...validateChoice('spec.scope', scope, ['Cluster', 'Namespaced']),
    ...validateVersions(spec.versions),
    ...missing.map((name) => required(`spec.names.${name}`)),
    ...validateNames(names, 'spec.names'),
    ...validateSharedParts(versions),
    ...(spec.conversion === undefined ? [] : validateConversion(spec.conversion)),
  ];
}

/** A new definition may have a placeholder for its webhook's authority. One that works may not get such a bundle. */
function validateAuthorities(spec: CustomResourceDefinitionSpec, old: CustomResourceDefinition): FieldErrors {
  const bundleOf = ({ conversion }: CustomResourceDefinitionSpec) => conversion?.webhook?.clientConfig?.caBundle ?? '';
  const isBroken = (bundle: string): boolean => bundle !== '' && readPem(base64ToText(bundle)) === undefined;
  const wasWorking = isConditionTrue(old.status?.conditions, 'Established') && !isBroken(bundleOf(old.spec));
  if (!wasWorking || !isBroken(bundleOf(spec))) return [];
  const problem = 'unable to load root certificates: unable to parse bytes as PEM block';
  return [invalid('spec.conversion.webhookClientConfig.caBundle', bundleOf(spec), problem)];
}

const MAX_NAMES = 64;

function validateChoice(field: string, value: string, supported: readonly string[]): FieldErrors {
  if (value === '') return [required(field)];
  return supported.includes(value) ? [] : [notSupported(field, value, supported)];
}

export function validateNames(names: CustomResourceDefinitionNames, path: string): FieldErrors {
  const { plural, singular = '', kind, listKind = '', shortNames = [], categories = [] } = names;
  if (shortNames.length + categories.length > MAX_NAMES)
    throw new LimitError(`${MAX_NAMES} short names and categories`);
  const label = (field: string, text: string): FieldErrors =>
    joinedComplaints(`${path}.${field}`, text, dns1035Label(text));
  const mixedCase = (field: string, text: string): FieldErrors => {
    const problems = text === '' ? [] : dns1035Label(text.toLowerCase());
    const detail = `may have mixed case, but should otherwise match: ${problems.join(',')}`;
    return problems.length === 0 ? [] : [invalid(`${path}.${field}`, text, detail)];
  };
  const isSame = kind !== '' && kind === listKind;
  return [
    ...(plural === '' ? [] : label('plural', plural)),
    ...(singular === '' ? [] : label('singular', singular)),
    ...mixedCase('kind', kind),
    ...mixedCase('listKind', listKind),
    ...shortNames.flatMap((name, i) => label(`shortNames[${i}]`, name)),
    ...(isSame ? [invalid(`${path}.listKind`, listKind, 'kind and listKind may not be the same')] : []),
    ...categories.flatMap((name, i) => label(`categories[${i}]`, name)),
  ];
}

const REVIEW_VERSIONS = ['v1', 'v1beta1'];

/** Upstream checks an older form of the type, so its errors name other fields than the request has. */
function validateConversion({ strategy, webhook }: CustomResourceConversion): FieldErrors {
  const { clientConfig, conversionReviewVersions: versions = [] } = webhook ?? {};
  const [config, reviews] = ['spec.conversion.webhookClientConfig', 'spec.conversion.conversionReviewVersions'];
  const errors = validateChoice('spec.conversion.strategy', strategy, ['None', 'Webhook']);
  if (strategy !== 'Webhook') {
    const unused = [...(clientConfig === undefined ? [] : [config]), ...(versions.length === 0 ? [] : [reviews])];
    const detail = 'should not be set when strategy is not set to Webhook';
    return [...errors, ...unused.map((field) => forbiddenField(field, detail))];
  }
  if (clientConfig === undefined) errors.push(required(config, 'required when strategy is set to Webhook'));
  else errors.push(...validateClientConfig(clientConfig, config));
  if (versions.length === 0) return [...errors, required(reviews)];
  const seen = new Set<string>();
  for (const [i, version] of versions.entries()) {
    const problems = seen.has(version) ? ['duplicate version'] : dns1035Label(version);
    seen.add(version);
    errors.push(...complaints(`${reviews}[${i}]`, version, problems));
  }
  if (!versions.some((version) => REVIEW_VERSIONS.includes(version)))
    errors.push(invalid(reviews, versions, `must include at least one of ${REVIEW_VERSIONS.join(', ')}`));
  return errors;
}

function validateImmutable(spec: CustomResourceDefinitionSpec, old: CustomResourceDefinition): FieldErrors {
  const isEstablished = isConditionTrue(old.status?.conditions, 'Established');
  const fields: readonly (readonly [string, string, string, boolean])[] = [
    ['spec.scope', spec.scope, old.spec.scope, isEstablished],
    ['spec.names.kind', spec.names.kind, old.spec.names.kind, isEstablished],
    ['spec.group', spec.group, old.spec.group, true],
    ['spec.names.plural', spec.names.plural, old.spec.names.plural, true],
  ];
  return fields.flatMap(([field, next, before, isFixed]) =>
    isFixed && next !== before ? [invalid(field, next, IMMUTABLE)] : [],
  );
}

function validateStoredVersions({ spec: { versions = [] }, status }: CustomResourceDefinition): FieldErrors {
  const path = 'status.storedVersions';
  const stored = status?.storedVersions ?? [];
  if (stored.length === 0) return [invalid(path, null, 'must have at least one stored version')];
  const lacking = versions.filter(({ name, storage }) => storage && !stored.includes(name));
  const removed = (name: string): string =>
    `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from ${path}`;
  return [
    ...lacking.map(({ name }) => invalid(path, stored, `must have the storage version ${name}`)),
    ...stored.flatMap((name, i) =>
      versions.some((version) => version.name === name) ? [] : [invalid(`${path}[${i}]`, name, removed(name))],
    ),
  ];
}

function validateApproval(definition: CustomResourceDefinition, old?: CustomResourceDefinition): FieldErrors {
  const approval = approvalOf(definition);
  const field = `metadata.annotations[${APPROVAL}]`;
  if (old !== undefined && approvalOf(old)?.reason === approval?.reason) return [];
  if (approval?.reason === 'MissingAnnotation') return [required(field, approval.message)];
  if (approval?.reason !== 'InvalidAnnotation') return [];
  return [invalid(field, definition.metadata.annotations?.[APPROVAL], approval.message)];
}
