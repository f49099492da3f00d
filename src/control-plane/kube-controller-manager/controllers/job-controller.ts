// Models pkg/controller/job.
import { hasFeature } from '../../../api/features.ts';
import { IMPLIED_VERSION, RELEASES, type KubernetesRelease } from '../../../api/releases.ts';
import { conditionOf, isConditionTrue, withCondition } from '../../../api/conditions.ts';
import { controllerOf } from '../../../api/owner-references.ts';
import { isPodReady } from '../../../api/pods.ts';
import { labelSelector } from '../../../api/selector.ts';
import type { Job, JobCondition, Pod } from '../../../api/types.gen.ts';
import { claim } from '../../../client/controller/adoption.ts';
import type { Cache } from '../../../client/controller/cache.ts';
import { splitKey, type Plan, type Request, type Write } from '../../../client/controller/controller.ts';
import { createPod, deletePod, event } from '../../../client/controller/pod-control.ts';
import { controller } from '../../../client/controller/run-controller.ts';
import { Jobs, Pods } from '../../../client/resources.ts';
import { formatTime } from '../../../lib/time.ts';
import { MINUTE, SECOND, type Micros } from '../../../sim/env.ts';
import { pauseAfter, finishTimeOf, type FailureRecord } from './job/back-off.ts';
import { indexesOf, isIndexed } from './job/indexes.ts';
import {
  deleteUncounted,
  failuresBefore,
  isTerminating,
  isTracked,
  podFor,
  removeFinalizer,
  replacesOnlyFailed,
  surplusPods,
  TRACKING,
} from './job/job-pods.ts';
import { condition, limitsIndexes, outcomeOf, stateOf, untilDeadline, type JobState } from './job/job-state.ts';
import { track } from './job/job-status.ts';
import { compareJob } from '../comparisons.ts';

/** Most pods created or deleted in one pass. */
const BURST = 500;
/** Changes of pods wait this long, so that one pass handles several of them. */
const BATCH: Micros = SECOND;
const OWN = 'kubernetes.io/job-controller';

export const jobController = controller({
  name: 'job-controller',
  failureSource: 'job_controller.go:605',
  reconciles: Jobs,
  owns: [Pods],
  batch: BATCH,
  retry: { first: SECOND, longest: MINUTE },
  compare: compareJob,
  reconcile: reconcileJob,
});

export function reconcileJob({
  key,
  object: job,
  cache,
  memory,
  now,
  release = RELEASES[IMPLIED_VERSION],
}: Request<Job, FailureRecord>): Plan<FailureRecord> {
  const orphans = orphansOf(cache, key, job?.metadata.uid).map(removeFinalizer);
  if (job === undefined) return { writes: orphans };
  if ((job.spec.managedBy ?? OWN) !== OWN) return { writes: orphans };
  const { claimed, writes: claims } = claim(cache, job, labelSelector(job.spec.selector), Pods, {
    finalizers: [TRACKING],
  });
  if (isFinished(job)) return { writes: [...orphans, ...claimed.filter(isTracked).map(removeFinalizer)] };
  const state = stateOf(job, claimed, now, memory);
  const { writes, again } = syncJob(state, release);
  const deadline = untilDeadline(job, now);
  const waits = [again, deadline === 0 ? undefined : deadline].filter((wait) => wait !== undefined);
  return {
    writes: [...orphans, ...claims, ...writes],
    memory: state.record,
    ...(waits.length === 0 ? {} : { again: Math.min(...waits) }),
  };
}

function isFinished({ status }: Job): boolean {
  return isConditionTrue(status?.conditions, 'Complete') || isConditionTrue(status?.conditions, 'Failed');
}

/** Tracked pods of a deleted Job with this name. `uid`: the Job that has the name now. */
function orphansOf(cache: Cache, key: string, uid: string | undefined): readonly Pod[] {
  const { namespace, name } = splitKey(key);
  return cache.list(Pods, namespace).filter((pod) => {
    const owner = controllerOf(pod);
    return owner?.kind === 'Job' && owner.name === name && owner.uid !== uid && isTracked(pod);
  });
}

interface Step {
  readonly writes: readonly Write[];
  readonly again?: Micros;
}

function syncJob(state: JobState, release: KubernetesRelease): Step {
  const { job, active, ready, terminating, now } = state;
  const startTime = job.status?.startTime ?? (job.spec.suspend === true ? undefined : formatTime(now));
  const conditions = job.status?.conditions ?? [];
  const outcome = outcomeOf(state);
  if (outcome !== undefined) {
    const writes = active.map((pod) => deletePod(job, pod));
    const counts = { active: 0, ready: 0, terminating: terminating + active.length };
    return { writes: [...together(writes), ...track(state, counts, conditions, startTime, outcome)] };
  }
  const change = job.metadata.deletionTimestamp === undefined ? manage(state) : UNCHANGED;
  const { removed = [], created = [] } = change;
  const counts = {
    active: active.length - removed.length + created.length,
    ready: ready - removed.filter(isPodReady).length,
    terminating: terminating + removed.length,
  };
  if (isComplete(state, counts.active)) {
    const done = condition(
      'SuccessCriteriaMet',
      'True',
      'CompletionsReached',
      'Reached expected number of succeeded pods',
      now,
    );
    return { writes: track(state, counts, conditions, startTime, done) };
  }
  const suspension = suspensionOf(job, now);
  const clearsStart =
    job.spec.suspend === true &&
    !isConditionTrue(conditions, 'Suspended') &&
    hasFeature(release, 'MutableSchedulingDirectivesForSuspendedJobs');
  const nextStart = clearsStart ? undefined : (suspension.startTime ?? startTime);
  const status = track(state, counts, suspension.conditions, nextStart, undefined);
  const refused = track(state, { ...counts, active: active.length }, conditions, startTime, undefined);
  return {
    writes: [
      ...together(removed.map((pod) => deleteUncounted(job, pod))),
      ...(created.length === 0
        ? []
        : [{ do: 'all', slowStart: true, writes: created, refused: () => refused } as const]),
      ...suspension.events,
      ...status,
    ],
    ...(change.again === undefined ? {} : { again: change.again }),
  };
}

function together(writes: readonly Write[]): readonly Write[] {
  return writes.length === 0 ? [] : [{ do: 'all', writes }];
}

function isComplete({ job, succeeded }: JobState, active: number): boolean {
  const { completions } = job.spec;
  return active === 0 && (completions === undefined ? succeeded > 0 : succeeded >= completions);
}

/** Tells when the Job is suspended or resumed. A resumed Job starts anew. */
function suspensionOf(
  job: Job,
  now: Micros,
): { readonly conditions: readonly JobCondition[]; readonly events: readonly Write[]; readonly startTime?: string } {
  const conditions = job.status?.conditions ?? [];
  const was = conditionOf(conditions, 'Suspended')?.status === 'True';
  const is = job.spec.suspend === true;
  if (was === is) return { conditions, events: [] };
  const [reason, message] = is ? ['JobSuspended', 'Job suspended'] : ['JobResumed', 'Job resumed'];
  return {
    conditions: withCondition(conditions, condition('Suspended', is ? 'True' : 'False', reason, message, now)),
    events: [event(job, 'Normal', is ? 'Suspended' : 'Resumed', message)],
    ...(is ? {} : { startTime: formatTime(now) }),
  };
}

interface Change {
  readonly removed?: readonly Pod[];
  readonly created?: readonly Write[];
  readonly again?: Micros;
}

const UNCHANGED: Change = {};

/** Deletes surplus pods, or creates missing ones. Models manageJob. */
function manage(state: JobState): Change {
  const { job, active, now } = state;
  if (job.spec.suspend === true) return { removed: active };
  const wanted = wantedPods(state);
  const removed = surplusPods(job, active, active.length - wanted, now).slice(0, BURST);
  if (removed.length > 0) return { removed };
  const ending = replacesOnlyFailed(job) ? state.terminating : 0;
  const missing = Math.min(wanted - ending - active.length, BURST);
  if (missing <= 0) return UNCHANGED;
  if (limitsIndexes(job)) return createWhenDue(state, pendingIndexes(state, missing));
  const pause = pauseAfter(state.record.failures, state.record.last, now);
  if (pause > 0) return { again: pause };
  if (isIndexed(job))
    return { created: pendingIndexes(state, missing).map((index) => createPod(job, podFor(job, index, undefined))) };
  return { created: Array.from({ length: missing }, () => createPod(job, podFor(job, undefined, undefined))) };
}

function wantedPods({ job, active, succeeded }: JobState): number {
  const { completions, parallelism = 1 } = job.spec;
  // Without a number of completions, the first success ends the Job, and the other pods may finish.
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(completions - succeeded, parallelism));
}

function pendingIndexes({ job, pods, active, succeededIndexes, failedIndexes }: JobState, count: number): number[] {
  const ending = replacesOnlyFailed(job) ? pods.filter(isTerminating) : [];
  const taken = indexesOf(job, [...active, ...ending]);
  const pending: number[] = [];
  for (let index = 0; index < (job.spec.completions ?? 0) && pending.length < count; index++)
    if (!taken.has(index) && !succeededIndexes.has(index) && !failedIndexes.has(index)) pending.push(index);
  return pending;
}

/** Each index has its own pause after its failures. */
function createWhenDue({ job, unreplaced, now }: JobState, indexes: readonly number[]): Change {
  const pauses = indexes.map((index) => {
    const failed = unreplaced.get(index);
    if (failed === undefined) return 0;
    const { counted, ignored } = failuresBefore(failed);
    return pauseAfter(counted + ignored + 1, finishTimeOf(failed), now);
  });
  const due = indexes.filter((_, place) => pauses[place] === 0);
  const later = pauses.filter((pause) => pause > 0);
  return {
    created: due.map((index) => createPod(job, podFor(job, index, unreplaced.get(index)))),
    ...(later.length === 0 ? {} : { again: Math.min(...later) }),
  };
}
