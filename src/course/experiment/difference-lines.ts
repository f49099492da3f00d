import { pathText, type Path } from '../../lib/field-path.ts';
import { isObject, type Json } from '../../lib/json.ts';
import { plainIsString } from '../../lib/yaml/index.ts';
import type { DifferenceLine } from './experiment.ts';

/** A changed field as a few short lines of YAML. Undefined: the field is absent, or its earlier value isn't known. */
export function linesOfField(path: Path, before: Json | undefined, after: Json | undefined): DifferenceLine[] {
  // A resource's name alone doesn't tell a request from a limit.
  const isResource = path.at(-3) === 'resources';
  const key = pathText(path.slice(isResource ? -2 : path.findLastIndex((step) => typeof step === 'string')));
  if (before === undefined && after === undefined) return [{ kind: 'removed', text: key }];
  return [
    ...yamlLines(key, before).map((text) => ({ kind: 'removed', text }) as const),
    ...yamlLines(key, after).map((text) => ({ kind: 'added', text }) as const),
  ];
}

function yamlLines(key: string, value: Json | undefined): string[] {
  if (value === undefined) return [];
  if (Array.isArray(value)) return [`${key}:`, ...value.map((item) => `- ${flowText(item)}`)];
  if (!isObject(value)) return [`${key}: ${flowText(value)}`];
  return [`${key}:`, ...Object.entries(value).map(([name, field]) => `  ${name}: ${flowText(field as Json)}`)];
}

/** YAML on one line. */
export function flowText(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`;
  const isPlain = typeof value === 'string' && /^[\w/](?:[\w./%-]|:\w)*$/.test(value) && plainIsString(value);
  if (!isObject(value)) return isPlain ? value : JSON.stringify(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${flowText(field as Json)}`);
  return `{${fields.join(', ')}}`;
}
