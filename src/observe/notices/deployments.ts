import type { Deployment } from '../../api/types.gen.ts';

export const REVISION = 'deployment.kubernetes.io/revision';

/** All wanted pods are of the newest revision and available, and there are no others. */
export function isRolledOut({ metadata, spec, status }: Partial<Deployment>): boolean {
  if (status === undefined || status.observedGeneration !== metadata?.generation) return false;
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = status;
  return [replicas, updatedReplicas, availableReplicas].every((count) => count === spec?.replicas);
}
