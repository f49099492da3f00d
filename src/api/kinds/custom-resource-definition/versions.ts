// Checks the versions of a CustomResourceDefinition. Upstream first moves each part that all versions share up into the spec, so errors in
// such a part name `spec.validation` and not `spec.versions[0].schema`.
import { deepEqual } from '../../../lib/json.ts';
import { LimitError } from '../../../lib/limits.ts';
import { dns1035Label } from '../../names.ts';
import { followPath } from '../../structural/field-path.ts';
import { checkRules } from '../../structural/check-rules.ts';
import { internalForm, internalSchema } from '../../structural/internal-form.ts';
import type { Schema } from '../../structural/schema.ts';
import { validateSchema } from '../../structural/validate-schema.ts';
import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinitionVersion as Version,
  CustomResourceSubresourceScale,
  SelectableField,
} from '../../types.gen.ts';
import { complaints, duplicate, invalid, required, tooMany, type FieldErrors } from '../../validation/field.ts';

const MAX_VERSIONS = 64;
const MAX_COLUMNS = 256;
const MAX_SELECTABLE_FIELDS = 8;
const MAX_WARNING_LENGTH = 256;
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];
const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

interface Part {
  readonly name: 'schema' | 'subresources' | 'additionalPrinterColumns' | 'selectableFields';
  readonly sharedPath: string;
  /** `group`: the versions that have this part. */
  readonly validate: (version: Version, path: string, group: readonly Version[]) => FieldErrors;
}

const PARTS: readonly Part[] = [
  {
    name: 'schema',
    sharedPath: 'spec.validation',
    validate({ schema }, path, group) {
      const hasStatus = group.some(({ subresources }) => subresources?.status !== undefined);
      const root = schema?.openAPIV3Schema;
      return root === undefined ? [] : validateSchema(root, `${path}.openAPIV3Schema`, hasStatus, checkRules);
    },
  },
  {
    name: 'subresources',
    sharedPath: 'spec.subresources',
    validate: ({ subresources: { scale } = {} }, path) =>
      scale === undefined ? [] : validateScale(scale, `${path}.scale`),
  },
  {
    name: 'additionalPrinterColumns',
    sharedPath: 'spec.additionalPrinterColumns',
    validate: ({ additionalPrinterColumns = [] }, path) =>
      additionalPrinterColumns.flatMap((column, i) => validateColumn(column, `${path}[${i}]`)),
  },
  {
    name: 'selectableFields',
    sharedPath: 'spec.selectableFields',
    validate: ({ selectableFields = [], schema }, path) =>
      validateSelectableFields(selectableFields, schema?.openAPIV3Schema ?? {}, path),
  },
];

function isShared({ name }: Part, versions: readonly Version[]): boolean {
  return versions.every((version) => deepEqual(version[name], versions[0]?.[name]));
}

export function validateVersions(given: readonly Version[] | undefined): FieldErrors {
  const versions = given ?? [];
  if (versions.length > MAX_VERSIONS) throw new LimitError(`${MAX_VERSIONS} versions of a kind`);
  if (versions.some(({ additionalPrinterColumns = [] }) => additionalPrinterColumns.length > MAX_COLUMNS))
    throw new LimitError(`${MAX_COLUMNS} printer columns`);
  const own = PARTS.filter((part) => !isShared(part, versions));
  const sharesSchema = !own.some(({ name }) => name === 'schema');
  const missing = versions.flatMap(({ schema }, i) =>
    schema?.openAPIV3Schema === undefined ? [required(`spec.versions[${i}].schema.openAPIV3Schema`)] : [],
  );
  const errors = missing.concat(
    versions.flatMap((version, i) => {
      const path = `spec.versions[${i}]`;
      return [
        ...joinedComplaints(`${path}.name`, version.name, dns1035Label(version.name)),
        ...complaints(`${path}.deprecationWarning`, version.deprecationWarning, warningProblems(version)),
        ...own.flatMap(({ name, validate }) =>
          name === 'selectableFields' && sharesSchema && version[name] !== undefined
            ? [invalid(`${path}.${name}`, '', 'may only be set when `version.schema.openAPIV3Schema` is not included')]
            : validate(version, `${path}.${name}`, [version]),
        ),
      ];
    }),
  );
  const shown = () => given?.map((version) => asInternal(version, own));
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    errors.push(invalid('spec.versions', shown(), 'must contain unique version names'));
  if (versions.filter(({ storage }) => storage).length !== 1)
    errors.push(invalid('spec.versions', shown(), 'must have exactly one version marked as storage version'));
  const first = versions[0]?.name ?? '';
  return [...errors, ...(first === '' ? [] : joinedComplaints('spec.version', first, dns1035Label(first)))];
}

export function validateSharedParts(versions: readonly Version[]): FieldErrors {
  const [first] = versions;
  if (first === undefined) return [];
  const shared = PARTS.filter((part) => isShared(part, versions));
  return shared.flatMap(({ sharedPath, validate }) => validate(first, sharedPath, versions));
}

/** One error with all messages about a value. */
export function joinedComplaints(field: string, value: string, messages: readonly string[]): FieldErrors {
  return messages.length === 0 ? [] : [invalid(field, value, messages.join(','))];
}

/** A version as an error shows it. */
function asInternal(version: Version, own: readonly Part[]): object {
  const { schema, subresources, additionalPrinterColumns, selectableFields } = version;
  const [root, scale] = [schema?.openAPIV3Schema, subresources?.scale];
  const shared = PARTS.filter((part) => !own.includes(part)).map(({ name }) => [name, null] as const);
  return internalForm('version', {
    ...version,
    schema: schema && { OpenAPIV3Schema: root === undefined ? null : internalSchema(root) },
    subresources:
      subresources && internalForm('subresources', { ...subresources, scale: scale && internalForm('scale', scale) }),
    additionalPrinterColumns: additionalPrinterColumns?.map((column) => internalForm('column', column)),
    selectableFields: selectableFields?.map(({ jsonPath }) => ({ JSONPath: jsonPath })),
    ...Object.fromEntries(shared),
  });
}

function warningProblems({ deprecated = false, deprecationWarning: text }: Version): string[] {
  if (text === undefined) return [];
  if (!deprecated) return ['can only be set for deprecated versions'];
  const at = text.search(/\p{C}/u);
  return [
    ...(text.length > MAX_WARNING_LENGTH ? [`must be <= ${MAX_WARNING_LENGTH} characters long`] : []),
    ...(text === '' ? ['must not be an empty string'] : []),
    ...(at < 0 ? [] : [`must only contain printable UTF-8 characters; non-printable character found at index ${at}`]),
  ];
}

/** `starts`: the path must begin with one of these fields. */
function validatePath(field: string, text: string, starts: readonly string[] = []): FieldErrors {
  if (text === '') return [required(field)];
  if (!text.startsWith('.')) return [invalid(field, text, 'must be a simple json path starting with .')];
  if (starts.length === 0 || starts.some((start) => text.startsWith(`${start}.`))) return [];
  return [
    invalid(field, text, `should be a json path under ${starts.length > 1 ? 'either ' : ''}${starts.join(' or ')}`),
  ];
}

function validateScale(scale: CustomResourceSubresourceScale, path: string): FieldErrors {
  const { specReplicasPath, statusReplicasPath, labelSelectorPath = '' } = scale;
  return [
    ...validatePath(`${path}.specReplicasPath`, specReplicasPath, ['.spec']),
    ...validatePath(`${path}.statusReplicasPath`, statusReplicasPath, ['.status']),
    ...(labelSelectorPath === ''
      ? []
      : validatePath(`${path}.labelSelectorPath`, labelSelectorPath, ['.spec', '.status'])),
  ];
}

function validateColumn(
  { name, type, format = '', jsonPath }: CustomResourceColumnDefinition,
  path: string,
): FieldErrors {
  const errors = name === '' ? [required(`${path}.name`)] : [];
  const types = `must be one of ${COLUMN_TYPES.join(',')}`;
  if (type === '') errors.push(required(`${path}.type`, types));
  else if (!COLUMN_TYPES.includes(type)) errors.push(invalid(`${path}.type`, type, types));
  if (format !== '' && !COLUMN_FORMATS.includes(format))
    errors.push(invalid(`${path}.format`, format, `must be one of ${COLUMN_FORMATS.join(',')}`));
  return [...errors, ...validatePath(`${path}.JSONPath`, jsonPath)];
}

function validateSelectableFields(fields: readonly SelectableField[], schema: Schema, path: string): FieldErrors {
  const seen = new Set<string>();
  const errors = fields.flatMap(({ jsonPath }, i) => {
    const field = `${path}[${i}].jsonPath`;
    if (jsonPath === '') return [required(field)];
    const found = followPath(jsonPath, schema, false);
    if (typeof found === 'string') return [invalid(field, jsonPath, `is an invalid path: ${found}`)];
    const problems = /^metadata(?:$|[.[])/.test(found.path) ? ['must not point to fields in metadata'] : [];
    if (!['string', 'boolean', 'integer'].includes(found.schema.type ?? ''))
      problems.push(
        'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
      );
    const repeated = seen.has(found.path) ? [duplicate(field, jsonPath)] : [];
    seen.add(found.path);
    return [...complaints(field, jsonPath, problems), ...repeated];
  });
  return seen.size > MAX_SELECTABLE_FIELDS ? [...errors, tooMany(path, seen.size, MAX_SELECTABLE_FIELDS)] : errors;
}
