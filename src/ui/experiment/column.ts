// The run of one variant in the page. Its session stays paused, and the shared clock advances it step by step.
import type { LaneCluster } from '../../course/experiment/lane.ts';
import type { World } from '../../observe/model/world.ts';
import type { Micros } from '../../sim/env.ts';
import type { InputAction, Recording } from '../../sim/session.ts';
import { launchOf } from '../session/branches/arrive.ts';
import { forkRun, type BranchRun } from '../session/branches/branch-run.ts';
import { Replay } from '../session/branches/replay.ts';
import type { Hub, HubRun } from '../session/hub.ts';
import { optionsOfRecording } from '../session/options.ts';
import { createRun, type Run } from '../session/run.ts';
import { startRun, type Started } from '../session/start-run.ts';
import type { ViewStore } from '../stores/view-store.ts';

/** A run of this page that equals the variant before `at`, so the column can take its past from there. */
export interface Origin {
  readonly run: Run;
  readonly at: Micros;
}

/** Ends the work of a column that was closed. */
export class Closed extends Error {}

export class ColumnRun implements LaneCluster {
  readonly run: Run;
  readonly #branch: BranchRun;
  #started: Started | undefined;
  #opened: HubRun | undefined;
  #seen: Micros = 0;
  #wake = (): void => undefined;
  #isClosed = false;

  constructor(recording: Recording, view: ViewStore, origin: Origin | undefined) {
    this.#branch = origin ? forkRun(origin.run, recording, origin.at, view) : newRun(recording, view);
    this.run = this.#branch.run;
    this.run.listeners.add({
      see: () => undefined,
      reached: (now) => {
        this.#seen = now;
        this.#wake();
      },
    });
  }

  /** The run shows everything before this time without a replay. */
  get knownUntil(): Micros {
    return this.#branch.route.cut;
  }

  get world(): World {
    return this.run.trace.getState().live.model.world;
  }

  get opened(): HubRun {
    if (this.#opened === undefined || this.#isClosed) throw new Closed();
    return this.#opened;
  }

  /** Replays the recording in the hub's thread, where the clusters share their compiled code. */
  async arrive(hub: Hub): Promise<void> {
    if (this.#isClosed) throw new Closed();
    const { run, route } = this.#branch;
    const replay = new Replay(hub, { ...run.options, placement: 'in-thread' }, route.recording);
    const started = (this.#started = startRun(run, hub, undefined, launchOf(this.#branch, replay)));
    const isReady = await started.ready;
    if (this.#isClosed) throw new Closed();
    if (!isReady) throw new Error(run.state.getState().failure?.detail);
    this.#opened = await started.opened;
    // The lanes answer the terminals' requests.
    run.terminals.playsRecording(true);
  }

  input(action: InputAction): Promise<void> {
    return this.opened.inject(action);
  }

  async runTo(at: Micros): Promise<void> {
    await this.opened.session.runUntil(at);
    for (this.#check(); this.#seen < at; this.#check()) await new Promise<void>((wake) => (this.#wake = wake));
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
    void this.#started?.stop(false);
  }

  #check(): void {
    const { failure } = this.run.state.getState();
    if (this.#isClosed) throw new Closed();
    if (failure !== undefined) throw new Error(failure.detail);
  }
}

function newRun(recording: Recording, view: ViewStore): BranchRun {
  const run = createRun(optionsOfRecording(recording, false), undefined, undefined, { view, model: undefined });
  run.state.setState({ replaying: false });
  return { run, route: { recording, cut: 0 } };
}
