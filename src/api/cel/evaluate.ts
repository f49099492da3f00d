// Evaluates an expression and counts its cost, roughly as cel-go does.
import { must } from '../../lib/assert.ts';
import { deeper, LimitError } from '../../lib/limits.ts';
import { TYPE_NAMES, type Program } from './check.ts';
import { CostError, metered, PER_CHARACTER, spend } from './cost.ts';
import { requestResourceOf } from './functions/authorizer.ts';
import { emptySum, sortedBy } from './functions/lists.ts';
import { callFunction, callOperator } from './library.ts';
import type { Call, Expression, Field, Loop, StructOf } from './syntax.ts';
import {
  CelError,
  concat,
  equal,
  isList,
  isMap,
  isOptional,
  keyOf,
  noOverload,
  optionalOf,
  Struct,
  typeValue,
  type Key,
  type List,
  type Value,
} from './values.ts';

export interface Variables {
  get(name: string): Value | undefined;
}

/** `isTooCostly`: the expression has passed the limit for one expression. */
export type Outcome = { readonly cost: number } & (
  | { readonly value: Value; readonly error?: undefined; readonly isTooCostly?: undefined }
  | { readonly value?: undefined; readonly error: string; readonly isTooCostly: boolean }
);

export function evaluate({ expression }: Program, variables: Variables): Outcome {
  return metered(() => {
    try {
      return { value: valueOf(expression, variables) };
    } catch (error) {
      if (error instanceof LimitError) return { error: `operation cancelled: ${error.message}`, isTooCostly: true };
      if (!(error instanceof CelError || error instanceof CostError)) throw error;
      return { error: error.message, isTooCostly: error instanceof CostError };
    }
  });
}

const valueOf = (expression: Expression, variables: Variables): Value => deeper(() => compute(expression, variables));

function compute(expression: Expression, variables: Variables): Value {
  switch (expression.kind) {
    case 'literal':
      spend(0.1);
      return expression.value;
    case 'name': {
      spend(1);
      const value = variables.get(expression.name);
      if (value !== undefined) return value;
      if (TYPE_NAMES.has(expression.name)) return typeValue(expression.name);
      throw new CelError(`no such attribute(s): ${expression.name}`);
    }
    case 'field':
      return select(expression, valueOf(expression.of, variables));
    case 'list':
      spend(1);
      return expression.items.map((item) => valueOf(item, variables));
    case 'map':
      spend(3);
      // The specification forbids a repeated key, but cel-go v0.26 keeps its last value.
      return new Map(
        expression.keys.map((key, i) => [
          keyOf(valueOf(key, variables)),
          valueOf(must(expression.values[i]), variables),
        ]),
      );
    case 'struct':
      return construct(expression, variables);
    case 'call':
      return call(expression, variables);
    case 'loop':
      return loop(expression, variables);
  }
}

function construct({ type, fields }: StructOf, variables: Variables): Struct {
  spend(4);
  const struct = new Struct(type);
  for (const field of fields) {
    const value = valueOf(field.value, variables);
    if (!field.isOptional) struct.set(field.name, value);
    else if (!isOptional(value))
      throw new CelError(`cannot initialize optional entry '${field.name}' from non-optional value`);
    else if (value.hasValue()) struct.set(field.name, value.value());
  }
  return struct;
}

function select({ name, mode }: Field, of: Value): Value {
  if (mode !== 'has') return (name === 'requestResource' && requestResourceOf(of)) || member(of, name, mode === '.?');
  const inner = isOptional(of) ? of.orValue(new Map<Key, Value>()) : of;
  if (isList(inner)) throw noOverload();
  return isMap(inner) && inner.has(name);
}

/** `of.key` or `of[key]`. A missing member of an optional value is no error. */
function member(of: Value, key: Value, mayMiss: boolean): Value {
  spend(1);
  if (isOptional(of)) return of.hasValue() ? member(of.value(), key, true) : of;
  const at = keyOf(key);
  if (isList(of) && typeof at !== 'bigint') throw new CelError(`unsupported index type '${typeof at}' in list`);
  const found = isMap(of) ? of.get(at) : isList(of) ? of[Number(at)] : undefined;
  if (mayMiss) return optionalOf(found);
  if (found === undefined) throw new CelError(`${isList(of) ? 'index out of bounds' : 'no such key'}: ${at}`);
  return found;
}

function isTrue(value: Value): boolean {
  if (typeof value !== 'boolean') throw noOverload();
  return value;
}

/** `||` if `decisive` is true, and `&&` otherwise. One operand can decide alone, even if others fail. */
function logical<T>(operands: Iterable<T>, of: (operand: T) => Value, decisive: boolean): boolean {
  let failure: CelError | undefined;
  for (const operand of operands) {
    try {
      if (isTrue(of(operand)) === decisive) return decisive;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      // An error takes the engine much longer than a step.
      spend(10);
      failure ??= error;
    }
  }
  if (failure !== undefined) throw failure;
  return !decisive;
}

const lengthOf = (value: Value): number =>
  typeof value === 'string' || value instanceof Uint8Array ? value.length : 0;

function call({ name, hasReceiver, args, itemType }: Call, variables: Variables): Value {
  const of = (arg: Expression | undefined): Value => valueOf(must(arg), variables);
  if (name === '_&&_' || name === '_||_') return logical(args, of, name === '_||_');
  if (name === '_?_:_') return of(args[isTrue(of(args[0])) ? 1 : 2]);
  if (name === 'or' || name === 'orValue') {
    const first = of(args[0]);
    if (!isOptional(first)) throw noOverload();
    return !first.hasValue() ? of(args[1]) : name === 'or' ? first : first.value();
  }
  const values = args.map(of);
  const [a = null, b = null] = values;
  if (name === '_[_]' || name === '_[?_]') return member(a, b, name === '_[?_]');
  spend(1);
  if (name === '_==_' || name === '_!=_') return equal(a, b) === (name === '_==_');
  if (name === 'sum' && isList(a) && a.length === 0) return emptySum(itemType);
  if (name === '@in') return contains(b, a);
  if (name === '_+_' && isList(a) && isList(b)) return concat(a, b);
  spend(values.reduce((sum: number, value) => sum + lengthOf(value), 0) * (name === 'size' ? 0.01 : PER_CHARACTER));
  // A pattern that is no literal may need a new compilation each time.
  if (/^(?:matches|find)/.test(name) && args[1]?.kind !== 'literal') spend(100);
  if (name === '!_' || name === '-_') return callOperator(name, values);
  return name.startsWith('_') ? callOperator(name.slice(1, -1), values) : callFunction(name, hasReceiver, values);
}

function contains(all: Value, item: Value): boolean {
  if (isMap(all)) return all.has(keyOf(item));
  if (!isList(all)) throw noOverload();
  return all.some((other) => equal(item, other));
}

/** The values of a macro's names in each round. */
function* roundsOf(over: Value, count: number): Generator<List> {
  if (isMap(over)) yield* over;
  else if (!isList(over)) throw noOverload();
  else for (const [i, item] of over.entries()) yield count === 1 ? [item] : [BigInt(i), item];
}

function loop({ name, names, over, filter, body }: Loop, variables: Variables): Value {
  const within = (expression: Expression, round: List): Value => {
    spend(3);
    const get = (wanted: string) => (names.includes(wanted) ? round[names.indexOf(wanted)] : variables.get(wanted));
    return valueOf(expression, { get });
  };
  const of = (round: List): Value => within(body, round);
  const range = valueOf(over, variables);
  if (name === 'bind') return of([range]);
  if (name.startsWith('opt')) {
    if (!isOptional(range)) throw noOverload();
    return !range.hasValue() ? range : name === 'optMap' ? optionalOf(of([range.value()])) : of([range.value()]);
  }
  if (name === 'all' || name === 'exists') return logical(roundsOf(range, names.length), of, name === 'exists');
  const results: Result[] = [];
  for (const round of roundsOf(range, names.length))
    if (filter === undefined || isTrue(within(filter, round))) results.push([round[0] ?? null, of(round)]);
  return collect(name, results);
}

/** The value of a macro's first name, and the value of its body. */
type Result = readonly [Value, Value];

function collect(macro: string, results: readonly Result[]): Value {
  switch (macro) {
    case 'exists_one':
      return results.filter(([, value]) => isTrue(value)).length === 1;
    case 'filter':
      return results.filter(([, value]) => isTrue(value)).map(([item]) => item);
    case 'sortBy':
      return sortedBy(results, ([, value]) => value).map(([item]) => item);
    case 'transformMap':
      return new Map(results.map(([key, value]) => [keyOf(key), value]));
    case 'transformMapEntry':
      return merged(results.map(([, value]) => value));
    default:
      return results.map(([, value]) => value);
  }
}

function merged(maps: List): Value {
  const all = new Map<Key, Value>();
  for (const map of maps) {
    if (!isMap(map)) throw noOverload();
    spend(map.size);
    for (const [key, value] of map) {
      if (all.has(key)) throw new CelError(`insert failed: key ${key} already exists`);
      all.set(key, value);
    }
  }
  return all;
}
