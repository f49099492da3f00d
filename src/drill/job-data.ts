// A job and its result. Both are plain data, so that they can pass between threads.
import { sortBy } from '../lib/order.ts';
import type { Downtime } from './causes/downtime.ts';
import type { Application } from './application/application.ts';
import type { DrillFinding } from './causes/finding.ts';
import type { DrillInput, DrillResult, EntryResult, FailureName, FailureResult } from './result.ts';

/** The part of the cluster or of the application that one run hits. */
export interface FailureTarget {
  /** "worst of 3: worker-2" */
  readonly label?: string;
  readonly machines?: readonly string[];
  /** Places in the application's list. */
  readonly workloads?: readonly number[];
  /** The names of the entries that get traffic. Absent: all. */
  readonly entries?: readonly string[];
  /** Other pods take a part of these machines while the application starts. */
  readonly busy?: readonly string[];
  /** The workloads whose cells have no verdict if the run is lost. */
  readonly covers?: readonly number[];
}

/** At least one target, or the reason why the failure does not apply. */
export type FailurePlan = readonly FailureTarget[] | string;

export interface DrillJob {
  readonly input: DrillInput;
  readonly failure: FailureName;
  /** Absent: the job plans all failures, and takes the first target of its own. */
  readonly target?: FailureTarget;
}

export interface DrillJobResult {
  readonly head: Omit<DrillResult, 'failures'>;
  /** Only from a job without a target and without an obstacle. */
  readonly planned?: DrillPlan;
  readonly verdict?: RunVerdict;
}

export interface DrillPlan {
  readonly application: Application;
  readonly plans: Readonly<Record<FailureName, FailurePlan>>;
  /** By workload. `unreachable`: it has a Service, but no entry that works. */
  readonly untested: readonly ('no-pods' | 'unreachable' | undefined)[];
}

export interface Verdict extends Omit<EntryResult, 'name'> {
  /** The number of failed requests. A slow one counts half. */
  readonly severity: number;
  /** The main one comes first. */
  readonly findings: readonly DrillFinding[];
  /** Only for a workload without an entry. */
  readonly downtime?: Downtime;
}

type Evidence = Pick<FailureResult, 'target' | 'strip' | 'recording' | 'failedAt'>;

export interface CellVerdict extends Verdict, Evidence {
  /** An index into the application's workloads. */
  readonly workload: number;
  readonly seconds: number;
}

/** A run has the verdict of its worst entry or worker. */
export interface RunVerdict extends Verdict, Evidence {
  readonly entries: readonly (Verdict & EntryResult)[];
  /** Absent: the run was lost. */
  readonly cells?: readonly CellVerdict[];
}

export function unjudged(outcome: string): RunVerdict {
  return { survived: null, outcome, severity: 0, findings: [], entries: [] };
}

/** A missing verdict is worse than survival, because it may hide a failure. The first of equals wins. */
export function worstOf<T extends Verdict>(all: readonly T[]): T | undefined {
  return sortBy(
    all,
    rankOf,
    ({ severity }) => -severity,
    ({ downtime }) => -(downtime?.length ?? 0),
  )[0];
}

function rankOf({ survived, exempt }: Verdict): number {
  if (survived === false) return 0;
  if (survived === true) return 2;
  return exempt ? 3 : 1;
}
