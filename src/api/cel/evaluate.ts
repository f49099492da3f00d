import { Budget, deeper, LimitError } from '../../lib/limits.ts';
import type { Expression } from './parse.ts';
import { CelError, FUNCTIONS, isList, isMap, lookUp, METHODS, noOverload, OPERATORS, type Value } from './values.ts';

export type Variables = ReadonlyMap<string, Value>;

/** The cost limit of Kubernetes for one expression. An evaluation never pauses, so all share the count. */
const budget = new Budget(1_000_000, 'steps for one expression');
const sizes = new WeakMap<object, number>();

/** Throws CelError. */
export function evaluate(expression: Expression, variables: Variables): Value {
  budget.renew();
  try {
    return valueOf(expression, variables);
  } catch (error) {
    throw error instanceof LimitError ? new CelError(`operation cancelled: ${error.message}`) : error;
  }
}

function valueOf(expression: Expression, variables: Variables): Value {
  const value = deeper(() => compute(expression, variables));
  // The next operation may read all of the value.
  budget.spend(1 + sizeOf(value) / 10);
  return value;
}

/** Shared parts count each time. */
function sizeOf(value: Value): number {
  if (typeof value === 'string') return value.length;
  if (!isList(value) && !isMap(value)) return 1;
  const size =
    sizes.get(value) ?? deeper(() => [...value.values()].reduce((sum: number, part) => sum + sizeOf(part), 1));
  sizes.set(value, size);
  return size;
}

function compute(expression: Expression, variables: Variables): Value {
  switch (expression.kind) {
    case 'literal':
      return expression.value;
    case 'name': {
      const value = variables.get(expression.name);
      if (value === undefined) throw new CelError(`no such attribute(s): ${expression.name}`);
      return value;
    }
    case 'field': {
      const of = valueOf(expression.of, variables);
      if (!isMap(of)) throw noOverload();
      return lookUp(of, expression.name);
    }
    case 'list':
      return expression.items.map((item) => valueOf(item, variables));
    case 'map':
      return new Map(expression.entries.map(([key, value]) => [valueOf(key, variables), valueOf(value, variables)]));
    case 'call':
      return call(expression, variables);
  }
}

type Call = Expression & { readonly kind: 'call' };

function call({ name, on, args }: Call, variables: Variables): Value {
  const [first, second, third] = args;
  if (name === '_&&_' || name === '_||_') return logical(args, variables, name === '_||_');
  if (name === '_?_:_' && first !== undefined && second !== undefined && third !== undefined)
    return valueOf(isTrue(valueOf(first, variables)) ? second : third, variables);
  if (name === 'has' && on === undefined && first?.kind === 'field') {
    const of = valueOf(first.of, variables);
    return isMap(of) && of.has(first.name);
  }
  if (on?.kind === 'name' && on.name === 'cel' && name === 'bind' && first?.kind === 'name' && second && third)
    return valueOf(third, new Map([...variables, [first.name, valueOf(second, variables)]]));
  const macro = on === undefined || first?.kind !== 'name' ? undefined : MACROS[name];
  if (macro !== undefined && on !== undefined && first?.kind === 'name' && second !== undefined) {
    const over = valueOf(on, variables);
    const items = isMap(over) ? [...over.keys()] : over;
    if (!isList(items)) throw noOverload();
    return macro(items, (item) => valueOf(second, new Map([...variables, [first.name, item]])));
  }
  const values = args.map((arg) => valueOf(arg, variables));
  const [a = null, b = null] = values;
  if (name === '!_') return !isTrue(a);
  if (name === '-_') {
    if (typeof a !== 'bigint' && typeof a !== 'number') throw noOverload();
    return -a;
  }
  const operator = OPERATORS[name];
  if (operator !== undefined) return operator(a, b);
  if (on !== undefined) {
    const method = METHODS[name];
    if (method === undefined) throw noOverload();
    return method(valueOf(on, variables), ...values);
  }
  const made = FUNCTIONS[name];
  if (made === undefined) throw noOverload();
  return made(...values);
}

function isTrue(value: Value): boolean {
  if (typeof value !== 'boolean') throw noOverload();
  return value;
}

/** One side can decide alone, even if the other one fails. */
function logical(args: readonly Expression[], variables: Variables, decisive: boolean): boolean {
  let failure: CelError | undefined;
  for (const arg of args) {
    try {
      if (isTrue(valueOf(arg, variables)) === decisive) return decisive;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      failure ??= error;
    }
  }
  if (failure !== undefined) throw failure;
  return !decisive;
}

type Macro = (items: readonly Value[], of: (item: Value) => Value) => Value;

/** `list.all(item, test)` and others. */
export const MACROS: Readonly<Record<string, Macro>> = {
  all: (items, of) => items.every((item) => isTrue(of(item))),
  exists: (items, of) => items.some((item) => isTrue(of(item))),
  exists_one: (items, of) => items.filter((item) => isTrue(of(item))).length === 1,
  filter: (items, of) => items.filter((item) => isTrue(of(item))),
  map: (items, of) => items.map(of),
};
