// .Release, .Capabilities, .Chart, .Files and .Values, with the Go types that they have in Helm 4.
import { encodeBase64 } from '../../../lib/base64.ts';
import { bytesToText, textToBytes } from '../../../lib/byte-text.ts';
import { Glob } from '../../../lib/glob.ts';
import { isObject } from '../../../lib/json.ts';
import { Budget } from '../../../lib/limits.ts';
import { spend, spendText } from '../../text/template/limits.ts';
import type { Dict, Value } from '../../text/template/value.ts';
import { fail, fn, fromJson, Int, nilIfEmpty, stringList, Struct, typed, viewOf } from '../../text/template/value.ts';
import { HelmError } from '../errors.ts';
import { toYaml } from '../functions/encoding.ts';
import { DEFAULT_CLIENT, defaultApiVersions, helmVersion } from './capabilities.ts';
import type { ChartFiles, Metadata, RenderOptions } from './chart.ts';
import { METADATA } from './metadata.ts';
import { OMITTED } from './omitted-files.ts';
import type { GoType } from './unmarshal.ts';
import { valueAt } from './values.ts';

const MAX_GLOB_ALTERNATIVES = 256;

export const dictOf = (fields: Readonly<Record<string, Value>>): Dict => new Map(Object.entries(fields));
export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export function releaseObject({ name, namespace, revision, isUpgrade }: RenderOptions['release']): Dict {
  return dictOf({
    Name: name,
    Namespace: namespace,
    Revision: new Int(revision),
    IsUpgrade: isUpgrade,
    IsInstall: !isUpgrade,
    Service: 'Helm',
  });
}

/** `normalized` lacks a vendor's suffix, which constraints would take for a prerelease. */
export function parseKubeVersion({
  client = DEFAULT_CLIENT,
  kubeVersion: text = `v${client.version}.0`,
}: Pick<RenderOptions, 'client' | 'kubeVersion'>): Record<'full' | 'normalized' | 'major' | 'minor', string> {
  const full = text.startsWith('v') ? text : `v${text}`;
  const [normalized, major = '', minor = ''] = /^v(\d+)\.(\d+)(?:\.\d+)?/.exec(full) ?? [];
  if (normalized === undefined)
    throw new HelmError(`invalid kube version '${text}': could not parse "${text}" as version`);
  return { full, normalized, major, minor };
}

export function capabilitiesObject(options: RenderOptions): Struct {
  const { client = DEFAULT_CLIENT, apiVersions = defaultApiVersions(client) } = options;
  const { full, normalized, major, minor } = parseKubeVersion(options);
  const methods = { GitVersion: fn([], () => full), String: fn([], () => normalized) };
  const json = new Map(
    Object.entries(helmVersion(client)).map(([key, value]) => [key.replace(/\B[A-Z]/g, '_$&').toLowerCase(), value]),
  );
  return new Struct('*common.Capabilities', {
    KubeVersion: new Struct(
      'common.KubeVersion',
      { Version: full, Major: major, Minor: minor },
      { methods, text: normalized },
    ),
    APIVersions: typed([...apiVersions], 'common.VersionSet', {
      Has: fn(['string'], (name) => apiVersions.includes(name)),
    }),
    HelmVersion: new Struct('version.BuildInfo', helmVersion(client), { json }),
  });
}

const GO_NAMES: Readonly<Record<string, string>> = {
  apiVersion: 'APIVersion',
  url: 'URL',
  'import-values': 'ImportValues',
};

export function chartObject(metadata: Metadata, isRoot: boolean): Dict {
  return structAsDict(metadata, METADATA).set('IsRoot', isRoot);
}

function structAsDict(data: unknown, { fields = {} }: GoType): Dict {
  return new Map(
    Object.entries(fields).map(([key, type]) => [
      GO_NAMES[key] ?? key.charAt(0).toUpperCase() + key.slice(1),
      fieldValue(isObject(data) ? data[key] : undefined, type),
    ]),
  );
}

/** A missing field has its type's zero value. */
function fieldValue(data: unknown, type: GoType): Value {
  const { element, json } = type;
  if (type.fields !== undefined) return structAsDict(data, type);
  if (element === undefined) return fromJson(data ?? (json === 'bool' ? false : ''), 'float64');
  if (json === 'array') return Array.isArray(data) ? data.map((item) => fieldValue(item, element)) : [];
  return typed(nilIfEmpty(fromJson(data ?? {}, 'float64') as Dict), type.name);
}

export function valuesObject(map: Dict): Dict {
  return typed(viewOf(map), 'common.Values', (values) => ({
    AsMap: fn([], () => viewOf(values)),
    YAML: fn([], () => `${toYaml(values)}\n`),
    Table: fn(['string'], (path) => {
      const table = valueAt(values, path);
      return table instanceof Map ? valuesObject(table) : fail(`"${path}" is not a table`);
    }),
    PathValue: fn(['string'], (path) => {
      const value = valueAt(values, path);
      return value === undefined || value instanceof Map ? fail(`"${path}" is not a value`) : value;
    }),
  }));
}

const OMITTED_BYTES = textToBytes(OMITTED);

export function filesObject(files: ChartFiles, onOmitted?: () => void): Dict {
  const bytesOf = (text: string): Uint8Array => (text === OMITTED ? OMITTED_BYTES : textToBytes(text));
  return withFileMethods(new Map([...files].map(([name, text]) => [name, bytesOf(text)])), onOmitted);
}

function withFileMethods(files: Map<string, Uint8Array>, onOmitted?: () => void): Dict {
  const bytesOf = (name: string): Uint8Array => {
    const bytes = files.get(name) ?? new Uint8Array();
    if (bytes === OMITTED_BYTES) onOmitted?.();
    spendText(bytes.length);
    return bytes;
  };
  const asYaml = (encode: (bytes: Uint8Array) => string): string =>
    toYaml(new Map([...files.keys()].map((name) => [baseName(name), encode(bytesOf(name))])));
  // Templates can also use the files as a plain map, as in `range` or `toJson`.
  const map = [...files.values()].includes(OMITTED_BYTES) ? viewOf(files, onOmitted) : files;
  return typed(map, 'engine.files', {
    Get: fn(['string'], (name) => bytesToText(bytesOf(name))),
    GetBytes: fn(['string'], bytesOf),
    Lines: fn(['string'], (name) =>
      stringList(files.has(name) ? bytesToText(bytesOf(name)).replace(/\n$/, '').split('\n') : []),
    ),
    AsConfig: fn([], () => asYaml(bytesToText)),
    AsSecrets: fn([], () => asYaml(encodeBase64)),
    Glob: fn(['string'], (pattern) => {
      const globs = expandBraces(pattern, new Budget(MAX_GLOB_ALTERNATIVES, 'alternatives in a pattern')).map(
        // In Helm, the slash after `**` has to be there, as it does after `*`.
        (alternative) => new Glob(alternative.replaceAll('**/', '**\\/'), 'paths'),
      );
      spend((files.size + 1) * globs.length * pattern.length);
      return withFileMethods(new Map([...files].filter(([name]) => globs.some((glob) => glob.test(name)))), onOmitted);
    }),
  });
}

function expandBraces(pattern: string, budget: Budget): string[] {
  budget.spend();
  spend(pattern.length);
  const [group] = /\{[^{}]*\}/.exec(pattern) ?? [];
  if (group === undefined) return [pattern];
  const choices = group.slice(1, -1).split(',');
  return choices.flatMap((choice) =>
    expandBraces(
      pattern.replace(group, () => choice),
      budget,
    ),
  );
}
