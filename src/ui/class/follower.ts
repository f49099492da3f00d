import { create } from 'zustand';
import type { Clock, FromStudent, Look, ToStudent } from '../../class/protocol.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { closeExperiment, openExperiment, useOpenExperiment } from '../experiment/open-experiment.ts';
import { usePlayer } from '../lessons/player.ts';
import { branchesOf } from '../session/branches/branches.ts';
import type { Page } from '../session/page.ts';
import { ExperimentCopy, receivedExperiment, type ClassExperiment } from './class-experiment.ts';
import { canContinue, received, type ClassRun } from './class-run.ts';
import { Copy } from './copy.ts';
import { showLook, showTime, showVeil } from './look.ts';
import { namesRun } from './student-link.ts';

/** Milliseconds between two reports to the teacher. */
const REPORT_INTERVAL = 1_000;

export interface Following {
  readonly standing: 'waiting' | 'behind' | 'following' | 'differs';
  /** The page shows a branch or a run of the student's own. */
  readonly isTrying: boolean;
}

export const useFollowing = create<Following>()(() => ({ standing: 'waiting', isTrying: false }));

/** Keeps a student's page at the teacher's run or experiment, and at the teacher's time. */
export class Follower {
  readonly #page: Page;
  readonly #send: (message: FromStudent) => void;
  #class: ClassRun | undefined;
  #copy: Copy | undefined;
  #experiment: ClassExperiment | undefined;
  #experimentCopy: ExperimentCopy | undefined;
  /** The last clock that the copy has reached. */
  #reached: Clock | undefined;
  #differs = false;
  #look: Look | undefined;
  #isLookShown = false;
  #isDriving = false;
  #isOpening = false;

  constructor(page: Page, send: (message: FromStudent) => void) {
    this.#page = page;
    this.#send = send;
    const update = (): void => {
      const { run } = page.state.getState();
      const open = useOpenExperiment.getState();
      if (this.#isOpening) return;
      if (open !== undefined) this.#setTrying(open.comparison.options.isReadOnly !== true);
      else if (run !== undefined) this.#setTrying(run !== this.#copy?.run);
    };
    page.state.subscribe(update);
    useOpenExperiment.subscribe(() => {
      update();
      queueMicrotask(() => void this.#drive());
    });
    setInterval(() => this.#report(), REPORT_INTERVAL);
  }

  hear(message: ToStudent): void {
    this.#class = message.t === 'experiment' ? undefined : received(this.#class, message);
    this.#experiment = receivedExperiment(this.#experiment, message);
    this.#closeStaleExperiment();
    if (message.t === 'look') {
      this.#look = message.look;
      this.#isLookShown = false;
      this.#showLook();
    }
    if (message.t === 'clock') void this.#drive();
  }

  tryIt(): void {
    const open = useOpenExperiment.getState();
    if (open !== undefined) void openExperiment(this.#page, open.comparison.play);
    else void branchesOf(this.#page).start({ running: true, name: 'your own' });
  }

  back(): void {
    usePlayer.getState().player?.keepPlace();
    this.#closeExperiment();
    if (this.#copy?.isClosed === false) branchesOf(this.#page).show('A');
    this.#setTrying(false);
  }

  #closeStaleExperiment(): void {
    const copy = this.#experimentCopy;
    if (copy?.isClosed === false && copy.source.play !== this.#experiment?.play) this.#closeExperiment();
  }

  /** A run of the student's own may come to light, which doesn't mean that they have left the class. */
  #closeExperiment(): void {
    const wasOpening = this.#isOpening;
    this.#isOpening = true;
    closeExperiment();
    this.#isOpening = wasOpening;
  }

  #setTrying(isTrying: boolean): void {
    if (isTrying === useFollowing.getState().isTrying) return;
    useFollowing.setState({ isTrying });
    if (!isTrying) showVeil(this.#look);
    // A lesson that is opening has already set its own veil.
    else if (usePlayer.getState().player === undefined) showVeil(undefined);
    this.#isLookShown = false;
    // The page must first finish its change of the run.
    queueMicrotask(() => void this.#drive());
  }

  async #drive(): Promise<void> {
    if (this.#isDriving) return;
    this.#isDriving = true;
    try {
      while (await this.#step());
    } finally {
      this.#isDriving = false;
    }
    this.#showLook();
  }

  /** False: there is nothing to do now. */
  async #step(): Promise<boolean> {
    if (this.#experiment !== undefined) return this.#stepExperiment(this.#experiment);
    const [run, copy] = [this.#class, this.#copy];
    const clock = run?.clock;
    if (run === undefined || clock === undefined) return false;
    // Another branch of the teacher can have the same inputs and other random choices.
    const isStale = copy === undefined || copy.isClosed || (this.#differs && copy.origin !== run);
    if (isStale || !canContinue(copy, run)) {
      // A new run would close the student's own branch, so it waits for the student's return.
      return !useFollowing.getState().isTrying && (await this.#open(run));
    }
    if (clock === this.#reached) return false;
    if (!(await Promise.race([copy.advance(run, clock), copy.closed]))) return copy.isClosed;
    if (copy.at === clock.until) {
      this.#reached = clock;
      this.#differs = copy.hash !== clock.hash;
    }
    this.#compare(copy.at, run.clock ?? clock, this.#differs);
    return true;
  }

  async #stepExperiment(experiment: ClassExperiment): Promise<boolean> {
    const [{ clock }, copy] = [experiment, this.#experimentCopy];
    if (clock === undefined || useFollowing.getState().isTrying) return false;
    if (copy === undefined || copy.isClosed) {
      // The student has followed a link, whose code may still be loading.
      if (copy !== undefined && namesRun(location.hash)) {
        this.#setTrying(true);
        return false;
      }
      this.#reached = undefined;
      this.#isLookShown = false;
      this.#setStanding('behind');
      this.#isOpening = true;
      this.#experimentCopy = await ExperimentCopy.open(this.#page, experiment).finally(() => (this.#isOpening = false));
      this.#closeStaleExperiment();
      return true;
    }
    if (clock === this.#reached) return false;
    await copy.advance(experiment, clock);
    this.#reached = clock;
    if (!copy.isClosed)
      this.#compare(copy.at, experiment.clock ?? clock, clock.hash !== '' && copy.hash !== clock.hash);
    return true;
  }

  #compare(at: Micros, { until, speed }: Clock, differs: boolean): void {
    const isBehind = until - at > 3 * SECOND * (speed === 'max' ? 10 : Math.max(1, speed));
    const progress = isBehind ? 'behind' : 'following';
    this.#setStanding(differs ? 'differs' : progress);
    if (!isBehind) this.#showLook();
  }

  async #open(run: ClassRun): Promise<boolean> {
    this.#isOpening = true;
    const copy = new Copy(this.#page, run);
    this.#isOpening = false;
    this.#copy = copy;
    this.#reached = undefined;
    this.#differs = false;
    this.#isLookShown = false;
    this.#setStanding('behind');
    if (await Promise.race([copy.ready, copy.closed])) return true;
    // The page shows why the copy did not start. Only "Back to the class" tries again.
    copy.isClosed = true;
    this.#setTrying(true);
    return false;
  }

  #setStanding(standing: Following['standing']): void {
    if (standing !== useFollowing.getState().standing) useFollowing.setState({ standing });
  }

  /** Each look is shown once, so the student can look elsewhere until the teacher's view changes. */
  #showLook(): void {
    const { standing, isTrying } = useFollowing.getState();
    if (this.#isLookShown || isTrying) return;
    showVeil(this.#look);
    const controls = useOpenExperiment.getState()?.comparison.state.getState().controls;
    const run = controls ?? this.#copy?.run;
    if (run === undefined || standing === 'behind') return;
    this.#isLookShown = true;
    if (controls === undefined) showLook(run, this.#look);
    else showTime(run, this.#look);
  }

  #report(): void {
    const { source, at = 0, hash = '' } = (this.#experiment ? this.#experimentCopy : this.#copy) ?? {};
    this.#send({ t: 'here', run: source?.number ?? 0, at, hash, isTrying: useFollowing.getState().isTrying });
  }
}
