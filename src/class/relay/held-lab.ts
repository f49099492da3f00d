import type { Lab, LabPrediction, LabProgress, LabReport, LabRow, PredictionCounts } from '../lab.ts';
import { countPredictions, MAX_PREDICTIONS, predictionKey } from '../predictions.ts';
import { encode } from './held-run.ts';
import { RunTransfer } from './run-transfer.ts';

/** The relay remembers a student's time on this many steps. */
const MAX_TIMED_STEPS = 500;

interface Participant {
  readonly report: LabReport;
  /** Milliseconds by step, so that going back or reloading doesn't reset the time. */
  readonly elapsed: Map<string, number>;
  readonly predictions: Map<string, LabPrediction>;
}

const stepKey = (progress: LabProgress | undefined): string => `${progress?.item}/${progress?.step}`;

/** The running lab. It lives in the relay, so it survives a reload of any page. Students are identified by seat. */
export class HeldLab {
  readonly lab: Lab;
  /** The encoded `lab` message. */
  readonly message: Buffer;
  /** At most one for each student. */
  readonly transfers = new Map<number, RunTransfer>();
  readonly #participants = new Map<number, Participant>();
  #requests = 0;
  #now: number;

  /** `now` is in milliseconds, here and below. */
  constructor(lab: Lab, now: number) {
    this.lab = lab;
    this.message = encode({ t: 'lab', lab });
    this.#now = now;
  }

  /** A student who is away keeps their last progress. */
  report(seat: number, report: LabReport): void {
    const previous = this.#participants.get(seat);
    this.#participants.set(seat, {
      report: { ...report, progress: report.progress ?? previous?.report.progress },
      elapsed: previous?.elapsed ?? new Map(),
      predictions: previous?.predictions ?? new Map(),
    });
  }

  /** Only the first guess counts, because a student who restarts has seen the answer. Its verdict may follow later. */
  predict(seat: number, prediction: LabPrediction): void {
    const predictions = this.#participants.get(seat)?.predictions;
    if (predictions === undefined) return;
    const key = predictionKey(prediction);
    const first = predictions.get(key);
    const isNew = first === undefined && predictions.size < MAX_PREDICTIONS;
    const awaitsVerdict = first?.guess === prediction.guess && first.isRight === undefined;
    if (isNew || awaitsVerdict) predictions.set(key, prediction);
  }

  predictions(): PredictionCounts[] {
    return countPredictions([...this.#participants.values()].flatMap(({ predictions }) => [...predictions.values()]));
  }

  forget(seat: number): void {
    this.#participants.delete(seat);
  }

  /** Time on a step counts only while the student is online and working. */
  tick(now: number, online: ReadonlySet<number>): void {
    for (const [seat, { report, elapsed }] of this.#participants) {
      if (!online.has(seat) || report.activity !== 'working') continue;
      if (elapsed.size > MAX_TIMED_STEPS) elapsed.clear();
      const key = stepKey(report.progress);
      elapsed.set(key, (elapsed.get(key) ?? 0) + now - this.#now);
    }
    this.#now = now;
    for (const [seat, transfer] of this.transfers) {
      if (!online.has(seat)) transfer.fail('This student is offline.');
      transfer.tick(now);
      if (transfer.isOver) this.transfers.delete(seat);
    }
  }

  /** Resolves to the student's compressed run, or rejects with a message for the teacher. */
  async fetchRun(seat: number): Promise<string> {
    if (!this.#participants.has(seat)) throw new Error("This student hasn't started the lab.");
    const running = this.transfers.get(seat);
    const transfer = running?.isOver === false ? running : new RunTransfer(++this.#requests, this.#now);
    this.transfers.set(seat, transfer);
    return transfer.result;
  }

  end(): void {
    for (const transfer of this.transfers.values()) transfer.fail('The lab has ended.');
  }

  /** `hand` is the name that came with a raised hand. Students who left without starting have no row. */
  rowOf(seat: number, isOnline: boolean, hand: string | undefined): LabRow | undefined {
    const { report, elapsed } = this.#participants.get(seat) ?? {};
    if (report === undefined && !isOnline) return undefined;
    return {
      seat,
      name: report?.name || (hand ?? ''),
      activity: report?.activity ?? 'not-started',
      progress: report?.progress,
      elapsed: Math.round(elapsed?.get(stepKey(report?.progress)) ?? 0),
      isOnline,
      isHandUp: isOnline && hand !== undefined,
    };
  }
}
