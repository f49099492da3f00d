import type { KeyToPath } from '../../../api/types.gen.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { base64ToText } from '../../../lib/base64.ts';
import type { Payload, ProjectedFile } from './atomic-writer.ts';
import { VolumeError } from './plugin.ts';

export const DEFAULT_MODE = 0o644;

/** A reference to an object whose keys become files. */
export interface KeyedSource {
  readonly items?: readonly KeyToPath[];
  readonly optional?: boolean;
  readonly defaultMode?: number;
}

/** One file per key, or only the listed keys. `missing`: the error for a key that does not exist. */
export function keyedFiles(
  data: Readonly<Record<string, string>>,
  { items, optional, defaultMode = DEFAULT_MODE }: KeyedSource,
  missing: (key: string) => string,
): Payload {
  if (items === undefined || items.length === 0)
    return new Map(sortedKeys(data).map((key) => [key, { text: data[key] ?? '', mode: defaultMode }]));
  const files = new Map<string, ProjectedFile>();
  for (const { key, path, mode = defaultMode } of items) {
    const text = data[key];
    if (text !== undefined) files.set(path, { text, mode });
    else if (optional !== true) throw new VolumeError(missing(key));
  }
  return files;
}

export function decodeAll(data: Readonly<Record<string, string>> | undefined): Record<string, string> {
  return Object.fromEntries(sortedKeys(data ?? {}).map((key) => [key, base64ToText(data?.[key] ?? '')]));
}
