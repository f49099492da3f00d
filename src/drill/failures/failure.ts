import type { VisitRecord } from '../../observe/model/history.ts';
import type { Micros } from '../../sim/env.ts';
import type { DrillWorkload } from '../application/application.ts';
import type { FailurePlan, FailureTarget, RunVerdict } from '../job-data.ts';
import type { SurvivalRule } from '../rules.ts';
import type { DrillStage, StagedEntry, Subject } from '../stage.ts';

export interface DrillFailure {
  /** The first target has no `busy` machines, because the run that plans goes on with it. */
  plan(stage: DrillStage): FailurePlan;
  /** Why this failure does not apply to the entry, or undefined if it does. */
  skipReason?(entry: StagedEntry): string | undefined;
  /** The target cannot harm this subject, and another run judges it. */
  isUnaffected?(stage: DrillStage, target: FailureTarget, subject: Subject): boolean;
  /** Its inputs belong to the set-up. */
  prepare?(stage: DrillStage): Promise<void>;
  /** Causes the failure, and runs until the verdicts are sure. */
  inject(stage: DrillStage, target: FailureTarget): Promise<InjectedFailure>;
}

export interface InjectedFailure {
  readonly rule: SurvivalRule;
  /** These entries have lost too many pods, so each failed visit counts against them. */
  readonly depleted?: readonly StagedEntry[];
  /** Matches the requests that do not count towards the verdict. */
  readonly isIgnored?: (visit: VisitRecord) => boolean;
  readonly stalls?: readonly DrillStall[];
}

/** A drain or a rollout that did not end. It has no verdict if it was still progressing at the time limit. */
export interface DrillStall extends Pick<RunVerdict, 'survived' | 'outcome' | 'findings'> {
  readonly at: Micros;
  readonly workloads: readonly DrillWorkload[];
}
