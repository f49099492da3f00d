// Models pkg/controller/validatingadmissionpolicystatus.
import { NOTHING, type ControllerProgram, type Write } from '../../../client/controller/controller.ts';
import { controller } from '../../../client/controller/run-controller.ts';
import { ValidatingAdmissionPolicies } from '../../../client/resources.ts';
import type { ExpressionWarning, ValidatingAdmissionPolicy } from '../../../api/types.gen.ts';

const NAME = 'validatingadmissionpolicy-status-controller';

/** Checks each generation of a policy against the schemas of the kinds that it matches. */
export const validatingAdmissionPolicyStatusController: ControllerProgram = {
  name: NAME,
  start(context) {
    const { env, client } = context;
    controller({
      name: NAME,
      reconciles: ValidatingAdmissionPolicies,
      reconcile({ object: policy }) {
        if (policy === undefined || (policy.metadata.generation ?? 0) <= (policy.status?.observedGeneration ?? 0))
          return NOTHING;
        const call = async (): Promise<Write[]> => {
          const { checkTypes } = await env.load(() => import('../policy-types.ts'));
          return [applyStatus(policy, await checkTypes(client, policy.spec))];
        };
        return { writes: [{ do: 'call', call }] };
      },
    }).start(context);
  },
};

function applyStatus(
  { apiVersion, kind, metadata }: ValidatingAdmissionPolicy,
  expressionWarnings: readonly ExpressionWarning[],
): Write {
  const { name, generation } = metadata;
  const typeChecking = expressionWarnings.length === 0 ? {} : { expressionWarnings };
  return {
    do: 'patch',
    resource: ValidatingAdmissionPolicies,
    name,
    subresource: 'status',
    type: 'application/apply-patch+yaml',
    fieldManager: 'validatingadmissionpolicy-status',
    patch: { apiVersion, kind, metadata: { name }, status: { observedGeneration: generation, typeChecking } },
    accepts: ({ reason }) => reason === 'NotFound',
  };
}
