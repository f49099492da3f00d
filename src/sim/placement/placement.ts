import type { PlacementName } from '../session.ts';
import type { Delivery, EventResult } from '../wire.ts';

/** Decides where processes run. It never affects the result. */
export interface Placement {
  readonly name: PlacementName;
  /** Handles the deliveries of one window in the order of time. Synchronous if there is nothing to await. */
  run(deliveries: readonly Delivery[], observed: boolean): WindowOutcome | Promise<WindowOutcome>;
  /** Tells whether the run is playing at normal or lower speed, at which users watch it. False while it is paused. */
  paced?(watched: boolean): void;
  /** The run has nothing to do for a moment. */
  rested?(): void;
  /** All processes of the group have ended, so its worker can end. */
  end(group: string): void;
  workers(): readonly PlacedWorker[];
  /** Ends a worker and returns its groups. */
  terminate(worker: string): readonly string[];
  stop(): void;
}

/** A placement that can take a run over. */
export interface Follower extends Placement {
  /** Repeats windows of the other placement in the background. Returns false if a worker failed. */
  repeat(windows: readonly (readonly Delivery[])[]): Promise<boolean>;
  /** While suspended, `repeat` gives no more workers their windows. Only the copy that does not lead may be suspended. */
  suspend?(isSuspended: boolean): void;
}

export interface WindowOutcome {
  readonly results: readonly EventResult[];
  /** Groups whose worker failed or missed its deadline. They have no results in this window. */
  readonly lost?: readonly LostGroup[];
}

export interface LostGroup {
  readonly group: string;
  readonly reason: string;
}

export interface PlacedWorker {
  readonly worker: string;
  readonly groups: readonly string[];
  readonly events: number;
}
