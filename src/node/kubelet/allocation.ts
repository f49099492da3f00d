// Resize of a running pod. Models pkg/kubelet/allocation.
import { hasFeature } from '../../api/features.ts';
import type { KubernetesRelease } from '../../api/releases.ts';
import { podCondition, podLimitAmounts, podRequestAmounts } from '../../api/pods.ts';
import { formatQuantity, quantityMilliValue, quantityValue, type Amount } from '../../api/quantity.ts';
import type { Container, Pod, PodCondition, PodSpec, PodStatus, ResourceRequirements } from '../../api/types.gen.ts';
import { deepEqual } from '../../lib/json.ts';
import { formatTime } from '../../lib/time.ts';
import type { GroupLimits } from '../../sim/resources.ts';
import { limitsOf } from '../../unix/control-group.ts';
import { requestsOf } from './admission.ts';
import { criResources, groupLimits } from './container-config.ts';
import type { Kubelet, PodAllocations } from './context.ts';
import { isRestartableInit, podRef, uidOf } from './format.ts';
import { cgroupParent } from './qos.ts';
import { killContainer } from './run-pod.ts';
import { findContainer, type RuntimeStatus } from './runtime-status.ts';

/** By container name, or POD_LEVEL for spec.resources. */
type Amounts = ReadonlyMap<string, ResourceRequirements | undefined>;
const POD_LEVEL = '';
const PENDING = 'PodResizePending';

/** What each pod was promised on this node. A pod's new wishes count when the node has room for them. */
export class Allocations implements PodAllocations {
  readonly #byPod = new Map<string, Amounts>();
  readonly #pending = new Map<string, PodCondition>();
  /** Pods whose containers do not have their new resources yet. */
  readonly #resizing = new Set<string>();
  readonly #release: KubernetesRelease;

  constructor(release: KubernetesRelease) {
    this.#release = release;
  }

  /** Returns the pod with the resources that it has, and takes its new wishes if they fit. */
  update(kubelet: Kubelet, pod: Pod): Pod {
    const uid = uidOf(pod);
    const had = this.#byPod.get(uid) ?? promisedBefore(this.#release, pod);
    const wanted = resizableAmounts(this.#release, pod.spec);
    if (had === undefined || deepEqual([...had], [...wanted])) {
      this.#byPod.set(uid, wanted);
      this.#pending.delete(uid);
      return pod;
    }
    const refusal = refusalOf(kubelet, pod, withResources(pod, had));
    if (refusal === undefined) {
      this.#byPod.set(uid, wanted);
      this.#pending.delete(uid);
      this.#resizing.add(uid);
      report(kubelet, pod, 'Normal', 'Started', 'started');
      return pod;
    }
    this.#byPod.set(uid, had);
    this.#refuse(kubelet, pod, refusal);
    return withResources(pod, had);
  }

  /** The condition of a resize that waits. */
  pending(uid: string): PodCondition | undefined {
    return this.#pending.get(uid);
  }

  /** Pods whose resize waits for room, the longest wait first. */
  deferred(): readonly string[] {
    return [...this.#pending].flatMap(([uid, { reason }]) => (reason === 'Deferred' ? [uid] : []));
  }

  /** The pod with the resources that the node keeps for it. */
  allocated(pod: Pod): Pod {
    const uid = uidOf(pod);
    const had =
      this.#pending.has(uid) || !this.#byPod.has(uid)
        ? (this.#byPod.get(uid) ?? promisedBefore(this.#release, pod))
        : undefined;
    return had === undefined ? pod : withResources(pod, had);
  }

  isResizing(uid: string): boolean {
    return this.#resizing.has(uid);
  }

  /** The containers have the resources that the pod was promised. */
  complete(kubelet: Kubelet, pod: Pod): void {
    if (this.#resizing.delete(uidOf(pod))) report(kubelet, pod, 'Normal', 'Completed', 'completed');
  }

  forget(uid: string): void {
    this.#byPod.delete(uid);
    this.#pending.delete(uid);
    this.#resizing.delete(uid);
  }

  #refuse(kubelet: Kubelet, pod: Pod, { reason, message }: Refusal): void {
    const uid = uidOf(pod);
    const before = this.#pending.get(uid);
    const { generation } = pod.metadata;
    if (before?.message === message && before.observedGeneration === generation) return;
    const now = formatTime(kubelet.env.now());
    this.#pending.set(uid, {
      type: PENDING,
      status: 'True',
      reason,
      message,
      lastProbeTime: now,
      lastTransitionTime: before?.reason === reason ? (before.lastTransitionTime ?? now) : now,
      ...(generation === undefined ? {} : { observedGeneration: generation }),
    });
    report(kubelet, pod, 'Warning', reason, reason, message);
  }
}

/** The resources that an earlier kubelet gave to a pod whose resize still waits. Upstream keeps them in a file. */
function promisedBefore(release: KubernetesRelease, pod: Pod): Amounts | undefined {
  if (podCondition(pod, PENDING) === undefined) return undefined;
  const { containerStatuses = [], initContainerStatuses = [], resources } = pod.status ?? {};
  const podLevel = pod.spec.resources === undefined || resources === undefined ? {} : { resources };
  return resizableAmounts(release, {
    containers: containerStatuses,
    initContainers: initContainerStatuses,
    ...podLevel,
  });
}

function resizableAmounts(release: KubernetesRelease, spec: PodSpec): Amounts {
  const init = resizableInitContainers(release, { spec });
  const amounts = new Map([...init, ...spec.containers].map(({ name, resources }) => [name, resources]));
  if (hasFeature(release, 'InPlacePodLevelResourcesVerticalScaling')) amounts.set(POD_LEVEL, spec.resources);
  return amounts;
}

/** The Pod's totals. It has a limit only if spec.resources or every container sets one. */
export function podResourceStatus({ spec }: Pod): Pick<PodStatus, 'allocatedResources' | 'resources'> {
  const isLimited = (name: string): boolean =>
    spec.resources?.limits?.[name] !== undefined ||
    [...(spec.initContainers ?? []), ...spec.containers].every(
      ({ resources }) => resources?.limits?.[name] !== undefined,
    );
  const format = (amounts: readonly (readonly [string, Amount])[]) =>
    amounts.length === 0
      ? undefined
      : Object.fromEntries(amounts.map(([name, amount]) => [name, formatQuantity(amount)]));
  const requests = format([...podRequestAmounts(spec)]);
  const limits = format([...podLimitAmounts(spec)].filter(([name]) => isLimited(name)));
  return {
    ...(requests && { allocatedResources: requests }),
    resources: { ...(limits && { limits }), ...(requests && { requests }) },
  };
}

/** Models pkg/kubelet/events/resize.go. */
function report(
  { recorder, config }: Kubelet,
  pod: Pod,
  type: 'Normal' | 'Warning',
  reason: string,
  state: string,
  error?: string,
): void {
  const summary = (containers: readonly Container[] = []) =>
    containers.length === 0 ? undefined : containers.map(({ name, resources = {} }) => ({ name, resources }));
  const text = JSON.stringify({
    initContainers: summary(resizableInitContainers(config.release, pod)),
    containers: summary(pod.spec.containers),
    generation: pod.metadata.generation ?? 1,
    error,
  });
  recorder.event(podRef(pod), type, `Resize${reason}`, `Pod resize ${state}: ${text}`);
}

interface Refusal {
  readonly reason: 'Deferred' | 'Infeasible';
  readonly message: string;
}

/** Infeasible: the node is too small. Deferred: other pods use the room now. */
function refusalOf(kubelet: Kubelet, pod: Pod, present: Pod): Refusal | undefined {
  const allocatable = kubelet.node.get(kubelet.config.nodeName)?.status?.allocatable ?? {};
  const others = kubelet.pods
    .list()
    .filter((other) => uidOf(other) !== uidOf(pod) && !/Failed|Succeeded/.test(other.status?.phase ?? ''))
    .map((other) => kubelet.allocations.allocated(other));
  for (const name of ['cpu', 'memory'] as const) {
    const wanted = requestsOf(pod)[name] ?? 0;
    const text = allocatable[name];
    if (text === undefined || wanted <= (requestsOf(present)[name] ?? 0)) continue;
    const capacity = name === 'cpu' ? quantityMilliValue(text) : quantityValue(text);
    if (wanted > capacity)
      return {
        reason: 'Infeasible',
        message: `Node didn't have enough capacity: ${name}, requested: ${wanted}, capacity: ${capacity}`,
      };
    const used = others.reduce((sum, other) => sum + (requestsOf(other)[name] ?? 0), 0);
    if (used + wanted > capacity)
      return {
        reason: 'Deferred',
        message: `Node didn't have enough resource: ${name}, requested: ${wanted}, used: ${used}, capacity: ${capacity}`,
      };
  }
  return undefined;
}

function withResources(pod: Pod, amounts: Amounts): Pod {
  const replace = <T extends Container | PodSpec>({ resources: _, ...rest }: T, key: string) => {
    const resources = amounts.get(key);
    return resources === undefined ? rest : { ...rest, resources };
  };
  const containers = pod.spec.containers.map((container) => replace(container, container.name));
  const initContainers = pod.spec.initContainers?.map((container) =>
    amounts.has(container.name) ? replace(container, container.name) : container,
  );
  const spec = amounts.has(POD_LEVEL) ? replace(pod.spec, POD_LEVEL) : pod.spec;
  return { ...pod, spec: { ...spec, containers, ...(initContainers && { initContainers }) } };
}

function resizableInitContainers(release: KubernetesRelease, { spec }: Pick<Pod, 'spec'>): readonly Container[] {
  const { initContainers = [] } = spec;
  return hasFeature(release, 'InPlacePodVerticalScalingInitContainers')
    ? initContainers
    : initContainers.filter(isRestartableInit);
}

/** Whether a changed resource needs a new start of the container, because of its resizePolicy. */
function needsRestart(container: Container, has: GroupLimits, wants: GroupLimits): boolean {
  return (container.resizePolicy ?? []).some(
    ({ resourceName, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      (resourceName === 'cpu' ? has.cpu !== wants.cpu || has.weight !== wants.weight : has.memory !== wants.memory),
  );
}

/** Gives running containers their new limits. */
export async function resizeContainers(kubelet: Kubelet, pod: Pod, runtime: RuntimeStatus): Promise<void> {
  const { env, cri } = kubelet;
  let isComplete = true;
  // A new Pod-level request changes only the Pod's cgroup, which the runtime updates along with a container.
  const resizesPod = pod.spec.resources !== undefined && kubelet.allocations.isResizing(uidOf(pod));
  const init = resizableInitContainers(kubelet.config.release, pod).filter(
    (container) =>
      isRestartableInit(container) || findContainer(runtime, container.name)?.state === 'CONTAINER_RUNNING',
  );
  const isInitializing = !init.every(isRestartableInit);
  for (const container of [...init, ...pod.spec.containers]) {
    const current = findContainer(runtime, container.name);
    if (current === undefined && isInitializing) continue;
    if (current?.state !== 'CONTAINER_RUNNING') {
      isComplete = false;
      continue;
    }
    const [has, wants] = [limitsOf(env.disk, current.id), groupLimits(container, pod)];
    if (!resizesPod && has.cpu === wants.cpu && has.memory === wants.memory && has.weight === wants.weight) continue;
    if (needsRestart(container, has, wants)) {
      isComplete = false;
      const message = `Container ${container.name} resize requires restart`;
      await killContainer(kubelet, pod, runtime, current.id, { name: container.name, message, reason: 'Unknown' });
      continue;
    }
    await cri.call('updateContainerResources', {
      containerId: current.id,
      ...criResources(wants),
      cgroupParent: cgroupParent(pod),
    });
  }
  if (isComplete) kubelet.allocations.complete(kubelet, pod);
}
