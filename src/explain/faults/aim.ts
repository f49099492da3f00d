import { targetName, type Target } from '../../observe/model/target.ts';
import { livingProcessesOf, podPart } from '../../observe/model/sandboxes.ts';
import type { World } from '../../observe/model/world.ts';
import type { Micros } from '../../sim/env.ts';
import { directoryOf } from '../../observe/selectors/directory.ts';
import { commandOn, parseFault, UsageError } from '../../sim/faults/index.ts';
import type {
  OfferedFault,
  ParsedFault,
  Scene,
  SceneProcess,
  Target as PhysicalTarget,
} from '../../sim/faults/index.ts';

/** The effect of a fault on a target: the command and its meaning, or the reason why it is impossible. */
export type Aim =
  | { readonly command: string; readonly meaning: ParsedFault; readonly scene: Scene }
  | { readonly command?: undefined; readonly reason: string };

export function aimAt(world: World, { described }: { readonly described: OfferedFault }, target: Target): Aim {
  const physical = physicalTarget(world, target);
  if (physical === undefined)
    return { reason: `${described.label} needs a running target, and ${targetName(target)} is not running.` };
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
      if (target.process) return { kind: 'process', host: target.host, name: target.process.name };
      const sandbox = world.sandboxes.get(target.uid);
      const running = [...(sandbox?.containers.values() ?? [])].find((container) => container.state === 'running');
      return sandbox && running && { kind: 'process', host: sandbox.node, name: running.id };
    }
    default:
      return undefined;
  }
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
  const owners = new Map<string, Pick<SceneProcess, 'pod' | 'partOf'>>();
  for (const sandbox of world.sandboxes.values())
    for (const [container, { id }] of sandbox.containers)
      owners.set(`${sandbox.node}/${id}`, { pod: sandbox.uid, partOf: { ...podPart(sandbox), container } });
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
