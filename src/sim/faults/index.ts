import { clockSkewFault } from './clock-skew.ts';
import { cloudBrokenFault } from './cloud-broken.ts';
import { cloudSlowFault } from './cloud-slow.ts';
import { cloudThrottledFault } from './cloud-throttled.ts';
import { usage, UsageError, type ActiveFault, type Fault } from './fault.ts';
import { corruptFault } from './corrupt.ts';
import { duplicateFault } from './duplicate.ts';
import { fullDiskFault } from './full-disk.ts';
import { killFault } from './kill.ts';
import { latencyFault } from './latency.ts';
import { lossFault } from './loss.ts';
import { oneWayFault } from './one-way.ts';
import { partitionFault } from './partition.ts';
import { pauseFault } from './pause.ts';
import { powerOffFault } from './power-off.ts';
import { powerOnFault } from './power-on.ts';
import { slowFault } from './slow.ts';
import { slowDiskFault } from './slow-disk.ts';
import { tornWriteFault } from './torn-write.ts';
import { zoneOutageFault } from './zone-outage.ts';
import type { OfferedFault } from './on-map.ts';
import type { Scene } from './scene.ts';

export { UsageError, type ActiveFault, type Fault, type Target } from './fault.ts';
export type { Cut, Outage } from './outage.ts';
export { acceptedBy, commandOn, type OfferedFault } from './on-map.ts';
export type { Scene, SceneHost, SceneProcess } from './scene.ts';

/** Sorted by name. */
export const faults: readonly Fault<object>[] = [
  clockSkewFault,
  cloudBrokenFault,
  cloudSlowFault,
  cloudThrottledFault,
  corruptFault,
  duplicateFault,
  fullDiskFault,
  killFault,
  latencyFault,
  lossFault,
  oneWayFault,
  partitionFault,
  pauseFault,
  powerOffFault,
  powerOnFault,
  slowFault,
  slowDiskFault,
  tornWriteFault,
  zoneOutageFault,
];

const GROUPS = ['common', 'network', 'machine', 'disk', 'cloud'] as const;

/** The faults that the map offers, in the order of its palette. */
export const offeredFaults: readonly OfferedFault[] = GROUPS.flatMap((group) =>
  faults.filter((fault): fault is OfferedFault => fault.onMap?.group === group),
);

export interface ParsedFault {
  readonly fault: Fault<object>;
  readonly args: object;
}

export function parseFault(command: string, scene: Scene): ParsedFault {
  const [name, ...words] = splitWords(command);
  if (name === undefined) throw new UsageError(listOfFaults());
  const fault = faultNamed(name);
  if (fault === undefined) {
    const meant = words.map(faultNamed).find((found) => found !== undefined);
    if (meant !== undefined) throw usage(meant);
    const names = faults.map((candidate) => candidate.name).join(', ');
    throw new UsageError(`unknown fault "${name}"; expected one of: ${names}, heal`);
  }
  try {
    return { fault, args: fault.parse(words, scene) };
  } catch (error) {
    if (error instanceof UsageError && isMisordered(fault, words, scene)) throw usage(fault);
    throw error;
  }
}

/** The answer to `fault` alone. */
function listOfFaults(): string {
  const lines = [...faults, HEAL].map(
    ({ name, label, summary }) => `  ${name.padEnd(17)}${label.padEnd(21)}${summary}`,
  );
  return `Faults (\`fault NAME\` shows how to use one):\n${lines.join('\n')}`;
}

const HEAL = {
  name: 'heal',
  label: 'Heal',
  usage: 'heal <id> | heal <fault> | heal all',
  summary: 'heals active faults by number or name, or all of them',
};

function faultNamed(name: string | undefined): Fault<object> | undefined {
  return faults.find((candidate) => candidate.name === name);
}

const MOST_REORDERED = 4;

/** The same words in another order are correct: then the usage helps more than "unknown machine 500ms". */
function isMisordered(fault: Fault<object>, words: readonly string[], scene: Scene): boolean {
  if (words.length > MOST_REORDERED) return false;
  return permutations(words).some((order) => {
    try {
      fault.parse(order, scene);
      return true;
    } catch {
      return false;
    }
  });
}

function permutations(words: readonly string[]): string[][] {
  if (words.length <= 1) return [[...words]];
  return words.flatMap((word, i) =>
    permutations([...words.slice(0, i), ...words.slice(i + 1)]).map((rest) => [word, ...rest]),
  );
}

/** The state of the world once the command is carried out; throws a UsageError when it cannot be. */
export function describeFault(command: string, scene: Scene): string {
  const { fault, args } = parseFault(command, scene);
  return fault.describe(args, scene);
}

/** The faults that `heal …` ends; undefined for every other command. */
export function healTargets(active: ReadonlyMap<string, ActiveFault>, command: string): ActiveFault[] | undefined {
  const [verb, what, ...rest] = splitWords(command);
  if (verb !== 'heal') return undefined;
  if (what === undefined || rest.length > 0) throw usage(HEAL);
  const all = [...active.values()];
  if (what === 'all') return all;
  const found = all.filter(({ id, name }) => id === what || name === what);
  if (found.length > 0) return found;
  const known = all.map(({ id, command: injected }) => `${id} (${injected})`).join(', ');
  throw new UsageError(`no active fault "${what}"; ${known === '' ? 'nothing is broken' : `active: ${known}`}`);
}

/** The bar and the arrow are words even when no blanks surround them. */
export function splitWords(command: string): string[] {
  return command
    .replace(/(\||->)/g, ' $1 ')
    .split(/\s+/)
    .filter((word) => word !== '');
}
