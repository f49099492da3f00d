// Compiles a MutatingAdmissionPolicy's expressions and turns their results into patches. Models apiserver/pkg/cel/mutation.
import { UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { encodeBase64 } from '../../lib/base64.ts';
import { deeper, LimitError } from '../../lib/limits.ts';
import type { MutatingAdmissionPolicySpec } from '../types.gen.ts';
import {
  compileAs,
  compileVariables,
  declarationsOf,
  DYN,
  Evaluation,
  type AdmissionInput,
  type Compiled,
} from './admission.ts';
import { PATCH_TYPES } from './check.ts';
import { CostError, MAX_TOTAL_COST, metered, PER_CHARACTER, spend } from './cost.ts';
import { isList, isMap, isOptional, Opaque, Struct, typeOf, type Value } from './values.ts';

/** An error that the policy's failurePolicy may ignore. */
export class MutationError extends Error {
  override readonly name = 'MutationError';
}

export interface CompiledMutations {
  readonly variables: readonly (readonly [name: string, value: Compiled])[];
  readonly mutations: readonly Compiled[];
}

/** Stored objects never change. */
const cache = new WeakMap<MutatingAdmissionPolicySpec, CompiledMutations>();

export function compileMutations(spec: MutatingAdmissionPolicySpec): CompiledMutations {
  const cached = cache.get(spec);
  if (cached !== undefined) return cached;
  const { declarations, compiled } = compileVariables(spec.variables ?? [], declarationsOf(spec.paramKind && DYN));
  declarations.set(PATCH_TYPES, DYN);
  const mutations = (spec.mutations ?? []).map(({ patchType, jsonPatch, applyConfiguration }) =>
    patchType === 'JSONPatch'
      ? compileAs(jsonPatch?.expression?.trim() ?? '', declarations, 'list(JSONPatch)')
      : compileAs(applyConfiguration?.expression?.trim() ?? '', declarations, 'Object'),
  );
  const result = { variables: compiled, mutations };
  cache.set(spec, result);
  return result;
}

/** Returns JSON Patch operations or an apply configuration. Each mutation evaluates the variables afresh. Throws MutationError. */
export function evaluateMutation({ variables }: CompiledMutations, mutation: Compiled, input: AdmissionInput): unknown {
  const { value, error } = new Evaluation(input, MAX_TOTAL_COST, new Map(variables)).run(mutation);
  if (error !== undefined) throw new MutationError(error);
  try {
    return metered(() => ({ patch: toJson(value) })).patch;
  } catch (error) {
    throw error instanceof CostError || error instanceof LimitError ? new MutationError(error.message) : error;
  }
}

/** Conversion has a cost, because a cheap value can refer to the same large list many times. */
function toJson(value: Value, expectedType?: string): unknown {
  spend(1 + (typeof value === 'string' || value instanceof Uint8Array ? value.length * PER_CHARACTER : 0));
  if (value instanceof UnsignedInt) return toJson(value.value);
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (value instanceof Uint8Array) return encodeBase64(value);
  if (value instanceof Opaque || (typeof value === 'number' && !Number.isFinite(value)))
    throw new MutationError(`expression evaluated to a type that could not marshal to JSON: ${typeOf(value)}`);
  if (isOptional(value)) return deeper(() => toJson(value.orValue(null), expectedType));
  if (isList(value)) return deeper(() => value.map((item) => toJson(item, expectedType)));
  if (!isMap(value)) return value;
  const type = value instanceof Struct && value.type !== 'JSONPatch' ? value.type : undefined;
  if (type !== undefined && expectedType !== undefined && type !== expectedType)
    throw new MutationError(
      `type mismatch: unexpected type name "${type}", expected "${expectedType}", which matches field name path from root Object type`,
    );
  const entries = [...value].map(([key, item]) => {
    if (typeof key !== 'string') throw new MutationError(`map key ${key} is of type ${typeOf(key)}, not string`);
    return [toJson(key), deeper(() => toJson(item, type === undefined ? expectedType : `${type}.${key}`))];
  });
  return Object.fromEntries(entries);
}
