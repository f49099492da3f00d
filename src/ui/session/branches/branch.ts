import { withBranches } from '../../../recording/stored-branches.ts';
import { must } from '../../../lib/assert.ts';
import type { BranchId, BranchLabel, Recording, Speed } from '../../../sim/session.ts';
import { shown } from '../boot.ts';
import type { Page } from '../page.ts';
import { reportUnexpected } from '../problems.ts';
import type { Run } from '../run.ts';
import { startRun, type Started } from '../start-run.ts';
import { launchOf } from './arrive.ts';
import type { BranchRun } from './branch-run.ts';
import { Replay } from './replay.ts';

type Surroundings = Pick<Page, 'hub' | 'offer'>;

/** How a branch goes on while the page shows it. */
export interface Pace {
  readonly running: boolean;
  readonly speed: Speed;
}

/**
 * One line of a run's history. A shown branch has a session in the hub. A hidden one is paused. It can also sleep: then it has only its
 * model, and a replay wakes it. A branch from a file has only its inputs until the page shows it.
 */
export class Branch {
  readonly id: BranchId;
  name: string;
  from: BranchLabel['from'];
  run: Run | undefined;
  /** Somebody else drives the branch, also while it is hidden. */
  isPinned = false;
  /** Undo made this branch. */
  isUndone = false;
  /** Resolves when the branch takes inputs. False: it failed or was stopped before. */
  ready: Promise<boolean> = Promise.resolve(true);
  pace: Pace = { running: false, speed: 1 };
  readonly #surroundings: Surroundings;
  #stored: Recording | undefined;
  #started: Started | undefined;
  #giveUp: (() => void) | undefined;
  #isShown = false;
  #isPaused = false;
  /** Showing, hiding and sleeping wait for each other. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor({ id, name, from }: BranchLabel, surroundings: Surroundings, stored?: Recording) {
    this.id = id;
    this.name = name;
    this.from = from;
    this.#surroundings = surroundings;
    this.#stored = stored;
  }

  get label(): BranchLabel {
    const { id, name, from } = this;
    return from === undefined ? { id, name } : { id, name, from };
  }

  get isAwake(): boolean {
    return this.#started !== undefined;
  }

  /** The branch so far. Undefined: its run has not begun. */
  recording(): Recording | undefined {
    return this.run === undefined ? this.#stored : this.run.work.recording();
  }

  /** Takes the run that the page has opened. */
  adopt(run: Run, started: Started | undefined): void {
    this.run = run;
    this.#started = started;
    this.#isShown = true;
  }

  /** Lets a replay execute the run. Actions wait until it has arrived, and so they all get the time of the arrival. */
  launch(branch: BranchRun, replay?: Replay): void {
    const { run, route } = branch;
    const { offer } = this.#surroundings;
    const hub = must(this.#surroundings.hub);
    const started = startRun(
      run,
      hub,
      offer,
      launchOf(branch, replay ?? new Replay(hub, run.options, route.recording)),
    );
    const arrive = async (): Promise<boolean> => {
      if (!(await started.ready)) return false;
      const { session } = await started.opened;
      await session.setSpeed(this.pace.speed);
      // Tells the page the new speed.
      await session.pause();
      if (this.#started === started) run.state.setState({ session });
      return true;
    };
    const givenUp = new Promise<boolean>((resolve) => (this.#giveUp = () => resolve(false)));
    this.run = run;
    this.#started = started;
    this.#isPaused = true;
    this.ready = Promise.race([arrive(), givenUp]).finally(() => run.state.setState({ arriving: undefined }));
    run.state.setState({ arriving: { done: this.ready, until: route.recording.until, now: 0, events: 0 } });
  }

  /** The branch goes on if it was running when the page left it. */
  show(): void {
    this.#isShown = true;
    this.#wake();
    this.#enqueue(async () => {
      this.#wake();
      await this.ready;
      // The actions that have waited for the arrival go first.
      await new Promise((resolve) => setTimeout(resolve));
      const [opened, { offer }, { run }] = [await this.#started?.opened, this.#surroundings, this];
      if (!this.#isShown || opened === undefined || run === undefined) return;
      if (offer !== undefined) await opened.openGateway(offer, (gateway) => run.state.setState({ gateway }));
      if (this.#isPaused && this.pace.running) await opened.session.resume();
      this.#isPaused = false;
    });
  }

  hide(): void {
    this.#isShown = false;
    this.run?.playhead.backToNow();
    this.#enqueue(async () => {
      const opened = await this.#started?.opened;
      if (opened === undefined) return;
      await opened.closeGateway();
      if (this.isPinned || this.#isPaused) return;
      await this.run?.playhead.stopSkip();
      const { running, speed } = await opened.session.status();
      this.pace = { running, speed };
      this.#isPaused = true;
      await opened.session.pause();
    });
  }

  /** Gives the memory of the hub and its workers back. */
  sleep(): void {
    this.#enqueue(async () => {
      await this.ready;
      const { run } = this;
      const session = run?.state.getState().session;
      if (run === undefined || session === undefined || this.#isShown || this.isPinned) return;
      const recording = await session.export();
      await shown(run.trace, recording.until);
      if (this.#isShown) return;
      this.#stored = recording;
      this.stop();
    });
  }

  stop(): void {
    this.#giveUp?.();
    this.run?.state.setState({ session: undefined });
    void this.#started?.stop(false);
    this.#started = undefined;
  }

  #wake(): void {
    const [{ run }, recording] = [this, this.#stored];
    if (this.#isShown && !this.isAwake && run !== undefined && recording !== undefined)
      this.launch({ run, route: { recording, cut: recording.until, isPause: true } });
  }

  #enqueue(task: () => Promise<void>): void {
    // A run that fails to open shows its failure itself.
    this.#queue = this.#queue.then(task).catch((error: unknown) => {
      if (this.run?.state.getState().failure === undefined) reportUnexpected(error);
    });
  }
}

/** All branches, as a file or an autosave holds them. `own` replaces the shown branch's recording. Undefined: the run has not begun. */
export function recordingOfAll(
  { list, shown: id }: { readonly list: readonly Branch[]; readonly shown: BranchId },
  own?: Recording,
): Recording | undefined {
  const all = list.flatMap((branch) => {
    const recording = (branch.id === id ? own : undefined) ?? branch.recording();
    return recording === undefined ? [] : [{ ...branch.label, recording: alone(recording) }];
  });
  return all.some((branch) => branch.id === id) ? withBranches(all, id) : undefined;
}

/** A recording without the other branches of the file that it came from. */
export function alone({ branch: _branch, otherBranches: _others, ...recording }: Recording): Recording {
  return recording;
}
