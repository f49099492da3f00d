import { YAMLParseError } from 'yaml';
import { writtenValue } from './block-yaml.ts';
import { normalText } from './decode-text.ts';
import { memoize } from './memoize.ts';
import { parseChecked } from './yaml-limits.ts';

/**
 * Reads a YAML text. Machines of one thread often read the same file, so the thread reads it once. Callers must not change the value. Throws
 * the library's YAMLParseError.
 */
export const readYaml = memoize((text): unknown => writtenValue(text) ?? parse(normalText(text)));

function parse(text: string): unknown {
  const checked = parseChecked(text, {});
  if (checked.problem !== undefined) throw new YAMLParseError([0, 0], 'RESOURCE_EXHAUSTION', checked.problem);
  const [error] = checked.document.errors;
  if (error !== undefined) throw error;
  return checked.document.toJS({ maxAliasCount: -1 });
}
