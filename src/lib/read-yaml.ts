import { parse } from 'yaml';
import { writtenValue } from './block-yaml.ts';
import { normalText } from './decode-text.ts';
import { memoize } from './memoize.ts';

/**
 * Reads a YAML text. Machines of one thread often read the same file, so the thread reads it once. Callers must not change the value. Throws
 * the library's YAMLParseError.
 */
export const readYaml = memoize((text): unknown => writtenValue(text) ?? parse(normalText(text)));
