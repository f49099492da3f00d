import { conditionOf } from '../../api/conditions.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../api/types.gen.ts';

/** The state of a pod according to its API object alone. `diagnosePod` adds the evidence of events. */
export type PodReport =
  | { readonly kind: 'terminating' | 'unscheduled' | 'succeeded' | 'failed' | 'starting' | 'ready' }
  | { readonly kind: 'not-ready' }
  | ContainerProblem;

export interface ContainerProblem {
  readonly kind: 'no-image' | 'crashed' | 'out-of-memory' | 'bad-config' | 'cannot-start';
  readonly container: ContainerStatus;
}

/** The kubelet's reasons for a waiting container. */
const WAITING_REASONS: ReadonlyMap<string, ContainerProblem['kind']> = new Map([
  ['ErrImagePull', 'no-image'],
  ['ImagePullBackOff', 'no-image'],
  ['InvalidImageName', 'no-image'],
  ['ErrImageNeverPull', 'no-image'],
  ['CrashLoopBackOff', 'crashed'],
  ['CreateContainerConfigError', 'bad-config'],
  ['CreateContainerError', 'cannot-start'],
  ['RunContainerError', 'cannot-start'],
]);

export function reportOf(pod: Partial<Pod>): PodReport {
  const { phase, conditions } = pod.status ?? {};
  if (pod.metadata?.deletionTimestamp !== undefined) return { kind: 'terminating' };
  if (phase === 'Succeeded') return { kind: 'succeeded' };
  if (phase === 'Failed') return { kind: 'failed' };
  if (!pod.spec?.nodeName) return { kind: 'unscheduled' };
  const problem = containerProblemOf(pod);
  if (problem !== undefined) return problem;
  if (phase !== 'Running') return { kind: 'starting' };
  return { kind: conditionOf(conditions, 'Ready')?.status === 'False' ? 'not-ready' : 'ready' };
}

/** The first container that has ended with an error or cannot start. */
export function containerProblemOf(pod: Partial<Pod>): ContainerProblem | undefined {
  for (const container of statusesOf(pod)) {
    const { waiting, terminated } = container.state ?? {};
    const reason = isFailure(pod, container, terminated) ? 'CrashLoopBackOff' : (waiting?.reason ?? '');
    if (['', 'ContainerCreating', 'PodInitializing'].includes(reason)) continue;
    const kind = WAITING_REASONS.get(reason) ?? 'cannot-start';
    return kind === 'crashed' ? crashOf(container) : { kind, container };
  }
  return undefined;
}

/** With restartPolicy Always, a container that keeps exiting with code 0 is in a crash loop too. */
export function isFailure(
  { metadata, spec, status }: Partial<Pod>,
  container: ContainerStatus,
  end: ContainerStateTerminated | undefined,
): boolean {
  if (end === undefined) return false;
  if (end.exitCode !== 0) return true;
  const shouldRun = spec?.restartPolicy === 'Always' && status?.phase === 'Running' && !metadata?.deletionTimestamp;
  return shouldRun && container.restartCount > 0 && status.containerStatuses?.includes(container) === true;
}

export function crashOf(container: ContainerStatus): ContainerProblem {
  const reason = lastEndOf(container)?.reason;
  return {
    kind: reason === 'OOMKilled' ? 'out-of-memory' : reason === 'StartError' ? 'cannot-start' : 'crashed',
    container,
  };
}

export function statusesOf({ status }: Partial<Pod>): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

export function lastEndOf({ state, lastState }: ContainerStatus): ContainerStateTerminated | undefined {
  return state?.terminated ?? lastState?.terminated;
}
