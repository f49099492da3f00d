// Reads and writes YAML. The server loads this file when a request mentions YAML, because most clients use JSON.
import { stringify } from 'yaml';
import { parseYaml as parseDocument, repeatedKeys, YamlError } from '../../lib/yaml-parse.ts';
import { sortKeys } from '../../lib/json.ts';
import { plainJson, type ParsedYaml } from './plain-json.ts';

export function parseYaml(text: string): ParsedYaml {
  const value = plainJson(text);
  if (value !== undefined) return { value, problem: undefined };
  try {
    return { value: parseDocument(text), problem: undefined };
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { value: undefined, problem: error.message };
  }
}

/** As sigs.k8s.io/yaml prints it: sorted keys, no folded lines, unindented lists. */
export function toYaml(value: unknown): string {
  return stringify(sortKeys(value), { indentSeq: false, lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });
}

/** The text must be valid. */
export function repeatedYamlKeys(text: string): string[] {
  return plainJson(text) === undefined ? repeatedKeys(text) : [];
}
