import type { JsonObject, Micros } from '../../sim/env.ts';
import type { WorkersState } from '../../sim/placement/relay.ts';
import type {
  Choices,
  Input,
  InputAction,
  PlacementName,
  Recording,
  Session,
  SessionStatus,
} from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { GatewayOffer, GatewayLinkState } from './gateway.ts';

/** The user's choices for a run. */
export interface OpenOptions {
  readonly seed: number;
  /** Read by `parseTopology`. */
  readonly topology: JsonObject;
  readonly placement: PlacementName;
  /** The run uses this placement from its start. */
  readonly fixed?: boolean;
  /** Real clients never reach the run, also if its recording has requests of theirs. */
  readonly refusesClients?: boolean;
  /** Start of virtual time in microseconds since the Unix epoch. */
  readonly epoch: Micros;
  /** A recording to replay. It overrides seed, topology and epoch. A damaged one is rejected with advice. */
  readonly recording?: Recording;
  /** The choices that a run without a recording starts with. */
  readonly choices?: Choices | undefined;
  /** The run is a drill's, and its failure begins at this time. Proofs keep all earlier actions. */
  readonly failedAt?: Micros | undefined;
  /** The run sends no trace until `observe`, and it does not stop at the end of its recording. */
  readonly unobserved?: boolean;
  /** The run gets another hub worker, so that it doesn't share a processor with a replay. */
  readonly hasOwnHub?: boolean;
}

/** Milliseconds between two batches. Drawing more often would cost more than an idle cluster. */
export const BATCH = 100;

/** Gets a batch of the trace. Resolves when the page has processed it. */
export type Watch = (batch: readonly TraceEvent[], status: SessionStatus) => Promise<void>;

/** The page keeps its own copy of the user's work, because the hub may hang or die. */
export interface Report {
  /** This input takes effect now. */
  readonly input?: Input;
  /** The run has made these choices. */
  readonly choices?: readonly (readonly [subject: string, value: string])[];
  /** Changed files of the laptop's home directory, by relative path. Undefined: the file is gone. */
  readonly files?: ReadonlyMap<string, string | undefined>;
  readonly workers?: WorkersState;
  readonly footprint?: Footprint;
}

/** Estimated bytes of simulation state. */
export interface Footprint {
  /** One copy of this run. */
  readonly own: number;
  /** Every copy of every open run, including hidden branches and the standby. */
  readonly all: number;
}

export interface Listener {
  readonly watch: Watch;
  readonly report: (report: Report) => void;
}

/** A run in the hub. */
export interface HubRun {
  readonly session: Session;
  /** Starts the trace of an `unobserved` run. */
  observe(): Promise<void>;
  /** Adds inputs that have their times already. The run must not have passed them. */
  schedule(inputs: readonly Input[]): Promise<void>;
  /** Adds an input at the present time of a paused run, without advancing it. Rejects an invalid fault. */
  inject(action: InputAction): Promise<void>;
  /** Ends the replay at the present moment, and pauses the run. */
  endReplay(): Promise<void>;
  /** Ends the run and its workers. */
  close(): Promise<void>;
  /** Connects real clients with this run instead of any other. Their requests become its inputs. */
  openGateway(offer: GatewayOffer, tell: (state: GatewayLinkState) => void): Promise<void>;
  closeGateway(): Promise<void>;
}

/** The worker that runs clusters. */
export interface HubWorker {
  /** A new run starts at full speed, and a recording waits. `watch` gets the trace from the beginning. */
  open(options: OpenOptions, watch: Watch, report: (report: Report) => void): Promise<HubRun>;
  /** False: the browser lets the hub start no workers, so every run stays in the hub's thread. */
  hasWorkers(): Promise<boolean>;
  /** Moves the runs to their workers or into one thread, except those whose placement cannot change. */
  allowWorkers(isAllowed: boolean): Promise<void>;
  /** Takes the gateway from another page. */
  takeGateway(): Promise<void>;
  /** Gives the gateway up, because another hub worker of this page needs it. */
  leaveGateway(): Promise<void>;
}

export interface Hub extends Omit<HubWorker, 'leaveGateway'> {
  /** Replaces a worker that does not answer. Its runs end. */
  restart(): void;
}

/** The reason why the page has no run to show. */
export interface Failure {
  readonly title: string;
  readonly text: string;
  readonly detail?: string;
}
