// Creates the namespace of a new object. Models plugin/pkg/admission/namespace/autoprovision.
import { NAMESPACE } from '../../../../api/kinds/index.ts';
import { ensureAll } from '../../bootstrap/ensure.ts';
import type { AdmissionPlugin } from '../../server.ts';

export const namespaceAutoProvision: AdmissionPlugin = {
  name: 'NamespaceAutoProvision',
  async admit(server, { operation, kind, namespace, subresource, dryRun }, object) {
    if (kind.namespaced && operation === 'CREATE' && subresource === '' && !dryRun)
      await ensureAll(server, [{ kind: NAMESPACE, metadata: { name: namespace } }]);
    return object;
  },
};
