import { drainCommand } from '../../contracts/drain-command.ts';
import { acceptedBy, offeredFaults, type OfferedFault } from '../../faults/index.ts';
import { isIconName, type IconName } from '../base/icons.tsx';
import type { JsonObject } from '../../sim/env.ts';
import type { Mode } from '../stores/view-store.ts';

/** A fault as the page offers it. All of its words come from its description in src/faults. */
export interface FaultKind {
  readonly name: string;
  readonly label: string;
  readonly key: string;
  readonly icon: IconName;
  /** The toolbar of the Machines view shows it. */
  readonly common: boolean;
  /** `a machine or a link` */
  readonly accepts: string;
  readonly described: OfferedFault;
}

/** The faults in each view's toolbar. Power off comes first, because a newcomer drags it first. */
const COMMON: Readonly<Record<Mode, readonly string[]>> = {
  machines: ['power-off', 'partition', 'kill'],
  apps: ['power-off', 'latency', 'partition'],
  calls: ['power-off', 'latency', 'partition'],
};

/** It is offered with the faults, but its command is kubectl's. The letters are all taken. */
export const DRAIN: OfferedFault = {
  name: 'drain',
  label: 'Drain',
  onMap: {
    group: 'machine',
    brief: 'Evicts its Pods with kubectl drain',
    key: '7',
    icon: 'drain',
    on: ['machine'],
    command: drainCommand,
  },
};

/** In the order of the menu. */
export const FAULTS: readonly FaultKind[] = [DRAIN, ...offeredFaults].map((fault) => ({
  name: fault.name,
  label: fault.label,
  key: fault.onMap.key,
  icon: isIconName(fault.onMap.icon) ? fault.onMap.icon : 'kill',
  common: COMMON.machines.includes(fault.name),
  accepts: acceptedBy(fault),
  described: fault,
}));

export function faultKind(name: string): FaultKind | undefined {
  return FAULTS.find((fault) => fault.name === name);
}

/** Up to this size, a cluster with zones keeps the usual toolbar. */
const MAX_WORKERS_OF_SMALL = 8;

/** People ask of a real or a large cluster whether it can lose a node or a zone. */
export function commonFaults(mode: Mode, topology: JsonObject, hasZones: boolean): FaultKind[] {
  const isLarge = hasZones && Number(topology['workers']) > MAX_WORKERS_OF_SMALL;
  const ofLarge = ['power-off', 'drain', hasZones ? 'zone-outage' : 'partition'];
  const names = isLarge || topology['snapshot'] !== undefined ? ofLarge : COMMON[mode];
  return names.flatMap((name) => faultKind(name) ?? []);
}
