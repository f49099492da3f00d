import type { Clock, ToStudent } from '../../class/protocol.ts';
import { stableStringify } from '../../lib/json.ts';
import type { Micros } from '../../sim/env.ts';
import type { Input, Recording } from '../../sim/session.ts';

/** The teacher's run as a student has received it. It is whole when it has a clock. */
export interface ClassRun {
  readonly number: number;
  readonly start: Recording;
  readonly inputs: Input[];
  clock?: Clock;
}

/** The class's run after a message of the relay. The relay sends a clock only after all inputs before its time. */
export function received(run: ClassRun | undefined, message: ToStudent): ClassRun | undefined {
  if (message.t === 'run') return { number: message.run, start: message.start, inputs: [] };
  if (message.t === 'inputs') for (const input of message.inputs) run?.inputs.push(input);
  if (message.t === 'clock' && run !== undefined) run.clock = message.clock;
  return run;
}

/** The state of a student's own execution of a class's run. */
export interface Position {
  readonly source: ClassRun;
  /** The execution has so many inputs of its source. */
  readonly scheduled: number;
  /** It has executed everything before this time. */
  readonly at: Micros;
}

export function isSameStart(a: Recording, b: Recording): boolean {
  return a.seed === b.seed && a.epoch === b.epoch && stableStringify(a.topology) === stableStringify(b.topology);
}

/** Whether an execution can go on as this run. It can after a lost connection or the teacher's reload, but not after an Undo. */
export function canContinue({ source, scheduled, at }: Position, run: ClassRun): boolean {
  if ((run.clock?.until ?? 0) < at) return false;
  // The loss of a worker has an effect before its own time.
  const startOf = (input: Input): Micros => (input.kind === 'worker-lost' ? (input.since ?? input.at) : input.at);
  if (run.inputs.slice(scheduled).some((input) => startOf(input) < at)) return false;
  if (source === run) return true;
  const isKept = (input: Input, index: number): boolean =>
    stableStringify(input) === stableStringify(run.inputs[index] ?? null);
  return isSameStart(source.start, run.start) && source.inputs.slice(0, scheduled).every(isKept);
}
