import { textToBase64 } from '../../../lib/base64.ts';
import { envLines, isUtf8 } from '../env-lines.ts';
import { CliError } from '../errors.ts';
import { bool, nameOf, namespaceOf, record, str, stringMap, strings } from '../object.ts';
import type { Obj } from '../server.ts';
import { change, idOf, kindOf, resourceOf, withAnyId, within, type Resource } from './resource.ts';

/** Reads a file of a kustomization. */
export type ReadFile = (path: string) => string;

/** Generates a ConfigMap or a Secret from literals and files. Models api/internal/generators. */
export function generate(
  resources: Resource[],
  kind: 'ConfigMap' | 'Secret',
  given: Obj,
  options: Obj,
  read: ReadFile,
): void {
  const made = generated(kind, given, options, read);
  const behavior = str(given, 'behavior') || 'create';
  const [present, ...others] = withAnyId(resources, made.object);
  const changes = behavior === 'merge' || behavior === 'replace';
  const fail = (problem: string): CliError => new CliError(`merging from generator: ${problem}`);
  if (others.length > 0) throw fail(`found multiple objects that could accept merge of ${idOf(made.object)}`);
  if (present === undefined) {
    if (changes) throw fail(`id ${goId(made.object)} does not exist; cannot merge or replace`);
    resources.push(made);
    return;
  }
  if (!changes) throw fail(`id ${goId(made.object)} exists; behavior must be merge or replace`);
  const merge = behavior === 'merge';
  for (const field of ['data', 'binaryData']) {
    const data = { ...(merge ? record(present.object, field) : {}), ...record(made.object, field) };
    if (Object.keys(data).length > 0) change(present, [field], data);
  }
  for (const field of ['labels', 'annotations']) {
    const all = { ...record(present.object, 'metadata', field), ...record(made.object, 'metadata', field) };
    if (Object.keys(all).length > 0) change(present, ['metadata', field], all);
  }
  present.needsHash &&= made.needsHash;
}

/** kustomize prints this id in Go's syntax. */
function goId(object: Obj): string {
  const kind = `resid.Gvk{Group:"", Version:"v1", Kind:"${kindOf(object)}", isClusterScoped:false}`;
  return `resid.ResId{Gvk:${kind}, Name:"${nameOf(object)}", Namespace:"${namespaceOf(object)}"}`;
}

function generated(kind: 'ConfigMap' | 'Secret', given: Obj, general: Obj, read: ReadFile): Resource {
  const own = record(given, 'options');
  const values = contentOf(given, read);
  const encoded = Object.entries(values).map(([key, value]) => [
    key,
    kind === 'Secret' ? wrapped(textToBase64(value)) : value,
  ]);
  const metadata: Record<string, unknown> = { name: str(given, 'name') };
  if (str(given, 'namespace') !== '') metadata['namespace'] = str(given, 'namespace');
  for (const field of ['labels', 'annotations']) {
    const all = { ...stringMap(general, field), ...stringMap(own, field) };
    if (Object.keys(all).length > 0) metadata[field] = all;
  }
  const immutable = bool(general, 'immutable') || bool(own, 'immutable');
  const object = {
    apiVersion: 'v1',
    kind,
    metadata,
    ...(encoded.length === 0 ? {} : { data: Object.fromEntries(encoded) as Obj }),
    ...(kind === 'Secret' ? { type: str(given, 'type') || 'Opaque' } : {}),
    ...(immutable ? { immutable } : {}),
  } as Obj;
  const plain = bool(general, 'disableNameSuffixHash') || bool(own, 'disableNameSuffixHash');
  return resourceOf(object, !plain);
}

/** kustomize breaks long values into lines, and the hash in the name covers the line ends. */
function wrapped(base64: string): string {
  return base64.length < 70 ? base64 : base64.replaceAll(/.{1,70}/g, '$&\n');
}

function contentOf(given: Obj, read: ReadFile): Record<string, string> {
  const values: Record<string, string> = {};
  const env = str(given, 'env');
  for (const path of [...strings(given, 'envs'), ...(env === '' ? [] : [env])])
    for (const [index, line] of envLines(read(path)).entries()) {
      if (!isUtf8(line))
        throw new CliError(`loading KV pairs: env source files: [${path}]: line ${index} has invalid utf8 bytes`);
      const [key = '', ...value] = line.trimStart().split('=');
      if (key !== '' && !key.startsWith('#')) values[key] = value.join('=');
    }
  for (const source of strings(given, 'files')) {
    const equals = source.indexOf('=');
    const path = source.slice(equals + 1);
    values[equals < 0 ? (path.split('/').at(-1) ?? '') : source.slice(0, equals)] = within(
      `loading KV pairs: file sources: [${strings(given, 'files').join(' ')}]`,
      () => read(path),
    );
  }
  for (const literal of strings(given, 'literals')) {
    const equals = literal.indexOf('=');
    if (equals <= 0)
      throw new CliError(
        `loading KV pairs: literal sources [${strings(given, 'literals').join(' ')}]: invalid literal source ${literal}, expected key=value`,
      );
    values[literal.slice(0, equals)] = literal.slice(equals + 1).replace(/^(["'])(.*)\1$/s, '$2');
  }
  return values;
}
