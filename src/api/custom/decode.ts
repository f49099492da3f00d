// Reads a custom resource by its schema. Models the coercing decoder of apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
import { deepClone } from '../../lib/json.ts';
import { DecodeError, type Decoded } from '../decode.ts';
import { decodeEmbedded, decodeMetadata } from '../structural/embedded.ts';
import { checkPaths, MAX_REPORTED } from '../structural/limits.ts';
import { prune, pruneNulls } from '../structural/prune.ts';
import type { Schema } from '../structural/schema.ts';

/** Returns a pruned copy. Metadata has a built-in type, also in embedded resources. Throws DecodeError and LimitError. */
export function decodeCustom(given: Readonly<Record<string, unknown>>, schema: Schema): Decoded {
  const value: Record<string, unknown> = deepClone(given);
  checkPaths({ ...value, metadata: null });
  value['metadata'] ??= {};
  const own = decodeMetadata(value, '');
  const pruned = prune(value, schema, true);
  pruneNulls(value, schema);
  const { unknown, error } = decodeEmbedded({ value, schema, path: '', old: undefined });
  if (error !== undefined) throw new DecodeError(`${error.field}: ${error.message}`);
  return { value, unknown: [...own, ...pruned, ...unknown].slice(0, MAX_REPORTED) };
}
