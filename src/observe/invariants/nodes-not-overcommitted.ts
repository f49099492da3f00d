import { heldSpec } from '../../api/pods.ts';
import { quantityMilliValue } from '../../api/quantity.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import type { Action } from '../../sim/action.ts';
import type { Invariant } from './invariant.ts';

const FINISHED: ReadonlySet<string> = new Set(['Succeeded', 'Failed']);

/**
 * The guarantee of NodeResourcesFit, including pods that the scheduler has assumed but not yet seen as bound. A binding can succeed although
 * the scheduler gets an error. As upstream, the scheduler then gives the pod's room to others, so such a pod does not count.
 */
export const nodesNotOvercommitted: Invariant = {
  name: 'nodes not overcommitted',
  says: 'The pods of a node never request more CPU than the node has, unless the answer to a binding got lost.',
  hears: ['commit', 'cause'],
  create() {
    const capacity = new Map<string, number>();
    const pods = new Map<string, { readonly node: string; readonly cpu: number }>();
    /** Pods that a scheduler has tried to bind, and whether it has reported a failure since. */
    const failed = new Map<string, boolean>();
    return (event, { commit }) => {
      if (event.kind === 'cause') followBinding(failed, event.action);
      for (const { key, object } of commit?.changes ?? []) {
        if (key.startsWith('/registry/minions/') && object !== undefined) {
          const { status } = object as Node;
          capacity.set(object.metadata.name, quantityMilliValue(status?.allocatable?.['cpu'] ?? '0'));
        }
        if (!key.startsWith('/registry/pods/')) continue;
        const pod = object as Pod | undefined;
        if (pod === undefined) failed.delete(key);
        const node = pod?.spec.nodeName ?? '';
        if (pod === undefined || node === '' || FINISHED.has(pod.status?.phase ?? '')) {
          pods.delete(key);
          continue;
        }
        const bound = pods.get(key)?.node === node;
        pods.set(key, { node, cpu: requestOf(pod) });
        if (bound || requestOf(pod) === 0) continue;
        let sum = 0;
        for (const [other, one] of pods) if (one.node === node && failed.get(other) !== true) sum += one.cpu;
        const most = capacity.get(node);
        if (most !== undefined && sum > most) return `${key} was bound to ${node}: ${sum}m of ${most}m CPU requested`;
      }
      return undefined;
    };
  },
};

function followBinding(failed: Map<string, boolean>, action: Action): void {
  if (action.by !== 'component' || action.component !== 'scheduler' || action.kind !== 'Pod') return;
  const key = `/registry/pods/${action.namespace ?? ''}/${action.name}`;
  if (action.verb === 'bind' && !failed.has(key)) failed.set(key, false);
  if (action.verb === 'report' && failed.has(key)) failed.set(key, true);
}

function requestOf(pod: Pod): number {
  return heldSpec(pod).containers.reduce(
    (sum, container) => sum + quantityMilliValue(container.resources?.requests?.['cpu'] ?? '0'),
    0,
  );
}
