// Generates src/api/*.gen.ts from the OpenAPI v2 document of each version, oldest first:
//   node scripts/generate/api.mjs 1.35=path/to/swagger.json 1.36=path/to/swagger.json
// The types and the schema are the union of all versions, and availability.gen.ts lists what each version lacks.
// A real kubectl tells how Go encodes the fields (scripts/generate/go-types.mjs).
import { readFileSync, writeFileSync } from 'node:fs';
import { goTypes } from './go-types.mjs';

const CORE = 'io.k8s.api.core.v1.';
const META = 'io.k8s.apimachinery.pkg.apis.meta.v1.';

const EXTENSIONS = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.';
const ADMISSION = 'io.k8s.api.admissionregistration.v1.';

const group = (name, version, ...kinds) => kinds.map((kind) => `io.k8s.api.${name}.${version}.${kind}`);

/** The generator includes all types that these refer to. */
const ROOTS = [
  ...group('core', 'v1', 'Binding', 'ComponentStatus', 'ConfigMap', 'Endpoints', 'Event', 'LimitRange', 'Namespace'),
  ...group('core', 'v1', 'Node', 'PersistentVolume', 'PersistentVolumeClaim', 'Pod', 'PodTemplate', 'Secret'),
  ...group('core', 'v1', 'ReplicationController', 'ResourceQuota', 'Service', 'ServiceAccount'),
  ...group('admissionregistration', 'v1', 'MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'),
  ...group('admissionregistration', 'v1', 'ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'),
  ...group('admissionregistration', 'v1', 'MutatingAdmissionPolicy', 'MutatingAdmissionPolicyBinding'),
  EXTENSIONS + 'CustomResourceDefinition',
  ...group('apps', 'v1', 'ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'),
  ...group('authentication', 'v1', 'SelfSubjectReview', 'TokenRequest', 'TokenReview'),
  ...group('authorization', 'v1', 'LocalSubjectAccessReview', 'SelfSubjectAccessReview', 'SelfSubjectRulesReview'),
  ...group('authorization', 'v1', 'SubjectAccessReview'),
  ...group('autoscaling', 'v1', 'HorizontalPodAutoscaler', 'Scale'),
  ...group('autoscaling', 'v2', 'HorizontalPodAutoscaler'),
  ...group('batch', 'v1', 'CronJob', 'Job'),
  ...group('certificates', 'v1', 'CertificateSigningRequest'),
  ...group('coordination', 'v1', 'Lease'),
  ...group('discovery', 'v1', 'EndpointSlice'),
  ...group('events', 'v1', 'Event'),
  ...group('flowcontrol', 'v1', 'FlowSchema', 'PriorityLevelConfiguration'),
  ...group('networking', 'v1', 'IPAddress', 'Ingress', 'IngressClass', 'NetworkPolicy', 'ServiceCIDR'),
  ...group('node', 'v1', 'RuntimeClass'),
  ...group('policy', 'v1', 'Eviction', 'PodDisruptionBudget'),
  ...group('rbac', 'v1', 'ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding'),
  ...group('resource', 'v1', 'DeviceClass', 'ResourceClaim', 'ResourceClaimTemplate', 'ResourceSlice'),
  ...group('scheduling', 'v1', 'PriorityClass'),
  ...group('storage', 'v1', 'CSIDriver', 'CSINode', 'CSIStorageCapacity', 'StorageClass', 'VolumeAttachment'),
  ...group('storage', 'v1', 'VolumeAttributesClass'),
  'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService',
  ...['APIGroup', 'APIGroupList', 'APIResource', 'APIResourceList', 'APIVersions', 'DeleteOptions'].map(
    (k) => META + k,
  ),
  ...['ListMeta', 'Status'].map((k) => META + k),
];

/** New names for types that share a name with another. */
const RENAMED = {
  [ADMISSION + 'ServiceReference']: 'WebhookServiceReference',
  [EXTENSIONS + 'ServiceReference']: 'ConversionServiceReference',
  [EXTENSIONS + 'WebhookClientConfig']: 'ConversionClientConfig',
  [CORE + 'ResourceClaim']: 'ContainerResourceClaim',
  'io.k8s.api.autoscaling.v1.CrossVersionObjectReference': 'CrossVersionObjectReferenceV1',
  'io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler': 'HorizontalPodAutoscalerV1',
  'io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerSpec': 'HorizontalPodAutoscalerV1Spec',
  'io.k8s.api.autoscaling.v1.HorizontalPodAutoscalerStatus': 'HorizontalPodAutoscalerV1Status',
  'io.k8s.api.storage.v1.TokenRequest': 'CSIDriverTokenRequest',
  'io.k8s.api.flowcontrol.v1.Subject': 'FlowcontrolSubject',
  'io.k8s.api.events.v1.Event': 'EventsV1Event',
  'io.k8s.api.events.v1.EventSeries': 'EventsV1EventSeries',
  'io.k8s.api.discovery.v1.EndpointPort': 'DiscoveryEndpointPort',
};

/** Types with a special wire form: [TypeScript, schema]. */
const SCALARS = {
  [EXTENSIONS + 'JSON']: ['Json', 'any'],
  [EXTENSIONS + 'CustomResourceSubresourceStatus']: ['JsonObject', 'any'],
  [EXTENSIONS + 'JSONSchemaPropsOrArray']: ['JSONSchemaProps | readonly JSONSchemaProps[]', 'JSONSchemaProps|list'],
  [EXTENSIONS + 'JSONSchemaPropsOrBool']: ['JSONSchemaProps | boolean', 'JSONSchemaProps|boolean'],
  [EXTENSIONS + 'JSONSchemaPropsOrStringArray']: ['Json', 'any'],
  'io.k8s.apimachinery.pkg.util.intstr.IntOrString': ['IntOrString', 'ios'],
  'io.k8s.apimachinery.pkg.api.resource.Quantity': ['Quantity', 'q'],
  [META + 'Time']: ['Time', 't'],
  [META + 'MicroTime']: ['MicroTime', 'mt'],
  [META + 'FieldsV1']: ['JsonObject', 'any'],
  'io.k8s.apimachinery.pkg.runtime.RawExtension': ['JsonObject', 'any'],
};

const sources = process.argv.slice(2).map((argument) => /^(\d+\.\d+)=(.+)$/.exec(argument));
if (sources.length === 0 || sources.includes(null)) {
  console.error('usage: node scripts/generate/api.mjs VERSION=path/to/swagger.json ...');
  process.exit(2);
}
const versions = sources.map(([, version, path]) => [version, JSON.parse(readFileSync(path, 'utf8')).definitions]);
const definitions = {};
for (const [id, older] of versions.toReversed().flatMap(([, types]) => Object.entries(types))) {
  definitions[id] ??= { ...older, properties: {} };
  for (const [name, property] of Object.entries(older.properties ?? {})) definitions[id].properties[name] ??= property;
}
// This alpha field existed only in v1.35, and the packages with the API texts don't describe it.
delete definitions[CORE + 'PodSpec'].properties.workloadRef;
const ids = reach(ROOTS);
const names = new Map(ids.map((id) => [id, nameOf(id)]));
const shared = ids.filter((id) => ids.some((other) => other !== id && names.get(other) === names.get(id)));
if (shared.length > 0) throw new Error(`these types share names, add them to RENAMED: ${shared.join(' ')}`);
const ordered = ids.sort((a, b) => (names.get(a) < names.get(b) ? -1 : 1));
const header = "// Generated by scripts/generate/api.mjs from Kubernetes' OpenAPI documents. Do not edit.\n";

writeFileSync(new URL('../../src/api/types.gen.ts', import.meta.url), header + typesFile());
writeFileSync(new URL('../../src/api/schema.gen.ts', import.meta.url), header + schemaFile());
writeFileSync(new URL('../../src/api/document-names.gen.ts', import.meta.url), header + documentNamesFile());
writeFileSync(new URL('../../src/api/availability.gen.ts', import.meta.url), header + availabilityFile());

function nameOf(id) {
  return RENAMED[id] ?? id.slice(id.lastIndexOf('.') + 1);
}

function reach(roots) {
  const seen = new Set();
  const visit = (id) => {
    if (seen.has(id) || id in SCALARS) return;
    if (definitions[id] === undefined) throw new Error(`no definition of ${id}`);
    seen.add(id);
    for (const [, property] of propertiesOf(id)) for (const ref of refsOf(property)) visit(ref);
  };
  roots.forEach(visit);
  return [...seen];
}

function propertiesOf(id) {
  return Object.entries(definitions[id].properties);
}

function refsOf(property) {
  if (property.$ref) return [refId(property)];
  return [property.items, property.additionalProperties].filter((p) => typeof p === 'object').flatMap(refsOf);
}

function refId(property) {
  return property.$ref.replace('#/definitions/', '');
}

function isKind(id) {
  return (
    definitions[id]['x-kubernetes-group-version-kind'] !== undefined &&
    definitions[id].properties?.metadata?.$ref === `#/definitions/${META}ObjectMeta`
  );
}

function typesFile() {
  const head = `import type { Json, JsonObject } from '../lib/json.ts';
import type { Int64 } from '../lib/json-int64.ts';
import type { IntOrString, MicroTime, Quantity, Time } from './scalars.ts';

export type { Int64, IntOrString, MicroTime, Quantity, Time };

/** The fields of every stored object. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta;
}

export interface KubeList<T extends KubeObject = KubeObject> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ListMeta;
  readonly items: readonly T[];
}
`;
  return head + ordered.map(interfaceOf).join('');
}

function interfaceOf(id) {
  const kind = isKind(id);
  const required = new Set(definitions[id].required ?? []);
  if (id === META + 'ObjectMeta') required.add('name');
  if (kind || id === CORE + 'PodTemplateSpec') required.add('spec');
  const lines = propertiesOf(id)
    .filter(([name]) => !(kind && ['apiVersion', 'kind', 'metadata'].includes(name)))
    .map(
      ([name, property]) =>
        `  readonly ${memberName(name)}${required.has(name) ? '' : '?'}: ${tsType(id, name, property)};\n`,
    );
  return `\nexport interface ${names.get(id)}${kind ? ' extends KubeObject' : ''} {\n${lines.join('')}}\n`;
}

function memberName(name) {
  return /^[A-Za-z_]\w*$/.test(name) ? name : JSON.stringify(name);
}

function tsType(id, field, property) {
  if (property.$ref) {
    const ref = refId(property);
    if (SCALARS[ref]) return SCALARS[ref][0];
    if (ref === META + 'ObjectMeta') return 'Partial<ObjectMeta>';
    return names.get(ref);
  }
  switch (property.type) {
    case 'array':
      return `readonly ${tsType(id, field, property.items)}[]`;
    case 'object':
      return property.additionalProperties
        ? `Readonly<Record<string, ${tsType(id, field, property.additionalProperties)}>>`
        : 'JsonObject';
    case 'integer':
      return property.format === 'int64' ? 'Int64' : 'number';
    case 'number':
      return 'number';
    case 'boolean':
    case 'string':
      return property.type;
    default:
      return 'JsonObject';
  }
}

function schemaFile() {
  const rows = ordered.map((id) => {
    const required = new Set(definitions[id].required ?? []);
    const encoding = goFieldsOf(goId(id));
    const fields = propertiesOf(id).map(([name, property]) => {
      const form = schemaText(property);
      const more = attributes(property) + goAttributes(form, encoding.get(name) ?? extensionField(id, name));
      return `${memberName(name)}: '${form}${required.has(name) ? '!' : ''}${more}'`;
    });
    return `  ${names.get(id)}: {${fields.length === 0 ? '' : ` ${fields.join(', ')} `}},\n`;
  });
  const goNames = Object.entries(RENAMED).map(([id, name]) => `  ${name}: '${id.slice(id.lastIndexOf('.') + 1)}',\n`);
  return (
    `\nexport const FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {\n${rows.join('')}};\n` +
    `\n/** Go types of the package v2. */\nexport const V2_TYPES = '${ordered
      .filter((id) => id.includes('.v2.'))
      .map((id) => names.get(id))
      .join(' ')}';\n` +
    `\n/** Go's names of the types that are called differently here. */\nexport const GO_NAMES: Readonly<Record<string, string>> = {\n${goNames.join('')}};\n`
  );
}

/** Only documents need these names, so that the server can load them late. */
function documentNamesFile() {
  const documents = ordered.map((id) => `  ${names.get(id)}: '${id}',\n`);
  return `\n/** The names that OpenAPI documents use. */\nexport const DOCUMENT_NAMES: Readonly<Record<string, string>> = {\n${documents.join('')}};\n`;
}

function availabilityFile() {
  const rows = versions.map(([version, types]) => {
    const absent = ordered.flatMap((id) => {
      if (types[id] === undefined) return isKind(id) ? [names.get(id)] : [];
      const fields = propertiesOf(id).filter(([name]) => types[id].properties?.[name] === undefined);
      return fields.map(([name]) => `${names.get(id)}.${name}`);
    });
    return `  '${version}': [\n${absent.map((name) => `    '${name}',\n`).join('')}  ],\n`;
  });
  return `import type { MinorVersion } from './releases.ts';

/** The schema's kinds and fields that a version doesn't have. */
export const ABSENT: Readonly<Record<MinorVersion, readonly string[]>> = {\n${rows.join('')}};\n`;
}

function goId(id) {
  const path = id.replace(/^io\.k8s\.(api|apimachinery)\./, 'k8s.io/$1/');
  return path.replace(/\.(?=.*\.)/g, (dot, at) => (at < 7 ? dot : '/'));
}

/** Go's fields by JSON name, with those of embedded structs. */
function goFieldsOf(id) {
  const found = new Map();
  for (const field of goTypes.get(id) ?? []) {
    if (field.inline) for (const [name, inner] of goFieldsOf(field.form)) found.set(name, inner);
    else found.set(field.name, field);
  }
  return found;
}

/** kubectl lacks the types of apiextensions. Their optional fields are omitted if empty, and these are pointers. */
function extensionField(id, name) {
  if (!id.startsWith(EXTENSIONS)) return undefined;
  const pointers =
    /^(?:max|min|multipleOf|optionalOldSelf|reason$|deprecationWarning|labelSelectorPath|url|path|port|x-kubernetes-(?:preserve|list-type|map-type))/;
  const isStruct = /^(?:metadata|spec|status|names|acceptedNames|lastTransitionTime)$/.test(name);
  const isReference = definitions[id].properties[name].$ref !== undefined;
  const isCondition = id.endsWith('Condition');
  return { pointer: isReference ? !isStruct : pointers.test(name) && !isCondition, omitEmpty: true };
}

/** How Go encodes zeros. Fields without an attribute omit an empty string and keep 0 and false. */
function goAttributes(form, field) {
  if (field === undefined) return '';
  const { pointer, omitEmpty, omitZero, named } = field;
  const type = named === undefined ? '' : ` go=${named}`;
  if (form === 's') return `${pointer ? ' ptr' : ''}${type}`;
  if (form.startsWith('[') || form.startsWith('{')) return type;
  if (['b', 'i32', 'i64', 'n'].includes(form)) return !pointer && omitEmpty ? ' plain' : '';
  const isStruct = form === 't' || form === 'mt' || /^[A-Z]/.test(form);
  return isStruct && !pointer && !omitZero ? ' always' : '';
}

function schemaText(property) {
  if (property.$ref) {
    const ref = refId(property);
    return SCALARS[ref] ? SCALARS[ref][1] : names.get(ref);
  }
  switch (property.type) {
    case 'array':
      return `[${schemaText(property.items)}]`;
    case 'object':
      return property.additionalProperties ? `{${schemaText(property.additionalProperties)}}` : 'any';
    case 'integer':
      return property.format === 'int64' ? 'i64' : 'i32';
    case 'number':
      return 'n';
    case 'boolean':
      return 'b';
    case 'string':
      return property.format === 'byte' ? 'bytes' : 's';
    default:
      return 'any';
  }
}

function attributes(property) {
  const out = [];
  const listType = property['x-kubernetes-list-type'];
  if (listType === 'map') out.push(`map=${property['x-kubernetes-list-map-keys'].join(',')}`);
  else if (listType) out.push(listType);
  if (property['x-kubernetes-map-type']) out.push(property['x-kubernetes-map-type']);
  if (property['x-kubernetes-patch-merge-key']) out.push(`key=${property['x-kubernetes-patch-merge-key']}`);
  if (property['x-kubernetes-patch-strategy']) out.push(`patch=${property['x-kubernetes-patch-strategy']}`);
  return out.map((text) => ` ${text}`).join('');
}
