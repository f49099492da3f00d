import { isLight } from '../../observe/model/light-nodes.ts';
import { targetName, type Target } from '../../observe/model/target.ts';
import { livingProcessesOf, podPart } from '../../observe/model/sandboxes.ts';
import type { World } from '../../observe/model/world.ts';
import type { Micros } from '../../sim/env.ts';
import { directoryOf, namedBy } from '../../observe/selectors/directory.ts';
import {
  acceptedBy,
  commandOn,
  parseFault,
  UsageError,
  type OfferedFault,
  type ParsedFault,
  type Scene,
  type SceneProcess,
  type Target as PhysicalTarget,
} from '../../faults/index.ts';
import { podsOf, scopeName, scopeWords, type Scope } from '../../faults/pod-target.ts';
import { leakRate } from './leak.ts';

/** The effect of a fault on a target: the command and its meaning, or the reason why it is impossible. */
export type Aim =
  | { readonly command: string; readonly meaning: ParsedFault; readonly scene: Scene }
  | { readonly command?: undefined; readonly reason: string };

export function aimAt(world: World, { described }: { readonly described: OfferedFault }, target: Target): Aim {
  const { name, label, onMap } = described;
  if (target.kind === 'zone') {
    if (name === 'zone-outage' || name === 'power-off') return aimWith(world, () => `zone-outage ${target.name}`);
    return { reason: `${label} needs ${acceptedBy(described)}, not a whole zone.` };
  }
  if (target.kind === 'pod' && !onMap.on.includes('pods') && !onMap.on.includes('process')) {
    const instead = onMap.on.includes('machine') && target.host !== '' ? ` Drop it on ${target.host} instead.` : '';
    return { reason: `${label} needs ${acceptedBy(described)}, not a Pod.${instead}` };
  }
  return aimWith(world, (scene) => {
    const physical = physicalTarget(world, described, target);
    const command = commandOn(described, physical, scene);
    if (physical.kind === 'scope') refuseLightPods(world, scene, label, physical.scope.target);
    if (name !== 'memory-leak' || physical.kind !== 'scope') return command;
    return `${name} ${leakRate(world, scene, physical.scope.target)} ${scopeWords(physical.scope)}`;
  });
}

/** A fault on Pods acts on their processes or their traffic, and a light node's Pods have neither. */
function refuseLightPods(world: World, { directory }: Scene, label: string, target: Scope['target']): void {
  const hosts = podsOf(directory, target).flatMap(({ uid }) => world.sandboxes.get(uid)?.node ?? []);
  if (hosts.length > 0 && hosts.every((host) => isLight(world, host)))
    throw new UsageError(`${label} would do nothing, because no programs run in the Pods of light nodes.`);
}

/** `Service payments`, `shop → payments`, `worker-1` */
export function victimName(target: Target): string {
  const scope = target.kind === 'object' ? scopeOf(target) : undefined;
  if (scope === undefined) return targetName(target);
  return scope.caller === undefined ? `${scope.target.kind} ${scope.target.name}` : scopeName(scope);
}

function scopeOf({ key, caller: callerKey }: Extract<Target, { kind: 'object' }>) {
  const target = namedBy(key);
  if (target === undefined || callerKey === undefined) return target && { target, caller: undefined };
  const caller = namedBy(callerKey);
  return caller && { target, caller };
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

/** Throws a UsageError if the kernel has nothing that corresponds to the target. */
function physicalTarget(world: World, fault: OfferedFault, target: Target): PhysicalTarget {
  if (target.kind === 'machine' || target.kind === 'link') return target;
  if (target.kind === 'component') return { kind: 'process', host: target.host, name: target.program };
  if (target.kind === 'pod') return podTarget(world, fault, target);
  const scope = target.kind === 'object' ? scopeOf(target) : undefined;
  if (scope === undefined) throw new UsageError(`${fault.label} needs ${acceptedBy(fault)}.`);
  return { kind: 'scope', scope: { target: scope.target, ...(scope.caller && { caller: scope.caller }) } };
}

function podTarget(
  world: World,
  { label, onMap }: OfferedFault,
  pod: Extract<Target, { kind: 'pod' }>,
): PhysicalTarget {
  const actsOnProcess = onMap.on.includes('process');
  if (pod.process && actsOnProcess) return { kind: 'process', host: pod.host, name: pod.process.name };
  const entry = directoryOf(world).pod(pod.uid);
  if (entry !== undefined) return { kind: 'scope', scope: { target: entry } };
  // A Pod that the API doesn't list has no name for a command, but its container may still be running.
  if (!actsOnProcess) throw new UsageError(`${label} needs a Pod that the API server lists.`);
  const sandbox = world.sandboxes.get(pod.uid);
  const running = [...(sandbox?.containers.values() ?? [])].find((container) => container.state === 'running');
  if (sandbox && running) return { kind: 'process', host: sandbox.node, name: running.id };
  throw new UsageError(`${label} needs a running target, and ${targetName(pod)} is not running.`);
}

let cached: { readonly world: World; readonly now: Micros; readonly scene: Scene } | undefined;

/** The machines and living processes, as the page has recorded them. Many targets are tried against one scene. */
export function sceneOf(world: World): Scene {
  if (cached?.world !== world || cached.now !== world.now) cached = { world, now: world.now, scene: readScene(world) };
  return cached.scene;
}

function readScene(world: World): Scene {
  const hosts = new Map(
    [...world.machines.values()].map(({ name, state, zone }) => [
      name,
      {
        ...{ name, on: state !== 'off', paused: state === 'paused', zone },
        processes: new Map<string, SceneProcess>(),
        passive: new Map<string, SceneProcess>(),
      },
    ]),
  );
  const owners = new Map<string, Pick<SceneProcess, 'slice' | 'partOf'>>();
  for (const sandbox of world.sandboxes.values())
    for (const [container, { id }] of sandbox.containers)
      owners.set(`${sandbox.node}/${id}`, { slice: sandbox.uid, partOf: { ...podPart(sandbox), container } });
  for (const { id, host, program, state } of world.processes.values()) {
    if (state === 'exited') continue;
    const name = id.slice(host.length + 1);
    hosts.get(host)?.processes.set(name, { id, name, program, paused: state === 'paused', ...owners.get(id) });
  }
  for (const sandbox of world.sandboxes.values())
    for (const { id, program } of livingProcessesOf(sandbox)) {
      const name = id.slice(sandbox.node.length + 1);
      hosts.get(sandbox.node)?.passive.set(name, { id, name, program, paused: false, partOf: podPart(sandbox) });
    }
  return { hosts, directory: directoryOf(world) };
}
