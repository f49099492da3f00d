import { labelSelector, matchesLabels } from '../../api/selector.ts';
import { isPodReady } from '../../api/pods.ts';
import type { Pod, PodDisruptionBudget } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../store/stored.ts';
import { changesUnder } from './commit.ts';
import { QuietPeriod } from './quiet-period.ts';
import type { Invariant } from './invariant.ts';
import { LaggingWatches } from './lagging-watches.ts';

/** Every API server knows a new budget after this time. */
const PROPAGATION_TIME: Micros = 60 * SECOND;
/** The budget's controller may count a pod as healthy for this long after it is not. */
const LATE: Micros = 5 * SECOND;

interface Known<T> {
  readonly object: T;
  readonly since: Micros;
}

/** Models checkAndDecrement of pkg/registry/core/pod/storage/eviction.go. */
export const budgetsHold: Invariant = {
  name: 'budgets hold',
  says: 'Evicting a Ready Pod counts against its PodDisruptionBudget and leaves enough Pods Ready.',
  subscribesTo: ['fault', 'process', 'commit', 'lease', 'belief'],
  create(exemptions) {
    const budgets = new Map<string, Known<PodDisruptionBudget>>();
    const pods = new Map<string, Pod>();
    /** Time until which a pod counts as healthy, by key. */
    const healthy = new Map<string, Micros>();
    const quietPeriod = new QuietPeriod();
    const watches = new LaggingWatches(['pods', 'poddisruptionbudgets']);
    exemptions.push(quietPeriod, watches);
    return (event, { commit }) => {
      const { at } = event;
      quietPeriod.fold(event);
      watches.fold(event, commit);
      for (const { key, object } of changesUnder(commit, PREFIX.poddisruptionbudgets, PREFIX.pods)) {
        if (key.startsWith(PREFIX.poddisruptionbudgets)) {
          const budget = object as PodDisruptionBudget | undefined;
          if (budget === undefined) budgets.delete(key);
          else budgets.set(key, { object: budget, since: budgets.get(key)?.since ?? at });
          const left = budget?.status?.disruptionsAllowed ?? 0;
          if (left < 0) return `${key} allows ${left} disruptions`;
        }
        if (!key.startsWith(PREFIX.pods)) continue;
        const before = pods.get(key);
        const pod = object as Pod | undefined;
        if (pod === undefined) pods.delete(key);
        else pods.set(key, pod);
        const evicted = pod !== undefined && isEvicted(pod);
        if (evicted || pod === undefined) healthy.delete(key);
        else if (isHealthy(pod)) healthy.set(key, Infinity);
        else if (healthy.get(key) === Infinity) healthy.set(key, at + LATE);
        if (!evicted || before === undefined || isEvicted(before) || !isHealthy(before)) continue;
        for (const [name, { object: budget, since }] of budgets) {
          if (at < since + PROPAGATION_TIME || !covers(budget, pod)) continue;
          const { disruptedPods = {}, desiredHealthy = 0 } = budget.status ?? {};
          if (disruptedPods[pod.metadata.name] === undefined) return `${key} was evicted, but ${name} was not charged`;
          if (quietPeriod.since(at) === undefined || watches.lagging(at)) continue;
          const left = [...pods].filter(([each, one]) => covers(budget, one) && (healthy.get(each) ?? 0) > at).length;
          if (left < desiredHealthy)
            return `${key} was evicted: ${left} ready pods are left, ${name} requires ${desiredHealthy}`;
        }
      }
      return undefined;
    };
  },
};

function covers({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean {
  return (
    metadata.namespace === pod.metadata.namespace &&
    spec.selector !== undefined &&
    matchesLabels(labelSelector(spec.selector), pod.metadata.labels)
  );
}

function isEvicted({ status }: Pod): boolean {
  return status?.conditions?.some(({ reason }) => reason === 'EvictionByEvictionAPI') === true;
}

function isHealthy(pod: Pod): boolean {
  return isPodReady(pod) && pod.metadata.deletionTimestamp === undefined;
}
