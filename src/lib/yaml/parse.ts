// Kubernetes reads YAML with go-yaml v2, which accepts other texts than the specification does. So Kubarium has a reader of its own.
import { base64ToText } from '../base64.ts';
import { normalText } from '../decode-text.ts';
import { isObject, setOwn } from '../json.ts';
import { errorAt, YamlError } from './cursor.ts';
import { parseChecked } from './limits.ts';
import { resolvePlain } from './scalar.ts';
import type { YamlNode, YamlPair } from './tree.ts';

export { YamlError };

type Version = '1.1' | '1.2';

/** Reads one YAML document as sigs.k8s.io/yaml does: YAML 1.1, with all keys as strings. */
export function parseYaml(text: string): unknown {
  return toData(parseChecked(text), '1.1');
}

/** For programs with a newer library: `yes` and `off` are texts, and `<<` replaces no key. */
export function parseNewerYaml(text: string): unknown {
  return toData(parseChecked(text), '1.2');
}

/** Splits a stream at lines that start with `---`, as kubectl does before it parses each document. */
export function splitYamlDocuments(text: string): string[] {
  return normalText(text).split(/^---(?=[ \t]*(?:#.*)?$)[^\n]*\n?|^(?=---[ \t])/m);
}

/** Skips the empty document before a leading `---`, and documents that have only comments. */
export function nonEmptyYamlDocuments(text: string): string[] {
  return splitYamlDocuments(text).filter((document) => /^\s*[^#\s]/m.test(document));
}

export const firstYamlDocument = (text: string): string => nonEmptyYamlDocuments(text)[0] ?? '';

/** `line 3: key "a" already set in map` for every repeated key. Models go-yaml's strict mode. */
export function repeatedKeys(text: string): string[] {
  const below = (node: YamlNode): string[] => {
    if (node.kind !== 'map') return node.kind === 'list' ? node.items.flatMap(below) : [];
    const seen = new Set<string>();
    return node.pairs.flatMap(([key, value]) => {
      const found = below(value);
      if (key.kind !== 'scalar' || key.text === '<<') return found;
      if (seen.has(key.text)) found.push(`line ${value.line + 1}: key ${JSON.stringify(key.text)} already set in map`);
      seen.add(key.text);
      return found;
    });
  };
  return below(parseChecked(text));
}

function toData(node: YamlNode, version: Version): unknown {
  switch (node.kind) {
    case 'alias':
      return toData(node.target, version);
    case 'list':
      return node.items.map((item) => toData(item, version));
    case 'map':
      return mapData(node.pairs, version);
    case 'scalar':
      if (node.tag !== '') return taggedData(node.text, node.tag.replace(/^!<tag:yaml\.org,2002:(\w+)>$/, '!!$1'));
      return !node.isPlain || (version === '1.2' && /^(?:y|n|yes|no|on|off)$/i.test(node.text))
        ? node.text
        : plainData(node.text);
  }
}

function mapData(pairs: readonly YamlPair[], version: Version): Record<string, unknown> {
  const result: Record<string, unknown> = {};
  for (const [keyNode, valueNode] of pairs) {
    const key = toData(keyNode, version);
    if (isObject(key) || Array.isArray(key)) throw errorAt(0, `invalid map key: ${goSyntax(key)}`);
    const value = toData(valueNode, version);
    if (key === null)
      throw new YamlError(
        `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${value === null ? '<nil>' : goSyntax(value)}`,
      );
    if (key === '<<' && keyNode.kind === 'scalar' && keyNode.isPlain) {
      for (const [name, each] of merged(value))
        if (version === '1.1' || !Object.hasOwn(result, name)) setOwn(result, name, each);
    } else setOwn(result, String(key), value);
  }
  return result;
}

/** The entries of the value of `<<`. Of several maps, the first one wins. */
function merged(value: unknown): Map<string, unknown> {
  const entries = new Map<string, unknown>();
  for (const part of Array.isArray(value) ? value : [value]) {
    if (!isObject(part)) throw errorAt(0, 'map merge requires map or sequence of maps as the value');
    for (const [name, each] of Object.entries(part)) if (!entries.has(name)) entries.set(name, each);
  }
  return entries;
}

/** Go's `%#v`. Users see it when they apply a template with `{{ … }}`. */
function goSyntax(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (!isObject(value)) return typeof value === 'string' ? JSON.stringify(value) : String(value ?? 'interface {}(nil)');
  const entries = Object.keys(value)
    .sort()
    .map((key) => `${goSyntax(key)}:${goSyntax(value[key])}`);
  return `map[interface {}]interface {}{${entries.join(', ')}}`;
}

function plainData(text: string): unknown {
  const { tag, value } = resolvePlain(text);
  if (tag === 'float' && !Number.isFinite(value)) {
    // A number beyond the range of float64 stays a text, such as the commit 1234e567.
    if (/\d/.test(text)) return text;
    throw new YamlError(`json: unsupported value: ${Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'}`);
  }
  return tag === 'merge' ? text : value;
}

function taggedData(text: string, tag: string): unknown {
  if (tag === '!!binary') {
    const digits = text.replaceAll('\n', '');
    if (digits.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(digits)) return base64ToText(digits);
    throw errorAt(0, '!!binary value contains invalid base64 data');
  }
  if (!['!!bool', '!!float', '!!int', '!!null', '!!timestamp'].includes(tag)) return text;
  const found = `!!${resolvePlain(text).tag}`;
  if (found === tag || (found === '!!int' && tag === '!!float')) return plainData(text);
  throw errorAt(0, `cannot decode ${found} \`${text}\` as a ${tag}`);
}
