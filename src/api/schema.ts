import { must } from '../lib/assert.ts';
import { FIELDS, GO_NAMES, V2_TYPES } from './schema.gen.ts';

export type Scalar = 'string' | 'boolean' | 'int32' | 'int64' | 'number' | 'bytes';
/** Forms with special rules: a number or a text, a quantity, a time, any value. */
export type Special = 'int-or-string' | 'quantity' | 'time' | 'micro-time' | 'any';

export type Shape =
  | { readonly form: Scalar | Special }
  | { readonly form: 'list' | 'map'; readonly of: Shape }
  /** `or`: the value may also be a list of such structs, or a boolean. */
  | { readonly form: 'struct'; readonly type: string; readonly or?: 'list' | 'boolean' };

export type ListType = 'atomic' | 'set' | 'map';

export interface Field {
  readonly name: string;
  readonly shape: Shape;
  /** Always present on the wire. */
  readonly required: boolean;
  readonly listType: ListType | undefined;
  /** A struct or map that changes as a whole. */
  readonly atomicMap: boolean;
  readonly listMapKeys: readonly string[];
  readonly patchMergeKey: string | undefined;
  readonly patchStrategies: readonly string[];
  /** Go writes the field even if it is empty: a struct as `{}`, a time as null. */
  readonly always: boolean;
  /** Go omits an empty string, 0 or false. */
  readonly omitsZero: boolean;
  /** Go's name of a string or map type, or of the strings in a list, for messages: `v1.PodPhase`. */
  readonly goType: string | undefined;
}

export type Fields = ReadonlyMap<string, Field>;

const SHORT_FORMS: Readonly<Record<string, Scalar | Special>> = {
  s: 'string',
  b: 'boolean',
  i32: 'int32',
  i64: 'int64',
  n: 'number',
  bytes: 'bytes',
  ios: 'int-or-string',
  q: 'quantity',
  t: 'time',
  mt: 'micro-time',
  any: 'any',
};

const parsed = new Map<string, Fields>();

export function hasType(type: string): boolean {
  return Object.hasOwn(FIELDS, type);
}

/** Fields of a type by their wire names. */
export function fieldsOf(type: string): Fields {
  let fields = parsed.get(type);
  if (fields === undefined) {
    const row = must(FIELDS[type], `no schema of ${type}`);
    fields = new Map(Object.entries(row).map(([name, text]) => [name, parseField(name, text)]));
    parsed.set(type, fields);
  }
  return fields;
}

export function fieldOf(type: string, name: string): Field | undefined {
  return fieldsOf(type).get(name);
}

/** Go's name of a struct type. */
export function goName(type: string): string {
  return GO_NAMES[type] ?? type;
}

/** The same with its package: `v1.Pod`. */
export function goTypeName(type: string): string {
  return `${V2_TYPES.split(' ').includes(type) ? 'v2' : 'v1'}.${goName(type)}`;
}

/** `[Container]! map=name key=name patch=merge` */
function parseField(name: string, text: string): Field {
  const [form = '', ...attributes] = text.split(' ');
  const required = form.endsWith('!');
  const value = (key: string): string | undefined =>
    attributes.find((attribute) => attribute.startsWith(`${key}=`))?.slice(key.length + 1);
  const shape = parseShape(required ? form.slice(0, -1) : form);
  const atomic = attributes.includes('atomic');
  const keys = value('map');
  const list = keys !== undefined ? 'map' : attributes.includes('set') ? 'set' : atomic ? 'atomic' : undefined;
  return {
    name,
    shape,
    required,
    listType: shape.form === 'list' ? (list ?? 'atomic') : undefined,
    atomicMap: shape.form !== 'list' && atomic,
    listMapKeys: keys?.split(',') ?? [],
    patchMergeKey: value('key'),
    patchStrategies: value('patch')?.split(',') ?? [],
    always: attributes.includes('always'),
    omitsZero: !required && (shape.form === 'string' ? !attributes.includes('ptr') : attributes.includes('plain')),
    goType: value('go'),
  };
}

function parseShape(text: string): Shape {
  if (text.startsWith('[')) return { form: 'list', of: parseShape(text.slice(1, -1)) };
  if (text.startsWith('{')) return { form: 'map', of: parseShape(text.slice(1, -1)) };
  const short = SHORT_FORMS[text];
  if (short !== undefined) return { form: short };
  const [type = '', or] = text.split('|');
  return or === 'list' || or === 'boolean' ? { form: 'struct', type, or } : { form: 'struct', type };
}
