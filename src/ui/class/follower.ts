import { create } from 'zustand';
import type { Clock, FromStudent, Look, ToStudent } from '../../class/protocol.ts';
import { SECOND } from '../../sim/env.ts';
import { usePlayer } from '../lessons/player.ts';
import { branchesOf } from '../session/branches/branches.ts';
import type { Page } from '../session/page.ts';
import { canContinue, received, type ClassRun } from './class-run.ts';
import { Copy } from './copy.ts';
import { showLook, showVeil } from './look.ts';

/** Milliseconds between two reports to the teacher. */
const REPORT_INTERVAL = 1_000;

export interface Following {
  readonly standing: 'waiting' | 'behind' | 'following' | 'differs';
  /** The page shows a branch or a run of the student's own. */
  readonly isTrying: boolean;
}

export const useFollowing = create<Following>()(() => ({ standing: 'waiting', isTrying: false }));

/** Keeps a student's page at the teacher's run and time. */
export class Follower {
  readonly #page: Page;
  readonly #send: (message: FromStudent) => void;
  #class: ClassRun | undefined;
  #copy: Copy | undefined;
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
    page.state.subscribe(({ run }) => {
      if (!this.#isOpening) this.#setTrying(run !== undefined && run !== this.#copy?.run);
    });
    setInterval(() => this.#report(), REPORT_INTERVAL);
  }

  hear(message: ToStudent): void {
    this.#class = received(this.#class, message);
    if (message.t === 'look') {
      this.#look = message.look;
      this.#isLookShown = false;
      this.#showLook();
    }
    if (message.t === 'clock') void this.#drive();
  }

  tryIt(): void {
    void branchesOf(this.#page).start({ running: true, name: 'your own' });
  }

  back(): void {
    usePlayer.getState().player?.keepPlace();
    if (this.#copy?.isClosed === false) branchesOf(this.#page).show('A');
    else this.#setTrying(false);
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
    const { until, speed } = run.clock ?? clock;
    const isBehind = until - copy.at > 3 * SECOND * (speed === 'max' ? 10 : Math.max(1, speed));
    this.#setStanding(this.#differs ? 'differs' : isBehind ? 'behind' : 'following');
    if (!isBehind) this.#showLook();
    return true;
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
    if (this.#copy === undefined || standing === 'behind') return;
    this.#isLookShown = true;
    showLook(this.#copy.run, this.#look);
  }

  #report(): void {
    const { source, at = 0, hash = '' } = this.#copy ?? {};
    this.#send({ t: 'here', run: source?.number ?? 0, at, hash, isTrying: useFollowing.getState().isTrying });
  }
}
