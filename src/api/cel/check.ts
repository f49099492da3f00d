// Finds the type of an expression and its mistakes, with the messages of cel-go's checker.
import { must } from '../../lib/assert.ts';
import { AUTHORIZER, RESOURCE_CHECK } from './functions/authorizer.ts';
import { callFunction, findFunction, isFunction, objectType, registry, type Type } from './library.ts';
import { metered } from './cost.ts';
import {
  parse,
  report,
  withLeadingZeros,
  type Call,
  type Expression,
  type Field,
  type Issue,
  type Loop,
  type StructOf,
} from './syntax.ts';
import { succeeds, typeOf } from './values.ts';

/** The type of a variable or a field. */
export interface Declared {
  /** The library's name (`int`, `list<string>`), or the name of an object's type, or `list`, `map` or `optional` with `of`. */
  readonly type: string;
  readonly of?: Declared;
  /** Only objects have it. */
  readonly field?: (name: string) => Declared | undefined;
  /** The most items or bytes that a value can have. */
  readonly size?: number;
}

export type Declarations = ReadonlyMap<string, Declared>;

export interface Program {
  readonly expression: Expression;
  /** cel-go's name of the result's type. */
  readonly type: string;
  /** The result's type for other expressions. Objects are `dyn` there. */
  readonly result: Declared;
  /** The declared variables that the expression reads. */
  readonly uses: ReadonlySet<string>;
}

/** cel-go's report of the mistakes. */
export interface Problem {
  readonly problem: string;
}

export function objectOf(type: string, fields: Readonly<Record<string, Declared | string>>): Declared {
  const known = new Map(Object.entries(fields).map(([name, of]) => [name, typeof of === 'string' ? { type: of } : of]));
  return { type, field: (name) => known.get(name) };
}

/** Declaring this name allows `Object{…}`, `JSONPatch{…}` and `jsonpatch.escapeKey`, which only mutations have. */
export const PATCH_TYPES = '@patchTypes';
const JSON_PATCH = objectOf('JSONPatch', { op: 'string', path: 'string', from: 'string', value: 'dyn' });

/** `allowsBind`: Kubernetes has `cel.bind` only in the selectors of devices. */
export function compile(given: string, variables: Declarations, allowsBind = false): Program | Problem {
  const text = withLeadingZeros(given);
  const expression = parse(text);
  if (Array.isArray(expression)) return { problem: report(text, expression) };
  const checker = new Checker(variables, allowsBind);
  const type = checker.check(expression, new Map());
  const issues = checker.issues.length > 0 ? checker.issues : checker.badLiterals;
  if (issues.length > 0) return { problem: report(text, issues.slice(0, MAX_ISSUES)) };
  const result = { type: type.name.replace(/\bObject\d+/g, 'dyn') };
  return { expression, type: checker.nameOf(type), result, uses: checker.uses };
}

export const TYPE_NAMES = new Set('bool bytes double int list map null_type optional_type string type uint'.split(' '));
const MAX_ISSUES = 100;
const named = (name: string): Type => registry.getType(name);
const [BOOL, DYN, INT, NULL] = [named('bool'), named('dyn'), named('int'), named('null')];

/** A type with a very long name gives way to `dyn`, so that names cannot grow without end. */
const short = (type: Type): Type => (type.name.length > 200 ? DYN : type);
const listOf = (item: Type): Type => registry.getListType(short(item));
const mapOf = (key: Type, value: Type): Type => registry.getMapType(short(key), short(value));
const optionalOf = (value: Type): Type => registry.getOptionalType(short(value));
const contentOf = (type: Type): Type => type.valueType ?? DYN;

/** The type that two values share. Objects may be null. */
function common(a: Type, b: Type): Type | undefined {
  const isNullable = (type: Type): boolean => type.kind === 'message' || type.kind === 'optional';
  if (a === NULL && isNullable(b)) return b;
  return b === NULL && isNullable(a) ? a : (a.unify(registry, b) ?? undefined);
}

type Scope = ReadonlyMap<string, Type>;

class Checker {
  readonly issues: Issue[] = [];
  /** cel-go looks at these only if the types are right. */
  readonly badLiterals: Issue[] = [];
  readonly uses = new Set<string>();
  readonly #variables: Declarations;
  readonly #allowsBind: boolean;
  readonly #objects = new Map<string, Declared>();
  readonly #types = new Map<string, Type>();

  constructor(variables: Declarations, allowsBind: boolean) {
    this.#variables = variables;
    this.#allowsBind = allowsBind;
  }

  nameOf({ name }: Type): string {
    const spelled = name.replaceAll('<', '(').replaceAll('>', ')').replaceAll('optional(', 'optional_type(');
    return spelled.replace(/\bObject\d+/g, (object) => this.#objects.get(object)?.type ?? object);
  }

  /** After a mistake the type is `dyn`, so that no further mistakes follow from it. */
  check(expression: Expression, scope: Scope, mayMix = false): Type {
    switch (expression.kind) {
      case 'literal':
        return named(typeOf(expression.value));
      case 'name':
        return scope.get(expression.name) ?? this.#variable(expression.name, expression.at);
      case 'field':
        return this.#field(expression, scope);
      case 'list':
        return listOf(this.#items(expression.items, scope, mayMix));
      case 'map':
        return mapOf(this.#items(expression.keys, scope, mayMix), this.#items(expression.values, scope, mayMix));
      case 'struct':
        return this.#struct(expression, scope);
      case 'call':
        return this.#call(expression, scope);
      case 'loop':
        return this.#loop(expression, scope);
    }
  }

  #refuse(at: number, message: string): Type {
    this.issues.push({ at, message });
    return DYN;
  }

  #undeclared(name: string, at: number): Type {
    return this.#refuse(at, `undeclared reference to '${name}' (in container '')`);
  }

  #noOverload(name: string, at: number, types: readonly Type[], hasReceiver = false): Type {
    const names = types.map((type) => this.nameOf(type));
    const receiver = hasReceiver ? `${names.shift()}.` : '';
    return this.#refuse(at, `found no matching overload for '${name}' applied to '${receiver}(${names.join(', ')})'`);
  }

  #typeOf(declared: Declared): Type {
    const { type, of, field } = declared;
    if (of !== undefined) {
      const content = this.#typeOf(of);
      return type === 'map' ? mapOf(named('string'), content) : (type === 'list' ? listOf : optionalOf)(content);
    }
    if (field === undefined) return named(type);
    const object = this.#types.get(type) ?? objectType(this.#types.size);
    this.#types.set(type, object);
    this.#objects.set(object.name, declared);
    return object;
  }

  #variable(name: string, at: number): Type {
    const declared = this.#variables.get(name);
    if (declared === undefined) return TYPE_NAMES.has(name) ? named('type') : this.#undeclared(name, at);
    this.uses.add(name);
    return this.#typeOf(declared);
  }

  #items(items: readonly Expression[], scope: Scope, mayMix: boolean): Type {
    let all: Type | undefined;
    for (const item of items) {
      const type = this.check(item, scope, mayMix);
      const joined = all === undefined ? type : common(all, type);
      if (all !== undefined && !mayMix && (joined === undefined || (all === DYN) !== (type === DYN)))
        this.badLiterals.push({
          at: item.at,
          message: `expected type '${this.nameOf(all)}' but found '${this.nameOf(type)}'`,
        });
      else all = joined ?? DYN;
    }
    return all ?? DYN;
  }

  /** The fields of `Object` are only checked against the schema when the patch is applied. */
  #struct({ type, fields, at }: StructOf, scope: Scope): Type {
    if (!this.#variables.has(PATCH_TYPES) || !/^(?:JSONPatch$|Object(?:$|\.))/.test(type))
      return this.#undeclared(type, at);
    const struct: Declared = type === 'JSONPatch' ? JSON_PATCH : { type, field: () => ({ type: 'dyn' }) };
    for (const { name, isOptional, value, at } of fields) {
      const declared = struct.field?.(name);
      const field = declared ? this.#typeOf(declared) : this.#refuse(at, `undefined field '${name}'`);
      const [expected, actual] = [isOptional ? optionalOf(field) : field, this.check(value, scope)];
      if (common(expected, actual) === undefined)
        this.#refuse(
          at,
          `expected type of field '${name}' is '${this.nameOf(expected)}' but provided type is '${this.nameOf(actual)}'`,
        );
    }
    return this.#typeOf(struct);
  }

  #field({ of, name, mode, at }: Field, scope: Scope): Type {
    const outer = this.check(of, scope);
    const type = outer.kind === 'optional' ? contentOf(outer) : outer;
    const object = this.#objects.get(type.name);
    let found = contentOf(type);
    if (object !== undefined) {
      const declared = object.field?.(name);
      found = declared === undefined ? this.#refuse(at, `undefined field '${name}'`) : this.#typeOf(declared);
    } else if (type.name === AUTHORIZER && name === 'requestResource') found = named(RESOURCE_CHECK);
    else if (type !== DYN && type.kind !== 'map')
      found = this.#refuse(at, `type '${this.nameOf(type)}' does not support field selection`);
    if (mode === 'has') return BOOL;
    return mode === '.?' || outer.kind === 'optional' ? optionalOf(found) : found;
  }

  #call(call: Call, scope: Scope): Type {
    const { name, hasReceiver, args, at } = call;
    const types = args.map((arg) => this.check(arg, scope, name === 'format'));
    if (!hasReceiver && (name === '_&&_' || name === '_||_')) {
      args.forEach((arg, i) => this.#expectBool(arg, must(types[i])));
      return BOOL;
    }
    if (this.#variables.has(PATCH_TYPES)) inferEmptyList(call, types);
    else if (name === 'jsonpatch.escapeKey') return this.#undeclared('jsonpatch', at - name.length);
    if (!hasReceiver && /^[_@!-]/.test(name)) return operatorType(name, types) ?? this.#noOverload(name, at, types);
    if (!isFunction(name)) return this.#undeclared(name, at);
    if (!takesItems(name, contentOf(types[0] ?? DYN))) return this.#noOverload(name, at, types, hasReceiver);
    if (name === 'sum') call.itemType = contentOf(types[0] ?? DYN).name;
    if (
      name === 'flatten' &&
      this.#variables.has(PATCH_TYPES) &&
      types.length === 1 &&
      types[0]?.valueType?.kind === 'list'
    )
      return types[0].valueType;
    this.#checkLiteral(call);
    return findFunction(name, hasReceiver, types)?.returnType ?? this.#noOverload(name, at, types, hasReceiver);
  }

  #checkLiteral({ name, hasReceiver, args }: Call): void {
    const last = args.at(-1);
    if (last?.kind !== 'literal' || typeof last.value !== 'string') return;
    if (!['matches', 'duration', 'timestamp'].includes(name)) return;
    const values = name === 'matches' ? ['', last.value] : [last.value];
    const { isValid } = metered(() => ({ isValid: succeeds(() => callFunction(name, hasReceiver, values)) }));
    if (!isValid) this.badLiterals.push({ at: last.at, message: `invalid ${name} argument` });
  }

  #expectBool({ at }: Expression, type: Type): void {
    if (common(type, BOOL) === undefined) this.#refuse(at, `expected type 'bool' but found '${this.nameOf(type)}'`);
  }

  /** The types of a macro's names. */
  #boundTypes({ name, names, over, at }: Loop, range: Type): Type[] {
    if (name === 'bind') return [this.#allowsBind ? range : this.#undeclared(name, at)];
    if (name.startsWith('opt'))
      return [
        range === DYN || range.kind === 'optional' ? contentOf(range) : this.#noOverload('hasValue', at, [range], true),
      ];
    if (range.kind === 'map') return [range.keyType ?? DYN, contentOf(range)];
    if (range.kind === 'list') return names.length === 1 ? [contentOf(range)] : [INT, contentOf(range)];
    const problem = 'cannot be range of a comprehension (must be list, map, or dynamic)';
    if (range !== DYN) this.#refuse(over.at, `expression of type '${this.nameOf(range)}' ${problem}`);
    return [];
  }

  #loop(loop: Loop, scope: Scope): Type {
    const { name, names, filter, body } = loop;
    const bound = this.#boundTypes(loop, this.check(loop.over, scope));
    const inner = new Map([...scope, ...names.map((each, i) => [each, bound[i] ?? DYN] as const)]);
    if (filter !== undefined) this.#expectBool(filter, this.check(filter, inner));
    const type = this.check(body, inner);
    const [first = DYN] = bound;
    if (name === 'map' || name === 'transformList') return listOf(type);
    if (name === 'transformMap') return mapOf(first, type);
    if (name === 'sortBy') return listOf(first);
    if (name === 'optMap') return optionalOf(type);
    if (name === 'bind' || name === 'optFlatMap' || name === 'transformMapEntry') return type;
    this.#expectBool(body, type);
    return name === 'filter' ? listOf(first) : BOOL;
  }
}

/** Gives `[]` the type of the other operand, so that `needed ? [JSONPatch{…}] : []` is a list of patches. */
function inferEmptyList({ name, args }: Call, types: Type[]): void {
  if (name !== '_?_:_' && name !== '_+_' && name !== 'orValue') return;
  const empty = args.findLastIndex((arg) => arg.kind === 'list' && arg.items.length === 0);
  const operand = types.findLast((_, i) => i !== empty) ?? DYN;
  const other = name === 'orValue' ? contentOf(operand) : operand;
  if (empty >= 0 && other.kind === 'list') types[empty] = other;
}

/** Some functions take only lists of numbers, or of values that have an order. */
function takesItems(name: string, item: Type): boolean {
  if (name === 'sum') return ['dyn', 'int', 'uint', 'double', 'duration'].includes(item.name);
  return !['min', 'max', 'isSorted', 'sort'].includes(name) || operatorType('_<_', [item, item]) !== undefined;
}

/** Undefined: the operator does not take these types. */
function operatorType(name: string, [a = DYN, b = DYN, c = DYN]: readonly Type[]): Type | undefined {
  switch (name) {
    case '!_':
      return common(a, BOOL) && BOOL;
    case '-_':
      return a === DYN ? DYN : (registry.operatorCandidates(name).findUnaryOverload(a) || undefined)?.returnType;
    case '_?_:_':
      return common(a, BOOL) && common(b, c);
    case '_==_':
    case '_!=_':
      return common(a, b) && BOOL;
    case '@in':
      return b === DYN || b.kind === 'list' || b.kind === 'map'
        ? common(a, b.keyType ?? contentOf(b)) && BOOL
        : undefined;
    case '_[_]':
    case '_[?_]': {
      const of = a.kind === 'optional' ? contentOf(a) : a;
      const key = of === DYN ? DYN : of.kind === 'list' ? INT : of.keyType;
      if (key === undefined || common(key, b) === undefined) return undefined;
      return name === '_[?_]' || a.kind === 'optional' ? optionalOf(contentOf(of)) : contentOf(of);
    }
    default:
      return registry.operatorCandidates(name.slice(1, -1)).checkBinaryOverload(a, b) || undefined;
  }
}
