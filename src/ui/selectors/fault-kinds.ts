import { acceptedBy, offeredFaults, type OfferedFault } from '../../sim/faults/index.ts';
import { isIconName, type IconName } from '../base/icons.tsx';

/** A fault as the page offers it. All of its words come from its description in sim/faults. */
export interface FaultKind {
  readonly name: string;
  readonly label: string;
  readonly key: string;
  readonly icon: IconName;
  /** The toolbar shows it. */
  readonly common: boolean;
  /** `a machine or a link` */
  readonly accepts: string;
  readonly described: OfferedFault;
}

/** In the order of the menu. */
export const FAULTS: readonly FaultKind[] = offeredFaults.map((fault) => ({
  name: fault.name,
  label: fault.label,
  key: fault.onMap.key,
  icon: isIconName(fault.onMap.icon) ? fault.onMap.icon : 'kill',
  common: fault.onMap.group === 'common',
  accepts: acceptedBy(fault),
  described: fault,
}));

export function faultKind(name: string): FaultKind | undefined {
  return FAULTS.find((fault) => fault.name === name);
}
