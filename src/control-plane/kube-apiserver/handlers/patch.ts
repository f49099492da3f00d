// Models apiserver/pkg/endpoints/handlers/patch.go.
import { parseJson, stringifyJson } from '../../../lib/json-int64.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { FieldValidation } from '../../../api/decode-request.ts';
import { decodeAs, conversionProblem } from '../../../api/decode-request.ts';
import type { RequestContext } from '../context.ts';
import type { ExpectedKind } from '../decode.ts';
import type { ServedResource, Server } from '../server.ts';
import { customOf } from '../../../api/custom-type.ts';
import { DecodeError } from '../../../api/decode.ts';
import { repeatedMembers, scanJson } from '../../../api/json-scan.ts';
import { PatchError } from '../../../api/patch/directives.ts';
import { goValue } from '../../../lib/go-value.ts';
import { applyJsonPatch } from '../../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../../api/patch/merge-patch.ts';
import { applyStrategicPatch } from '../../../api/patch/strategic.ts';
import { strictPatchProblems, strictProblems } from '../../../api/strict.ts';
import { badRequest, failure, plainError, quote, unsupportedMediaType } from '../../../api/status.ts';
import { withDefaults } from '../../../api/strategy/index.ts';
import { isObject, stableStringify } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { member, withMetadata } from '../storage/objects.ts';
import { mediaTypeOf } from '../decode.ts';
import { writeOptions } from '../request-options.ts';
import { APPLY_PATCH, handleApply } from './apply.ts';
import { checkName, updateObject } from './update.ts';
import { inNamespace } from './create.ts';
import { respondForm } from './read.ts';

const JSON_PATCH = 'application/json-patch+json';
const MERGE_PATCH = 'application/merge-patch+json';
const STRATEGIC_PATCH = 'application/strategic-merge-patch+json';
const PATCH_TYPES = [JSON_PATCH, MERGE_PATCH, STRATEGIC_PATCH];

export type Patcher = (current: KubeObject) => KubeObject;

export async function handlePatch(server: Server, ctx: RequestContext, resource: ServedResource): Promise<void> {
  if (mediaTypeOf(ctx.exchange.request.headers['content-type']) === APPLY_PATCH)
    return handleApply(server, ctx, resource);
  const { namespace, name, subresource } = ctx.info;
  const { patcher, dryRun } = readPatch(ctx, resource.kind);
  const outcome = await updateObject(server, ctx, resource, {
    namespace,
    name,
    subresource,
    dryRun,
    mayCreate: false,
    transform: (current) => {
      if (current === undefined) throw badRequest('nothing to patch');
      const patched = inNamespace(resource, namespace, patcher(current));
      checkName(patched, name);
      return withDefaults(resource.kind, patched, current);
    },
  });
  await respondForm(server, ctx, resource, 200, outcome.object);
}

/** Returns the request's patch as a function of the current object. Throws ApiError. */
export function readPatch(
  ctx: RequestContext,
  kind: ExpectedKind,
  isCustom = customOf(kind) !== undefined,
): { readonly patcher: Patcher; readonly dryRun: boolean } {
  const { body, headers } = ctx.exchange.request;
  const type = mediaTypeOf(headers['content-type']);
  // A schema has no merge keys.
  if (isCustom && type !== JSON_PATCH && type !== MERGE_PATCH)
    throw unsupportedMediaType([JSON_PATCH, MERGE_PATCH, APPLY_PATCH]);
  if (!PATCH_TYPES.includes(type)) throw failure(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {});
  const options = writeOptions('PatchOptions', ctx.query, type);
  const patch = parsePatch(type, body);
  const said = options.fieldValidation === 'Ignore' ? [] : problemsOfPatch(type, body, patch);
  return {
    patcher: (current) => applyPatch(ctx, kind, { type, patch, said }, current, options.fieldValidation),
    dryRun: options.dryRun,
  };
}

/** Errors of strategic merge patches have no prefix. */
function decodingError(type: string, problem: string): Error {
  return badRequest(type === STRATEGIC_PATCH ? problem : `error decoding patch: ${problem}`);
}

function parsePatch(type: string, body: string): unknown {
  try {
    return parseJson(body);
  } catch {
    throw decodingError(type, scanJson(body).error ?? 'unexpected end of JSON input');
  }
}

interface GivenPatch {
  readonly type: string;
  readonly patch: unknown;
  /** Errors of strict decoding in the patch itself. */
  readonly said: readonly string[];
}

const OPERATION_MEMBERS = new Set(['op', 'path', 'from', 'value']);

function problemsOfPatch(type: string, body: string, patch: unknown): string[] {
  const duplicates = repeatedMembers(body, patch);
  if (type !== JSON_PATCH) return strictPatchProblems(duplicates, []);
  const operations: readonly unknown[] = Array.isArray(patch) ? patch : [];
  const unknown = operations.flatMap((operation, i) =>
    Object.keys(isObject(operation) ? operation : {})
      .filter((name) => !OPERATION_MEMBERS.has(name))
      .map((name) => `[${i}].${name}`),
  );
  return strictProblems(body, duplicates, unknown, 'json patch ');
}

function applyPatch(
  ctx: RequestContext,
  kind: ExpectedKind,
  { type, patch, said }: GivenPatch,
  current: KubeObject,
  validation: FieldValidation,
): KubeObject {
  // Managed fields are long and seldom patched. Without them, copying and comparing is faster.
  const { managedFields } = current.metadata;
  const aside = managedFields !== undefined && !ctx.exchange.request.body.includes('managedFields');
  const patched = patchedValue(
    kind,
    type,
    patch,
    aside ? withMetadata(current, { managedFields: undefined }) : current,
  );
  if (!isObject(patched)) throw badRequest('the patch makes no object');
  const isCustom = customOf(kind) !== undefined;
  try {
    const problem = type === STRATEGIC_PATCH || isCustom ? undefined : typeProblem(patched, kind);
    if (problem !== undefined) throw new DecodeError(problem);
    const { value, unknown } = decodeAs(kind, patched, ctx.release, current);
    const problems = validation === 'Ignore' ? [] : [...said, ...strictPatchProblems([], unknown)];
    const strict = `strict decoding error: ${problems.join(', ')}`;
    if (problems.length > 0 && validation === 'Strict') throw isCustom ? new DecodeError(strict) : badRequest(strict);
    for (const text of problems) ctx.warnings.push(text);
    // Validation checks the type of a custom resource.
    const own = isCustom ? {} : { kind: current.kind, apiVersion: current.apiVersion };
    return { ...value, ...own } as unknown as KubeObject;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    if (type === STRATEGIC_PATCH) throw unreadable(goValue(patch), conversionError(error.message));
    const { metadata } = patched;
    const whole = aside && isObject(metadata) ? { ...patched, metadata: { ...metadata, managedFields } } : patched;
    if (isCustom) throw unreadable(stableStringify(whole), error.message);
    throw unreadable(
      stringifyJson(Object.fromEntries(sortedKeys(whole).map((key) => [key, member(whole, key)]))),
      error.message,
    );
  }
}

/** A strategic merge patch never changes the type. */
function typeProblem(
  { apiVersion, kind }: Readonly<Record<string, unknown>>,
  wanted: ExpectedKind,
): string | undefined {
  return conversionProblem(
    typeof apiVersion === 'string' ? apiVersion : '',
    typeof kind === 'string' ? kind : '',
    wanted,
  );
}

function patchedValue(kind: ExpectedKind, type: string, patch: unknown, current: KubeObject): unknown {
  if (type === JSON_PATCH) {
    if (Array.isArray(patch)) return applyJsonPatch(current, patch);
    throw badRequest(
      `error decoding patch: json: cannot unmarshal ${jsonTypeOf(patch)} into Go value of type []handlers.jsonPatchOp`,
    );
  }
  if (!isObject(patch)) {
    throw decodingError(
      type,
      `json: cannot unmarshal ${jsonTypeOf(patch)} into Go value of type map[string]interface {}`,
    );
  }
  if (type === MERGE_PATCH) return applyMergePatch(current, patch);
  try {
    return applyStrategicPatch(current, patch, kind.type);
  } catch (error) {
    if (error instanceof PatchError) throw plainError(error.message);
    throw error;
  }
}

/** The patched object does not fit its type. */
function unreadable(shown: string, problem: string): Error {
  const message = `Invalid value: ${quote(shown)}: ${problem}`;
  return failure(422, 'Invalid', ` "" is invalid: patch: ${message}`, {
    causes: [{ reason: 'FieldValueInvalid', message, field: 'patch' }],
  });
}

/** After a strategic merge patch, the server converts maps and decodes no JSON. Models runtime.DefaultUnstructuredConverter. */
function conversionError(problem: string): string {
  const [, found = '', fraction, type = ''] =
    /^json: cannot unmarshal (\w+)( [\d.e+-]+)? into Go struct field \S+ of type (\S+)$/.exec(problem) ?? [];
  if (type === '') return problem;
  const from = { array: 'slice', number: 'int64', object: 'map' }[found] ?? found;
  if (type.startsWith('[]')) return `cannot restore slice from ${from}`;
  if (type.startsWith('map[')) return `cannot restore map from ${from}`;
  if (type.includes('.')) return `cannot restore struct from: ${from}`;
  if (fraction !== undefined) return `cannot convert float64 to ${type}`;
  return from === 'int64' && type === 'string' ? 'cannot convert int64 to string' : `unrecognized type: ${type}`;
}

function jsonTypeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}
