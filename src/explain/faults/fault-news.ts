import type { Micros } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';
import type { World } from '../../observe/model/world.ts';
import { sentence } from '../../observe/selectors/words.ts';

/** The results of an instant's faults and heals. Empty: there are none. `isVeiled`: the user has to find the other faults. */
export function newsAt(history: History, world: World, at: Micros, isVeiled = false): string {
  const healed = history.faults.items.flatMap((span) => (span.until === at && span.healed ? [span.healed] : []));
  const begun = history.faults.items.filter((span) => span.at === at && span.healed === undefined);
  if (begun.some(({ mystery }) => mystery)) return 'Something is broken. Name the fault in the mystery panel.';
  if (begun.length > 0) return begun.map(({ text }) => sentence(text)).join('. ');
  if (healed.length === 0) return '';
  // Each text describes the moment after its own heal, so the next heal of the same instant may outdate it.
  const done = healed.length > 1 ? `${healed.length} faults were healed` : sentence(healed[0] ?? '');
  // A heal's own text says whether another fault still affects its target.
  if (isVeiled) return healed.length > 1 ? `${done}.` : 'The fault was healed.';
  const left = brokenNow(world);
  return left.length === 0 ? `${done}. Everything is healed.` : `${done}. Still broken: ${left.join('; ')}.`;
}

/** Active faults, and machines that are off for another reason. */
function brokenNow(world: World): string[] {
  const faults = [...world.faults.values()];
  const off = [...world.machines.values()].filter(
    ({ name, state }) => state === 'off' && !faults.some(({ targets }) => targets.includes(name)),
  );
  return [
    ...faults.map(({ text, mystery }) => (mystery ? 'the mystery' : text)),
    ...off.map(({ name }) => `${name} is off`),
  ];
}
