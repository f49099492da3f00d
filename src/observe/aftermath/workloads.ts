import { isConditionTrue } from '../../api/conditions.ts';
import { isPodTerminal } from '../../api/pods.ts';
import type { Micros } from '../../sim/env.ts';
import type { World } from '../model/world.ts';
import { controllerOf } from '../notices/pods.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { objectOf, partsOfKey, PREFIX, readAs } from '../store/stored.ts';
import type { PodLife } from './pod-lives.ts';

export interface Workload {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** Undefined: its controller isn't one of Kubernetes' own. */
  readonly key: string | undefined;
  readonly desired: number;
  readonly hasFailed: boolean;
  readonly lives: readonly PodLife[];
}

const PREFIXES = new Map([
  ['Deployment', PREFIX.deployments],
  ['StatefulSet', PREFIX.statefulsets],
  ['DaemonSet', PREFIX.daemonsets],
  ['ReplicaSet', PREFIX.replicasets],
  ['ReplicationController', PREFIX.controllers],
  ['Job', PREFIX.jobs],
  ['Pod', PREFIX.pods],
]);

/** The workloads that existed at `start` and still do, without static Pods and those that had already run to their end. */
export function workloadsOf(world: World, lives: readonly PodLife[], start: Micros): Workload[] {
  const found = new Map<string, { kind: string; namespace: string; name: string; isOwn: boolean; lives: PodLife[] }>();
  const entry = (kind: string, namespace: string, name: string, isOwn: boolean) => {
    const id = `${kind}/${namespace}/${name}/${isOwn}`;
    const known = found.get(id) ?? { kind, namespace, name, isOwn, lives: [] };
    found.set(id, known);
    return known;
  };
  for (const kind of ['Deployment', 'StatefulSet'])
    for (const { key } of storedUnder(world, PREFIXES.get(kind) ?? '')) {
      const { namespace = '', name } = partsOfKey(key);
      entry(kind, namespace, name, true);
    }
  for (const life of lives) {
    if (isPodTerminal(life.pod) && life.steps.length === 0) continue;
    const { kind, name, apiVersion = 'v1' } = ownerOf(world, life);
    // Operators have kinds with the same names, such as OpenKruise's StatefulSet.
    const isOwn = PREFIXES.has(kind) && !apiVersion.includes('.');
    if (kind !== 'Node') entry(kind, life.pod.metadata.namespace ?? '', name, isOwn).lives.push(life);
  }
  return [...found.values()].flatMap(({ isOwn, ...workload }) => {
    const key = isOwn ? `${PREFIXES.get(workload.kind)}${workload.namespace}/${workload.name}` : undefined;
    const createdAt = world.objects.get(key ?? '')?.createdAt;
    const hasPods = workload.lives.some(
      ({ exists, wasUp }) => exists || (wasUp && (workload.kind === 'Pod' || !isOwn)),
    );
    if (createdAt === undefined ? !hasPods : createdAt >= start && !workload.lives.some(({ wasUp }) => wasUp))
      return [];
    return { ...workload, key, ...desiredOf(world, workload.kind, key, workload.lives) };
  });
}

function ownerOf(world: World, { pod }: PodLife): { kind: string; name: string; apiVersion?: string } {
  const owner = controllerOf(pod) ?? { kind: 'Pod', name: pod.metadata.name };
  if (owner.kind !== 'ReplicaSet') return owner;
  const set = objectOf(world.objects.get(`${PREFIX.replicasets}${pod.metadata.namespace}/${owner.name}`));
  return set.metadata?.ownerReferences?.find(({ kind }) => kind === 'Deployment') ?? owner;
}

function desiredOf(
  world: World,
  kind: string,
  key: string | undefined,
  lives: readonly PodLife[],
): Pick<Workload, 'desired' | 'hasFailed'> {
  const stored = world.objects.get(key ?? '');
  if (kind === 'Pod') return { desired: 1, hasFailed: false };
  if (stored === undefined || kind === 'DaemonSet') {
    const pods = lives.filter(({ exists, wasLost }) => exists && (kind !== 'DaemonSet' || !wasLost));
    return { desired: pods.length, hasFailed: false };
  }
  if (kind !== 'Job') return { desired: readAs('replicasets', stored).spec?.replicas ?? 1, hasFailed: false };
  const { spec, status } = readAs('jobs', stored);
  const left = (spec?.completions ?? Infinity) - (status?.succeeded ?? 0);
  const isOver = spec?.suspend === true || isConditionTrue(status?.conditions, 'Complete');
  return {
    desired: isOver ? 0 : Math.min(spec?.parallelism ?? 1, left),
    hasFailed: ['Failed', 'FailureTarget'].some((type) => isConditionTrue(status?.conditions, type)),
  };
}
