// Models AuthorizedForAdmin of pkg/registry/resource.
import { NAMESPACE } from '../../../api/kinds/index.ts';
import { invalid } from '../../../api/status.ts';
import type { KubeObject, ResourceClaim, ResourceClaimTemplate } from '../../../api/types.gen.ts';
import { forbiddenField } from '../../../api/validation/field.ts';
import type { Rules } from '../server.ts';
import { DEFAULT_RULES } from './rules.ts';

const LABEL = 'resource.kubernetes.io/admin-access';

/** Only in namespaces with this label can users ask for devices that others use. */
export const deviceRequestRules: Rules = {
  ...DEFAULT_RULES,
  returnsDeleted: true,
  authorize(server, resource, _ctx, object, old) {
    const index = requestsOf(object).findIndex(({ exactly }) => exactly?.adminAccess === true);
    if (old !== undefined || index < 0) return;
    const { name, namespace = '' } = object.metadata;
    const labels = server.storage(NAMESPACE).cache.get(NAMESPACE.storagePrefix + namespace)?.metadata.labels;
    if (labels?.[LABEL] === 'true') return;
    throw invalid(resource.kind, name, [
      forbiddenField(
        `spec.devices.requests[${index}].adminAccess`,
        `admin access to devices requires the \`${LABEL}: true\` label on the containing namespace`,
      ),
    ]);
  },
};

function requestsOf(object: KubeObject): NonNullable<NonNullable<ResourceClaim['spec']['devices']>['requests']> {
  const { spec } = object as ResourceClaim | ResourceClaimTemplate;
  return ('spec' in spec ? spec.spec : spec).devices?.requests ?? [];
}
