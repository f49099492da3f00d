// Reads a custom resource by its schema. Models the coercing decoder of apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
import { deepClone, isObject } from '../../lib/json.ts';
import { compareStrings } from '../../lib/order.ts';
import { decode, type Decoded } from '../decode.ts';
import { prune, pruneNulls } from '../structural/prune.ts';
import { child, EMBEDDED, type Schema } from '../structural/schema.ts';
import { partsOf } from '../structural/walk-value.ts';

/** Returns a pruned copy. Metadata has a built-in type, also in embedded resources. Throws DecodeError. */
export function decodeCustom(given: Readonly<Record<string, unknown>>, schema: Schema): Decoded {
  const value: Record<string, unknown> = deepClone(given);
  const pruned = prune(value, schema, true);
  pruneNulls(value, schema);
  const own = decodeMetadata(value, '');
  const embedded = [...partsOf({ value, schema, path: '', old: undefined })].flatMap((part) =>
    part.path !== '' && part.schema[EMBEDDED] === true && isObject(part.value)
      ? decodeMetadata(part.value, part.path)
      : [],
  );
  return { value, unknown: [...own, ...pruned, ...embedded.sort(compareStrings)] };
}

function decodeMetadata(resource: Record<string, unknown>, path: string): string[] {
  if ((resource['metadata'] ?? null) === null) {
    delete resource['metadata'];
    return [];
  }
  const { value, unknown } = decode('ObjectMeta', resource['metadata']);
  if (value['creationTimestamp'] === null) delete value['creationTimestamp'];
  resource['metadata'] = value;
  return unknown.map((name) => child(path, `metadata.${name}`));
}
