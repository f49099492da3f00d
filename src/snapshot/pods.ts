import { isPodReady, qosClass } from '../api/pods.ts';
import { pathOf, type Inventory, type Item } from './inventory.ts';

/** Keeps each Pod in the state that it had. */
export function settlePods(inventory: Inventory): void {
  const { notes } = inventory;
  for (const pod of inventory.list('Pod')) {
    const { nodeName } = pod.spec;
    if (nodeName === undefined) {
      notes.add('broken', 'Pods that were Pending without a node', pathOf(pod));
      pod.status = { phase: 'Pending', qosClass: qosClass(pod.spec) };
    } else if (inventory.get('Node', nodeName) === undefined) {
      notes.add('skipped', "Pods whose node isn't in the snapshot", pathOf(pod));
      inventory.remove(pod);
    } else settleBoundPod(inventory, pod);
  }
}

function settleBoundPod({ notes }: Inventory, pod: Item<'Pod'>): void {
  const phase = pod.status?.phase === 'Pending' ? 'Pending' : 'Running';
  const isReady = phase === 'Running' && (pod.status?.conditions === undefined || isPodReady(pod));
  if (!isReady) notes.add('broken', "Pods that weren't Ready, and stay so until they are replaced", pathOf(pod));
  pod.status = {
    phase,
    qosClass: qosClass(pod.spec),
    conditions: [
      ...['Initialized', 'PodScheduled'].map((type) => ({ type, status: 'True' })),
      ...['ContainersReady', 'Ready'].map((type) => ({ type, status: isReady ? 'True' : 'False' })),
    ],
  };
}
