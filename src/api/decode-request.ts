// Reads a request's body as the kind in the URL. Models the create and update handlers of apiserver's endpoints/handlers.
import { parseJson } from '../lib/json-int64.ts';
import { isObject } from '../lib/json.ts';
import { utf8Bytes } from '../lib/fnv.ts';
import { customOf } from './custom-type.ts';
import { decode, DecodeError, type Decoded } from './decode.ts';
import { repeatedMembers, scanJson } from './json-scan.ts';
import type { KubeObject } from './meta.ts';
import type { Kind } from './kind.ts';
import { apiVersionOf, KINDS, parseApiVersion } from './scheme.ts';
import { badRequest, quote } from './status.ts';
import { strictPatchProblems, strictProblems } from './strict.ts';
import type { KubernetesRelease } from './releases.ts';
import { TEMPLATE_GENERATION } from './pod-templates.ts';

export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

export interface DecodedBody {
  readonly object: KubeObject;
  /** `Warning` headers about unknown or repeated fields. */
  readonly warnings: readonly string[];
}

interface Expected {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly type: string;
}

const TYPE_META =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';

/** Throws ApiError with upstream's text. */
export function decodeBody(
  text: string,
  kind: Kind | Expected,
  validation: FieldValidation = 'Warn',
  release?: KubernetesRelease,
): DecodedBody {
  let value: unknown;
  try {
    value = parseJson(text);
  } catch {
    throw unrecognized(kind, scanJson(text).error ?? 'invalid character', text);
  }
  if (!isObject(value)) {
    const found =
      value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    throw unrecognized(kind, `json: cannot unmarshal ${found} into Go value of type ${TYPE_META}`, text);
  }
  const parsed = value;
  const repeated = () => repeatedMembers(text, parsed);
  // A schema prunes the object after the decoder has read it.
  return decodeValue(parsed, kind, validation, release, (unknown) =>
    customOf(kind) === undefined
      ? strictProblems(text, repeated(), unknown)
      : [...strictProblems(text, repeated(), []), ...strictProblems(text, [], unknown)],
  );
}

/** Decodes parsed data: a YAML body or the result of a patch. */
export function decodeValue(
  value: Readonly<Record<string, unknown>>,
  kind: Kind | Expected,
  validation: FieldValidation = 'Warn',
  release?: KubernetesRelease,
  problemsOf: (unknown: readonly string[]) => string[] = (unknown) => strictPatchProblems([], unknown),
): DecodedBody {
  const custom = customOf(kind);
  const said = custom === undefined ? checkTypeMeta(value, kind) : custom.checkType(value);
  const fail = (problem: string): never => {
    throw badRequest(`${said.kind} in version ${quote(said.version)} cannot be handled as a ${kind.kind}: ${problem}`);
  };
  try {
    const decoded = decodeAs(kind, value, release);
    const problems = validation === 'Ignore' ? [] : problemsOf(decoded.unknown);
    if (validation === 'Strict' && problems.length > 0) fail(`strict decoding error: ${problems.join(', ')}`);
    const object = { ...decoded.value, apiVersion: apiVersionOf(kind), kind: custom ? said.kind : kind.kind };
    if (!Object.hasOwn(decoded.value, 'metadata')) Object.assign(object, { metadata: {} });
    return { object: object as unknown as KubeObject, warnings: validation === 'Warn' ? problems : [] };
  } catch (error) {
    if (error instanceof DecodeError) fail(error.message);
    throw error;
  }
}

/** Decodes a value by its built-in type, or by the schema of its custom kind. Throws DecodeError. */
export function decodeAs(
  kind: Expected,
  value: Readonly<Record<string, unknown>>,
  release?: KubernetesRelease,
  stored?: object,
): Decoded {
  const decoded = customOf(kind)?.decode(value) ?? decode(kind.type, value, release, stored);
  if (kind.type === 'DaemonSet') checkTemplateGeneration(decoded.value as Partial<KubeObject>);
  return decoded;
}

/** Upstream converts this annotation to an integer while it decodes a DaemonSet. */
function checkTemplateGeneration({ metadata }: Partial<KubeObject>): void {
  const text = metadata?.annotations?.[TEMPLATE_GENERATION] ?? '0';
  if (!/^[+-]?\d+$/.test(text)) throw new DecodeError(`strconv.ParseInt: parsing ${quote(text)}: invalid syntax`);
}

/** A body without a type gets the type of the URL. Another type is an error. */
function checkTypeMeta(value: Readonly<Record<string, unknown>>, kind: Expected): { kind: string; version: string } {
  const apiVersion = value['apiVersion'] ?? '';
  const name = value['kind'] ?? '';
  if (typeof apiVersion !== 'string' || typeof name !== 'string') {
    const field = typeof apiVersion !== 'string' ? '.apiVersion' : '.kind';
    const bad = typeof apiVersion !== 'string' ? apiVersion : name;
    throw badRequest(
      `the object provided is unrecognized (must be of type ${kind.kind}): couldn't get version/kind; json parse error: ` +
        `json: cannot unmarshal ${typeof bad === 'boolean' ? 'bool' : Array.isArray(bad) ? 'array' : typeof bad} into Go struct field ${field} of type string (${summary(JSON.stringify(value))})`,
    );
  }
  const { version } = apiVersion === '' ? kind : parseApiVersion(apiVersion);
  const said = { kind: name === '' ? kind.kind : name, version };
  const problem = conversionProblem(apiVersion, name, kind);
  if (problem !== undefined)
    throw badRequest(`${said.kind} in version ${quote(version)} cannot be handled as a ${kind.kind}: ${problem}`);
  if (version === kind.version) return said;
  throw badRequest(
    `the API version in the data (${apiVersion}) does not match the expected API version (${apiVersionOf(kind)})`,
  );
}

/** Tells why data of one type cannot become another type. Types of the same name convert between their versions. */
export function conversionProblem(apiVersion: string, name: string, wanted: Expected): string | undefined {
  const { group, version } = apiVersion === '' ? wanted : parseApiVersion(apiVersion);
  const kind = name === '' ? wanted.kind : name;
  const isSame = group === wanted.group && kind === wanted.kind;
  if (isSame && version === wanted.version) return undefined;
  // The scheme still has versions that no server serves.
  const isRegistered = KINDS.some(
    (each) => each.group === group && each.kind === kind && (each.version === version || /\dbeta/.test(version)),
  );
  if (!isRegistered)
    return `no kind ${quote(kind)} is registered for version ${quote(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  return isSame
    ? undefined
    : `converting (${version}.${kind}) to (${internalPackage(wanted.group)}.${wanted.kind}): unknown conversion`;
}

function internalPackage(group: string): string {
  return group === '' ? 'core' : (group.split('.')[0] ?? group);
}

function unrecognized(kind: Expected, problem: string, text: string): Error {
  return badRequest(
    `the object provided is unrecognized (must be of type ${kind.kind}): couldn't get version/kind; json parse error: ${problem} (${summary(text)})`,
  );
}

const SUMMARY_LIMIT = 30;

function summary(text: string): string {
  if (text === '') return '<empty>';
  if (text.startsWith('{')) return text.length > SUMMARY_LIMIT ? `${text.slice(0, SUMMARY_LIMIT)} ...` : text;
  const bytes = utf8Bytes(text);
  const hex = bytes
    .slice(0, SUMMARY_LIMIT)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
  return bytes.length > SUMMARY_LIMIT ? `${hex} ...` : hex;
}
