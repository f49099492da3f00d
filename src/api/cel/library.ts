// The only file that sets up cel-js. The library gives the grammar, the types, the choice among overloads, the operators and the
// standard functions. Its own evaluator counts no cost, and some of its functions use the host's regular expressions and time zone.
// So check.ts and evaluate.ts walk the tree, and ask the library's registry at each call.
import { Environment, EvaluationError, type ASTNode } from '@marcbachmann/cel-js';
import { must } from '../../lib/assert.ts';
import { AUTHORIZER_FUNCTIONS, AUTHORIZER_TYPES } from './functions/authorizer.ts';
import { FORMAT, FORMAT_FUNCTIONS } from './functions/formats.ts';
import { LIST_FUNCTIONS } from './functions/lists.ts';
import { CIDR, IP, NETWORK_FUNCTIONS } from './functions/network.ts';
import { QUANTITY, QUANTITY_FUNCTIONS } from './functions/quantity.ts';
import { SEMVER, SEMVER_FUNCTIONS } from './functions/semver.ts';
import { STANDARD_FUNCTIONS } from './functions/standard.ts';
import { STRING_FUNCTIONS } from './functions/strings.ts';
import { TIME_FUNCTIONS, TIME_OPERATORS } from './functions/time.ts';
import { URL_FUNCTIONS, URL_TYPE } from './functions/url.ts';
import { CelError, compare, noOverload, typeOf, type Value } from './values.ts';

/** The library's TypeDeclaration. Equal types are the same object. */
export interface Type {
  readonly kind: 'primitive' | 'message' | 'dyn' | 'list' | 'map' | 'optional';
  readonly name: string;
  readonly keyType?: Type;
  readonly valueType?: Type;
  unify(registry: Registry, other: Type): Type | null;
}

interface Overload {
  readonly returnType: Type;
  handler(...args: Value[]): Value;
}

interface Overloads {
  readonly declarations: readonly unknown[];
  findFunction(args: readonly Type[], receiver?: Type): Overload | null;
  findUnaryOverload(operand: Type): Overload | false;
  findBinaryOverload(left: Type, right: Type): Overload | false;
  checkBinaryOverload(left: Type, right: Type): Type | false;
}

/** The part of the library's Registry that we use. The library hands it to macros, but declares no type for it. */
interface Registry {
  getType(name: string): Type;
  getListType(item: Type): Type;
  getMapType(key: Type, value: Type): Type;
  getOptionalType(value: Type): Type;
  operatorCandidates(operator: string): Overloads;
  functionCandidates(hasReceiver: boolean, name: string, count: number): Overloads;
}

const OUR_FUNCTIONS = Object.entries({
  ...STANDARD_FUNCTIONS,
  ...STRING_FUNCTIONS,
  ...LIST_FUNCTIONS,
  ...TIME_FUNCTIONS,
  ...QUANTITY_FUNCTIONS,
  ...SEMVER_FUNCTIONS,
  ...NETWORK_FUNCTIONS,
  ...URL_FUNCTIONS,
  ...FORMAT_FUNCTIONS,
  ...AUTHORIZER_FUNCTIONS,
});
const OUR_NAMES = new Set(OUR_FUNCTIONS.map(([signature]) => /(\w+)\(/.exec(signature)?.[1]?.replace('_', '.')));
/** The library's functions that act as cel-go's do, in every engine. */
const LIBRARY_NAMES = new Set(
  'dyn bool int uint double string size startsWith endsWith contains hasValue value'.split(' '),
);
const OPAQUE_TYPES = ['timestamp', 'duration', QUANTITY, SEMVER, IP, CIDR, URL_TYPE, FORMAT, ...AUTHORIZER_TYPES];

/** The library lets nothing replace its own functions, so ours have other names there. */
const ourName = (name: string): string => `k_${name.replace('.', '_')}`;

export const MAX_NESTING = 250;

const environment = new Environment({
  enableOptionalTypes: true,
  limits: { maxDepth: MAX_NESTING, maxListElements: 100_000, maxMapEntries: 100_000 },
});

function declareType(name: string): void {
  environment.registerType(name, { fields: {} });
}

function setUp(): Registry {
  for (const name of OPAQUE_TYPES) declareType(name);
  for (const [signature, handler] of OUR_FUNCTIONS)
    environment.registerFunction(signature.replace(/\w+(?=\()/, ourName), handler);
  for (const [signature, handler] of Object.entries(TIME_OPERATORS)) environment.registerOperator(signature, handler);
  for (const type of ['bytes', 'timestamp', 'duration']) {
    environment.registerOperator(`${type} < ${type}`, (a: Value, b: Value) => compare(a, b) < 0);
    environment.registerOperator(`${type} <= ${type}`, (a: Value, b: Value) => compare(a, b) <= 0);
    environment.registerOperator(`${type} > ${type}`, (a: Value, b: Value) => compare(a, b) > 0);
    environment.registerOperator(`${type} >= ${type}`, (a: Value, b: Value) => compare(a, b) >= 0);
  }
  let found: Registry | undefined;
  environment.registerFunction('registry(ast): bool', () => ({
    evaluate: () => true,
    typeCheck: (checker: { registry: Registry }) => (found = checker.registry).getType('bool'),
  }));
  environment.check('registry(0)');
  return must<Registry>(found, 'cel-js has no registry');
}

export const registry = setUp();

/** Throws the library's ParseError. */
export const parseTree = (text: string): ASTNode => environment.parse(text).ast;

let objectTypes = 0;

/** The library never forgets a type. So all expressions share numbered types for their objects. */
export function objectType(index: number): Type {
  for (; objectTypes <= index; objectTypes++) declareType(`Object${objectTypes}`);
  return registry.getType(`Object${index}`);
}

export const isFunction = (name: string): boolean => OUR_NAMES.has(name) || LIBRARY_NAMES.has(name);

/** `types` begin with the receiver, if the call has one. */
export function findFunction(name: string, hasReceiver: boolean, types: readonly Type[]): Overload | undefined {
  const [receiver, args] = hasReceiver ? [types[0], types.slice(1)] : [undefined, types];
  const find = (known: string) =>
    registry.functionCandidates(hasReceiver, known, args.length).findFunction(args, receiver);
  const ours = OUR_NAMES.has(name) ? find(ourName(name)) : null;
  // `bytes.string()` is the library's own addition.
  const isStandard = LIBRARY_NAMES.has(name) && !(hasReceiver && name === 'string');
  return ours ?? (isStandard ? find(name) : null) ?? undefined;
}

const typesOf = (values: readonly Value[]): Type[] => values.map((value) => registry.getType(typeOf(value)));

export function callFunction(name: string, hasReceiver: boolean, args: readonly Value[]): Value {
  return invoke(findFunction(name, hasReceiver, typesOf(args)), args);
}

/** `operator`: the library's name, such as `<=` or `-_`. */
export function callOperator(operator: string, args: readonly Value[]): Value {
  const [left, right] = typesOf(args);
  const overloads = registry.operatorCandidates(operator);
  const found = right ? overloads.findBinaryOverload(must(left), right) : overloads.findUnaryOverload(must(left));
  return invoke(found || undefined, args);
}

function invoke(overload: Overload | undefined, args: readonly Value[]): Value {
  if (overload === undefined) throw noOverload();
  try {
    const result = overload.handler(...args);
    if (typeof result === 'bigint' && BigInt.asIntN(64, result) !== result) throw new CelError('integer overflow');
    return result;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    throw new CelError(messageOf(error.code, typeOf(args[0] ?? null), overload.returnType.name));
  }
}

/** cel-go's text for an error of the library. */
function messageOf(code: string, from: string, to: string): string {
  if (code === 'division_by_zero') return 'division by zero';
  if (code === 'modulo_by_zero') return 'modulus by zero';
  if (code === 'optional_value_missing') return 'optional.none() dereference';
  if (from === 'string') return `type conversion error from 'string' to '${to}'`;
  return to === 'uint' ? 'unsigned integer overflow' : 'integer overflow';
}
