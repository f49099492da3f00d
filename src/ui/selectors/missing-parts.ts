import { processOf } from '../../observe/model/leaders.ts';
import { isUnconfigured } from '../../observe/model/setup-files.ts';
import type { World } from '../../observe/model/world.ts';
import { PART_NAMES, partState } from '../../observe/selectors/installed-parts.ts';

/** The machine isn't set up to run this component, so its absence is no failure. */
export function isMissing(world: World, host: string, program: string): boolean {
  // An unconfigured kubelet keeps starting and exiting.
  if (program === 'kubelet') return isUnconfigured(world, host);
  const part = PART_NAMES.find((name) => name === program);
  if (part === undefined || (processOf(world, host, program)?.state ?? 'exited') !== 'exited') return false;
  return isUnconfigured(world, host) || partState(world, part, host) !== 'installed';
}
