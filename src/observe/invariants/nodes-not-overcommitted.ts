import { heldSpec } from '../../api/pods.ts';
import { quantityMilliValue } from '../../api/quantity.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import { PREFIX } from '../store/stored.ts';
import { Bindings } from './bindings.ts';
import type { Invariant } from './invariant.ts';

const FINISHED: ReadonlySet<string> = new Set(['Succeeded', 'Failed']);

/** The guarantee of NodeResourcesFit, including pods that the scheduler has assumed but not yet seen as bound. */
export const nodesNotOvercommitted: Invariant = {
  name: 'nodes not overcommitted',
  says: 'The scheduler keeps CPU requests within a node’s allocatable CPU, unless the response to a binding was lost.',
  subscribesTo: ['commit', 'cause', 'belief', 'lease'],
  create(exemptions) {
    const capacity = new Map<string, number>();
    const pods = new Map<string, { readonly node: string; readonly cpu: number }>();
    const bindings = new Bindings();
    exemptions.push(bindings);
    return (event, { commit }) => {
      bindings.fold(event);
      if (commit === undefined) return undefined;
      for (const change of commit.changes) {
        const { key } = change;
        if (key.startsWith(PREFIX.nodes) && change.object !== undefined) {
          const { metadata, status } = change.object as Node;
          capacity.set(metadata.name, quantityMilliValue(status?.allocatable?.['cpu'] ?? '0'));
        }
        if (!key.startsWith(PREFIX.pods)) continue;
        const pod = change.object as Pod | undefined;
        if (pod === undefined) bindings.forget(key);
        const node = pod?.spec.nodeName ?? '';
        if (pod === undefined || node === '' || FINISHED.has(pod.status?.phase ?? '')) {
          pods.delete(key);
          continue;
        }
        const bound = pods.get(key)?.node === node;
        pods.set(key, { node, cpu: requestOf(pod) });
        if (bound) continue;
        bindings.stored(key, event, commit.revision);
        // A pod that is created with a node passes no scheduler.
        if (change.created || requestOf(pod) === 0) continue;
        const there: string[] = [];
        for (const [other, one] of pods) if (one.node === node) there.push(other);
        const sum = bindings.mustFit(key, there).reduce((total, one) => total + (pods.get(one)?.cpu ?? 0), 0);
        const most = capacity.get(node);
        if (most !== undefined && sum > most) return `${key} was bound to ${node}: ${sum}m of ${most}m CPU requested`;
      }
      return undefined;
    };
  },
};

function requestOf(pod: Pod): number {
  return heldSpec(pod).containers.reduce(
    (sum, container) => sum + quantityMilliValue(container.resources?.requests?.['cpu'] ?? '0'),
    0,
  );
}
