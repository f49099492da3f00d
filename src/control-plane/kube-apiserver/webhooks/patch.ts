// Applies the JSON patch of a mutating webhook.
import { decodeAs } from '../../../api/decode-request.ts';
import { DecodeError } from '../../../api/decode.ts';
import { applyJsonPatch } from '../../../api/patch/json-patch.ts';
import { apiVersionOf } from '../../../api/scheme.ts';
import { ApiError, badRequest, internalError, quote } from '../../../api/status.ts';
import { withDefaults } from '../../../api/strategy/index.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { deepEqual, isObject } from '../../../lib/json.ts';
import { withMetadata } from '../storage/objects.ts';
import type { Call } from './calls.ts';
import type { AdmissionResponse } from './response.ts';
import { bodyTypeOf, fromVersion } from './versions.ts';

type Patch = AdmissionResponse['patch'];

/** The patched object, without unknown fields and with defaults. Undefined: the patch changes nothing. Throws ApiError. */
export async function patched(
  call: Call,
  patch: Patch,
  object: KubeObject | undefined,
): Promise<KubeObject | undefined> {
  const { server, attributes, kind, request, webhook } = call;
  if (object === undefined || attributes.operation === 'CONNECT')
    throw internalError(
      `admission webhook ${quote(webhook.name)} attempted to modify the object, which is not supported for this operation`,
    );
  const value = applied(request.object, patch);
  if (value === undefined) throw internalError(problemOf(request.object, patch));
  if (deepEqual(value, request.object)) return undefined;
  const changed = await fromVersion(server, attributes, kind, decoded(call, value), object);
  if ((changed.metadata.namespace ?? '') !== (object.metadata.namespace ?? ''))
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  // The server alone sets the owners of fields.
  return withMetadata(changed, { managedFields: undefined });
}

function decoded({ kind, attributes }: Call, value: unknown): KubeObject {
  const type = bodyTypeOf(kind, attributes.subresource);
  if (!isObject(value)) throw internalError('the patch makes no object');
  try {
    const members = { metadata: {}, ...decodeAs(type, value).value, apiVersion: apiVersionOf(type), kind: type.kind };
    const object = members as KubeObject;
    return type === kind ? withDefaults(kind, object) : object;
  } catch (error) {
    throw error instanceof DecodeError ? internalError(error.message) : error;
  }
}

/** Undefined: an operation does not apply. */
function applied(document: unknown, patch: Patch): unknown {
  try {
    return applyJsonPatch(document, patch);
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

/** Names the first operation that fails, in the words of evanphx/json-patch. */
function problemOf(document: unknown, patch: Patch): string {
  let [good, bad] = [0, patch.length];
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    if (applied(document, patch.slice(0, middle)) === undefined) bad = middle;
    else good = middle;
  }
  const { op, path } = patch[good] ?? {};
  const [name, at] = [typeof op === 'string' ? op : 'unknown', typeof path === 'string' ? path : ''];
  if (name === 'test') return `testing value ${at} failed: test failed`;
  if (!['add', 'remove', 'replace', 'move', 'copy'].includes(name)) return `Unexpected kind: ${name}`;
  return `${name} operation does not apply: doc is missing path: ${name === 'replace' ? at : quote(at)}: missing value`;
}
