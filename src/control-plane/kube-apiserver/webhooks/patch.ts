// Applies the JSON patch of a mutating webhook or policy.
import { decodeAs } from '../../../api/decode-request.ts';
import { DecodeError } from '../../../api/decode.ts';
import { applyJsonPatch, type PatchTest } from '../../../api/patch/json-patch.ts';
import { apiVersionOf } from '../../../api/scheme.ts';
import { ApiError, badRequest, internalError, quote } from '../../../api/status.ts';
import { withDefaults } from '../../../api/strategy/index.ts';
import { strictPatchProblems } from '../../../api/strict.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { deepEqual, isObject } from '../../../lib/json.ts';
import { withMetadata } from '../storage/objects.ts';
import type { Call } from './calls.ts';
import type { AdmissionResponse } from './response.ts';
import { bodyTypeOf, fromVersion } from './versions.ts';

export type MutationTarget = Pick<Call, 'server' | 'attributes' | 'kind'>;
export type Patch = AdmissionResponse['patch'];

/** The patched object, without unknown fields and with defaults. Undefined: the patch changes nothing. Throws ApiError. */
export async function patched(
  call: Call,
  patch: Patch,
  object: KubeObject | undefined,
): Promise<KubeObject | undefined> {
  const { attributes, request, webhook } = call;
  if (object === undefined || attributes.operation === 'CONNECT')
    throw internalError(
      `admission webhook ${quote(webhook.name)} attempted to modify the object, which is not supported for this operation`,
    );
  const value = applied(request.object, patch);
  if (value === undefined) throw internalError(problemOf(request.object, patch));
  if (deepEqual(value, request.object)) return undefined;
  try {
    return await decodeMutated(call, value, object, 'Ignore');
  } catch (error) {
    throw error instanceof DecodeError ? internalError(error.message) : error;
  }
}

/** Turns a mutated request body into the handler's next `object`, with defaults. Throws DecodeError or ApiError. */
export async function decodeMutated(
  { server, attributes, kind }: MutationTarget,
  value: unknown,
  object: KubeObject,
  validation: 'Strict' | 'Ignore',
): Promise<KubeObject> {
  const type = bodyTypeOf(kind, attributes.subresource);
  if (!isObject(value)) throw internalError('the patch makes no object');
  const decoded = decodeAs(type, value, server.release);
  if (validation === 'Strict' && decoded.unknown.length > 0)
    throw new DecodeError(`strict decoding error: ${strictPatchProblems([], decoded.unknown).join(', ')}`);
  const members = { metadata: {}, ...decoded.value, apiVersion: apiVersionOf(type), kind: type.kind };
  const body = members as KubeObject;
  const changed = await fromVersion(server, attributes, kind, type === kind ? withDefaults(kind, body) : body, object);
  if ((changed.metadata.namespace ?? '') !== (object.metadata.namespace ?? ''))
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  // The server alone sets the owners of fields.
  return withMetadata(changed, { managedFields: undefined });
}

/** Undefined: an operation does not apply. */
export function applied(document: unknown, patch: Patch, test?: PatchTest): unknown {
  try {
    return applyJsonPatch(document, patch, test);
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

/** Names the first operation that fails, in the words of evanphx/json-patch. */
export function problemOf(document: unknown, patch: Patch, test?: PatchTest): string {
  let [good, bad] = [0, patch.length];
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    if (applied(document, patch.slice(0, middle), test) === undefined) bad = middle;
    else good = middle;
  }
  const { op, path } = patch[good] ?? {};
  const [name, at] = [typeof op === 'string' ? op : 'unknown', typeof path === 'string' ? path : ''];
  if (name === 'test' && test) return `test operation does not apply: is missing path: ${at}: missing value`;
  if (name === 'test') return `testing value ${at} failed: test failed`;
  if (!['add', 'remove', 'replace', 'move', 'copy'].includes(name)) return `Unexpected kind: ${name}`;
  return `${name} operation does not apply: doc is missing path: ${name === 'replace' ? at : quote(at)}: missing value`;
}
