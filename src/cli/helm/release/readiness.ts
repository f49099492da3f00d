// What `--wait` waits for. Models kstatus, and Helm's own rules for hooks.
import { parseTime, SECOND } from '../../../lib/time.ts';
import { at, bool, list, nameOf, num, str } from '../../kubectl/object.ts';
import type { Obj } from '../../kubectl/server.ts';

/** Why an object isn't ready. `Failed` ends the wait for it. */
export interface Obstacle {
  readonly status: 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}
export type Check = (object: Obj, now: number) => Obstacle | undefined;

const SCHEDULING_GRACE = 15 * SECOND;

export const TERMINATING: Obstacle = { status: 'Terminating', message: 'Resource scheduled for deletion' };
const inProgress = (message: string): Obstacle => ({ status: 'InProgress', message });
const failed = (message: string): Obstacle => ({ status: 'Failed', message });
const unless = (isReady: boolean, message: string) => (isReady ? undefined : inProgress(message));

const condition = (object: Obj, type: string) =>
  list(object, 'status', 'conditions').find((each) => str(each, 'type') === type);
const isTrue = (object: Obj, type: string): boolean => str(condition(object, type), 'status') === 'True';
const count = (object: Obj, field: string): number => num(object, 'status', field) ?? 0;
const desired = (object: Obj): number => num(object, 'spec', 'replicas') ?? count(object, 'desiredNumberScheduled');

/** Reports the first status field that is below the target. The keys are the labels in the message. */
function shortfall(object: Obj, fields: Readonly<Record<string, string>>, target = desired(object)) {
  for (const [label, field] of Object.entries(fields))
    if (count(object, field) < target) return inProgress(`${label}: ${count(object, field)}/${target}`);
  return undefined;
}

function surplus(object: Obj): Obstacle | undefined {
  const extra = count(object, 'replicas') - desired(object);
  return unless(extra <= 0, `Pending termination: ${extra}`);
}

const CHECKS: Readonly<Record<string, Check>> = {
  'apps/v1/Deployment'(deployment) {
    const progress = str(condition(deployment, 'Progressing'), 'reason');
    if (bool(deployment, 'spec', 'paused')) return undefined;
    if (progress === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded');
    return (
      shortfall(deployment, { Replicas: 'replicas', Updated: 'updatedReplicas' }) ??
      surplus(deployment) ??
      shortfall(deployment, { Available: 'availableReplicas', Ready: 'readyReplicas' }) ??
      unless(progress === '' || progress === 'NewReplicaSetAvailable', 'ReplicaSet not Available') ??
      unless(isTrue(deployment, 'Available'), 'Deployment not Available')
    );
  },
  'apps/v1/StatefulSet'(set) {
    if (str(set, 'spec', 'updateStrategy', 'type') === 'OnDelete') return undefined;
    const partition = num(set, 'spec', 'updateStrategy', 'rollingUpdate', 'partition') ?? 0;
    return (
      shortfall(set, { Replicas: 'replicas', Ready: 'readyReplicas' }) ??
      surplus(set) ??
      shortfall(set, { updated: 'updatedReplicas' }, desired(set) - partition)
    );
  },
  'apps/v1/DaemonSet': (set) =>
    unless(count(set, 'observedGeneration') > 0, 'DaemonSet status.observedGeneration not found') ??
    shortfall(set, {
      Current: 'currentNumberScheduled',
      Updated: 'updatedNumberScheduled',
      Available: 'numberAvailable',
    }),
  'apps/v1/ReplicaSet': (set) =>
    shortfall(set, { Labelled: 'fullyLabeledReplicas', Available: 'availableReplicas' }) ?? surplus(set),
  'apiextensions.k8s.io/v1/CustomResourceDefinition': (crd) =>
    unless(isTrue(crd, 'Established'), 'Install in progress'),
  'batch/v1/Job': (job) => jobFailure(job) ?? unless(str(job, 'status', 'startTime') !== '', 'Job not started'),
  'v1/PersistentVolumeClaim'(claim) {
    const phase = str(claim, 'status', 'phase');
    return unless(phase === 'Bound', `PVC is not Bound. phase: ${phase}`);
  },
  'v1/Pod'(pod, now) {
    const phase = str(pod, 'status', 'phase');
    if (phase === 'Succeeded' || phase === 'Failed' || isTrue(pod, 'Ready')) return undefined;
    if (str(condition(pod, 'PodScheduled'), 'reason') === 'Unschedulable') {
      const age = now - (parseTime(str(pod, 'metadata', 'creationTimestamp')) ?? now);
      return age < SCHEDULING_GRACE ? inProgress('Pod has not been scheduled') : failed('Pod could not be scheduled');
    }
    if (phase === 'Pending') return inProgress('Pod is in the Pending phase');
    const crashing = list(pod, 'status', 'containerStatuses')
      .filter((container) => str(container, 'state', 'waiting', 'reason') === 'CrashLoopBackOff')
      .map((container) => str(container, 'name'));
    if (crashing.length > 0) return failed(`Containers in CrashLoop state: ${crashing.join(',')}`);
    return inProgress('Pod is running but is not Ready');
  },
};

function jobFailure(job: Obj): Obstacle | undefined {
  const completions = num(job, 'spec', 'completions') ?? num(job, 'spec', 'parallelism') ?? 1;
  return isTrue(job, 'Failed') ? failed(`Job Failed. failed: ${count(job, 'failed')}/${completions}`) : undefined;
}

export const readiness: Check = (object, now) => {
  const kind = str(object, 'kind');
  if (at(object, 'metadata', 'deletionTimestamp') !== undefined) return TERMINATING;
  const [generation, observed] = [num(object, 'metadata', 'generation'), num(object, 'status', 'observedGeneration')];
  if (generation !== undefined && observed !== undefined && generation !== observed)
    return inProgress(`${kind} generation is ${generation}, but latest observed generation is ${observed}`);
  const check = CHECKS[`${str(object, 'apiVersion')}/${kind}`];
  if (check !== undefined) return check(object, now);
  const message = (type: string): string => str(condition(object, type), 'message');
  if (isTrue(object, 'Reconciling')) return inProgress(message('Reconciling'));
  if (isTrue(object, 'Stalled')) return failed(message('Stalled'));
  return unless(condition(object, 'Ready') === undefined || isTrue(object, 'Ready'), message('Ready'));
};

/** Jobs and Pods have to finish. Any other kind is complete as soon as it exists. */
export const completion: Check = (object) => {
  if (object['kind'] === 'Job') return jobFailure(object) ?? unless(isTrue(object, 'Complete'), 'Job in progress');
  if (object['kind'] !== 'Pod') return undefined;
  const phase = str(object, 'status', 'phase');
  return phase === 'Failed' ? failed(`pod ${nameOf(object)} failed`) : unless(phase === 'Succeeded', 'Pod in progress');
};
