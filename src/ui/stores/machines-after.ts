import { zonesIn, type MachineInfo } from './map-layout.ts';

/** The machines after one has come or gone. All others keep their places, and a new one takes the first free place. */
export function machinesAfter(
  machines: readonly MachineInfo[],
  changed: MachineInfo,
  state: 'created' | 'deleted',
): MachineInfo[] {
  const counts = new Map<string, number>();
  const inZones = zonesIn(machines).length > 1;
  const placeOf = ({ zone = '' }: MachineInfo): string => (inZones ? zone : '');
  const settled = machines.map((machine): MachineInfo => {
    if (machine.role !== 'worker') return machine;
    const next = counts.get(placeOf(machine)) ?? 0;
    counts.set(placeOf(machine), next + 1);
    return { ...machine, slot: machine.slot ?? next };
  });
  const others = settled.filter(({ name }) => name !== changed.name);
  if (state === 'deleted') return others;
  const taken = new Set(
    others.flatMap((machine) => (placeOf(machine) === placeOf(changed) ? (machine.slot ?? []) : [])),
  );
  let slot = 0;
  while (taken.has(slot)) slot++;
  return [...others, { ...changed, slot }];
}
