// Tracks Pod replacement during a drain or rollout, and decides when to stop waiting.
import { isPodReady } from '../../api/pods.ts';
import type { Pod } from '../../api/types.gen.ts';
import { isAnswered } from '../../api/visitors.ts';
import { num } from '../../cli/kubectl/object.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { DrillWorkload } from '../application/application.ts';
import { findingsOfStall } from '../causes/stall.ts';
import type { DrillStage } from '../stage.ts';
import { workloadPods } from '../workload-pods.ts';
import type { DrillStall, InjectedFailure } from './failure.ts';

export const REPLACEMENT_TIMEOUT = 20 * MINUTE;
/** How long the run continues once every entry has failed, so that the recording shows the outage. */
const RUN_AFTER_FAILURE = 40 * SECOND;
/** kubectl repeats an eviction every 5 s, and a probe's default period is 10 s. */
const PROGRESS_TIMEOUT = 15 * SECOND;
const TERMINATION_TIMEOUT = MINUTE;

/**
 * In a quiet cluster, a stopped pod gets visitors for only milliseconds, and a visit would meet them by chance. With the 3.3 s
 * between two updates of ingress-nginx, this delay stays below the usual preStop sleep of 5 s.
 */
export async function delayEndpoints({ run, entrance }: DrillStage): Promise<void> {
  run.fault(`latency 1500ms balancer cp-1 -> ${entrance}`);
  await run.runFor(SECOND);
}

/**
 * The state of a drain or rollout. Callers keep waiting only while it is `progressing`.
 *
 * - `stalled`: no Pod has reached a new state or been terminating for the whole progress timeout. Any unfinished operation is stuck.
 * - `failed`: every entry has lost a request and RUN_AFTER_FAILURE has since passed, so waiting cannot change the verdict.
 * - `timed-out`: Pods are still changing after REPLACEMENT_TIMEOUT, so the operation gets no verdict.
 * - `progressing`: none of the above. This is the initial state.
 *
 * Each poll returns the first state that matches. New progress or `resetProgressTimer` clears `stalled`, but there is no way back to
 * `progressing` from `failed` or `timed-out`. Success is not a state, because `follow` takes it from kubectl's exit code.
 */
type ReplacementState = 'progressing' | 'stalled' | 'failed' | 'timed-out';

export class ReplacementWatch {
  readonly #stage: DrillStage;
  readonly #isIgnored: InjectedFailure['isIgnored'];
  readonly #from: Micros;
  /** A pod that goes back to an earlier state makes no progress. */
  readonly #seenPodStates = new Set<string>();
  /** The URLs of the entries without a failed visit. */
  readonly #passingUrls: Set<string>;
  #checkedRequests: number;
  #lastProgressAt: Micros;
  /** The last poll at which some entry had not yet lost a request. */
  #lastPassingAt: Micros;

  constructor(stage: DrillStage, isIgnored?: InjectedFailure['isIgnored']) {
    this.#stage = stage;
    this.#isIgnored = isIgnored;
    this.#from = stage.run.now;
    this.#lastProgressAt = stage.run.now;
    this.#lastPassingAt = stage.run.now;
    this.#checkedRequests = stage.run.visits.length;
    this.#passingUrls = new Set(stage.entries.map(({ url }) => url));
  }

  /** Call this on every poll, because it also records new requests and Pod states. */
  state(): ReplacementState {
    const { run, workloads, entries, workers, startupDuration } = this.#stage;
    const { now } = run;
    for (const visit of run.visits.slice(this.#checkedRequests))
      if (!isAnswered(visit) && !this.#isIgnored?.(visit)) this.#passingUrls.delete(visit.url);
    this.#checkedRequests = run.visits.length;
    // Failed requests don't settle the cell of a worker, or of a workload that shares its entry.
    const hasOpenCells = workers.length > 0 || entries.some((entry) => entry.workloads.length > 1);
    if (this.#passingUrls.size > 0 || hasOpenCells) this.#lastPassingAt = now;

    const pods = workloadPods(run, workloads);
    const { size } = this.#seenPodStates;
    for (const pod of pods)
      this.#seenPodStates.add(`${pod.metadata.uid} ${pod.spec.nodeName} ${pod.status?.phase} ${isPodReady(pod)}`);
    if (this.#seenPodStates.size > size || this.#isStopping()) this.#lastProgressAt = now;
    const isStarting = pods.some((pod) => pod.spec.nodeName !== undefined && !isPodReady(pod));
    const progressTimeout =
      PROGRESS_TIMEOUT + (isStarting ? startupDuration : 0) + Math.max(0, ...workloads.map(minReadyOf));
    if (now - this.#lastProgressAt > progressTimeout) return 'stalled';
    if (now - this.#lastPassingAt > RUN_AFTER_FAILURE) return 'failed';
    return now - this.#from > REPLACEMENT_TIMEOUT ? 'timed-out' : 'progressing';
  }

  #isStopping(): boolean {
    const pods = this.#stage.run.view.list<Pod>(PREFIX.pods);
    return pods.some(({ metadata }) => (metadata.deletionGracePeriodSeconds ?? 0) > 0);
  }

  /** Gives the next operation a full progress timeout. */
  resetProgressTimer(): void {
    this.#lastProgressAt = this.#stage.run.now;
  }

  /** Types a line that waits for pods. Returns whether it succeeded. */
  async follow(line: string): Promise<boolean> {
    const { run } = this.#stage;
    const earliestAbort = run.now + SECOND;
    const { status } = await run.type(line, Infinity, () => this.state() !== 'progressing' && run.now > earliestAbort);
    return status === 0;
  }

  /** Call it while the subject is still unfinished. `subject`: "The drain of worker-2". */
  stallsOf(subject: string, workloads: readonly DrillWorkload[]): DrillStall[] {
    const { now: at, model } = this.#stage.run;
    const state = this.state();
    if (state === 'failed') return [];
    const late = `${subject} was still in progress after ${REPLACEMENT_TIMEOUT / MINUTE} minutes.`;
    if (state === 'timed-out') return [{ at, workloads, survived: null, outcome: late, findings: [] }];
    return [
      {
        at,
        workloads,
        survived: false,
        outcome: `${subject} got stuck.`,
        findings: findingsOfStall(model, this.#from, workloads),
      },
    ];
  }

  /** Visits can still fail when the last old pod stops. */
  async finish(): Promise<void> {
    const { run } = this.#stage;
    await run.until(() => !this.#isStopping() || this.state() !== 'progressing', TERMINATION_TIMEOUT);
    await run.runFor(PROGRESS_TIMEOUT / 2);
  }
}

const minReadyOf = ({ object }: DrillWorkload): Micros => (num(object, 'spec', 'minReadySeconds') ?? 0) * SECOND;
