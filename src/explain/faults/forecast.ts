import { shownNames } from '../../observe/model/shown-names.ts';
import type { World } from '../../observe/model/world.ts';
import { sentence } from '../../observe/selectors/words.ts';
import type { Outage } from '../../sim/faults/index.ts';
import type { Aim } from './aim.ts';
import { downtimeOf, reactionsTo, restartOf, textOf } from './reactions.ts';

/** The sentences that say what a fault will do, or why it is impossible. */
export function forecastOf(world: World, aim: Aim): string[] {
  if (aim.command === undefined) return [shownNames(aim.reason)];
  const { meaning, scene } = aim;
  const { fault, args } = meaning;
  const outage = fault.outage?.(args, scene);
  return [
    `${sentence(fault.describe(args, scene))}.`,
    ...(fault.follows?.(args, scene) ?? []),
    ...consequencesOf(world, outage),
  ].map(shownNames);
}

/** The cluster's reactions, the gravest first. */
export function consequencesOf(world: World, outage: Outage | undefined): string[] {
  if (outage === undefined) return [];
  const restarts = (outage.ended ?? []).flatMap((id) => [...downtimeOf(world, id), restartOf(world, id)]);
  return [...restarts, ...reactionsTo(world, outage).map(textOf)];
}
