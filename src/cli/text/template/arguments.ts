// Go's checks of arguments against the types of a function's parameters.
import type { Constant } from './nodes.ts';
import {
  DICT_TYPE,
  fail,
  holdsAny,
  Int,
  LIST_TYPE,
  type MaybeValue,
  nilIfEmpty,
  type Parameter,
  typeOf,
  viewOf,
} from './value.ts';

const goType = (type: Parameter): string => (type === 'dict' ? DICT_TYPE : type === 'list' ? LIST_TYPE : type);
const isCollection = (type: Parameter): boolean => type === 'dict' || type === 'list';

export function checkedArgument(value: MaybeValue, type: Parameter): MaybeValue {
  if (type === 'any') return value ?? null;
  if (type === 'maybe') return value;
  if (value === undefined)
    return isCollection(type) ? nilIfEmpty(type === 'dict' ? new Map() : []) : fail(`invalid value; expected ${type}`);
  if (typeOf(value) === goType(type)) return value instanceof Int ? Number(value.value) : value;
  if (type === 'dict' && value instanceof Map && holdsAny(value)) return viewOf(value);
  const actual = value === null ? 'interface {}' : typeOf(value);
  return fail(`wrong type for value; expected ${goType(type)}; got ${actual}`);
}

/** A constant has no type yet, so `2` also serves as a float and `2.0` as an integer. */
export function constantArgument({ value, text }: Constant, type: Parameter): MaybeValue {
  if (type === 'any' || type === 'maybe') return value;
  if (isCollection(type)) return fail(`can't handle ${text} for arg of type ${goType(type)}`);
  const plain = value instanceof Int ? Number(value.value) : value;
  if (type === 'int') return Number.isInteger(plain) ? plain : fail(`expected integer; found ${text}`);
  return typeOf(plain) === type ? plain : fail(`expected ${type === 'float64' ? 'float' : type}; found ${text}`);
}

export function nilArgument(type: Parameter): MaybeValue {
  return ['any', 'maybe', 'dict', 'list'].includes(type)
    ? checkedArgument(undefined, type)
    : fail(`cannot assign nil to ${type}`);
}
