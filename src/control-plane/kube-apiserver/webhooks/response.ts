// Reads a webhook's answer. Models VerifyAdmissionResponse and webhook/errors.
import { decode, DecodeError } from '../../../api/decode.ts';
import { parseApiVersion } from '../../../api/scheme.ts';
import { failure, quote, type ApiError } from '../../../api/status.ts';
import type { Status } from '../../../api/types.gen.ts';
import { base64ToText, decodeBase64Error } from '../../../lib/base64.ts';
import { parseJson } from '../../../lib/json-int64.ts';
import { isObject, isTooDeep } from '../../../lib/json.ts';
import { WebhookError } from './client.ts';

type Members = Readonly<Record<string, unknown>>;

export interface AdmissionResponse {
  readonly allowed: boolean;
  readonly status: Status;
  readonly warnings: readonly string[];
  readonly auditAnnotations: readonly (readonly [string, string])[];
  /** The operations of a JSON patch. */
  readonly patch: readonly Members[];
}

interface Expected {
  readonly uid: string;
  readonly version: string;
  readonly mayPatch: boolean;
}

/** Upstream shortens the warnings of a request if they have more characters than this together. */
const MAX_WARNINGS_LENGTH = 4096;
const MAX_WARNING_LENGTH = 256;

/** Throws WebhookError. */
export function responseOf(review: Members, expected: Expected): AdmissionResponse {
  const { response } = review;
  if (!isObject(response)) throw invalidResponse('webhook response was absent');
  const allowed = response['allowed'] ?? false;
  if (typeof allowed !== 'boolean') throw wrongType(allowed, 'allowed', 'bool');
  const patch = response['patch'] ?? '';
  if (typeof patch !== 'string') throw wrongType(patch, 'patch', '[]uint8');
  const encoding = decodeBase64Error(patch);
  if (encoding !== undefined) throw new WebhookError(encoding);
  // The older version has no rules.
  const problem = expected.version === 'v1' ? problemOf(review, response, expected) : undefined;
  if (problem !== undefined) throw invalidResponse(problem);
  const { auditAnnotations, warnings } = response;
  return {
    allowed,
    status: statusOf(response['status'] ?? {}),
    warnings: warningsOf(Array.isArray(warnings) ? warnings : []),
    auditAnnotations: Object.entries(isObject(auditAnnotations) ? auditAnnotations : {}).flatMap(([key, value]) =>
      typeof value === 'string' ? [[key, value] as const] : [],
    ),
    patch: allowed && expected.mayPatch && patch !== '' ? operationsOf(base64ToText(patch)) : [],
  };
}

function problemOf({ apiVersion, kind }: Members, response: Members, { uid, mayPatch }: Expected): string | undefined {
  if (response['uid'] !== uid) return `expected response.uid=${quote(uid)}, got ${quote(textOf(response['uid']))}`;
  if (apiVersion !== 'admission.k8s.io/v1' || kind !== 'AdmissionReview') {
    const { group, version } = parseApiVersion(textOf(apiVersion));
    return `expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${group}/${version}, Kind=${textOf(kind)}`;
  }
  const patchType = response['patchType'] ?? undefined;
  const hasPatch = textOf(response['patch']) !== '';
  if (!hasPatch && patchType === undefined) return undefined;
  if (!mayPatch) return `validating webhook may not return response.${hasPatch ? 'patch' : 'patchType'}`;
  if (patchType === undefined) return 'webhook returned response.patch but not response.patchType';
  if (!hasPatch) return 'webhook returned response.patchType but not response.patch';
  return patchType === 'JSONPatch' ? undefined : `unsupported patch type ${quote(textOf(patchType))}`;
}

function statusOf(value: unknown): Status {
  try {
    return decode('Status', value).value;
  } catch (error) {
    throw error instanceof DecodeError ? new WebhookError(error.message) : error;
  }
}

/** A header cannot hold control characters. */
function warningsOf(values: readonly unknown[]): readonly string[] {
  const texts = values.map(textOf).filter((text) => text !== '' && !/\p{Cc}/u.test(text));
  if (texts.join('').length <= MAX_WARNINGS_LENGTH) return texts;
  let length = 0;
  return texts
    .map((text) => text.slice(0, MAX_WARNING_LENGTH))
    .filter((text) => (length += text.length) <= MAX_WARNINGS_LENGTH);
}

function operationsOf(text: string): readonly Members[] {
  try {
    const value = isTooDeep(text) ? undefined : (parseJson(text) ?? []);
    if (Array.isArray(value) && value.every(isObject)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new WebhookError('the patch is no JSON list of operations', 'received undecodable patch in webhook response');
}

/** The error for the client of a denied request. */
export function denialOf(webhook: string, { code = 0, reason = '', message = '', details }: Status): ApiError {
  const explanation = message || reason;
  const text = `admission webhook ${quote(webhook)} denied the request`;
  const whole = explanation === '' ? `${text} without explanation` : `${text}: ${explanation}`;
  return failure(code >= 400 && code < 600 ? code : 400, reason, whole, details);
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function invalidResponse(problem: string): WebhookError {
  return new WebhookError(problem, 'received invalid webhook response');
}

function wrongType(value: unknown, field: string, type: string): WebhookError {
  const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return new WebhookError(
    `json: cannot unmarshal ${found} into Go struct field AdmissionResponse.response.${field} of type ${type}`,
  );
}
