import { TAINT_UNREACHABLE, tolerates } from '../../api/taints.ts';
import type { Pod, Taint } from '../../api/types.gen.ts';
import { controllerOf, hasEnded } from '../notices/pods.ts';
import { DurationError, parseDuration } from '../../lib/duration.ts';
import { secondsOf } from '../../lib/json-int64.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { activeHost, leaseHolder, processOf, skipsElection } from '../model/leaders.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import { podsInApiOn } from '../model/pods.ts';
import type { World } from '../model/world.ts';
import { machineOf, nodeNameOf } from '../model/node-names.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { parseTime } from '../../lib/time.ts';
import { renewedAt, reachOf } from './reach.ts';
import { podsText } from '../selectors/words.ts';

export const MANAGER = 'kube-controller-manager';

/**
 * What happens to a Pod on an unreachable node:
 *
 * - `replaced`: it is evicted, and its ReplicaSet or ReplicationController creates another.
 * - `retried`: it is evicted, and its Job counts a failure and retries.
 * - `held`: it is evicted, but its owner creates no replacement until the old Pod is gone.
 * - `lost`: it is evicted and has no owner to replace it.
 * - `unknown`: it is evicted, and we can't predict what its kind of owner does.
 * - `stays`: it is never evicted.
 */
export type Fate = 'replaced' | 'retried' | 'held' | 'lost' | 'unknown' | 'stays';

export interface PodGroup {
  readonly fate: Fate;
  /** The time from the node's taint to the eviction. */
  readonly tolerates: Micros;
  readonly pods: readonly Partial<Pod>[];
}

const UNREACHABLE: Taint = { key: TAINT_UNREACHABLE, effect: 'NoExecute' };

/** The pods of these nodes that have not ended, without the cluster's own ones. */
export function userPodsOn(world: World, nodes: readonly string[]): Partial<Pod>[] {
  return nodes
    .flatMap((node) => podsInApiOn(world, machineOf(world, node)))
    .flatMap(({ key, namespace }) => (namespace === 'kube-system' ? [] : (world.pods.get(key) ?? [])))
    .map((stored) => readAs('pods', stored))
    .filter((pod) => !hasEnded(pod) && nodes.includes(pod.spec?.nodeName ?? ''));
}

/** The pods that these nodes still have to lose, the earliest eviction first. */
export function fatesOf(world: World, nodes: readonly string[], taints: readonly Taint[] = [UNREACHABLE]): PodGroup[] {
  const groups = new Map<string, PodGroup & { pods: Partial<Pod>[] }>();
  for (const pod of userPodsOn(world, nodes)) {
    if (pod.metadata?.deletionTimestamp !== undefined) continue;
    const tolerates = tolerationOf(pod, taints);
    const fate = tolerates === Infinity ? 'stays' : fateOf(world, pod);
    const group = groups.get(`${fate} ${tolerates}`) ?? { fate, tolerates, pods: [] };
    group.pods.push(pod);
    groups.set(`${fate} ${tolerates}`, group);
  }
  return [...groups.values()].sort((a, b) => Math.sign(a.tolerates - b.tolerates) || 0);
}

export function tolerationOf(pod: Partial<Pod>, taints: readonly Taint[] = [UNREACHABLE]): Micros {
  if (controllerOf(pod)?.kind === 'Node') return Infinity;
  const limits = taints.flatMap((taint) => {
    const fitting = (pod.spec?.tolerations ?? []).filter((one) => tolerates(one, taint));
    if (fitting.length === 0) return [0];
    return fitting.map(({ tolerationSeconds: limit }) => (limit === undefined ? Infinity : secondsOf(limit)));
  });
  return Math.max(0, Math.min(...limits)) * SECOND;
}

/** The result of a pod's eviction from a silent node. */
export function fateOf(world: World, pod: Partial<Pod>): Fate {
  const owner = controllerOf(pod);
  switch (owner?.kind) {
    case undefined:
      return 'lost';
    case 'ReplicaSet':
    case 'ReplicationController':
      return 'replaced';
    case 'StatefulSet':
      return 'held';
    case 'Job': {
      const job = world.objects.get(`${PREFIX.jobs}${pod.metadata?.namespace ?? ''}/${owner.name}`);
      return job !== undefined && readAs('jobs', job).spec?.podReplacementPolicy === 'Failed' ? 'held' : 'retried';
    }
    default:
      return 'unknown';
  }
}

/** Whether the node lifecycle controller taints a silent node while only these nodes are Ready. Models its zone states. */
export function evictsFrom(world: World, node: string, ready: readonly string[]): boolean {
  const zones = new Map(
    storedUnder(world, PREFIX.nodes).map((stored) => {
      const { name = '', labels } = readAs('nodes', stored).metadata ?? {};
      return [name, labels?.['topology.kubernetes.io/zone']];
    }),
  );
  const size = [...zones.values()].filter((zone) => zone === zones.get(node)).length;
  const silent = size - ready.filter((name) => zones.get(name) === zones.get(node)).length;
  // These are the controller's defaults for --unhealthy-zone-threshold and --large-cluster-size-threshold.
  const isPartlyDown = silent < size && silent > 2 && silent >= 0.55 * size;
  return ready.length > 0 && !(isPartlyDown && size <= 50);
}

const GRACE_FLAG = '--node-monitor-grace-period=';
const GRACE_PERIOD = 50 * SECOND;

/** The leading controller manager waits this long for a node's lease. */
export function gracePeriodOf(world: World): Micros {
  const stored = world.pods.get(
    `${PREFIX.pods}kube-system/${MANAGER}-${nodeNameOf(world, activeHost(world, MANAGER) ?? '')}`,
  );
  const { command = [], args = [] } = (stored && readAs('pods', stored).spec?.containers[0]) ?? {};
  const flag = [...command, ...args].findLast((word) => word.startsWith(GRACE_FLAG));
  try {
    return flag === undefined ? GRACE_PERIOD : parseDuration(flag.slice(GRACE_FLAG.length));
  } catch (error) {
    if (error instanceof DurationError) return GRACE_PERIOD;
    throw error;
  }
}

/** `epoch`: the wall clock at the start of the run. */
interface WorldWithEpoch {
  readonly world: World;
  readonly epoch: Micros;
}

/** The node controller looks at the leases this often. */
const MONITOR_PERIOD = 5 * SECOND;
const MANAGER_LEASE = `${PREFIX.leases}kube-system/${MANAGER}`;
const MAX_TAKEOVER = 30 * SECOND;

/** The time at which a silent node becomes NotReady. Undefined: no controller manager can work. */
export function notReadyAt(run: WorldWithEpoch, node: string): Micros | undefined {
  const { world } = run;
  const reach = reachOf(world);
  const hosts = [...world.machines.keys()].filter((host) => reach.serves(host, MANAGER));
  if (!reach.quorum.holds || hosts.length === 0) return undefined;
  const needsLease = !hosts.some((host) => skipsElection(world, host, MANAGER));
  // The managers run, but none of them gets the lease.
  if (needsLease && world.now - (world.objects.get(MANAGER_LEASE)?.at ?? 0) > MAX_TAKEOVER) return undefined;
  return Math.max(renewedAt(world, node), managerStart(run)) + gracePeriodOf(world) + MONITOR_PERIOD;
}

export function evictingTaints(world: World, node: string): Taint[] {
  const stored = world.objects.get(PREFIX.nodes + node);
  return ((stored && readAs('nodes', stored).spec?.taints) ?? []).filter(({ effect }) => effect === 'NoExecute');
}

/** The tolerations of a tainted node's pods count from this time. */
export function toleratedSince(run: WorldWithEpoch, node: string): Micros {
  const written = run.world.objects.get(PREFIX.nodes + node)?.at ?? 0;
  const added = evictingTaints(run.world, node).map(({ timeAdded }) => timeIn(run, timeAdded) ?? written);
  return Math.max(Math.min(written, ...added), managerStart(run));
}

export function nextEviction(
  run: WorldWithEpoch,
  node: string,
): { text: string; since: Micros; at: Micros } | undefined {
  const groups = fatesOf(run.world, [node], evictingTaints(run.world, node));
  const [first] = groups;
  if (first === undefined || first.fate === 'stays') return undefined;
  const pods = groups.flatMap((group) => (group.tolerates === first.tolerates ? group.pods : []));
  const since = toleratedSince(run, node);
  return { text: `${podsText(pods)} will be evicted`, since, at: since + first.tolerates };
}

/** A controller manager keeps its timers in memory, so they start again with each leader. */
function managerStart(run: WorldWithEpoch): Micros {
  const { world } = run;
  const manager = processOf(world, activeHost(world, MANAGER) ?? '', MANAGER);
  if (manager?.skipsElection) return manager.since;
  const lease = world.objects.get(MANAGER_LEASE);
  if (lease === undefined) return world.now;
  const { acquireTime, leaseDurationSeconds = 15 } = readAs('leases', lease).spec ?? {};
  if (reachOf(world).serves(leaseHolder(world, MANAGER) ?? '', MANAGER)) return timeIn(run, acquireTime) ?? 0;
  return Math.max(world.now, lease.at + (leaseDurationSeconds + 2) * SECOND);
}

function timeIn({ epoch }: WorldWithEpoch, text = ''): Micros | undefined {
  const time = parseTime(text);
  return time === undefined ? undefined : time - epoch;
}
