// What a node's card says in words: its status, its taints and its requested capacity.
import { conditionOf } from '../../api/conditions.ts';
import { podRequests } from '../../api/pods.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { formatTaint, TAINT_NOT_READY, TAINT_UNREACHABLE, TAINT_UNSCHEDULABLE } from '../../api/taints.ts';
import { nodeNameOf } from '../../observe/model/node-names.ts';
import type { PodView } from '../../observe/model/pods.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { addonOf } from '../../observe/selectors/installed-parts.ts';
import { nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';

/** The API's record of a machine. */
export interface NodeView {
  readonly name: string;
  readonly isReady: boolean;
  /** NotReady, and not merely because the cluster has no Pod network yet. */
  readonly isFailing: boolean;
  /** As in `kubectl get nodes`. */
  readonly status: string;
  readonly isCordoned: boolean;
  readonly taints: readonly string[];
  /** Millicores, bytes and devices. */
  readonly requested: Readonly<
    Record<'cpu' | 'memory' | 'gpu', { readonly amount: number; readonly allocatable: number }>
  >;
}

/** The status already tells that these keep new Pods away. Their NoExecute twins matter, because they evict. */
const TOLD = [TAINT_UNSCHEDULABLE, TAINT_NOT_READY, TAINT_UNREACHABLE];

export function nodeViewOf(
  world: World,
  stored: StoredObject | undefined,
  pods: readonly PodView[],
): NodeView | undefined {
  if (stored === undefined) return undefined;
  const { spec, status } = readAs('nodes', stored);
  const ready = conditionOf(status?.conditions, 'Ready');
  const isReady = ready?.status === 'True';
  const lacksNetwork = ready?.message?.includes('NetworkPluginNotReady') && !addonOf(world, 'pod-network');
  const requests = pods.map(({ key }) => requestsOf(world.pods.get(key)));
  const sum = (resource: string): number => requests.reduce((total, own) => total + (own[resource] ?? 0), 0);
  const { cpu = '0', memory = '0' } = status?.allocatable ?? {};
  const [gpu = '', gpus = '0'] =
    Object.entries(status?.allocatable ?? {}).find(([name]) => name.endsWith('/gpu')) ?? [];
  return {
    name: nameIn(stored.key),
    isReady,
    isFailing: !isReady && !lacksNetwork,
    status: `${isReady ? 'Ready' : 'NotReady'}${spec?.unschedulable === true ? ', cordoned' : ''}`,
    isCordoned: spec?.unschedulable === true,
    taints: (spec?.taints ?? [])
      .filter(({ key, effect }) => effect === 'NoExecute' || !TOLD.includes(key))
      .map((taint) => formatTaint(taint).replace(/^[^/]*\bkubernetes\.io\//, '')),
    requested: {
      cpu: { amount: sum('cpu'), allocatable: quantityMilliValue(cpu) },
      memory: { amount: sum('memory'), allocatable: quantityValue(memory) },
      gpu: { amount: sum(gpu), allocatable: quantityValue(gpus) },
    },
  };
}

/** A kubelet renews its Lease four times per Lease duration, so by this share of it a renewal is overdue. */
const OVERDUE_SHARE = 0.3;

/** Undefined: the machine's Node has no Lease. */
export function heartbeatOf(world: World, host: string, now: Micros): { age: Micros; isLate: boolean } | undefined {
  const lease = world.objects.get(`${PREFIX.leases}kube-node-lease/${nodeNameOf(world, host)}`);
  if (lease === undefined) return undefined;
  const { leaseDurationSeconds = 40 } = readAs('leases', lease).spec ?? {};
  const age = now - lease.at;
  return { age, isLate: age > leaseDurationSeconds * SECOND * OVERDUE_SHARE };
}

const known = new WeakMap<StoredObject, Record<string, number>>();

function requestsOf(stored: StoredObject | undefined): Record<string, number> {
  if (stored === undefined) return {};
  const { spec, status } = readAs('pods', stored);
  if (spec === undefined || status?.phase === 'Succeeded' || status?.phase === 'Failed') return {};
  const requests = known.get(stored) ?? podRequests(spec);
  known.set(stored, requests);
  return requests;
}

const GIBIBYTE = 1 << 30;
const rounded = (value: number): number => Number(value.toFixed(2));

/** `CPU 1.5 of 2 requested`, and then shorter. A resource appears when more than half of it is requested, or with `showsAll`. */
export function capacityTexts({ requested: { cpu, memory } }: NodeView, showsAll: boolean): string[] {
  const matters = ({ amount, allocatable }: typeof cpu): boolean => amount > allocatable / 2;
  const gibibytes = (bytes: number): number => Number((bytes / GIBIBYTE).toFixed(1));
  const parts = [
    (showsAll || matters(cpu)) && `CPU ${rounded(cpu.amount / 1_000)} of ${rounded(cpu.allocatable / 1_000)}`,
    (showsAll || matters(memory)) && `memory ${gibibytes(memory.amount)} of ${gibibytes(memory.allocatable)} Gi`,
  ].filter((part) => part !== false);
  const fuller = parts.at(cpu.amount / cpu.allocatable >= memory.amount / memory.allocatable ? 0 : -1);
  return fuller === undefined ? [] : [`${parts.join(', ')} requested`, `${fuller} requested`, fuller];
}
