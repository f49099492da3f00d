import { must } from '../../lib/assert.ts';
import type { FieldValidation } from '../../api/decode-request.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import type { RequestContext } from './context.ts';
import { decodeBody, decodeValue } from '../../api/decode-request.ts';
import { strictPatchProblems } from '../../api/strict.ts';
import { badRequest, unsupportedMediaType } from '../../api/status.ts';
import { isObject } from '../../lib/json.ts';
import { MEDIA_TYPES } from './negotiate.ts';
import type { ParsedYaml } from './plain-json.ts';

/** The expected type of a body: a kind, or a subresource's own type. */
export interface ExpectedKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly type: string;
}

/** Decodes the request's body and adds warnings to the answer. Throws ApiError. */
export function decodeRequestBody(ctx: RequestContext, kind: ExpectedKind, validation: FieldValidation): KubeObject {
  const { body, headers } = ctx.exchange.request;
  const mediaType = mediaTypeOf(headers['content-type']);
  if (mediaType === 'application/json') {
    const { object, warnings } = decodeBody(body, kind, validation, ctx.release);
    ctx.warnings.push(...warnings);
    return object;
  }
  if (mediaType !== 'application/yaml') throw unsupportedMediaType(MEDIA_TYPES);
  const yaml = must(ctx.yaml, 'YAML is not loaded');
  const value = asObject(yaml.parseYaml(body), kind);
  const repeated = validation === 'Ignore' ? [] : yaml.repeatedYamlKeys(body);
  const { object, warnings } = decodeValue(value, kind, validation, ctx.release, (unknown) => {
    const problems = strictPatchProblems([], unknown);
    if (repeated.length === 0) return problems;
    return validation === 'Strict' ? [asYamlError(repeated), ...problems] : [...repeated, ...problems];
  });
  ctx.warnings.push(...warnings);
  return object;
}

export function asYamlError(repeated: readonly string[]): string {
  return `yaml: unmarshal errors:\n${repeated.map((line) => `  ${line}`).join('\n')}`;
}

export function mediaTypeOf(contentType: string | undefined): string {
  const type = (contentType ?? '').split(';')[0]?.trim().toLowerCase() ?? '';
  return type === '' ? 'application/json' : type;
}

function asObject({ value, problem }: ParsedYaml, kind: ExpectedKind): Record<string, unknown> {
  if (problem !== undefined) {
    throw badRequest(`the object provided is unrecognized (must be of type ${kind.kind}): ${problem}`);
  }
  if (!isObject(value)) {
    throw badRequest(
      `the object provided is unrecognized (must be of type ${kind.kind}): couldn't get version/kind; json parse error: unexpected end of JSON input (<empty>)`,
    );
  }
  return value;
}
