// Shared code for the faults that act on Pods' containers.
import type { Directory } from '../contracts/directory.ts';
import { sortedStrings } from '../lib/order.ts';
import type { Process } from '../sim/faults.ts';
import { UsageError } from './fault.ts';
import { includesPod, parseTarget, podsName, type PodTarget } from './pod-target.ts';
import type { ClusterWorld, Scene, SceneHost, SceneProcess } from './scene.ts';

export interface Containers {
  readonly scope: { readonly target: PodTarget };
  /** The process IDs of the containers that are running at the time of the command. */
  readonly running: readonly string[];
}

export function parseContainers(words: readonly string[], scene: Scene): Containers {
  const target = parseTarget(words, scene);
  return { scope: { target }, running: sortedStrings(containersOf(scene, target).map(({ id }) => id)) };
}

export function parseRunning(words: readonly string[], scene: Scene): Containers {
  const containers = parseContainers(words, scene);
  if (containers.running.length > 0) return containers;
  const { target } = containers.scope;
  const who = target.kind === 'labels' ? 'no matching Pod has a' : `${podsName(target)} has no`;
  const hint = [...scene.hosts.values()].some(isLight) ? '. Nothing runs in the Pods of a light node' : '';
  throw new UsageError(`${who} running container${hint}`);
}

/** A full machine with a stopped runtime still has its Pods' shims. */
const isLight = ({ processes, passive }: SceneHost): boolean =>
  processes.has('kubelet') && !processes.has('containerd') && (passive?.size ?? 0) === 0;

export function containersOf<P extends SceneProcess>(
  { hosts, directory }: { readonly hosts: ReadonlyMap<string, SceneHost<P>>; readonly directory: Directory },
  target: PodTarget,
): P[] {
  const processes = [...hosts.values()].flatMap((host) => [...host.processes.values()]);
  return processes.filter(({ slice }) => includesPod(directory, target, directory.pod(slice)));
}

/** Acts on the target's containers, and on each one that starts later, until the returned function is called. */
export function followContainers(
  world: ClusterWorld,
  target: PodTarget,
  act: (container: Process) => void,
): () => void {
  const { directory, startListeners, cause } = world;
  const listener = (process: Process): void => {
    if (!includesPod(directory, target, directory.pod(process.slice))) return;
    const outer = world.cause;
    world.cause = cause;
    act(process);
    world.cause = outer;
  };
  for (const container of containersOf(world, target)) act(container);
  startListeners.add(listener);
  return () => void startListeners.delete(listener);
}
