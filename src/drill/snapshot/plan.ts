// Lists a snapshot's faults, the riskiest first. The estimate only decides the order, never a verdict.
import { scaledValue } from '../../api/int-or-string.ts';
import { isPodActive, isPodReady, podRequests } from '../../api/pods.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { includesLabels, labelSelector, matchesLabels } from '../../api/selector.ts';
import type { IntOrString, Pod, PodDisruptionBudget } from '../../api/types.gen.ts';
import type { DescribedMachine, Snapshot } from '../../contracts/snapshot.ts';
import { groupBy } from '../../lib/group-by.ts';
import { sortBy } from '../../lib/order.ts';
import { applicationOf, controllerOf } from '../../observe/notices/pods.ts';
import type { Trial } from './result.ts';

/** A Pod that would have to move. */
interface Tenant {
  readonly node: string;
  readonly workload: string;
  readonly hasVolume: boolean;
  readonly blocksDrain: boolean;
  /** The other nodes that match its selector and have room for its requests. */
  readonly refuges: readonly string[];
}

export function planTrials(machines: readonly DescribedMachine[], snapshot: Snapshot): Trial[] {
  const tenants = tenantsOf(machines, snapshot);
  const byWorkload = (some: readonly Tenant[]) => groupBy(some, ({ workload }) => workload);
  const workloads = byWorkload(tenants);
  const estimate = (trial: Trial, nodes: ReadonlySet<string>) => {
    const hit = tenants.filter(({ node }) => nodes.has(node));
    const down = [...byWorkload(hit).values()].filter(
      (pods) => pods.length === workloads.get(pods[0].workload)?.length,
    );
    const stuck = [
      ...hit.filter(({ refuges }) => refuges.every((node) => nodes.has(node))),
      ...(trial.failure === 'drain'
        ? hit.filter(({ blocksDrain }) => blocksDrain)
        : down.filter(([{ hasVolume }]) => hasVolume)),
    ];
    return { trial, stuck: stuck.length, down: down.length, pods: hit.length };
  };
  const zones = [...groupBy(machines, ({ zone = '' }) => zone)]
    // The loss of the only zone is the loss of the cluster, which needs no simulation.
    .filter(([zone, inside]) => zone !== '' && inside.length < machines.length)
    .map(([target, inside]) => estimate({ failure: 'zone', target }, new Set(inside.map(({ name }) => name))));
  const nodes = machines.flatMap(({ name }) =>
    (['machine', 'drain'] as const).map((failure) => estimate({ failure, target: name }, new Set([name]))),
  );
  return sortBy(
    [...zones, ...nodes],
    ({ stuck }) => -stuck,
    ({ down }) => -down,
    ({ pods }) => -pods,
  ).map(({ trial }) => trial);
}

function tenantsOf(machines: readonly DescribedMachine[], { objects }: Snapshot): Tenant[] {
  const all = <T>(kind: string): T[] => objects.filter((object) => object['kind'] === kind) as T[];
  const pods = all<Pod>('Pod')
    .filter((pod) => isPodActive(pod) && pod.spec.nodeName !== undefined)
    .map((pod) => ({ pod, node: pod.spec.nodeName ?? '', requests: Object.entries(podRequests(pod.spec)) }));
  const free = new Map(machines.map((machine) => [machine.name, capacityOf(machine)]));
  for (const { node, requests } of pods) {
    const room = free.get(node) ?? {};
    for (const [resource, amount] of requests) room[resource] = (room[resource] ?? 0) - amount;
  }
  const active = pods.map(({ pod }) => pod);
  const guarded = new Set(
    all<PodDisruptionBudget>('PodDisruptionBudget').flatMap((budget) => guardedBy(budget, active)),
  );
  return pods
    .filter(({ pod }) => !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''))
    .map(({ pod, node, requests }) => {
      const fits = ({ name, labels }: DescribedMachine): boolean =>
        includesLabels(pod.spec.nodeSelector ?? {}, labels) &&
        requests.every(([resource, amount]) => amount <= (free.get(name)?.[resource] ?? 0));
      const isBare = controllerOf(pod) === undefined;
      return {
        node,
        workload: `${pod.metadata.namespace}/${applicationOf(pod)}`,
        hasVolume: pod.spec.volumes?.some((volume) => volume.persistentVolumeClaim !== undefined) === true,
        blocksDrain: isBare || guarded.has(pod),
        refuges: isBare ? [] : machines.filter(fits).map(({ name }) => name),
      };
    });
}

/** The budget's Pods, if it allows no eviction. Its status may be missing, so this uses its spec. */
function guardedBy({ metadata, spec }: PodDisruptionBudget, pods: readonly Pod[]): Pod[] {
  const selector = labelSelector(spec.selector);
  const own = pods.filter(
    (pod) => pod.metadata.namespace === metadata.namespace && matchesLabels(selector, pod.metadata.labels),
  );
  const scaled = (value: IntOrString = 0): number => scaledValue(value, own.length, true) ?? 0;
  const needed =
    spec.maxUnavailable === undefined ? scaled(spec.minAvailable) : own.length - scaled(spec.maxUnavailable);
  return own.filter(isPodReady).length > needed ? [] : own;
}

/** In the units of `podRequests`. */
function capacityOf({ allocatable }: DescribedMachine): Record<string, number> {
  const amountOf = (resource: string, text: string) => (resource === 'cpu' ? quantityMilliValue : quantityValue)(text);
  return Object.fromEntries(Object.entries(allocatable).map(([name, text]) => [name, amountOf(name, text)]));
}
