// Compiles and evaluates the expressions of a ValidatingAdmissionPolicy. Models admission/plugin/policy/validating/validator.go.
import type { ValidatingAdmissionPolicySpec, Validation } from '../types.gen.ts';
import {
  compileAs,
  compileVariables,
  declarationsOf,
  DYN,
  Evaluation,
  matchConditions,
  type AdmissionInput,
  type Compiled,
} from './admission.ts';
import { MAX_TOTAL_COST, OUT_OF_BUDGET } from './cost.ts';
import { usableMessage } from './values.ts';

export interface CompiledPolicy {
  readonly variables: readonly (readonly [name: string, value: Compiled])[];
  readonly validations: readonly { readonly given: Validation; readonly test: Compiled; readonly message?: Compiled }[];
  readonly annotations: readonly { readonly key: string; readonly value: Compiled }[];
}

export function compilePolicy(spec: ValidatingAdmissionPolicySpec): CompiledPolicy {
  const { paramKind, variables = [], validations = [], auditAnnotations = [] } = spec;
  const { declarations, compiled } = compileVariables(variables, declarationsOf(paramKind && DYN));
  const forMessages = new Map([...declarations].filter(([name]) => name !== 'authorizer'));
  return {
    variables: compiled,
    validations: validations.map((given) => ({
      given,
      test: compileAs(given.expression, declarations, 'bool'),
      message: given.messageExpression ? compileAs(given.messageExpression, forMessages, 'string') : undefined,
    })),
    annotations: auditAnnotations.map(({ key, valueExpression }) => ({
      key,
      value: compileAs(valueExpression, declarations, 'string', 'null'),
    })),
  };
}

/** A validation that is false or has failed. */
export interface Failure {
  readonly index: number;
  readonly message: string;
  readonly reason?: string | undefined;
}

export interface PolicyResult {
  readonly failures: readonly Failure[];
  readonly annotations: readonly (readonly [key: string, value: string])[];
  /** Errors of annotations. They deny the request, whatever the binding's actions are. */
  readonly errors: readonly string[];
}

const PASSED: PolicyResult = { failures: [], annotations: [], errors: [] };
/** Stored objects never change. */
const known = new WeakMap<ValidatingAdmissionPolicySpec, CompiledPolicy>();

/** The verdict for one request and one parameter. With the failure policy `Ignore`, it has no errors. */
export function judge(spec: ValidatingAdmissionPolicySpec, input: AdmissionInput): PolicyResult {
  const policy = known.get(spec) ?? compilePolicy(spec);
  known.set(spec, policy);
  const ignoresErrors = spec.failurePolicy === 'Ignore';
  const failed = (message: string, index = 0): Failure[] => (ignoresErrors ? [] : [{ index, message }]);
  const match = matchConditions(spec.matchConditions ?? [], input);
  if (!match.matches) return 'error' in match ? { ...PASSED, failures: failed(match.error) } : PASSED;
  const evaluation = new Evaluation(input, MAX_TOTAL_COST, new Map(policy.variables));
  const failures = policy.validations.flatMap(({ given, test, message }, index): Failure[] => {
    const { value, error } = evaluation.run(test);
    if (error !== undefined) return failed(error, index);
    if (value === true) return [];
    const computed = usableMessage(message && evaluation.run(message).value);
    return [
      {
        index,
        reason: given.reason,
        message: computed ?? (given.message?.trim() || `failed expression: ${given.expression.trim()}`),
      },
    ];
  });
  const results = policy.annotations.map(({ key, value }) => ({ key, ...evaluation.run(value) }));
  if (evaluation.isOutOfBudget) return { ...PASSED, failures: failed(OUT_OF_BUDGET) };
  return {
    failures,
    annotations: results.flatMap(({ key, value }) =>
      typeof value === 'string' && value.trim() !== '' ? [[key, value.trim()] as const] : [],
    ),
    errors: ignoresErrors ? [] : results.flatMap(({ error }) => error ?? []),
  };
}
