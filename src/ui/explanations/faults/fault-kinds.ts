import { acceptedBy, commandOn, offeredFaults, parseFault, UsageError } from '../../../sim/faults/index.ts';
import type {
  OfferedFault,
  ParsedFault,
  Scene,
  SceneProcess,
  Target as PhysicalTarget,
} from '../../../sim/faults/index.ts';
import type { Micros } from '../../../sim/env.ts';
import { isIconName, type IconName } from '../../base/icons.tsx';
import { targetName, type Target } from '../../stores/view-store.ts';
import type { FaultState, World } from '../../stores/world.ts';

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

/** The effect of a fault on a target: the command and its meaning, or the reason why it is impossible. */
export type Aim =
  | { readonly command: string; readonly meaning: ParsedFault; readonly scene: Scene }
  | { readonly command?: undefined; readonly reason: string };

export function aimAt(world: World, { described, label }: FaultKind, target: Target): Aim {
  const physical = physicalTarget(world, target);
  if (physical === undefined) return { reason: `${label} needs something that runs: ${targetName(target)} does not.` };
  return aimWith(world, (scene) => commandOn(described, physical, scene));
}

export function aimWith(world: World, commandIn: (scene: Scene) => string): Aim {
  const scene = sceneOf(world);
  try {
    const command = commandIn(scene);
    return { command, meaning: parseFault(command, scene), scene };
  } catch (error) {
    if (error instanceof UsageError) return { reason: error.message };
    throw error;
  }
}

/** Faults affect machines, processes and links. A component stands for its process, a pod for its first running container. */
function physicalTarget(world: World, target: Target): PhysicalTarget | undefined {
  switch (target.kind) {
    case 'machine':
    case 'link':
      return target;
    case 'component':
      return { kind: 'process', host: target.host, name: target.program };
    case 'pod': {
      const containers = [...(world.sandboxes.get(target.uid)?.containers.values() ?? [])];
      const running = containers.find((container) => container.state === 'running');
      return running === undefined ? undefined : { kind: 'process', host: target.host, name: running.id };
    }
    default:
      return undefined;
  }
}

let known: { readonly world: World; readonly now: Micros; readonly scene: Scene } | undefined;

/** The machines and living processes, as the page has recorded them. Many targets are tried against one scene. */
function sceneOf(world: World): Scene {
  if (known?.world !== world || known.now !== world.now) known = { world, now: world.now, scene: readScene(world) };
  return known.scene;
}

function readScene(world: World): Scene {
  const hosts = new Map(
    [...world.machines.values()].map(({ name, state, zone }) => [
      name,
      { name, on: state !== 'off', paused: state === 'paused', zone, processes: new Map<string, SceneProcess>() },
    ]),
  );
  for (const { id, host, program, state } of world.processes.values()) {
    if (state === 'exited') continue;
    const name = id.slice(host.length + 1);
    hosts.get(host)?.processes.set(name, { id, name, program, paused: state === 'paused' });
  }
  return { hosts };
}

/** Two machines without traffic between them, or only from the second to the first. */
export interface CutLink {
  readonly a: string;
  readonly b: string;
  readonly oneWay: boolean;
}

/** The links that faults cut. */
export function cutsOf(faults: Iterable<FaultState>): CutLink[] {
  const cut = new Set<string>();
  for (const { outage } of faults)
    for (const { from, to } of outage?.cuts ?? []) for (const a of from) for (const b of to) cut.add(`${a}|${b}`);
  return [...cut].flatMap((link): CutLink[] => {
    const [a = '', b = ''] = link.split('|');
    const oneWay = !cut.has(`${b}|${a}`);
    return oneWay || a < b ? [{ a, b, oneWay }] : [];
  });
}

/** The faults that disturb or cut the link between two machines. */
export function faultsOnLink(faults: Iterable<FaultState>, a: string, b: string): FaultState[] {
  return [...faults].filter((fault) => {
    if (fault.outage !== undefined)
      return cutsOf([fault]).some((cut) => (cut.a === a && cut.b === b) || (cut.a === b && cut.b === a));
    const [name = '', ...words] = fault.command.split(/\s+/);
    if (faultKind(name)?.described.onMap.on.includes('link') !== true) return false;
    // `latency 200ms a | b`; without a second side, every link of the machine is slow.
    const middle = words.findIndex((word) => word === '|' || word === '->');
    const has = (part: readonly string[], host: string): boolean => part.includes(host);
    if (words.includes('--one-way')) return has(words, a) && has(words, b);
    if (middle < 0) return has(words, a) || has(words, b);
    const [left, right] = [words.slice(0, middle), words.slice(middle)];
    return (has(left, a) && has(right, b)) || (has(left, b) && has(right, a));
  });
}

/** Every link over which nothing arrives: cut by a fault, or without power at one end. */
export function cutsIn(world: World, machines: readonly string[]): CutLink[] {
  const off = machines.filter((machine) => world.machines.get(machine)?.state === 'off');
  const dark = off.flatMap((a) => machines.filter((b) => b !== a).map((b): CutLink => ({ a, b, oneWay: false })));
  return [...cutsOf(world.faults.values()), ...dark];
}
