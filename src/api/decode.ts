// Decodes JSON into the form that the server stores: only known fields, without the zeros that Go omits.
import { isObject, setOwn } from '../lib/json.ts';
import { memoize } from '../lib/memoize.ts';
import { parseTime, formatMicroTime, formatTime } from '../lib/time.ts';
import { decodeBase64Error } from '../lib/base64.ts';
import { disabledFields, knowsField } from './availability.ts';
import { IMPLIED_VERSION, RELEASES, type KubernetesRelease } from './releases.ts';
import { canonicalQuantity, QuantityError, roundedToMilli } from './quantity.ts';
import type { Field, Shape } from './schema.ts';
import { fieldsOf, goName, goTypeName } from './schema.ts';
import { quote } from './status.ts';

/** JSON that does not fit its type. The message is Go's. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
  /** The field that has the wrong value. */
  path: readonly (string | number)[] = [];
}

export interface Decoded {
  readonly value: Record<string, unknown>;
  /** Paths of unknown members, in the order of the document. */
  readonly unknown: readonly string[];
  /** Paths of members whose feature gate is off. */
  readonly dropped?: readonly string[];
}

/** Decodes a value as the named type. Members that `stored` also has are already decoded. Throws DecodeError. */
export function decode(type: string, value: unknown, release = RELEASES[IMPLIED_VERSION], stored?: object): Decoded {
  const decoder = new Decoder(release);
  let result: unknown;
  try {
    result = decoder.struct(type, value, stored as Readonly<Record<string, unknown>> | undefined);
  } catch (error) {
    throw error instanceof DecodeError ? decoder.located(error) : error;
  }
  if (decoder.firstError !== undefined) throw decoder.firstError;
  return { value: result as Record<string, unknown>, unknown: decoder.unknown, dropped: decoder.dropped };
}

/** Go's nil. */
const ABSENT = Symbol('absent');

/** A field with the struct type that has it. */
interface Member {
  readonly type: string;
  readonly field: Field;
}

interface Struct {
  readonly members: ReadonlyMap<string, Member>;
  readonly disabled: readonly string[];
  /** Members that Go writes even if they are unset: required members and plain structs. */
  readonly always: readonly Field[];
}

const structsByVersion: Record<string, Map<string, Struct>> = {};

function structOf(type: string, release: KubernetesRelease): Struct {
  const structs = (structsByVersion[release.version] ??= new Map());
  let struct = structs.get(type);
  if (struct === undefined) {
    const fields = [...fieldsOf(type).values()].filter(({ name }) => knowsField(release, type, name));
    struct = {
      members: new Map(fields.map((field) => [field.name, { type, field }])),
      disabled: disabledFields(type),
      always: fields.filter(({ always, required, shape }) => always || (required && isScalar(shape))),
    };
    structs.set(type, struct);
  }
  return struct;
}

/** The place of a value: fields, list indices, and keys of maps. Texts of paths are made only for messages. */
type Step = Member | number | string;

class Decoder {
  readonly unknown: string[] = [];
  readonly dropped: string[] = [];
  /** Go reports the first mismatch but continues to decode. An error of a type's own decoder ends decoding at once. */
  firstError: DecodeError | undefined;
  readonly #path: Step[] = [];
  readonly #release: KubernetesRelease;

  constructor(release: KubernetesRelease) {
    this.#release = release;
  }

  located(error: DecodeError): DecodeError {
    error.path = this.#path.map((step) => (isMember(step) ? step.field.name : step));
    return error;
  }

  struct(type: string, value: unknown, stored?: Readonly<Record<string, unknown>>): unknown {
    if (!isObject(value)) return this.#mismatch(value, goTypeName(type));
    const { members, disabled, always } = structOf(type, this.#release);
    const result: Record<string, unknown> = {};
    for (const name of Object.keys(value)) {
      const member = members.get(name);
      if (member === undefined) {
        this.unknown.push(pathText([...this.#path, name]));
        continue;
      }
      if (disabled.includes(name)) {
        this.dropped.push(pathText([...this.#path, name]));
        continue;
      }
      const inner = value[name];
      if (typeof inner === 'object' && inner !== null && inner === stored?.[name]) {
        result[name] = inner;
        continue;
      }
      const decoded = this.#at(member, member.field.shape, inner, member.field.goType);
      if (decoded !== ABSENT && !isOmitted(member, decoded)) result[name] = decoded;
    }
    for (const { name, shape } of always) {
      if (!Object.hasOwn(result, name)) result[name] = isTime(shape) ? null : zeroOf(shape);
    }
    return result;
  }

  #at(step: Step, shape: Shape, value: unknown, named?: string): unknown {
    this.#path.push(step);
    const decoded = this.#value(shape, value, named);
    this.#path.pop();
    return decoded;
  }

  #value(shape: Shape, value: unknown, named?: string): unknown {
    if (value === null || value === undefined) return ABSENT;
    switch (shape.form) {
      case 'struct':
        if (shape.or === 'boolean' && typeof value === 'boolean') return value;
        if (shape.or === 'list' && Array.isArray(value)) return this.#list({ form: 'struct', type: shape.type }, value);
        return shape.or === undefined ? this.struct(shape.type, value) : this.#leniently(shape.type, value);
      case 'list':
        return this.#list(shape.of, value, named);
      case 'map':
        return this.#map(shape.of, value, named);
      case 'any':
        return value;
      case 'string':
        return typeof value === 'string' ? value : this.#mismatch(value, named ?? 'string');
      case 'boolean':
        return typeof value === 'boolean' ? value : this.#mismatch(value, 'bool');
      case 'int32':
      case 'int64':
        return this.#integer(value, shape.form);
      case 'number':
        return typeof value === 'number' || typeof value === 'bigint'
          ? Number(value)
          : this.#mismatch(value, 'float64');
      case 'bytes':
        return this.#bytes(value);
      case 'int-or-string':
        return this.#intOrString(value);
      case 'quantity':
        return quantity(value);
      case 'time':
        return instant(value, formatTime, '2006-01-02T15:04:05Z07:00');
      case 'micro-time':
        return instant(value, formatMicroTime, '2006-01-02T15:04:05.000000Z07:00');
    }
  }

  /** A type with a decoder of its own drops unknown fields silently. */
  #leniently(type: string, value: unknown): unknown {
    const { length } = this.unknown;
    const result = this.struct(type, value);
    this.unknown.length = length;
    return result;
  }

  #list(of: Shape, value: unknown, named?: string): unknown {
    if (!Array.isArray(value)) return this.#mismatch(value, `[]${named ?? goType(of)}`);
    return value.map((item, i) => {
      const decoded = this.#at(i, of, item, named);
      return decoded === ABSENT ? zeroOf(of) : decoded;
    });
  }

  /** The server rounds resource amounts up to thousandths. */
  #map(of: Shape, value: unknown, named?: string): unknown {
    if (!isObject(value)) return this.#mismatch(value, named ?? `map[string]${goType(of)}`);
    const result: Record<string, unknown> = {};
    for (const key of Object.keys(value)) {
      const item = value[key];
      this.#path.push(key);
      const decoded = of.form === 'quantity' && item !== null ? quantity(item, true) : this.#value(of, item);
      this.#path.pop();
      setOwn(result, key, decoded === ABSENT ? zeroOf(of) : decoded);
    }
    return result;
  }

  #integer(value: unknown, form: 'int32' | 'int64'): unknown {
    if (typeof value === 'bigint') return form === 'int64' ? value : this.#save(`number ${value}`, form);
    if (typeof value !== 'number') return this.#mismatch(value, form);
    const fits =
      form === 'int32'
        ? value >= -2_147_483_648 && value <= 2_147_483_647
        : Math.abs(value) < 9_223_372_036_854_775_808;
    if (Number.isInteger(value) && fits) return value;
    return this.#save(`number ${value}`, form);
  }

  #intOrString(value: unknown): unknown {
    if (typeof value === 'string') return value;
    if (typeof value === 'number') return this.#integer(value, 'int32');
    throw new DecodeError(`json: cannot unmarshal ${jsonKind(value)} into Go value of type int32`);
  }

  #bytes(value: unknown): unknown {
    if (typeof value !== 'string') return this.#mismatch(value, '[]uint8');
    const problem = decodeBase64Error(value);
    if (problem !== undefined) throw new DecodeError(problem);
    return value.replaceAll(/[\r\n]/g, '');
  }

  #mismatch(value: unknown, goTypeName: string): typeof ABSENT {
    return this.#save(jsonKind(value), goTypeName);
  }

  /** Go names the last field, with its dotted path without list indices. */
  #save(found: string, goTypeName: string): typeof ABSENT {
    const fields = this.#path.filter(isMember);
    const last = fields.at(-1);
    const where = last === undefined ? 'Go value' : `Go struct field ${goName(last.type)}.${pathText(fields)}`;
    this.firstError ??= this.located(
      new DecodeError(`json: cannot unmarshal ${found} into ${where} of type ${goTypeName}`),
    );
    return ABSENT;
  }
}

function isMember(step: Step): step is Member {
  return typeof step === 'object';
}

function pathText(path: readonly Step[]): string {
  return path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${isMember(step) ? step.field.name : step}`))
    .join('')
    .slice(1);
}

/** Whether Go omits this value. */
function isOmitted({ type, field }: Member, value: unknown): boolean {
  // Missing scaling policies get defaults, whereas an empty list is an error.
  if (field.required || (type === 'HPAScalingRules' && field.name === 'policies')) return false;
  if (value === '' || value === false || value === 0) return field.omitsZero;
  if (Array.isArray(value)) return value.length === 0 && field.shape.form !== 'any';
  return field.shape.form === 'map' && isEmpty(value as object);
}

function isEmpty(value: object): boolean {
  for (const _ in value) return false;
  return true;
}

function isTime({ form }: Shape): boolean {
  return form === 'time' || form === 'micro-time';
}

function isScalar(shape: Shape): boolean {
  return ['string', 'boolean', 'int32', 'int64', 'number'].includes(shape.form);
}

function zeroOf(shape: Shape): unknown {
  switch (shape.form) {
    case 'string':
    case 'bytes':
      return '';
    case 'boolean':
      return false;
    case 'int32':
    case 'int64':
    case 'number':
    case 'int-or-string':
      return 0;
    case 'quantity':
      return '0';
    case 'struct':
      return decode(shape.type, {}).value;
    default:
      return null;
  }
}

export function jsonKind(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  return typeof value === 'bigint' ? 'number' : typeof value;
}

function goType(shape: Shape): string {
  switch (shape.form) {
    case 'struct':
      return goTypeName(shape.type);
    case 'list':
      return `[]${goType(shape.of)}`;
    case 'map':
      return `map[string]${goType(shape.of)}`;
    case 'boolean':
      return 'bool';
    case 'bytes':
      return '[]uint8';
    case 'number':
      return 'float64';
    case 'int-or-string':
      return 'intstr.IntOrString';
    case 'quantity':
      return 'resource.Quantity';
    case 'time':
      return 'v1.Time';
    case 'micro-time':
      return 'v1.MicroTime';
    case 'any':
      return 'runtime.RawExtension';
    default:
      return shape.form;
  }
}

function quantity(value: unknown, milli = false): string {
  // Go trims the JSON text before it is unescaped, so a tab or a newline stays.
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value).replace(/^ +| +$/g, '');
  try {
    return milli ? roundedToMilli(text) : canonicalQuantity(text);
  } catch (error) {
    throw error instanceof QuantityError ? new DecodeError(error.message) : error;
  }
}

/** A busy cluster writes the same second many times. */
const microsOf = memoize(parseTime);

function instant(value: unknown, format: (micros: number) => string, layout: string): string {
  if (typeof value !== 'string') {
    throw new DecodeError(`json: cannot unmarshal ${jsonKind(value)} into Go value of type string`);
  }
  const micros = microsOf(value);
  if (micros !== undefined) return format(micros);
  throw new DecodeError(`parsing time ${quote(value)} as ${quote(layout)}: cannot parse ${quote(value)} as "2006"`);
}
