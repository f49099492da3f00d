import type { Micros } from '../../../../sim/env.ts';
import type { Task } from '../../../../unix/task.ts';
import type { ProcessUsage } from '../protocol.ts';

export interface Timing {
  /** The task runs at this uptime or later. */
  readonly due: Micros;
  /** The length of the chain of immediates and short timers that leads to the task. */
  readonly spins: number;
  /** Runs when the task leaves the queue. */
  readonly onStart?: () => void;
}

/** A running `node`, as the functions that its guest calls see it. */
export interface NodeProcess {
  readonly task: Task;
  /** The `spins` of the present turn. */
  readonly spins: number;
  /** Queues a task of the event loop under the present cause. The event must be JSON. */
  emit(handle: number, event: unknown, timing?: Timing): void;
  /**
   * A turn cannot pause, so its time passes after its code has run. The action runs at the time at which the code has reached this call.
   * Outside a turn, it runs at once.
   */
  defer(action: () => void): void;
  /** Counts work of the host as steps of the present turn. */
  charge(steps: number): void;
  /** Ends the process if it has passed a limit. */
  check(): void;
  onExit(cleanup: () => void): void;
  print(stream: 'stdout' | 'stderr', text: string): void;
  /** The time that the code has computed, but not waited for yet. */
  ahead(): Micros;
  usage(): ProcessUsage;
}

/** The guest gets an Error with this message and these fields. */
export class GuestError extends Error {
  override readonly name = 'GuestError';
  readonly fields: Readonly<Record<string, unknown>>;
  constructor(message: string, fields: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.fields = fields;
  }
}

/** Ends the process in the middle of a turn. */
export class Exit extends Error {
  override readonly name = 'Exit';
  readonly code: number;
  constructor(code: number) {
    super(`exit ${code}`);
    this.code = code;
  }
}
