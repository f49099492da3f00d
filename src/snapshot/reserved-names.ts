import { RESERVED_NAMES } from '../contracts/snapshot.ts';
import type { Inventory } from './inventory.ts';

/** Such a Node keeps its hostname label, so selectors and volumes still find it. */
export function renameReservedNodes(inventory: Inventory): void {
  for (const reserved of RESERVED_NAMES) {
    const node = inventory.get('Node', reserved);
    if (node === undefined) continue;
    let name = `${reserved}-node`;
    while (inventory.get('Node', name) !== undefined) name += '-node';
    inventory.remove(node);
    inventory.add('Node', { ...node, metadata: { ...node.metadata, name } });
    for (const { metadata, spec } of inventory.list('Pod')) {
      if (spec.nodeName !== reserved) continue;
      spec.nodeName = name;
      for (const owner of metadata.ownerReferences ?? []) if (owner.kind === 'Node') owner.name = name;
    }
    inventory.notes.add(
      'not-simulated',
      `Kubarium has its own machine named ${reserved}, so that Node is ${name} here.`,
    );
  }
}
