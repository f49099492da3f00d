import type { JsonObject, Micros } from '../../sim/env.ts';
import type { PlacementName, Recording, Session } from '../../sim/session.ts';
import type { DoorOffer, DoorState } from './door.ts';

/** The user's choices for a run. */
export interface OpenOptions {
  readonly seed: number;
  /** Read by `parseTopology`. */
  readonly topology: JsonObject;
  readonly placement: PlacementName;
  /** The run uses this placement from its start. */
  readonly fixed?: boolean;
  /** Start of virtual time in microseconds since the Unix epoch. */
  readonly epoch: Micros;
  /** A recording to replay. It overrides seed, topology and epoch. A damaged one is rejected with advice. */
  readonly recording?: Recording;
}

/** Milliseconds between two batches. Drawing more often would cost more than an idle cluster. */
export const BATCH = 100;

/** A run in the hub. */
export interface HubRun {
  readonly session: Session;
  /** Ends the run and its workers. */
  close(): Promise<void>;
  /** Connects real clients with this run instead of any other. Their requests become its inputs. */
  openDoor(offer: DoorOffer, tell: (state: DoorState) => void): Promise<void>;
}

/** The worker that runs clusters. */
export interface Hub {
  /** A new run starts at full speed, and a recording waits. `watch` gets the trace from the beginning. */
  open(options: OpenOptions, watch: Parameters<Session['observe']>[0]): Promise<HubRun>;
  /** Takes the door from another page. */
  takeDoor(): Promise<void>;
}

/** The reason why the page has no run to show. */
export interface Failure {
  readonly title: string;
  readonly text: string;
  readonly detail?: string;
}
