import type { OwnerReference, Pod } from '../../api/types.gen.ts';
import type { Change } from '../store/store.ts';

export function controllerOf({ metadata }: Partial<Pod>): OwnerReference | undefined {
  return metadata?.ownerReferences?.find(({ controller }) => controller === true);
}

/** The name that users know: `web` for a pod of the Deployment web. A pod without a workload has its own name. */
export function applicationOf(pod: Partial<Pod>): string {
  const owner = controllerOf(pod);
  if (owner === undefined || owner.kind === 'Node') return pod.metadata?.name ?? '';
  const hash = `-${pod.metadata?.labels?.['pod-template-hash'] ?? ''}`;
  return owner.name.endsWith(hash) ? owner.name.slice(0, -hash.length) : owner.name;
}

/** `Pod bare`, or `One of the web Pods`. */
export function podText(pod: Partial<Pod>): string {
  const name = applicationOf(pod);
  return name === pod.metadata?.name ? `Pod ${name}` : `One of the ${name} Pods`;
}

export function hasEnded({ status }: Partial<Pod>): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

const DELETING = '"deletionTimestamp":';

/** The first write of a pod's deletion. */
export function startsDeletion({ before, after }: Change): boolean {
  return before !== undefined && (after?.value.includes(DELETING) ?? true) && !before.value.includes(DELETING);
}
