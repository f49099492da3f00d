// Reads and writes YAML. The server loads this file when a request mentions YAML, because most clients use JSON.
import { emitYaml, parseYaml as parseDocument, repeatedKeys, YamlError } from '../../lib/yaml/index.ts';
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

export const toYaml = emitYaml;

/** The text must be valid. */
export function repeatedYamlKeys(text: string): string[] {
  return plainJson(text) === undefined ? repeatedKeys(text) : [];
}
