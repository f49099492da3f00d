// The empty start, and the clusters that minikube, kind and k3d create in it.
import { Cloud } from '../../api/protocols/cloud.ts';
import type { Micros } from '../../sim/env.ts';
import { isFromSnapshot } from '../store/snapshot-start.ts';
import { PREFIX } from '../store/stored.ts';
import { residentsOf } from './residents.ts';
import { createTraffic } from './traffic.ts';
import { hostOf, type World } from './world.ts';

/** The run began with only a laptop, and no tool has created a cluster since, or its cluster has been deleted. */
export function hasNoCluster({ machines, localCluster }: World): boolean {
  return localCluster === undefined && machines.has('registry') && !machines.has(Cloud.host);
}

export function controlPlanesOf(world: World): string[] {
  const { machines, localCluster, objects } = world;
  const isOurs = (host: string): boolean => !isFromSnapshot(world, objects.get(PREFIX.nodes + host));
  if (localCluster === undefined) return [...machines.keys()].filter((host) => host.startsWith('cp-') && isOurs(host));
  return localCluster.nodes.flatMap(({ name, role }) => (role === 'control-plane' ? name : []));
}

/** Since when the local cluster has had a control plane node that is on. Undefined: it has none, or there is no such cluster. */
export function localStartOf(world: World): Micros | undefined {
  const machines = world.localCluster ? controlPlanesOf(world).flatMap((host) => world.machines.get(host) ?? []) : [];
  const times = machines.flatMap(({ state, since }) => (state === 'on' ? since : []));
  return times.length === 0 ? undefined : Math.min(...times);
}

/** A later container with the same name is another machine, so it must not inherit anything. */
export function forgetMachine(world: World, host: string): void {
  const { processes, files, members, applied, residents, beliefs, tables, uplinks } = world;
  for (const { uid } of residentsOf(world, host).sandboxes) world.sandboxes.delete(uid);
  for (const map of [processes, files, members, applied, residents, beliefs, tables, uplinks])
    for (const key of map.keys()) if (hostOf(key) === host) map.delete(key);
  world.touched.add(host);
}

/** Forgets what belongs neither to a machine nor to the store. */
export function forgetCluster(world: World): void {
  const { entries, colours, backends, encryptedStatuses, helmOperations } = world;
  for (const map of [entries, colours, backends, encryptedStatuses, helmOperations]) map.clear();
  world.names = { nodes: new Map(), machines: new Map(), members: new Map() };
  world.dials = [];
  world.traffic = createTraffic();
  delete world.barredDial;
  delete world.usage;
}
