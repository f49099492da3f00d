import type { Deployment, Lease } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { QuietPeriod } from './quiet-period.ts';
import type { Invariant } from './invariant.ts';
import { limitOf } from './replicas-within-limits.ts';
import { Workloads } from './workloads.ts';

/** A controller must delete a surplus pod within this time. It sends 20 deletes per second. */
const BOUND: Micros = 10 * SECOND;
const LEASE = '/registry/leases/kube-system/kube-controller-manager';
/** A new leader first reads everything. */
const CACHE_SYNC_TIME: Micros = 20 * SECOND;

interface Surplus {
  readonly count: number;
  /** Time at which the surplus started or last shrank. */
  readonly since: Micros;
}

/**
 * A ReplicaSet deletes pods above its replicas at once. So a Deployment has at most replicas + maxSurge pods, without terminating ones.
 * Models pkg/controller/{replicaset,deployment}.
 */
export const surplusGoes: Invariant = {
  name: 'surplus pods go',
  says: 'In a healthy cluster, no ReplicaSet exceeds its replicas, and no Deployment exceeds replicas + maxSurge, for more than 10 s.',
  subscribesTo: ['fault', 'process', 'commit'],
  create(exemptions) {
    const workloads = new Workloads();
    const quietPeriod = new QuietPeriod();
    exemptions.push(quietPeriod);
    let surpluses = new Map<string, Surplus>();
    let changed = false;
    let counts: (readonly [string, number])[] = [];
    let lastCheckedAt: Micros = 0;
    let leader = { holder: '', since: 0, renewed: -Infinity };
    return (event, { commit }) => {
      quietPeriod.fold(event);
      for (const change of commit?.changes ?? []) {
        changed = workloads.fold(change) || changed;
        if (change.key !== LEASE) continue;
        const holder = (change.object as Lease | undefined)?.spec?.holderIdentity ?? '';
        const goesOn = holder === leader.holder && event.at <= leader.renewed + BOUND;
        leader = { holder, since: goesOn ? leader.since : event.at, renewed: event.at };
      }
      if (event.at < lastCheckedAt + SECOND) return undefined;
      lastCheckedAt = event.at;
      if (changed) counts = [...counted(workloads)];
      changed = false;
      const before = surpluses;
      surpluses = new Map();
      const since = Math.max(quietPeriod.since(event.at) ?? Infinity, leader.since + CACHE_SYNC_TIME);
      const leads = leader.holder !== '' && leader.renewed > event.at - BOUND;
      for (const [key, count] of counts) {
        const was = before.get(key);
        const surplus = was === undefined || count < was.count ? { count, since: event.at } : { ...was, count };
        surpluses.set(key, surplus);
        if (leads && event.at - Math.max(surplus.since, since) > BOUND) {
          surpluses.set(key, { count, since: event.at });
          return `${key} has had ${count} surplus Pods for ${Math.floor((event.at - surplus.since) / SECOND)} s`;
        }
      }
      return undefined;
    };
  },
};

/** Number of surplus pods by the key of the ReplicaSet or Deployment. */
function* counted(workloads: Workloads): Generator<readonly [string, number]> {
  const pods = workloads.activePods();
  for (const [key, { metadata, spec }] of workloads.replicaSets) {
    const surplus = (pods.get(metadata.uid ?? '') ?? 0) - (spec.replicas ?? 1);
    if (surplus > 0 && metadata.deletionTimestamp === undefined) yield [key, surplus];
  }
  const sums = new Map<string, number>();
  for (const { metadata } of workloads.replicaSets.values()) {
    const owner = metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid;
    if (owner !== undefined) sums.set(owner, (sums.get(owner) ?? 0) + (pods.get(metadata.uid ?? '') ?? 0));
  }
  for (const [key, deployment] of workloads.deployments) {
    const surplus = (sums.get(deployment.metadata.uid ?? '') ?? 0) - limitOf(deployment);
    if (surplus > 0 && isUnpaused(deployment)) yield [key, surplus];
  }
}

function isUnpaused({ metadata, spec }: Deployment): boolean {
  return metadata.deletionTimestamp === undefined && spec.paused !== true;
}
