import type { ShownPod } from '../selectors/pod-status.ts';

/** The pods of one revision of one workload. */
export interface Group {
  /** Undefined: there are several workloads. */
  readonly owner?: string;
  /** A rollout will replace them. */
  readonly old?: boolean;
  readonly pods: ShownPod[];
}

export const CORE_DNS = 'CoreDNS';
/** Average width of a character at 11 px, with a margin. */
export const CHARACTER = 5.9;

export function isSystem({ namespace }: ShownPod): boolean {
  return namespace === 'kube-system';
}

/** Groups and pods are in the order in which they came. */
export function groupsOf(pods: readonly ShownPod[]): Group[] {
  const groups = new Map<string, Group>();
  for (const pod of pods) {
    const key = `${pod.namespace}/${pod.owner}/${pod.controller === '' ? '' : pod.revision}`;
    const group = groups.get(key);
    const owner = isSystem(pod) && pod.owner === 'coredns' ? CORE_DNS : pod.owner;
    if (group === undefined) groups.set(key, { owner, old: pod.old, pods: [pod] });
    else group.pods.push(pod);
  }
  return [...groups.values()];
}

/** A part of the cluster that may go without its name. */
export function isMinor({ owner, pods }: Group): boolean {
  return owner !== CORE_DNS && pods.every(isSystem);
}

export function widthOf(text: string): number {
  // Capitals are wider.
  return text.length * CHARACTER + (text.includes(CORE_DNS) ? 5 : 0);
}
