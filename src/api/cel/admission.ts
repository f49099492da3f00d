// Expressions about a request, for webhooks and policies. Models apiserver/pkg/admission/plugin/cel and matchconditions.
import { isObject } from '../../lib/json.ts';
import { memoize } from '../../lib/memoize.ts';
import { qualifiedName } from '../names.ts';
import { complaints, duplicate, invalid, required, tooMany, type FieldError } from '../validation/field.ts';
import { compile, objectOf, type Declarations, type Declared, type Problem, type Program } from './check.ts';
import { OUT_OF_BUDGET } from './cost.ts';
import { evaluate, type Variables } from './evaluate.ts';
import { AUTHORIZER, authorizerOf, type AuthorizerQuery, type Decision } from './functions/authorizer.ts';
import { CelError, fromJson, type Key, type Value } from './values.ts';

export type { AuthorizerQuery };

export interface AdmissionInput {
  readonly object: unknown;
  readonly oldObject: unknown;
  /** The AdmissionRequest. */
  readonly request: object;
  readonly authorize: (query: AuthorizerQuery) => Decision;
  readonly params?: unknown;
  readonly namespaceObject?: unknown;
}

const strings = (names: string): Record<string, string> =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'string']));
const KIND = objectOf('kubernetes.GroupVersionKind', strings('group version kind'));
const RESOURCE = objectOf('kubernetes.GroupVersionResource', strings('group version resource'));
const REQUEST = objectOf('kubernetes.AdmissionRequest', {
  ...strings('subResource requestSubResource name namespace operation'),
  kind: KIND,
  requestKind: KIND,
  resource: RESOURCE,
  requestResource: RESOURCE,
  userInfo: objectOf('kubernetes.UserInfo', {
    ...strings('username uid'),
    groups: 'list<string>',
    extra: 'map<string, list<string>>',
  }),
  dryRun: 'bool',
  options: 'dyn',
});
const CONDITION = objectOf('kubernetes.NamespaceCondition', {
  ...strings('status type message reason'),
  lastTransitionTime: 'timestamp',
});
const NAMESPACE = objectOf('kubernetes.Namespace', {
  metadata: objectOf('kubernetes.NamespaceMetadata', {
    ...strings('name generateName namespace UID resourceVersion'),
    labels: 'map<string, string>',
    annotations: 'map<string, string>',
    creationTimestamp: 'timestamp',
    deletionTimestamp: 'timestamp',
    deletionGracePeriodSeconds: 'int',
    generation: 'int',
    finalizers: 'list<string>',
  }),
  spec: objectOf('kubernetes.NamespaceSpec', { finalizers: 'list<string>' }),
  status: objectOf('kubernetes.NamespaceStatus', { phase: 'string', conditions: { type: 'list', of: CONDITION } }),
});
export const DYN: Declared = { type: 'dyn' };

/** `params`: undefined if the expression has none. */
export function declarationsOf(params?: Declared, object = DYN): Map<string, Declared> {
  const all = new Map(
    Object.entries({
      object,
      oldObject: object,
      request: REQUEST,
      namespaceObject: NAMESPACE,
      authorizer: { type: AUTHORIZER },
    }),
  );
  return params === undefined ? all : all.set('params', params);
}

/** A compiled expression, or upstream's reason why it is invalid. */
export type Compiled = { readonly text: string } & (Program | Problem);

/** `types`: those that the result may have. None: any. */
export function compileAs(text: string, declarations: Declarations, ...types: readonly string[]): Compiled {
  const program = compile(text, declarations);
  if ('problem' in program) return { text, problem: `compilation failed: ${program.problem}` };
  if (types.length === 0 || types.includes(program.type)) return { text, ...program };
  const [wanted, got] = [types.length > 1 ? `one of [${types.join(' ')}]` : types.join(), program.type];
  return { text, problem: `must evaluate to ${wanted} but got ${got}`.replace(/\bnull\b/g, 'null_type') };
}

export function problemsOf(field: string, compiled: Compiled): FieldError[] {
  return 'problem' in compiled ? [invalid(field, compiled.text, compiled.problem)] : [];
}

/** The named expressions of a policy, in their order. Each one sees those before it. */
export function compileVariables(variables: readonly { name?: string; expression?: string }[], base: Declarations) {
  const types = new Map<string, Declared>();
  const declarations = new Map(base).set('variables', {
    type: 'kubernetes.variables',
    field: (name) => types.get(name),
  });
  const compiled = variables.map(({ name = '', expression = '' }) => {
    const program = compileAs(expression, declarations);
    types.set(name, 'problem' in program ? DYN : program.result);
    return [name, program] as const;
  });
  return { declarations, compiled };
}

/** A map that computes an entry at its first use. */
class LazyMap extends Map<Key, Value> {
  readonly #compute: (key: Key) => Value | undefined;

  constructor(compute: (key: Key) => Value | undefined) {
    super();
    this.#compute = compute;
  }

  override get(key: Key): Value | undefined {
    const value = super.has(key) ? super.get(key) : this.#compute(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  override has(key: Key): boolean {
    return this.get(key) !== undefined;
  }
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

function authorizerFor({ request, authorize }: AdmissionInput): Value {
  const { userInfo, resource, subResource, namespace, name } = isObject(request) ? request : {};
  const [{ username, uid, groups }, target] = [isObject(userInfo) ? userInfo : {}, isObject(resource) ? resource : {}];
  return authorizerOf(authorize, {
    user: { username: textOf(username), uid: textOf(uid), groups: Array.isArray(groups) ? groups.map(textOf) : [] },
    group: textOf(target['group']),
    resource: textOf(target['resource']),
    subresource: textOf(subResource),
    namespace: textOf(namespace),
    name: textOf(name),
  });
}

export type Result =
  { readonly value: Value; readonly error?: undefined } | { readonly value?: undefined; readonly error: string };

/** Evaluates expressions about one request. They share a budget and the values of the policy's variables. */
export class Evaluation {
  readonly #variables: Variables;
  #left: number;

  constructor(input: AdmissionInput, budget: number, named: ReadonlyMap<string, Compiled> = new Map()) {
    const { object, oldObject, params, namespaceObject } = input;
    const request = { ...input.request, object: undefined, oldObject: undefined };
    const data = new Map<Key, unknown>(Object.entries({ object, oldObject, params, namespaceObject, request }));
    const variables = new LazyMap((name) => this.#variable(String(name), named.get(String(name))));
    this.#left = budget;
    this.#variables = new LazyMap((name) => {
      if (name === 'variables') return variables;
      if (name === 'authorizer') return authorizerFor(input);
      return data.has(name) ? fromJson(data.get(name)) : undefined;
    });
  }

  get isOutOfBudget(): boolean {
    return this.#left < 0;
  }

  run(compiled: Compiled): Result {
    if ('problem' in compiled) return { error: `compilation error: ${compiled.problem}` };
    const result = this.#evaluate(compiled);
    return result.error === undefined
      ? result
      : { error: `expression '${compiled.text}' resulted in error: ${result.error}` };
  }

  #evaluate(program: Program): Result {
    if (this.isOutOfBudget) return { error: OUT_OF_BUDGET };
    const outcome = evaluate(program, this.#variables);
    this.#left -= outcome.cost;
    return outcome;
  }

  #variable(name: string, compiled: Compiled | undefined): Value | undefined {
    if (compiled === undefined) return undefined;
    if ('problem' in compiled)
      throw new CelError(`composited variable "${name}" fails to compile: ${compiled.problem}`);
    const result = this.#evaluate(compiled);
    if (result.error !== undefined)
      throw new CelError(`composited variable "${name}" fails to evaluate: ${result.error}`);
    return result.value;
  }
}

interface MatchCondition {
  readonly name: string;
  readonly expression: string;
}

export type MatchResult =
  | { readonly matches: true }
  | { readonly matches: false; readonly failed: string }
  | { readonly matches: false; readonly error: string };

const MAX_CONDITIONS = 64;
const MAX_CONDITIONS_COST = 2_500_000;

/** A stored condition has passed its validation, so it may as well know `params`. */
const compileCondition = memoize((text) => compileAs(text, declarationsOf(DYN), 'bool'));

/** A false condition decides, even if others fail. */
export function matchConditions(conditions: readonly MatchCondition[], input: AdmissionInput): MatchResult {
  const evaluation = new Evaluation({ ...input, namespaceObject: null }, MAX_CONDITIONS_COST);
  const results = conditions.map(({ expression }) => evaluation.run(compileCondition(expression)));
  if (evaluation.isOutOfBudget) return { matches: false, error: OUT_OF_BUDGET };
  const failed = conditions.find((_, i) => results[i]?.value === false);
  if (failed !== undefined) return { matches: false, failed: failed.name };
  const errors = [...new Set(results.flatMap(({ error }) => error ?? []))];
  if (errors.length === 0) return { matches: true };
  return { matches: false, error: errors.length > 1 ? `[${errors.join(', ')}]` : errors.join() };
}

export function validateMatchConditions(
  given: readonly Partial<MatchCondition>[] | undefined,
  path: string,
  hasParams = false,
): FieldError[] {
  const conditions = given ?? [];
  const errors = conditions.length > MAX_CONDITIONS ? [tooMany(path, conditions.length, MAX_CONDITIONS)] : [];
  const declarations = declarationsOf(hasParams ? DYN : undefined);
  const seen = new Set<string>();
  for (const [i, { name = '', expression = '' }] of conditions.entries()) {
    const [at, text] = [`${path}[${i}]`, expression.trim()];
    if (text === '') errors.push(required(`${at}.expression`));
    else errors.push(...problemsOf(`${at}.expression`, compileAs(text, declarations, 'bool')));
    errors.push(...(name === '' ? [required(`${at}.name`)] : complaints(`${at}.name`, name, qualifiedName(name))));
    if (name !== '' && seen.has(name)) errors.push(duplicate(`${at}.name`, name));
    seen.add(name);
  }
  return errors;
}
