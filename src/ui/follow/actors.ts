import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import type { Actor } from '../../observe/model/follow-step.ts';
import { hostOf, type World } from '../../observe/model/world.ts';

/** A component that runs in a Pod gets both names, and the map uses the one that it draws. */
export function actorOf(world: World, process: string): Actor {
  const pod = podOfProcess(world, process)?.uid;
  return { host: hostOf(process), program: world.processes.get(process)?.program ?? '', ...(pod && { pod }) };
}
