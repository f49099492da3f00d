// The interface for controlling a run, and the recording that repeats it.
import type { Choices, JsonObject, Micros, ProcessId, Signal } from './basics.ts';
import type { TraceEvent } from './trace.ts';

export type { Choices };

/** Something done to the run from outside, and the virtual time at which it takes effect. */
export type Input = { readonly at: Micros } & InputAction;
export type InputAction =
  /** A command for the run's `Faults`, such as `power-off db-1` or `heal 3`. */
  | { readonly kind: 'fault'; readonly command: string }
  /** Text for a process: a typed line or a request from outside. */
  | { readonly kind: 'text'; readonly process: ProcessId; readonly text: string }
  | { readonly kind: 'signal'; readonly process: ProcessId; readonly signal: Signal }
  /** A worker that missed its deadline or was terminated. */
  | {
      readonly kind: 'worker-lost';
      /** The worker's group: a host, or `host/process`. */
      readonly worker: string;
      readonly reason: string;
      /** When its processes stopped responding. Default: `at`. */
      readonly since?: Micros;
    };

/** The inputs of one branch of a run, and their results. */
export interface Timeline {
  /** `kubarium/1` names no build and has no story. `kubarium/3` is `kubarium/2` with a tested change or light nodes (recording/format.ts). */
  readonly format: 'kubarium/1' | 'kubarium/2' | 'kubarium/3';
  /** The build that ran these inputs (build.ts). */
  readonly build?: string;
  readonly inputs: readonly Input[];
  /** Recorded choices take precedence in a replay. `neededChoices` keeps only those that the inputs depend on. */
  readonly choices?: Choices;
  /** Where the recording ends, and the trace hash there in hexadecimal. A replay in the same build must reach the same hash. */
  readonly until: Micros;
  readonly hash: string;
  /** Added by an observer of the run. A replay in another build is compared with it, since the hash will differ. */
  readonly story?: Story;
}

/** Everything needed to repeat a run, saved as `.kubarium.json`. Its own timeline is that of the branch being shown. */
export interface Recording extends Timeline {
  readonly seed: number;
  /** The simulated system's own description of its machines. The session doesn't interpret it. */
  readonly topology: JsonObject;
  /** Start of virtual time in microseconds since the Unix epoch. */
  readonly epoch: Micros;
  /** The branch being shown. Absent if the run has only one. */
  readonly branch?: BranchLabel;
  readonly otherBranches?: readonly (BranchLabel & Timeline)[];
  /** The title of a shared run, and the moment and view that its sender was looking at. Only the UI interprets them. */
  readonly title?: string;
  readonly moment?: Micros;
  readonly view?: JsonObject;
}

export type BranchId = 'A' | 'B' | 'C' | 'D' | 'E' | 'F';

export interface BranchLabel {
  readonly id: BranchId;
  readonly name: string;
  /** The parent, and the last moment that both share. The user may have deleted the parent. */
  readonly from?: { readonly branch: BranchId; readonly at: Micros };
}

/** The user-visible results of a run. Both lists are in time order. */
export interface Story {
  /** The story is complete up to this time. */
  readonly until: Micros;
  readonly commands: readonly StoryCommand[];
  readonly notices: readonly StoryNotice[];
}

/** A finished command line with its exit status, or a client's write (`DELETE /orders/1`) with its HTTP status. */
export interface StoryCommand {
  readonly at: Micros;
  readonly line: string;
  readonly status: number;
}

export interface StoryNotice {
  readonly at: Micros;
  readonly kind: string;
  /** The machine, program or object that it is about. Empty for a request. */
  readonly about: string;
  /** Omitted from shared links. */
  readonly text?: string;
}

export type PlacementName = 'workers' | 'pool' | 'in-thread';
/** Virtual seconds per wall second. Infinity: full speed. */
export type Speed = number;

export interface SessionStatus {
  readonly now: Micros;
  readonly running: boolean;
  readonly speed: Speed;
  readonly seed: number;
  readonly placement: PlacementName;
  /** The number of threads that run the processes. */
  readonly threads: number;
  readonly events: number;
  readonly windows: number;
  readonly eventsPerSecond: number;
  /** The run cannot keep up with its speed. */
  readonly behind: boolean;
  readonly hash: string;
  /** Why the run can't continue. */
  readonly error?: string;
}

export interface Progress {
  readonly status: SessionStatus;
  readonly inputs: readonly Input[];
}

export interface WorkerStatus {
  readonly worker: string;
  readonly processes: readonly ProcessId[];
  readonly events: number;
}

/** Controls a run from a UI, test or script. Its methods take and return plain data, so that calls can cross threads. */
export interface Session {
  status(): Promise<SessionStatus>;
  workers(): Promise<readonly WorkerStatus[]>;
  /** The paths on a machine's disk, for Tab completion. Only those in `withText` come with their contents. */
  listFiles(host: string, withText: readonly string[]): Promise<ReadonlyMap<string, string>>;
  setSpeed(speed: Speed): Promise<void>;
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Pauses or resumes the run. Callers can't decide which, because their view of its state lags. */
  toggle(): Promise<void>;
  /** Executes the next event and everything in its window, then pauses. */
  step(): Promise<void>;
  /** Runs at full speed until the given virtual time, then pauses. */
  runUntil(at: Micros): Promise<void>;
  /** Records the action at the earliest time that hasn't run yet, and returns it as an input. Rejects if it is an invalid fault. */
  input(action: InputAction): Promise<Input>;
  export(): Promise<Recording>;
  /** The current status, and the inputs that have taken effect so far, skipping the first `known`. */
  progress(known: number): Promise<Progress>;
  /** Terminates a worker, as a crash would. Its processes end, and the loss becomes an input. */
  terminateWorker(worker: string): Promise<void>;
  /**
   * Sends the trace in order, in at most one batch per `every` wall milliseconds (default 16). All observers get batches at the shortest
   * interval that any of them asked for. Returns an ID for `unobserve`.
   */
  observe(on: (batch: readonly TraceEvent[], status: SessionStatus) => void, every?: number): Promise<number>;
  unobserve(id: number): Promise<void>;
  stop(): Promise<void>;
}
