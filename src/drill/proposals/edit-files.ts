// Finds the place in the user's files at which an object changes.
import { at, list, nameOf, namespaceOf, record, str, strings } from '../../cli/kubectl/object.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { SourceObject } from '../application/application.ts';
import type { DrillFiles } from '../result.ts';
import {
  blockLines,
  documentValue,
  editDocument,
  isJsonText,
  jsonLines,
  lineBreakOf,
  withChange,
  type FieldChange,
} from './edit-document.ts';

export interface ObjectEdit {
  readonly source: SourceObject;
  readonly changes: readonly FieldChange[];
  /** A new object without metadata. It gets the name and the namespace of `source`. */
  readonly companion?: JsonObject;
}

/** Returns all files. Undefined: the text does not allow the edit. */
export function editFiles(files: DrillFiles, edit: ObjectEdit): DrillFiles | undefined {
  const changed = edit.source.kustomized ? editKustomization(files, edit) : editManifest(files, edit);
  return changed && { ...files, ...changed };
}

/** The start of a YAML document, or of a further object in a stream of JSON. */
const DOCUMENT_START = /^(?=---(?:\s|$))|(?<=\}\r?\n)(?=\{)/m;

function editManifest(files: DrillFiles, { source, changes, companion }: ObjectEdit): DrillFiles | undefined {
  const documents = (files[source.file] ?? '').split(DOCUMENT_START);
  const found = documents
    .flatMap((text, index) =>
      objectsIn(text.includes(source.name) && documentValue(text), [], '').map((one) => ({ ...one, text, index })),
    )
    .filter(({ kind, object }) => kind === source.kind && nameOf(object) === source.name);
  // The last definition of an object is in force.
  const place =
    found.findLast(({ object }) => namespaceOf(object) === source.namespace) ??
    found.findLast(({ object }) => namespaceOf(object) === '');
  if (place === undefined) return undefined;
  let text = editAll(
    place.text,
    changes.map((change) => ({ ...change, path: [...place.path, ...change.path] })),
  );
  if (text && companion) text = withObject(text, named(companion, source.name, namespaceOf(place.object)));
  return text === undefined ? undefined : { [source.file]: documents.with(place.index, text).join('') };
}

type Path = FieldChange['path'];

/** The items of a list such as DeploymentList need no kind. */
function objectsIn(value: unknown, path: Path, implied: string): { kind: string; object: JsonObject; path: Path }[] {
  if (Array.isArray(value)) return value.flatMap((item, i) => objectsIn(item, [...path, i], implied));
  const kind = str(value, 'kind') || implied;
  if (kind.endsWith('List')) return objectsIn(at(value, 'items'), [...path, 'items'], kind.replace(/List$/, ''));
  return [{ kind, object: record(value), path }];
}

const editAll = (text: string, changes: readonly FieldChange[]): string | undefined =>
  changes.reduce<string | undefined>((before, change) => before && editDocument(before, change), text);

function named({ spec = null, ...head }: JsonObject, name: string, namespace: string): JsonObject {
  return { ...head, metadata: namespace === '' ? { name } : { name, namespace }, spec };
}

function appended(parent: unknown, field: string, value: Json): FieldChange {
  const items = at(parent, field);
  return { path: [field, Array.isArray(items) ? items.length : 0], value };
}

function withObject(text: string, object: JsonObject): string | undefined {
  const value = documentValue(text);
  if (Array.isArray(value)) return editDocument(text, { path: [value.length], value: object });
  if (str(value, 'kind') === 'List') return editDocument(text, appended(value, 'items', object));
  const lines = isJsonText(text)
    ? ['{"apiVersion": "v1", "kind": "List", "items": [', `${text.trim()},`, ...jsonLines(text, object), ']}']
    : [text.replace(/\r?\n$/, ''), '---', ...blockLines(text, object)];
  return [...lines, ''].join(lineBreakOf(text));
}

/** These fields of a kustomization can overrule its resources. */
const OVERRULING = /^(patches|replicas|replacements|components|transformers)/;

/** It changes no base, because other overlays may share it. */
function editKustomization(files: DrillFiles, edit: ObjectEdit): DrillFiles | undefined {
  const { source, companion } = edit;
  const text = files[source.file] ?? '';
  const own = record(documentValue(text));
  const folder = source.file.slice(0, source.file.lastIndexOf('/') + 1);
  // The affixes and the namespace apply after the patches.
  const name = source.name.slice(str(own, 'namePrefix').length, source.name.length - str(own, 'nameSuffix').length);
  const namespace = str(own, 'namespace') === '' ? namespaceOf(source.object) : '';
  const overridesResources = Object.keys(own).some((key) => OVERRULING.test(key));
  const editableResources = overridesResources ? [] : strings(own, 'resources');
  for (const resource of editableResources) {
    const file = folder + resource.replace(/^\.\//, '');
    const changed = Object.hasOwn(files, file) && editManifest(files, { ...edit, source: { ...source, name, file } });
    if (changed) return changed;
  }
  const changes: FieldChange[] = [];
  const counts = list(own, 'replicas');
  const countChanges = counts.length > 0 ? edit.changes.filter(({ path }) => path.at(-1) === 'replicas') : [];
  const count = countChanges.at(-1);
  if (count !== undefined) {
    const index = counts.findLastIndex((replicaCount) => [name, source.name].includes(str(replicaCount, 'name')));
    const { value } = count;
    changes.push(
      index < 0 ? appended(own, 'replicas', { name, count: value }) : { path: ['replicas', index, 'count'], value },
    );
  }
  const operations = operationsOf(
    source.object,
    edit.changes.filter((change) => !countChanges.includes(change)),
  );
  const target = { kind: source.kind, name, ...(namespace === '' ? {} : { namespace }) };
  if (operations.length > 0)
    changes.push(appended(own, 'patches', { target, patch: blockLines(text, operations).join('\n') }));
  const added: Record<string, string> = {};
  if (companion !== undefined) {
    let file = `${name}-${str(companion, 'kind').toLowerCase()}.yaml`;
    while (Object.hasOwn(files, folder + file)) file = `new-${file}`;
    added[folder + file] = [...blockLines(text, named(companion, name, namespace)), ''].join(lineBreakOf(text));
    changes.push(appended(own, 'resources', file));
  }
  const edited = editAll(text, changes);
  return edited === undefined ? undefined : { [source.file]: edited, ...added };
}

/** A JSON patch. Its `add` needs a parent that exists. */
function operationsOf(before: Json, [change, ...rest]: readonly FieldChange[]): JsonObject[] {
  if (change === undefined) return [];
  const after = withChange(before, change);
  const path = change.path.filter((_, depth) => (at(before, ...change.path.slice(0, depth)) ?? null) !== null);
  const pointer = `/${path.join('/')}`;
  const value = at(after, ...path);
  // In a list, `add` would insert another item.
  const op = typeof path.at(-1) === 'number' && at(before, ...path) !== undefined ? 'replace' : 'add';
  return [
    ...(change.replaces ? [{ op: 'remove', path: `/${path.with(-1, change.replaces).join('/')}` }] : []),
    value === undefined ? { op: 'remove', path: pointer } : { op, path: pointer, value },
    ...operationsOf(after, rest),
  ];
}
