// Applies one mutation of a policy. Models admission/plugin/policy/mutating/patch.
import { MutationError } from '../../../api/cel/mutation.ts';
import { customOf } from '../../../api/custom-type.ts';
import { DecodeError } from '../../../api/decode.ts';
import { isField, itemOf, memberOf, type Structure } from '../../../api/managed-fields/structure.ts';
import { mergeApplied, problemsOf } from '../../../api/managed-fields/typed.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { internalError } from '../../../api/status.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import { deepEqual, isObject } from '../../../lib/json.ts';
import { applied, decodeMutated, problemOf, type MutationTarget, type Patch } from '../webhooks/patch.ts';
import { bodyTypeOf } from '../webhooks/versions.ts';

/** `body` is `object` in the version that the policy matched. Throws MutationError, or an ApiError that no failurePolicy ignores. */
export async function applyMutation(
  target: MutationTarget,
  body: object | null,
  patch: unknown,
  object: KubeObject,
): Promise<KubeObject> {
  if (body === null || target.attributes.operation === 'CONNECT')
    throw new MutationError('Kubarium does not simulate mutations of CONNECT requests');
  const isJsonPatch = Array.isArray(patch);
  const type = bodyTypeOf(target.kind, target.attributes.subresource);
  const custom = customOf(type);
  const value = isJsonPatch
    ? applyOperations(body, patch)
    : mergeConfiguration(custom?.structure ?? { form: 'struct', type: type.type }, body, patch, target.server.release);
  if (deepEqual(value, body)) return object;
  try {
    return await decodeMutated(target, value, object, custom === undefined ? 'Strict' : 'Ignore');
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    throw isJsonPatch ? internalError(error.message) : new MutationError(error.message);
  }
}

class TestFailed extends Error {}

/** A missing member equals null. */
function test(actual: unknown, expected: unknown): void {
  if (!deepEqual(actual ?? null, expected)) throw new TestFailed();
}

/** A failed `test` discards the whole patch without an error. */
function applyOperations(body: object, patch: Patch): unknown {
  try {
    const value = applied(body, patch, test);
    if (value === undefined) throw new MutationError(`JSON Patch: ${problemOf(body, patch, test)}`);
    return value;
  } catch (error) {
    if (error instanceof TestFailed) return body;
    throw error;
  }
}

function mergeConfiguration(
  root: Structure,
  body: object,
  configuration: unknown,
  release: KubernetesRelease,
): unknown {
  if (!isObject(configuration))
    throw new MutationError('unsupported return type from ApplyConfiguration expression: null_type');
  const problems = problemsOf(root, configuration, release);
  if (problems.length > 0) {
    const text = problems.length === 1 ? problems.join() : ['errors:', ...problems].join('\n  ');
    throw new MutationError(`error applying patch: failed to convert patch object to typed object: ${text}`);
  }
  const atomics = findAtomics(root, configuration, '');
  if (atomics.length > 0)
    throw new MutationError(
      `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomics.join(', ')}`,
    );
  return mergeApplied(root, body, configuration);
}

/** Merging would replace these values whole, and so silently drop what the user wrote there. */
function findAtomics(structure: Structure, value: unknown, path: string): string[] {
  if (typeof value !== 'object' || value === null) return [];
  if (structure.form === 'leaf' || (structure.form === 'deduced' && Array.isArray(value))) return [path];
  if (Array.isArray(value)) return value.flatMap((item, i) => findAtomics(itemOf(structure), item, `${path}[${i}]`));
  return Object.entries(value).flatMap(([name, inner]) => {
    const member = isField(structure, name) ? memberOf(structure, name) : undefined;
    return member === undefined ? [] : findAtomics(member, inner, `${path}.${name}`);
  });
}
