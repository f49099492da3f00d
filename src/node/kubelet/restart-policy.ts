import type { Container, ContainerRestartRule, Pod } from '../../api/types.gen.ts';

/** The reason in the status of a container that a RestartAllContainers rule removed. */
export const RESET_REASON = 'RestartingAllContainers';

/** Whether an ended container starts again. A container's own policy and rules come before its pod's. Models pkg/api/v1/pod.ContainerShouldRestart. */
export function restartsAfter(pod: Pod, container: Container, exitCode: number): boolean {
  if (container.restartPolicyRules?.some((rule) => rule.action === 'Restart' && matchesExit(rule, exitCode)) === true)
    return true;
  // Init containers run until they succeed.
  const isInit = pod.spec.initContainers?.some(({ name }) => name === container.name) === true;
  const ofPod = pod.spec.restartPolicy ?? 'Always';
  const policy = container.restartPolicy ?? (isInit && ofPod === 'Always' ? 'OnFailure' : ofPod);
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/** Whether a container that the kubelet stops because of a fault starts again. */
export function restartsOnFailure(pod: Pod, container: Container): boolean {
  return (container.restartPolicy ?? pod.spec.restartPolicy) !== 'Never';
}

export function matchesExit({ exitCodes }: ContainerRestartRule, exitCode: number): boolean {
  if (exitCodes === undefined) return false;
  return (exitCodes.values ?? []).includes(exitCode) === (exitCodes.operator === 'In');
}
