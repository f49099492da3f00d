import type { Deployment, ReplicaSet } from '../../api/types.gen.ts';
import { RecentMap } from '../../lib/recent-map.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../store/stored.ts';
import { changesUnder } from './commit.ts';
import { QuietPeriod } from './quiet-period.ts';
import { MAX_OBJECTS, type Invariant } from './invariant.ts';
import { LaggingWatches } from './lagging-watches.ts';
import { LateRequests } from './late-requests.ts';
import { Workloads } from './workloads.ts';

/**
 * A controller completes its plan even if the number of replicas changes meanwhile. A plan has at most 500 creates (BurstReplicas) at 20
 * per second (--kube-api-qps), and the last request may be delayed by this time.
 */
const BURST: Micros = 25 * SECOND;
const MAX_IN_FLIGHT: Micros = 5 * SECOND;
const CREATE: Micros = SECOND / 20;

/** The highest recent value of a number. */
class RollingMax {
  #values: { readonly at: Micros; readonly value: number }[] = [];
  add(at: Micros, value: number): void {
    this.#values = [...this.#since(at - BURST - MAX_IN_FLIGHT), { at, value }];
  }
  /** Without faults, a controller applies a lower number sooner. */
  most(at: Micros, isQuiet: boolean): number {
    const most = this.#mostSince(at - BURST - MAX_IN_FLIGHT);
    return isQuiet ? this.#mostSince(at - Math.min(BURST, most * CREATE) - MAX_IN_FLIGHT) : most;
  }
  #mostSince(at: Micros): number {
    return Math.max(0, ...this.#since(at).map(({ value }) => value));
  }
  /** The value before the start of the span was still valid at its start. */
  #since(at: Micros) {
    return this.#values.slice(
      Math.max(
        0,
        this.#values.findLastIndex((entry) => entry.at <= at),
      ),
    );
  }
}

/** Expectations and the surge limit the number of pods. Models pkg/controller/{replicaset,deployment}. */
export const replicasWithinLimits: Invariant = {
  name: 'replicas within limits',
  says: 'A ReplicaSet never creates more Pods than desired, and a Deployment never asks for more than replicas + maxSurge.',
  subscribesTo: ['fault', 'process', 'commit', 'lease', 'belief', 'cause'],
  create(exemptions) {
    const workloads = new Workloads();
    const watches = new LaggingWatches(['deployments', 'replicasets', 'pods']);
    const quietPeriod = new QuietPeriod();
    const wanted = new RecentMap<string, RollingMax>(MAX_OBJECTS);
    const limits = new RecentMap<string, RollingMax>(MAX_OBJECTS);
    const late = new LateRequests(['Deployment', 'ReplicaSet']);
    exemptions.push(late, watches);
    const recent = (map: Map<string, RollingMax>, uid: string) => {
      const found = map.get(uid) ?? new RollingMax();
      map.set(uid, found);
      return found;
    };
    return (event, { commit }) => {
      late.fold(event, commit);
      watches.fold(event, commit);
      quietPeriod.fold(event);
      const isQuiet = quietPeriod.since(event.at) !== undefined;
      // The controller corrects the results of late requests and late watches.
      const exempt = (owner: string) => late.isExempt(owner, event.at) || watches.lagging(event.at);
      for (const change of changesUnder(commit, PREFIX.deployments, PREFIX.replicasets, PREFIX.pods)) {
        const { key, object, created } = change;
        const before = workloads.replicaSets.get(key)?.spec?.replicas ?? 0;
        workloads.fold(change);
        const uid = object?.metadata.uid ?? '';
        if (object !== undefined && key.startsWith(PREFIX.deployments))
          recent(limits, uid).add(event.at, limitOf(object as Deployment));
        if (object !== undefined && key.startsWith(PREFIX.replicasets)) {
          const set = object as ReplicaSet;
          const replicas = set.spec?.replicas ?? 1;
          recent(wanted, uid).add(event.at, replicas);
          const owner = ownerOf(set);
          if (owner === undefined || replicas <= before || !limits.has(owner)) continue;
          const sum = workloads.setsOf(owner).reduce((total, one) => total + (one.spec?.replicas ?? 1), 0);
          const most = recent(limits, owner).most(event.at, isQuiet);
          if (sum > most && !exempt(owner))
            return `${key} was scaled from ${before} to ${replicas}: ${sum} replicas, the Deployment allows ${most}`;
        }
        if (object !== undefined && created && key.startsWith(PREFIX.pods)) {
          const owner = ownerOf(object);
          if (owner === undefined || !wanted.has(owner)) continue;
          const pods = workloads.activePodsOf(owner);
          const most = recent(wanted, owner).most(event.at, isQuiet);
          if (pods > most && !exempt(owner))
            return `${key} was created: ${pods} active pods, the ReplicaSet wants ${most}`;
        }
      }
      return undefined;
    };
  },
};

function ownerOf(object: { readonly metadata: ReplicaSet['metadata'] }): string | undefined {
  return object.metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid;
}

/** The highest allowed number of a Deployment's pods. */
export function limitOf(deployment: Deployment): number {
  const replicas = deployment.spec.replicas ?? 1;
  const surge = deployment.spec.strategy?.rollingUpdate?.maxSurge;
  if (surge === undefined) return replicas;
  if (typeof surge === 'number') return replicas + surge;
  return replicas + Math.ceil((Number.parseInt(surge, 10) * replicas) / 100);
}
