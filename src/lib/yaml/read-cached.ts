import { writtenValue } from './block.ts';
import { memoize } from '../memoize.ts';
import { parseYaml } from './parse.ts';

/**
 * Reads a YAML text. Machines of one thread often read the same file, so the thread reads it once. Callers must not change the value. Throws
 * YamlError.
 */
export const readYaml = memoize((text): unknown => writtenValue(text) ?? parseYaml(text));
