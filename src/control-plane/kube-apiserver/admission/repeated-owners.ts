// Drops exact copies of an owner reference. Models dedupOwnerReferencesAndAddWarning of apiserver/pkg/endpoints/handlers.
import type { KubeObject } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import type { AdmissionAttributes } from '../server.ts';
import { withMetadata } from '../storage/objects.ts';

export function withoutRepeatedOwners(object: KubeObject, { request, warnings }: AdmissionAttributes): KubeObject {
  const all = object.metadata.ownerReferences;
  if (all === undefined || all.length < 2) return object;
  const isFirst = all.map((reference, i) => all.findIndex((other) => deepEqual(other, reference)) === i);
  const repeated = all.filter((_, i) => !isFirst[i]).map(({ uid }) => uid);
  if (repeated.length === 0) return object;
  const when = request?.info.verb === 'patch' ? ' after mutating admission happens' : '';
  warnings.push(
    `.metadata.ownerReferences contains duplicate entries${when}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${repeated.join(', ')}`,
  );
  return withMetadata(object, { ownerReferences: all.filter((_, i) => isFirst[i]) });
}
