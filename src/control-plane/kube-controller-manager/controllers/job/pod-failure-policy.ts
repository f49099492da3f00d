// Models pkg/controller/job/pod_failure_policy.go.
import type { ContainerStatus, Job, Pod, PodFailurePolicyRule } from '../../../../api/types.gen.ts';

export interface FailureMatch {
  /** The failure counts towards the back-off limit. */
  readonly counts: boolean;
  readonly action?: string;
  /** The message of a rule that fails the Job. */
  readonly failsJob?: string;
}

/** Applies the first rule that matches a failed pod. */
export function judgeFailure(job: Job, pod: Pod): FailureMatch {
  for (const [place, rule] of (job.spec.podFailurePolicy?.rules ?? []).entries()) {
    const match = matchOf(rule, pod);
    if (match === undefined) continue;
    const { action } = rule;
    if (action !== 'FailJob') return { counts: action !== 'Ignore', action };
    return { counts: true, action, failsJob: `${match} matching ${action} rule at index ${place}` };
  }
  return { counts: true };
}

/** Describes the match, or returns undefined. */
function matchOf(rule: PodFailurePolicyRule, pod: Pod): string | undefined {
  const name = `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`;
  if (rule.onExitCodes !== undefined) {
    const { containerName, operator, values } = rule.onExitCodes;
    const fits = ({ name: container, state }: ContainerStatus): boolean => {
      const code = state?.terminated?.exitCode;
      if (code === undefined || code === 0 || (containerName ?? container) !== container) return false;
      return values.includes(code) === (operator === 'In');
    };
    const found = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])].find(fits);
    if (found === undefined) return undefined;
    return `Container ${found.name} for pod ${name} failed with exit code ${found.state?.terminated?.exitCode ?? 0}`;
  }
  const found = (pod.status?.conditions ?? []).find((condition) =>
    (rule.onPodConditions ?? []).some(
      (pattern) => pattern.type === condition.type && (pattern.status ?? 'True') === condition.status,
    ),
  );
  return found === undefined ? undefined : `Pod ${name} has condition ${found.type}`;
}
