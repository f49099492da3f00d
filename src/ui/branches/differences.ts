import { machineReady, podsOf, type PodView } from '../../observe/model/pods.ts';
import { residentsOf } from '../../observe/model/residents.ts';
import type { Target } from '../../observe/model/target.ts';
import { directoryOf } from '../../observe/selectors/directory.ts';
import { includesPod } from '../../sim/faults/pod-target.ts';
import type { World } from '../../observe/model/world.ts';

/** The machines, components and pods of one world that are not the same in another. Uids, versions and times do not count. */
export function differences(shown: World, other: World): Target[] {
  const hosts = [...shown.machines.keys()];
  const machines = hosts.filter((host) => machineIn(shown, host) !== machineIn(other, host));
  // A machine's outline stands for all its components.
  const components = hosts
    .filter((host) => shown.machines.get(host)?.state === other.machines.get(host)?.state)
    .flatMap((host) => {
      const programs = new Set([shown, other].flatMap((world) => programsOn(world, host)));
      const differs = (program: string): boolean => programIn(shown, host, program) !== programIn(other, host, program);
      return [...programs].filter(differs).map((program): Target => ({ kind: 'component', host, program }));
    });
  const pods = new Set([...unmatched(podsOf(shown), podsOf(other)), ...victimsOnlyIn(shown, other)]);
  return [
    ...machines.map((host): Target => ({ kind: 'machine', host })),
    ...components,
    ...[...pods].map(({ uid, key, node }): Target => ({
      kind: 'pod',
      uid,
      key,
      host: node,
    })),
  ];
}

/** The Pods under a fault that the other world doesn't have. An outline would give a mystery away. */
function victimsOnlyIn(shown: World, other: World): PodView[] {
  const shared = new Set([...other.faults.values()].map(({ command }) => command));
  const scopes = [...shown.faults.values()].flatMap(({ command, scope, mystery }) =>
    shared.has(command) || mystery !== undefined ? [] : (scope ?? []),
  );
  if (scopes.length === 0) return [];
  const directory = directoryOf(shown);
  return podsOf(shown).filter(({ uid }) =>
    scopes.some(({ target }) => includesPod(directory, target, directory.pod(uid))),
  );
}

function machineIn(world: World, host: string): string {
  const faults = [...world.faults.values()].filter(({ targets }) => targets.includes(host));
  return [world.machines.get(host)?.state, machineReady(world, host), ...faults.map(({ command }) => command)].join();
}

/** The map draws the programs that have a worker of their own, and the services of a node. */
function programsOn(world: World, host: string): string[] {
  return residentsOf(world, host).processes.flatMap(({ program, ownWorker }) =>
    ownWorker || NODE_PROGRAMS.includes(program) ? [program] : [],
  );
}

const NODE_PROGRAMS = ['kubelet', 'containerd', 'kube-proxy'];

function programIn(world: World, host: string, program: string): string {
  const { processes } = residentsOf(world, host);
  const alive = processes.find((one) => one.program === program && one.state !== 'exited');
  return [alive?.state, alive !== undefined && program === 'etcd' && world.members.get(host)?.role].join();
}

/** A pod's twin has its workload, template, machine and state. Names can differ between branches, so they only break ties. */
function unmatched(pods: readonly PodView[], others: readonly PodView[]): PodView[] {
  const lookOf = ({ namespace, owner, name, revision, node, shape }: PodView): string =>
    [namespace, owner || name, revision, node, shape].join();
  const named = (pod: PodView): string => `${pod.name} ${lookOf(pod)}`;
  const [own, foreign] = [new Set(pods.map(named)), new Set(others.map(named))];
  const twins = new Map<string, number>();
  for (const pod of others) if (!own.has(named(pod))) twins.set(lookOf(pod), (twins.get(lookOf(pod)) ?? 0) + 1);
  return pods.filter((pod) => {
    if (pod.hasChip || foreign.has(named(pod))) return false;
    const left = twins.get(lookOf(pod)) ?? 0;
    twins.set(lookOf(pod), left - 1);
    return left <= 0;
  });
}
