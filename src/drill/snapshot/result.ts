// The input and the result of a snapshot's drill. Both are plain data, so that they can pass between threads.
import { sortBy } from '../../lib/order.ts';
import type { JsonObject } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import type { Section } from '../report/sections.ts';
import type { FailureName } from '../result.ts';
import type { DrillStatus } from '../status.ts';

export const TRIAL_FAILURES = ['zone', 'machine', 'drain'] as const satisfies readonly FailureName[];

export type TrialFailure = (typeof TRIAL_FAILURES)[number];

export interface TrialsInput {
  /** The file's path, or what the page calls the cluster. */
  readonly name: string;
  /** As `readSnapshot` returns it. */
  readonly topology: JsonObject;
  readonly only?: readonly TrialFailure[];
  readonly seed?: number;
}

/** One fault, which gets a run of its own. */
export interface Trial {
  readonly failure: TrialFailure;
  /** A zone or a node. */
  readonly target: string;
}

export interface TrialJob extends Trial {
  /** As JSON, because a thread takes a text much faster than thousands of objects. */
  readonly topology: string;
  readonly seed: number;
}

/** The worst comes first. `warning`: no workload stays down, but one was down or stays short of replicas. */
export const TRIAL_STATUSES = ['failed', 'not-judged', 'warning', 'passed', 'untried'] as const;

export type TrialStatus = (typeof TRIAL_STATUSES)[number];

export interface TrialVerdict {
  readonly status: TrialStatus;
  /** "shop/postgres stays down." */
  readonly outcome: string;
  /** The outcome without the names of Pending workloads, for where `details` follow it. */
  readonly headline?: string;
  /** The workloads by verdict, without those that kept a Ready Pod. */
  readonly details: readonly Section[];
  /** Orders the results that have the same status. */
  readonly severity: number;
  /** The simulated time from the fault to the verdict. */
  readonly seconds: number;
  /** Hundreds of results share one topology, which `recordingOf` adds. */
  readonly run?: Omit<Recording, 'topology'>;
}

export type TrialResult = Trial & TrialVerdict;

export interface TrialsResult extends Pick<TrialsInput, 'name' | 'topology'> {
  /** Every planned fault, the riskiest first. */
  readonly trials: readonly TrialResult[];
  /** The reason why there are no trials. */
  readonly obstacle?: string;
}

export function withoutRun(status: 'not-judged' | 'untried', outcome: string): TrialVerdict {
  return { status, outcome, details: [], severity: 0, seconds: 0 };
}

export const recordingOf = ({ topology }: TrialsResult, { run }: TrialResult): Recording | undefined =>
  run && { ...run, topology };

export const worstFirst = (trials: readonly TrialResult[]): TrialResult[] =>
  sortBy(
    trials,
    ({ status }) => TRIAL_STATUSES.indexOf(status),
    ({ severity }) => -severity,
  );

/** As `drillStatus`: it passes only if every fault was tried and judged. With `strict`, warnings fail it. */
export function trialsStatus({ trials }: TrialsResult, strict = false): DrillStatus {
  const statuses = new Set(trials.map(({ status }) => status));
  if (statuses.has('failed') || (strict && statuses.has('warning'))) return 'failed';
  return trials.length === 0 || statuses.has('not-judged') || statuses.has('untried') ? 'not-judged' : 'passed';
}
