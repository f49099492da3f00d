// Creates the ServiceAccount `default` in every namespace. Models pkg/controller/serviceaccount.
import type { Namespace, ServiceAccount } from '../../../api/types.gen.ts';
import { Namespaces, ServiceAccounts } from '../../../client/resources.ts';
import { NOTHING } from '../../../client/controller/controller.ts';
import type { Plan, Request } from '../../../client/controller/controller.ts';
import { isNamespaceTerminating, isTaken } from '../../../client/controller/refusals.ts';
import { controller } from '../../../client/controller/run-controller.ts';

const DEFAULT = 'default';

export const serviceAccountController = controller({
  name: 'serviceaccount-controller',
  reconciles: Namespaces,
  watches: [
    {
      resource: ServiceAccounts,
      keys: (object, old) =>
        object === undefined && old?.metadata.name === DEFAULT ? [old.metadata.namespace ?? ''] : [],
    },
  ],
  compare: ({ key, cache }) => [
    {
      what: `ServiceAccount ${DEFAULT}`,
      desired: 'exists',
      current: cache.get(ServiceAccounts, `${key}/${DEFAULT}`) ? 'exists' : 'missing',
    },
  ],
  reconcile: reconcileServiceAccount,
});

export function reconcileServiceAccount({ key, object: namespace, cache }: Request<Namespace, undefined>): Plan {
  if (namespace === undefined || namespace.status?.phase === 'Terminating') return NOTHING;
  if (cache.get(ServiceAccounts, `${key}/${DEFAULT}`) !== undefined) return NOTHING;
  const object: ServiceAccount = {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: DEFAULT, namespace: key },
  };
  const accepts = (error: Parameters<typeof isTaken>[0]): boolean => isTaken(error) || isNamespaceTerminating(error);
  return { writes: [{ do: 'create', resource: ServiceAccounts, object, accepts }] };
}
