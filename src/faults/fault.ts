import type { Scope } from '../contracts/fault-scope.ts';
import type { Outage } from '../contracts/outage.ts';
import { MICROSECOND, MILLISECOND, MINUTE, SECOND, type Micros } from '../sim/env.ts';
import type { Scheduled } from '../sim/faults.ts';
import type { ClusterWorld, Scene, SceneHost, SceneProcess } from './scene.ts';

/** One way in which the world can fail. Each fault is defined in its own file and listed in index.ts. */
export interface Fault<Args extends object> {
  /** As typed after `fault`. */
  readonly name: string;
  /** Its display name on the page and in the terminal's list. */
  readonly label: string;
  readonly usage: string;
  readonly summary: string;
  /** A past-tense verb for what the user did, if there is a short one: `powered off`. */
  readonly verb?: string;
  /** How the map offers it. Without this, the fault can only be typed. */
  readonly onMap?: OnMap;
  /** The word in its command that `resize` and the fault's chip can change. */
  readonly sizes?: Sizes;
  /** It takes effect once and doesn't last, so there is nothing to heal. */
  readonly isInstant?: true;
  /** Its behaviour when the command names Pods rather than machines. */
  readonly onPods?: Behaviour<Scoped>;
  /** Throws a UsageError that says how to fix the command. The page calls it before offering a target, and book.ts before injecting. */
  parse(words: readonly string[], scene: Scene): Args;
  /** The affected hosts, and processes as `host/process`. */
  targets(args: Args): readonly string[];
  /** The state of the world while the fault lasts. Its preview uses the future tense. */
  describe(args: Args, scene: Scene, verb: Tense): string;
  /** Further sentences about its immediate consequences. */
  follows?(args: Args, scene: Scene): readonly string[];
  /** The parts that stop working. The page draws them and derives the cluster's reaction. */
  outage?(args: Args, scene: Scene): Outage;
  /** Injects the fault. Returns how to heal it, or undefined if nothing lasts. */
  inject(world: ClusterWorld, args: Args, id: string, injector: Injector): Lasting | undefined;
}

/** Conjugates a verb, given its base form and its present form. */
export type Tense = (base: string, present: string) => string;

export const PRESENT: Tense = (_, present) => present;
export const FUTURE: Tense = (base) => `will ${base}`;

/** Lets the chaos monkey inject and heal faults of its own. */
export interface Injector {
  /** Returns false if the command can't be carried out now. */
  inject(command: string, id: string, healsAt: Micros): boolean;
  heal(id: string): void;
}

export type Behaviour<Args extends object> = Pick<
  Fault<Args>,
  'usage' | 'parse' | 'targets' | 'describe' | 'follows' | 'outage' | 'inject'
>;

/** The arguments of a fault on Pods. */
export interface Scoped {
  readonly scope: Scope;
}

export interface Sizes {
  readonly pattern: RegExp;
  readonly choices: readonly string[];
  /** The default size for a command that gives none, and the index at which to insert it. */
  readonly implied?: { readonly word: string; readonly at: number };
}

export const DURATION_WORD = /^[\d.]+(us|ms|s|m|h|d)(\+-.+)?$/;

/** A fault that lasts until it is healed. */
export interface Lasting {
  /** Undoes the fault and returns a description of the resulting state. */
  heal(world: ClusterWorld, isResized?: boolean): string;
  /** Whether something else has ended it, such as powering the machine on or killing the paused process. */
  isOver?(): boolean;
}

export interface ActiveFault extends Lasting {
  readonly id: string;
  readonly name: string;
  readonly command: string;
  readonly text: string;
  readonly targets: readonly string[];
  readonly scope: Scope | undefined;
  /** Heals it when its duration is over. */
  readonly expiry: Scheduled | undefined;
  /** It is a mystery, so messages must not reveal it. */
  readonly isSecret?: true;
}

/** The command cannot be carried out as written. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

export function hostNamed<H extends SceneHost>(scene: { readonly hosts: ReadonlyMap<string, H> }, name: string): H {
  const host = scene.hosts.get(name);
  if (host !== undefined) return host;
  // `door`, the host of outside clients, has a different name on the map.
  const names = [...scene.hosts.keys()].filter((host) => host !== 'door');
  throw new UsageError(`unknown machine "${name}"; expected one of: ${names.join(', ')}`);
}

/** A machine that has power. */
export function poweredHost<H extends SceneHost>(scene: { readonly hosts: ReadonlyMap<string, H> }, name: string): H {
  const host = hostNamed(scene, name);
  if (!host.on) throw new UsageError(`${name} is already off; use: power-on ${name}`);
  return host;
}

/** `host/process`, where the second part may also be the program's name if only one process runs it. */
export function processNamed<P extends SceneProcess>(
  scene: { readonly hosts: ReadonlyMap<string, SceneHost<P>> },
  id: string,
): P {
  const slash = id.indexOf('/');
  const host = hostNamed(scene, id.slice(0, slash));
  const name = id.slice(slash + 1);
  const exact = host.processes.get(name);
  if (exact !== undefined) return exact;
  const running = [...host.processes.values()].filter((process) => process.program === name);
  const [only] = running;
  if (only !== undefined && running.length === 1) return only;
  const passive = host.passive?.get(name);
  if (passive !== undefined) throw new UsageError(`in Kubarium, ${passive.program} can only be killed`);
  const names = [...host.processes.values()].map(nameOf);
  const living = names.length === 0 ? 'none, it is off' : names.join(', ');
  throw new UsageError(`no single process "${name}" runs on ${host.name}; its processes: ${living}`);
}

/** A shim or pause process, by `host/name`. */
export function passiveNamed<P>(
  scene: { readonly hosts: ReadonlyMap<string, { readonly passive?: ReadonlyMap<string, P> }> },
  id: string,
): P | undefined {
  const slash = id.indexOf('/');
  return scene.hosts.get(id.slice(0, slash))?.passive?.get(id.slice(slash + 1));
}

const CONTAINER_ID = /^[0-9a-f]{64}(\.shim)?$/;

/** A container's process is named by its ID, which means nothing to people, so show its program instead. */
export function nameOf({ name, program }: SceneProcess): string {
  return CONTAINER_ID.test(name) ? program : name;
}

/** The name to use in a sentence for a machine or a process ID. */
export function calledIn(scene: Scene, target: string): string {
  const slash = target.indexOf('/');
  if (slash < 0) return target;
  const host = target.slice(0, slash);
  const name = target.slice(slash + 1);
  const processes = [...(scene.hosts.get(host)?.processes.values() ?? [])];
  const process =
    processes.find((each) => each.name === name) ??
    processes.find((each) => each.program === name) ??
    passiveNamed(scene, target);
  if (process === undefined) return `${name} on ${host}`;
  return nameInPod(process, processes) ?? `${nameOf(process)} on ${host}`;
}

/** Names a process after its Pod, unless it is a component that the map shows under its own name. */
function nameInPod({ program, partOf }: SceneProcess, neighbours: readonly SceneProcess[]): string | undefined {
  if (partOf === undefined) return undefined;
  const { namespace, pod, container } = partOf;
  if (container === undefined) return `the ${program} process of ${pod}`;
  if (namespace === 'kube-system' && container === program) return undefined;
  const containers = neighbours.filter((each) => each.partOf?.namespace === namespace && each.partOf.pod === pod);
  return containers.length > 1 ? `container ${container} of ${pod}` : pod;
}

export function usage({ usage, onPods }: Pick<Fault<object>, 'usage' | 'onPods'>): UsageError {
  return new UsageError(`usage: ${usage}${onPods === undefined ? '' : `\n   or: ${onPods.usage}`}`);
}

export function onlyWord(words: readonly string[], fault: Pick<Fault<object>, 'usage' | 'onPods'>): string {
  const [word] = words;
  if (word === undefined || words.length !== 1) throw usage(fault);
  return word;
}

const HOUR: Micros = 60 * MINUTE;
export const DAY: Micros = 24 * HOUR;
/** Keeps times exact in microseconds, and clocks after 1970. */
const MAX_DAYS = 18_000;
const UNITS: Readonly<Record<string, Micros>> = {
  us: MICROSECOND,
  ms: MILLISECOND,
  s: SECOND,
  m: MINUTE,
  h: HOUR,
  d: DAY,
};

/** `200ms`, `1.5s`, `2m`, `3h`, `400d`. */
export function parseMicros(word: string | undefined, what: string): Micros {
  const match = /^(\d+)(?:\.(\d{1,6}))?(us|ms|s|m|h|d)$/.exec(word ?? '');
  const unit = UNITS[match?.[3] ?? ''];
  if (match === null || unit === undefined) {
    throw new UsageError(`${what} must be a duration such as 200ms or 1.5s, not "${word ?? ''}"`);
  }
  const whole = Number(match[1]) * unit;
  // Stored runs may have longer durations in the small units, so those only have to be exact.
  const limit = unit >= HOUR ? MAX_DAYS * DAY : Number.MAX_SAFE_INTEGER;
  if (whole > limit) throw new UsageError(`${what} must be at most ${MAX_DAYS}d, not "${match[0]}"`);
  const fraction = (match[2] ?? '').padEnd(6, '0');
  return whole + Math.floor((Number(fraction) * unit) / 1_000_000);
}

export function showMicros(micros: Micros): string {
  if (micros >= HOUR && micros % HOUR === 0) return micros % DAY === 0 ? `${micros / DAY}d` : `${micros / HOUR}h`;
  if (micros >= SECOND && micros % MILLISECOND === 0) return `${micros / SECOND}s`;
  return micros % MILLISECOND === 0 ? `${micros / MILLISECOND}ms` : `${micros}us`;
}

/** How the map offers a fault. */
export interface OnMap {
  /** What it affects. The menu's headings are derived from this and `on`. */
  readonly group: 'machine' | 'network' | 'process' | 'app' | 'disk' | 'cloud';
  /** One short line for the menu. */
  readonly brief: string;
  /** Its keyboard shortcut. */
  readonly key: string;
  /** The name of an icon in ui/base/icons.tsx. */
  readonly icon: string;
  /** `pods`: a Pod or a workload. `call`: the arrow between two applications. */
  readonly on: readonly TargetKind[];
  /** The words after `fault`. `where` is `worker-1`, `worker-1/kubelet` or `cp-1 | cp-2`. `host` is undefined for a link. */
  command(where: string, host?: SceneHost): string;
  /** Replaces `command` for Pods, Services and arrows, where a different size is needed for a visible effect. */
  podCommand?(where: string): string;
  /** Why it would do nothing on this machine. */
  pointless?(host: SceneHost): string | undefined;
  /** Why it would do nothing on these Pods. */
  pointlessOnPods?(scope: Scope, scene: Scene): string | undefined;
}

/** Something that the user points at on the map. Components and Pods count as processes. */
export type Target =
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'process'; readonly host: string; readonly name: string }
  | { readonly kind: 'link'; readonly a: string; readonly b: string }
  | { readonly kind: 'scope'; readonly scope: Scope };

export type TargetKind = Exclude<Target['kind'], 'scope'> | 'pods' | 'service' | 'call';
