import type { Mystery } from '../contracts/fault-scope.ts';
import type { Micros } from '../sim/env.ts';
import { clockSkewFault } from './clock-skew.ts';
import { cloudBrokenFault } from './cloud-broken.ts';
import { cloudSlowFault } from './cloud-slow.ts';
import { cloudThrottledFault } from './cloud-throttled.ts';
import { corruptFault } from './corrupt.ts';
import { dnsErrorFault } from './dns-error.ts';
import { duplicateFault } from './duplicate.ts';
import { parseMicros, PRESENT, usage, UsageError, type ActiveFault, type Fault, type Scoped } from './fault.ts';
import { fullDiskFault } from './full-disk.ts';
import { httpErrorFault } from './http-error.ts';
import { killFault } from './kill.ts';
import { latencyFault } from './latency.ts';
import { lossFault } from './loss.ts';
import { memoryLeakFault } from './memory-leak.ts';
import { monkeyFault } from './monkey.ts';
import type { OfferedFault } from './on-map.ts';
import { oneWayFault } from './one-way.ts';
import { partitionFault } from './partition.ts';
import { pauseFault } from './pause.ts';
import { namesPods, type Scope } from './pod-target.ts';
import { powerOffFault } from './power-off.ts';
import { powerOnFault } from './power-on.ts';
import type { Scene } from './scene.ts';
import { slowDiskFault } from './slow-disk.ts';
import { slowFault } from './slow.ts';
import { tornWriteFault } from './torn-write.ts';
import { zoneOutageFault } from './zone-outage.ts';

export { UsageError, type ActiveFault, type Fault, type Target } from './fault.ts';
export type { Cut, Outage } from '../contracts/outage.ts';
export { acceptedBy, commandOn, type OfferedFault } from './on-map.ts';
export type { Scene, SceneHost, SceneProcess } from './scene.ts';

/** Sorted by name. */
export const faults: readonly Fault<object>[] = [
  clockSkewFault,
  cloudBrokenFault,
  cloudSlowFault,
  cloudThrottledFault,
  corruptFault,
  dnsErrorFault,
  duplicateFault,
  fullDiskFault,
  httpErrorFault,
  killFault,
  latencyFault,
  lossFault,
  memoryLeakFault,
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

const GROUPS = ['machine', 'network', 'process', 'app', 'disk', 'cloud'] as const;

/** The faults that the map offers, in the order of its palette. */
export const offeredFaults = GROUPS.flatMap((group) =>
  faults.filter((fault): fault is Fault<object> & OfferedFault => fault.onMap?.group === group),
);

export interface ParsedFault {
  readonly fault: Fault<object>;
  readonly args: object;
  readonly scope: Scope | undefined;
  /** The word that `resize` replaces. */
  readonly size: string | undefined;
  readonly duration: Micros | undefined;
  readonly mystery?: Mystery;
}

export function parseFault(command: string, scene: Scene): ParsedFault {
  const [name, ...given] = splitWords(command);
  if (name === undefined) throw new UsageError(listOfFaults());
  const named = faultNamed(name);
  if (named === undefined) {
    const meant = given.map(faultNamed).find((found) => found !== undefined);
    if (meant !== undefined) throw usage(meant);
    const names = faults.map((candidate) => candidate.name).join(', ');
    throw new UsageError(`unknown fault "${name}"; expected one of: ${names}, monkey, heal, resize`);
  }
  const { words, duration } = splitDuration(named, given);
  const fault = namesPods(words, scene) ? onPods(named) : named;
  try {
    const args: Partial<Scoped> = fault.parse(words, scene);
    const size = words.find((word) => fault.sizes?.pattern.test(word)) ?? fault.sizes?.implied?.word;
    return { fault, args, scope: args.scope, size, duration };
  } catch (error) {
    if (error instanceof UsageError && isMisordered(fault, words, scene)) throw usage(fault);
    throw error;
  }
}

/** Strips a trailing `for 30s`. */
function splitDuration(fault: Fault<object>, words: string[]): { words: string[]; duration?: Micros } {
  if (words.at(-1) === 'for' && !fault.isInstant) throw new UsageError('"for" needs a duration such as 30s');
  if (words.at(-2) !== 'for') return { words };
  if (fault.isInstant) throw new UsageError(`${fault.name} is over at once, so it takes no duration`);
  const duration = parseMicros(words.at(-1), 'the time after "for"');
  if (duration === 0) throw new UsageError('the time after "for" must be more than 0');
  return { words: words.slice(0, -2), duration };
}

function onPods(fault: Fault<object>): Fault<object> {
  const { name, label, summary, verb, onMap, sizes, isInstant, onPods: behaviour } = fault;
  if (behaviour !== undefined)
    return {
      name,
      label,
      summary,
      ...(verb && { verb }),
      ...(sizes && { sizes }),
      ...(isInstant && { isInstant }),
      ...behaviour,
    };
  if (onMap === undefined || onMap.on.includes('pods')) return fault;
  throw new UsageError(`${name} acts on machines, not on Pods; usage: ${fault.usage}`);
}

/** What `fault` prints without arguments. */
function listOfFaults(): string {
  const lines = [...faults, monkeyFault, MYSTERY, HEAL, RESIZE].map(
    ({ name, label, summary }) => `  ${name.padEnd(17)}${label.padEnd(21)}${summary}`,
  );
  return `Faults (\`fault NAME\` shows how to use one, and \`for 30s\` at the end heals it after that time):\n${lines.join('\n')}`;
}

const HEAL = {
  name: 'heal',
  label: 'Heal',
  usage: 'heal <id> | heal <fault> | heal all',
  summary: 'heals active faults by number or name, or all of them',
};

const RESIZE = {
  name: 'resize',
  label: 'Resize',
  usage: 'resize <id> <size> [for <duration>]',
  summary: "changes an active fault's delay, share, rate or factor",
};

export const MYSTERY = {
  name: 'mystery',
  label: 'Mystery',
  usage: 'mystery <seed> <fault> or <fault> [or …]',
  summary: 'secretly injects one of several faults',
};

function faultNamed(name: string | undefined): Fault<object> | undefined {
  return name === monkeyFault.name ? monkeyFault : faults.find((candidate) => candidate.name === name);
}

const MOST_REORDERED = 4;

/** Whether the words would be valid in another order, in which case the usage helps more than "unknown machine 500ms". */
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

/** Describes the world after the command has run. Throws a UsageError if it can't run. */
export function describeFault(command: string, scene: Scene): string {
  const { fault, args } = parseFault(command, scene);
  return fault.describe(args, scene, PRESENT);
}

/** The faults that `heal …` ends; undefined for every other command. */
export function healTargets(active: ReadonlyMap<string, ActiveFault>, command: string): ActiveFault[] | undefined {
  const [verb, what, ...rest] = splitWords(command);
  if (verb !== 'heal') return undefined;
  if (what === undefined || rest.length > 0) throw usage(HEAL);
  return what === 'all' ? [...active.values()] : activeFaults(active, what);
}

/** The fault that `resize …` changes, and its new command; undefined for every other command. */
export function resizeTarget(
  active: ReadonlyMap<string, ActiveFault>,
  command: string,
): { readonly fault: ActiveFault; readonly command: string; readonly hasDuration: boolean } | undefined {
  const [verb, what, size, ...rest] = splitWords(command);
  if (verb !== 'resize') return undefined;
  const hasDuration = rest.length === 2 && rest[0] === 'for';
  if (what === undefined || size === undefined || (rest.length > 0 && !hasDuration)) throw usage(RESIZE);
  const [fault, other] = activeFaults(active, what);
  if (fault === undefined || other !== undefined)
    throw new UsageError(`several faults are called ${what}; use a number`);
  if (fault.isSecret) throw new UsageError(`fault ${fault.id} is a mystery, so its size can't be changed`);
  const words = splitWords(fault.command);
  const sizes = faultNamed(fault.name)?.sizes;
  if (sizes === undefined) throw new UsageError(`fault ${fault.id} (${fault.command}) has no size`);
  if (sizes.implied && !words.some((word) => sizes.pattern.test(word)))
    words.splice(sizes.implied.at, 0, sizes.implied.word);
  const at = words.findIndex((word) => sizes.pattern.test(word));
  if (!sizes.pattern.test(size)) throw new UsageError(`expected a size such as ${words[at]}, not "${size}"`);
  const kept = hasDuration && words.at(-2) === 'for' ? words.slice(0, -2) : words;
  return { fault, command: [...kept.with(at, size), ...rest].join(' '), hasDuration };
}

function activeFaults(active: ReadonlyMap<string, ActiveFault>, what: string): ActiveFault[] {
  const all = [...active.values()];
  const found = all.filter(({ id, name, isSecret }) => id === what || (isSecret ? MYSTERY.name : name) === what);
  if (found.length > 0) return found;
  const known = all.map(({ id, command, isSecret }) => `${id} (${isSecret ? 'a mystery' : command})`).join(', ');
  throw new UsageError(`no active fault "${what}"; ${known === '' ? 'nothing is broken' : `active: ${known}`}`);
}

/** `|` and `->` are separate words even without spaces around them. */
export function splitWords(command: string): string[] {
  return command
    .replace(/(\||->)/g, ' $1 ')
    .split(/\s+/)
    .filter((word) => word !== '');
}
