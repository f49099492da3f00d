// The restart rule action RestartAllContainers, which keeps the Pod's sandbox, IP address and volumes.
//
// A restart takes two syncs. The first sees the exit, sets the AllContainersRestarting condition and removes every container. The second
// finds them gone, clears the condition and starts again from the first init container.
import { isConditionTrue } from '../../api/conditions.ts';
import type { ContainerStatus as RuntimeContainer } from '../../api/protocols/cri.ts';
import type { ContainerStatus, Pod, PodStatus } from '../../api/types.gen.ts';
import { sortBy } from '../../lib/order.ts';
import { isRestartableInit } from './format.ts';
import { RESTARTING_ALL, withKubeletCondition } from './pod-conditions.ts';
import { phaseOf, type StatusInput } from './pod-status.ts';
import { matchesExit, RESET_REASON } from './restart-policy.ts';
import { findContainer, type RuntimeStatus } from './runtime-status.ts';

const RESET = { reason: RESET_REASON, message: 'The container is removed because RestartAllContainers in place' };

const specOf = ({ spec }: Pod, { metadata }: RuntimeContainer) =>
  [...(spec.initContainers ?? []), ...spec.containers].find(({ name }) => name === metadata.name);

function triggersRestart(pod: Pod, container: RuntimeContainer): boolean {
  const rule = specOf(pod, container)?.restartPolicyRules?.find((rule) => matchesExit(rule, container.exitCode));
  return container.state === 'CONTAINER_EXITED' && rule?.action === 'RestartAllContainers';
}

/** The container that triggered the restart comes last, so that a kubelet that crashes halfway still finds it. */
export function containersToReset(pod: Pod, runtime: RuntimeStatus): readonly RuntimeContainer[] {
  const containers = runtime.containers.filter((container) => specOf(pod, container) !== undefined);
  return sortBy(containers, (container) => Number(triggersRestart(pod, container)));
}

/** Adds the progress of a restart to the Pod's status. Models GenerateAllContainersRestartingCondition. */
export function withRestartProgress(status: PodStatus, { pod, old, runtime, terminal, now }: StatusInput): PodStatus {
  const wasRestarting = isConditionTrue(old.conditions, RESTARTING_ALL);
  const isRestarting =
    !terminal && containersToReset(pod, runtime).some((container) => wasRestarting || triggersRestart(pod, container));
  const previous = [...(old.initContainerStatuses ?? []), ...(old.containerStatuses ?? [])];
  const update = (container: ContainerStatus): ContainerStatus => {
    const before = previous.find(({ name }) => name === container.name);
    if (wasRestarting && before?.containerID !== undefined && findContainer(runtime, container.name) === undefined)
      return resetStatus(before);
    return container;
  };
  const init = (status.initContainerStatuses ?? []).map(update);
  const containerStatuses = (status.containerStatuses ?? []).map(update);
  const isInitializing = pod.spec.initContainers?.some(
    (container, index) => !isRestartableInit(container) && init[index]?.state?.running !== undefined,
  );
  let phase: string = isInitializing ? 'Pending' : phaseOf(pod, init, containerStatuses, terminal);
  if (isRestarting || old.phase === 'Failed' || old.phase === 'Succeeded') phase = old.phase ?? 'Pending';
  const condition = { type: RESTARTING_ALL, ...conditionState(phase, isRestarting) };
  return {
    ...status,
    phase,
    ...(init.length === 0 ? {} : { initContainerStatuses: init }),
    containerStatuses,
    conditions: withKubeletCondition(status.conditions ?? [], condition, now),
  };
}

function resetStatus({ containerID: _, ...before }: ContainerStatus): ContainerStatus {
  return {
    ...before,
    restartCount: before.restartCount + 1,
    state: { waiting: RESET },
    lastState: { terminated: { ...RESET, exitCode: 137 } },
  };
}

function conditionState(phase: string, isRestarting: boolean): { status: string; reason?: string; message?: string } {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' };
  if (!isRestarting) return { status: 'False' };
  return {
    status: 'True',
    reason: 'RestartAllContainersStarted',
    message: 'container exited with restart policy rule',
  };
}
