import type { Invariant } from './invariant.ts';

/** Two file systems on one disk would destroy each other's data. */
export const oneMachinePerDisk: Invariant = {
  name: 'one machine per disk',
  says: 'A disk is attached to one machine only.',
  subscribesTo: ['disk'],
  create() {
    const machines = new Map<string, string>();
    return (event) => {
      if (event.kind !== 'note' || event.note.type !== 'disk') return undefined;
      const { disk, machine, state } = event.note;
      const before = machines.get(disk);
      if (state === 'attached') machines.set(disk, machine);
      else if (before === machine) machines.delete(disk);
      return state === 'attached' && before !== undefined && before !== machine
        ? `${disk} is attached to ${before} and to ${machine}`
        : undefined;
    };
  },
};
