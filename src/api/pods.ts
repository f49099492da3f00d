// Facts about pods that all components share. Models pkg/api/v1/pod, pkg/apis/core/v1/helper/qos and component-helpers/resource.
import { conditionOf } from './conditions.ts';
import type { Container, Pod, PodCondition, PodSpec } from './types.gen.ts';
import type { Amount } from './quantity.ts';
import { addAmounts, amountMilliValue, amountValue, parseQuantity } from './quantity.ts';

export function podCondition(pod: Pod, type: string): PodCondition | undefined {
  return conditionOf(pod.status?.conditions, type);
}

export function isPodReady(pod: Pod): boolean {
  return podCondition(pod, 'Ready')?.status === 'True';
}

/** Whether the pod has been Ready for at least the given seconds. */
export function isPodAvailable(
  pod: Pod,
  minReadySeconds: number,
  now: number,
  timeOf: (text: string) => number | undefined,
): boolean {
  const ready = podCondition(pod, 'Ready');
  if (ready?.status !== 'True') return false;
  if (minReadySeconds === 0) return true;
  const since = timeOf(ready.lastTransitionTime ?? '');
  return since !== undefined && since + minReadySeconds * 1_000_000 <= now;
}

/** Succeeded or Failed: the pod will not run again. */
export function isPodTerminal(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined;
}

/** The API server's copy of a static pod. */
export function isMirrorPod(pod: Pod): boolean {
  return pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
}

/** An init container that keeps running beside the others. */
export function isSidecar(container: Container): boolean {
  return container.restartPolicy === 'Always';
}

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

export function hasPodLevelResources({ resources }: PodSpec): boolean {
  return Object.keys({ ...resources?.requests, ...resources?.limits }).length > 0;
}

/** The pod's own resources count alone, even if the field is empty. Models ComputePodQOS. */
export function qosClass({ resources, containers = [], initContainers = [] }: PodSpec): QosClass {
  const all =
    resources !== undefined ? [resources] : [...containers, ...initContainers].map((container) => container.resources);
  let any = false;
  let guaranteed = true;
  for (const { requests = {}, limits = {} } of all.map((each) => each ?? {})) {
    for (const resource of ['cpu', 'memory']) {
      const request = nanosOf(requests[resource]);
      const limit = nanosOf(limits[resource]);
      if (request > 0n || limit > 0n) any = true;
      if (limit <= 0n || (requests[resource] !== undefined && request !== limit)) guaranteed = false;
    }
  }
  if (!any) return 'BestEffort';
  return guaranteed ? 'Guaranteed' : 'Burstable';
}

function nanosOf(quantity: string | undefined): bigint {
  return quantity === undefined ? 0n : parseQuantity(quantity).nanos;
}

type Amounts = Map<string, Amount>;

/** The pod's requests: the sum of its containers, or its largest init container with the sidecars before it. */
export function podRequestAmounts(spec: PodSpec): Amounts {
  return podAmounts(spec, 'requests');
}

/** The requests of the containers alone. Models AggregateContainerRequests. */
export function containerRequestAmounts({ resources: _, overhead: __, ...containers }: PodSpec): Amounts {
  return podRequestAmounts(containers);
}

export function podLimitAmounts(spec: PodSpec): Amounts {
  return podAmounts(spec, 'limits');
}

function podAmounts(spec: PodSpec, side: 'requests' | 'limits'): Amounts {
  const total: Amounts = new Map();
  for (const container of spec.containers ?? []) addTo(total, amountsOf(container.resources?.[side]));
  const sidecars: Amounts = new Map();
  const peak: Amounts = new Map();
  for (const container of spec.initContainers ?? []) {
    const own = amountsOf(container.resources?.[side]);
    if (isSidecar(container)) {
      addTo(total, own);
      addTo(sidecars, own);
      raiseTo(peak, sidecars);
    } else {
      addTo(own, sidecars);
      raiseTo(peak, own);
    }
  }
  raiseTo(total, peak);
  for (const [resource, amount] of amountsOf(spec.resources?.[side])) total.set(resource, amount);
  for (const [resource, amount] of amountsOf(spec.overhead)) {
    if (side === 'requests' || (total.get(resource)?.nanos ?? 0n) > 0n) addTo(total, new Map([[resource, amount]]));
  }
  return total;
}

function amountsOf(list: Readonly<Record<string, string>> | undefined): Amounts {
  return new Map(Object.entries(list ?? {}).map(([resource, quantity]) => [resource, parseQuantity(quantity)]));
}

function addTo(total: Amounts, more: ReadonlyMap<string, Amount>): void {
  for (const [resource, amount] of more) {
    const sum = total.get(resource);
    total.set(resource, sum === undefined ? amount : addAmounts(sum, amount));
  }
}

function raiseTo(total: Amounts, floor: ReadonlyMap<string, Amount>): void {
  for (const [resource, amount] of floor) {
    const current = total.get(resource);
    if (current === undefined || amount.nanos > current.nanos) total.set(resource, amount);
  }
}

/** Amounts as the scheduler counts them: CPU in thousandths, everything else in whole units. */
function resourceNumbers(amounts: ReadonlyMap<string, Amount>): Record<string, number> {
  const numbers: Record<string, number> = {};
  for (const [resource, amount] of amounts) {
    numbers[resource] = resource === 'cpu' ? amountMilliValue(amount) : amountValue(amount);
  }
  return numbers;
}

/**
 * The spec for which the pod's node keeps resources. If the node is too small for a resize, the containers still have their old ones.
 * Models determineContainerReqs of component-helpers/resource.
 */
export function heldSpec(pod: Pod): PodSpec {
  const { spec, status } = pod;
  if (podCondition(pod, 'PodResizePending')?.reason !== 'Infeasible') return spec;
  const containers = spec.containers.map((container) => {
    const resources = status?.containerStatuses?.find(({ name }) => name === container.name)?.resources;
    return resources === undefined ? container : { ...container, resources };
  });
  return { ...spec, containers };
}

export function podRequests(spec: PodSpec): Record<string, number> {
  return resourceNumbers(podRequestAmounts(spec));
}

export function podLimits(spec: PodSpec): Record<string, number> {
  return resourceNumbers(podLimitAmounts(spec));
}

/** Requests for scores: a container without requests counts as 100m CPU and 200Mi memory. */
export function nonZeroRequests(spec: PodSpec): { readonly cpu: number; readonly memory: number } {
  // With Pod-level requests, only a resource that nothing requests gets the default.
  const given = Object.keys(spec.resources?.requests ?? {}).length > 0 ? podRequests(spec) : {};
  const filled = (container: Container): Container => ({
    ...container,
    resources: {
      ...container.resources,
      requests: { cpu: '100m', memory: '200Mi', ...container.resources?.requests },
    },
  });
  const requests = podRequests({
    ...spec,
    containers: (spec.containers ?? []).map(filled),
    initContainers: (spec.initContainers ?? []).map(filled),
  });
  return { cpu: given['cpu'] ?? requests['cpu'] ?? 0, memory: given['memory'] ?? requests['memory'] ?? 0 };
}

const DELETION_COST_ANNOTATION = 'controller.kubernetes.io/pod-deletion-cost';

/** Returns 0 if the annotation is absent or not a 32-bit integer. */
function podDeletionCost(pod: Pod): number {
  const text = pod.metadata.annotations?.[DELETION_COST_ANNOTATION] ?? '0';
  if (!/^(0|-?[1-9]\d*)$/.test(text)) return 0;
  const cost = Number(text);
  return cost >= -2_147_483_648 && cost <= 2_147_483_647 ? cost : 0;
}

export interface RankedPod {
  readonly pod: Pod;
  /** Number of related pods on the same node. Higher ranks are deleted first. */
  readonly rank: number;
}

const PHASES: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

/** The order in which a ReplicaSet deletes pods, first to delete first. Models controller.ActivePodsWithRanks. */
export function compareForDeletion(
  a: RankedPod,
  b: RankedPod,
  now: number,
  timeOf: (text: string) => number | undefined,
): number {
  const assigned = (ranked: RankedPod): number => ((ranked.pod.spec.nodeName ?? '') === '' ? 0 : 1);
  const phase = (ranked: RankedPod): number => PHASES[ranked.pod.status?.phase ?? ''] ?? 0;
  const ready = (ranked: RankedPod): number => (isPodReady(ranked.pod) ? 1 : 0);
  const steps = [
    assigned(a) - assigned(b),
    phase(a) - phase(b),
    ready(a) - ready(b),
    podDeletionCost(a.pod) - podDeletionCost(b.pod),
    b.rank - a.rank,
    isPodReady(a.pod) && isPodReady(b.pod) ? compareAges(readySince(a.pod), readySince(b.pod), now, timeOf) : 0,
    restarts(b.pod) - restarts(a.pod),
    compareAges(a.pod.metadata.creationTimestamp, b.pod.metadata.creationTimestamp, now, timeOf),
  ];
  const decisive = steps.find((step) => step !== 0);
  if (decisive !== undefined) return decisive;
  return (a.pod.metadata.uid ?? '') < (b.pod.metadata.uid ?? '') ? -1 : 1;
}

function readySince(pod: Pod): string | undefined {
  return podCondition(pod, 'Ready')?.lastTransitionTime;
}

function restarts(pod: Pod): number {
  const counts = (pod.status?.containerStatuses ?? []).map((status) => status.restartCount);
  return Math.max(0, ...counts);
}

/** Younger pods come first, but only by powers of two of the age. The UID decides equal ranks, where upstream leaves them to chance. */
function compareAges(
  a: string | undefined,
  b: string | undefined,
  now: number,
  timeOf: (text: string) => number | undefined,
): number {
  if (a === b) return 0;
  if (a === undefined) return -1;
  if (b === undefined) return 1;
  return magnitude(now - (timeOf(a) ?? now)) - magnitude(now - (timeOf(b) ?? now));
}

/** The binary logarithm of an age in nanoseconds, rounded down. */
function magnitude(micros: number): number {
  return micros <= 0 ? -1 : (BigInt(micros) * 1000n).toString(2).length - 1;
}
