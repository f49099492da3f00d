// Converts requests in Kubernetes' protobuf encoding to JSON. Models apimachinery/pkg/runtime/serializer/protobuf.
import { int64, stringifyJson, type Int64 } from '../lib/json-int64.ts';
import { formatMicroTime, formatTime } from './proto-time.ts';
import { MESSAGES } from './protobuf.gen.ts';

export const PROTOBUF = 'application/vnd.kubernetes.protobuf';

/** `k8s\0`, then a runtime.Unknown. */
const MAGIC = Buffer.from([0x6b, 0x38, 0x73, 0x00]);

/** A custom group may start like a built-in one: `apps.example.org`. */
const BUILT_IN_GROUP = /^[a-z]*(?:\.(?:authorization\.|apiserver\.)?k8s\.io)?$/;

/** Schemas contain schemas, so only this limit ends the recursion. */
const MAX_DEPTH = 400;

export class ProtobufError extends Error {}
export class UnknownKind extends Error {}

type Value = null | boolean | Int64 | string | Value[] | { [name: string]: Value };

interface Field {
  readonly name: string;
  readonly inline: boolean;
  readonly pointer: boolean;
  readonly omitEmpty: boolean;
  readonly form: string;
}

/** An encoded value: a varint, eight or four bytes, or a sequence of bytes. */
interface Raw {
  readonly number: number;
  readonly varint?: bigint;
  readonly bytes?: Buffer;
}

/** Returns the object as JSON text. Throws ProtobufError for invalid data and UnknownKind for a kind without a table. */
export function protobufToJson(body: Uint8Array): string {
  const bytes = Buffer.from(body);
  if (!bytes.subarray(0, 4).equals(MAGIC))
    throw new ProtobufError('provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]');
  let [apiVersion, kind] = ['', ''];
  let raw: Buffer = Buffer.alloc(0);
  for (const { number, bytes: part } of rawFields(bytes.subarray(4))) {
    if (part === undefined) continue;
    if (number === 1) {
      for (const type of rawFields(part)) {
        if (type.number === 1) apiVersion = type.bytes?.toString() ?? '';
        if (type.number === 2) kind = type.bytes?.toString() ?? '';
      }
    }
    if (number === 2) raw = part;
  }
  const message = messageOf(apiVersion, kind);
  if (message === undefined) throw new UnknownKind(`no kind "${kind}" is registered for version "${apiVersion}"`);
  return stringifyJson({ kind, apiVersion, ...decodeMessage(message, raw, 0) });
}

function messageOf(apiVersion: string, kind: string): string | undefined {
  const [group = '', version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  const folder = group === '' ? 'core' : (group.split('.')[0] ?? '');
  const own = BUILT_IN_GROUP.test(group) ? `${folder}/${version ?? ''}.${kind}` : '';
  // Request options belong to every group.
  return [own, `meta/v1.${kind}`].find((name) => Object.hasOwn(MESSAGES, name));
}

const tables = new Map<string, ReadonlyMap<number, Field>>();

function fieldsOf(message: string): ReadonlyMap<number, Field> {
  const known = tables.get(message);
  if (known !== undefined) return known;
  const fields = new Map<number, Field>();
  for (const text of (MESSAGES[message] ?? '').split('; ')) {
    const [number, given = '', form = ''] = text.split(' ');
    if (form === '') continue;
    const name = given.replace(/[*?]+$/, '');
    const inline = name === '^';
    fields.set(Number(number), { name, inline, pointer: given.includes('*'), omitEmpty: given.includes('?'), form });
  }
  tables.set(message, fields);
  return fields;
}

function decodeMessage(message: string, bytes: Buffer, depth: number): { [name: string]: Value } {
  if (depth > MAX_DEPTH) throw new ProtobufError(`exceeded max depth of ${MAX_DEPTH} messages`);
  const found = new Map<number, Raw[]>();
  for (const raw of rawFields(bytes)) {
    const list = found.get(raw.number);
    if (list === undefined) found.set(raw.number, [raw]);
    else list.push(raw);
  }
  const object: { [name: string]: Value } = {};
  for (const [number, field] of fieldsOf(message)) {
    const raws = found.get(number);
    if (raws === undefined) continue;
    const value = decodeField(field, raws, depth + 1);
    if (value === undefined) continue;
    if (field.inline && typeof value === 'object' && !Array.isArray(value)) Object.assign(object, value);
    else object[field.name] = value;
  }
  return object;
}

function decodeField(field: Field, raws: readonly Raw[], depth: number): Value | undefined {
  const { form, pointer, omitEmpty } = field;
  if (form.startsWith('[')) return raws.flatMap((raw) => decodeRepeated(form.slice(1), raw, depth));
  if (form.startsWith('{')) return Object.fromEntries(raws.map((raw) => decodeEntry(form.slice(1), raw, depth)));
  const last = raws.at(-1);
  if (last === undefined) return undefined;
  const value = decodeValue(form, last, depth);
  // Fields without a pointer are always encoded, even if they are empty.
  if (!pointer && omitEmpty && (value === '' || value === 0 || value === false || value === null)) return undefined;
  return value;
}

/** Integers may be packed. */
function decodeRepeated(form: string, raw: Raw, depth: number): Value[] {
  if (form !== 'int' || raw.bytes === undefined) return [decodeValue(form, raw, depth)];
  const values: Value[] = [];
  for (let at = 0; at < raw.bytes.length;) {
    const { value, end } = varint(raw.bytes, at);
    values.push(integer(value));
    at = end;
  }
  return values;
}

function decodeEntry(form: string, { bytes }: Raw, depth: number): [string, Value] {
  let key = '';
  let value: Value | undefined;
  for (const part of rawFields(bytes ?? Buffer.alloc(0))) {
    if (part.number === 1) key = part.bytes?.toString() ?? '';
    if (part.number === 2) value = decodeValue(form, part, depth);
  }
  return [key, value ?? decodeValue(form, { number: 2, bytes: Buffer.alloc(0) }, depth)];
}

function decodeValue(form: string, raw: Raw, depth: number): Value {
  const bytes = raw.bytes ?? Buffer.alloc(0);
  switch (form) {
    case 'string':
      return bytes.toString();
    case 'bool':
      return (raw.varint ?? 0n) !== 0n;
    case 'int':
      return integer(raw.varint ?? 0n);
    case 'double':
      return bytes.length === 8 ? bytes.readDoubleLE() : 0;
    case 'bytes':
      return bytes.toString('base64');
    case 'items':
      return rawFields(bytes).map((item) => item.bytes?.toString() ?? '');
    case 'quantity':
      return field(bytes, 1)?.bytes?.toString() ?? '0';
    case 'raw':
      return parseRaw(field(bytes, 1)?.bytes ?? Buffer.alloc(0));
    case 'json': {
      const text = field(bytes, 1)?.bytes;
      return text === undefined || text.length === 0 ? null : parseRaw(text);
    }
    case 'int-or-string':
      return integer(field(bytes, 1)?.varint ?? 0n) === 1
        ? (field(bytes, 3)?.bytes?.toString() ?? '')
        : integer(field(bytes, 2)?.varint ?? 0n);
    case 'duration':
      return integer(field(bytes, 1)?.varint ?? 0n);
    case 'time':
      return bytes.length === 0 ? null : formatTime(timeOf(bytes).seconds);
    case 'microtime': {
      if (bytes.length === 0) return null;
      const { seconds, nanos } = timeOf(bytes);
      return formatMicroTime(seconds, nanos);
    }
    default:
      return chosenOf(form, decodeMessage(form, bytes, depth));
  }
}

/** The messages `JSONSchemaPropsOr…` have a field for each alternative. JSON shows the one that is set. */
function chosenOf(message: string, object: { [name: string]: Value }): Value {
  if (!message.startsWith('apiextensions/v1.JSONSchemaPropsOr')) return object;
  return object['JSONSchemas'] ?? object['Property'] ?? object['Schema'] ?? object['Allows'] ?? null;
}

function timeOf(bytes: Buffer): { readonly seconds: number; readonly nanos: number } {
  return {
    seconds: Number(integer(field(bytes, 1)?.varint ?? 0n)),
    nanos: Number(integer(field(bytes, 2)?.varint ?? 0n)),
  };
}

function parseRaw(bytes: Buffer): Value {
  if (bytes.length === 0) return {};
  try {
    // Any JSON stays unchanged.
    return JSON.parse(bytes.toString()) as Value;
  } catch {
    throw new ProtobufError('a raw field is not valid JSON');
  }
}

function field(bytes: Buffer, number: number): Raw | undefined {
  return rawFields(bytes).findLast((raw) => raw.number === number);
}

const VARINT = 0;
const EIGHT_BYTES = 1;
const LENGTH = 2;
const FOUR_BYTES = 5;

function rawFields(bytes: Buffer): Raw[] {
  const fields: Raw[] = [];
  let at = 0;
  const take = (length: number): Buffer => {
    if (length > bytes.length - at) throw new ProtobufError('unexpected EOF');
    const part = bytes.subarray(at, at + length);
    at += length;
    return part;
  };
  while (at < bytes.length) {
    const tag = varint(bytes, at);
    at = tag.end;
    const [number, wire] = [Number(tag.value >> 3n), Number(tag.value & 7n)];
    if (wire === VARINT) {
      const { value, end } = varint(bytes, at);
      at = end;
      fields.push({ number, varint: value });
    } else if (wire === LENGTH) {
      const length = varint(bytes, at);
      at = length.end;
      fields.push({ number, bytes: take(Number(length.value)) });
    } else if (wire === EIGHT_BYTES || wire === FOUR_BYTES) {
      fields.push({ number, bytes: take(wire === EIGHT_BYTES ? 8 : 4) });
    } else {
      throw new ProtobufError(`illegal wireType ${wire}`);
    }
  }
  return fields;
}

function varint(bytes: Buffer, start: number): { readonly value: bigint; readonly end: number } {
  let value = 0n;
  for (let i = 0; i < 10; i++) {
    const byte = bytes[start + i];
    if (byte === undefined) throw new ProtobufError('unexpected EOF');
    value |= BigInt(byte & 0x7f) << BigInt(7 * i);
    if (byte < 0x80) return { value, end: start + i + 1 };
  }
  throw new ProtobufError('integer overflow');
}

/** Negative numbers have 64 bits in this encoding. */
function integer(value: bigint): Int64 {
  return int64(BigInt.asIntN(64, value));
}
