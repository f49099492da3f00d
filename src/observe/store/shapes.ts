// With etcdctl, users can store any JSON under an object's key. Readers of the trace get only the fields that fit the key's kind.
import { KINDS } from '../../api/kinds/index.ts';
import { isQuantity } from '../../api/quantity.ts';
import { fieldsOf, type Shape } from '../../api/schema.ts';
import { isInt64 } from '../../lib/json-int64.ts';
import { isObject } from '../../lib/json.ts';

type Fields = Record<string, unknown>;

/** The server converts the other forms of events and autoscalers before it stores them. */
const STORED = KINDS.filter(
  ({ storagePrefix, group, version }) =>
    storagePrefix !== '' && group !== 'events.k8s.io' && `${group}/${version}` !== 'autoscaling/v1',
);

const CUSTOM_KEY = /^\/registry\/[^/]*\.[^/]*\//;

export function fitObject(key: string, object: Fields): object {
  const kind = STORED.find(({ storagePrefix }) => key.startsWith(storagePrefix));
  if (kind === undefined) {
    // Under keys such as /registry/masterleases/, readers trust the object's own `kind`.
    const named = CUSTOM_KEY.test(key) ? undefined : STORED.find((one) => one.kind === object['kind']);
    if (named !== undefined) return fitStruct(named.type, object);
    // The other fields of a custom resource may have any shape.
    if ('metadata' in object) fitMetadata(object);
    for (const name of ['apiVersion', 'kind']) if (typeof object[name] !== 'string') delete object[name];
    return object;
  }
  const metadata = isObject(object['metadata']) ? object['metadata'] : {};
  if (typeof metadata['name'] !== 'string') metadata['name'] = key.split('/').at(-1);
  if (kind.namespaced && typeof metadata['namespace'] !== 'string') metadata['namespace'] = key.split('/').at(-2);
  return fitStruct(kind.type, Object.assign(object, { kind: kind.kind, metadata }));
}

/** The API server passes stored metadata on without a check. */
export function fitMetadata(object: { metadata?: unknown }): void {
  object.metadata = fitStruct('ObjectMeta', isObject(object.metadata) ? object.metadata : {});
}

/** Removes the fields that do not fit, and adds the missing ones that the API server always writes. It copies nothing. */
function fitStruct(type: string, object: Fields): Fields {
  const fields = fieldsOf(type);
  for (const name in object) {
    const shape = fields.get(name)?.shape;
    if (shape === undefined || !fits(shape, object[name])) delete object[name];
  }
  for (const { name, shape, required, always } of fields.values()) {
    const zero = (required || always) && !(name in object) ? zeroOf(shape) : undefined;
    if (zero !== undefined) object[name] = zero;
  }
  return object;
}

function fits(shape: Shape, value: unknown): boolean {
  switch (shape.form) {
    case 'struct':
      if (isObject(value)) return Boolean(fitStruct(shape.type, value));
      if (shape.or === 'list') return fits({ form: 'list', of: { form: 'struct', type: shape.type } }, value);
      return shape.or === 'boolean' && typeof value === 'boolean';
    case 'list':
      return Array.isArray(value) && value.every((item) => fits(shape.of, item));
    case 'map':
      return isObject(value) && Object.values(value).every((item) => fits(shape.of, item));
    case 'string':
    case 'bytes':
    case 'time':
    case 'micro-time':
      return typeof value === 'string';
    case 'boolean':
      return typeof value === 'boolean';
    case 'int32':
      return typeof value === 'number' && value === (value | 0);
    case 'int64':
    case 'number':
      return isInt64(value);
    case 'int-or-string':
      return typeof value === 'string' || Number.isInteger(value);
    case 'quantity':
      return typeof value === 'string' && isQuantity(value);
    case 'any':
      return true;
  }
}

const ZEROS: Readonly<Partial<Record<Shape['form'], unknown>>> = {
  string: '',
  bytes: '',
  boolean: false,
  int32: 0,
  int64: 0,
  'int-or-string': 0,
  quantity: '0',
};

function zeroOf(shape: Shape): unknown {
  if (shape.form === 'struct') return fitStruct(shape.type, {});
  return shape.form === 'list' ? [] : shape.form === 'map' ? {} : ZEROS[shape.form];
}
