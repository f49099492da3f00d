import type { MenuSection } from '../commands/command-menu.tsx';
import { FAULTS, type FaultKind } from '../selectors/fault-kinds.ts';
import type { Mode } from '../stores/view-store.ts';
import { faultCommand } from './palette-commands.ts';

type OnMap = FaultKind['described']['onMap'];
type Section = readonly [heading: string, has: (onMap: OnMap) => boolean];

const TRAFFIC: Section = ['Traffic of Pods and Services', ({ on }) => on.includes('call')];
const PODS: Section = ['Pods and workloads', ({ on }) => on.includes('pods')];
const APPS: Section = ['Pods and Services', ({ group }) => group === 'app'];
const MACHINES: Section = ['Machines', ({ group }) => group === 'machine'];
const LINKS: Section = ['Links between machines', ({ on }) => on.includes('link')];
const PROCESSES: Section = ['Processes', ({ group }) => group === 'process'];
const DISKS: Section = ['Disks', ({ group }) => group === 'disk'];
const CLOUD: Section = ['The cloud', ({ group }) => group === 'cloud'];

/** A fault that can hit several kinds of target is listed under the first heading that fits. */
const SECTIONS: Readonly<Record<Mode, readonly Section[]>> = {
  apps: [TRAFFIC, PODS, MACHINES, LINKS, DISKS, CLOUD],
  calls: [TRAFFIC, PODS, MACHINES, LINKS, DISKS, CLOUD],
  machines: [MACHINES, LINKS, PROCESSES, DISKS, APPS, CLOUD],
};

const COMMON_FIRST = FAULTS.toSorted((a, b) => Number(b.common) - Number(a.common));

/** The fault menu of a view. It leaves out the faults for which `isInToolbar` is true when it opens. */
export function faultSections(mode: Mode, isInToolbar: (name: string) => boolean): MenuSection[] {
  const sectionOf = ({ described }: FaultKind) => SECTIONS[mode].find(([, has]) => has(described.onMap));
  return SECTIONS[mode].map((section) => ({
    heading: section[0],
    commands: COMMON_FIRST.filter((fault) => sectionOf(fault) === section).map((fault) => ({
      ...faultCommand(fault),
      description: fault.described.onMap.brief,
      applies: (context) => !isInToolbar(fault.name) && faultCommand(fault).applies?.(context) !== false,
    })),
  }));
}
