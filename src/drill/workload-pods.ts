import { isPodTerminal } from '../api/pods.ts';
import type { Pod } from '../api/types.gen.ts';
import { PREFIX } from '../observe/store/stored.ts';
import type { DrillWorkload } from './application/application.ts';
import type { DrillRun } from './drill-run.ts';

/** The unfinished pods of these workloads at present. */
export function workloadPods({ view }: DrillRun, workloads: readonly DrillWorkload[]): Pod[] {
  return view
    .list<Pod>(PREFIX.pods)
    .filter((pod) => !isPodTerminal(pod) && workloads.some((workload) => ownsPod(workload, pod)));
}

export function ownsPod({ kind, namespace, name }: DrillWorkload, { metadata }: Pod): boolean {
  const owner = metadata.ownerReferences?.[0] ?? { kind: 'Pod', name: metadata.name };
  if (metadata.namespace !== namespace) return false;
  if (kind !== 'Deployment') return owner.kind === kind && owner.name === name;
  return owner.name === `${name}-${metadata.labels?.['pod-template-hash']}`;
}
