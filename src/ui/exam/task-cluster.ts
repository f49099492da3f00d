import { createStore } from 'zustand';
import { lessonHash } from '../../course/homework/hand-in.ts';
import { Judge } from '../../course/judge.ts';
import { must } from '../../lib/assert.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { JudgedRun } from '../lessons/judged-run.ts';
import { openRun, setUp } from '../lessons/lesson-run.ts';
import { NO_HELP } from '../lessons/place.ts';
import type { Hub } from '../session/hub.ts';
import { messageOf } from '../session/messages.ts';
import { createPage, type Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import type { SavedTask, SeededTask } from './attempt.ts';

const SAVE_INTERVAL = 5 * SECOND;
/** Longer than a back-off or an eviction takes. Later idle time isn't saved, which keeps replays short. */
const MAX_IDLE = 7 * MINUTE;
/** In a younger cluster, the control plane's Pods aren't ready yet, which would look like part of the task. */
const MIN_CLUSTER_AGE = 30 * SECOND;
const NO_FAULTS = "fault: faults aren't available during an exam";

interface ClusterState {
  readonly isReady: boolean;
  /** The finished share of the setup or the replay. Undefined while the cluster boots. */
  readonly progress?: number;
  readonly problem?: string;
}

/** The cluster of one task. It has a page of its own, so the user's run, files and autosave aren't involved. */
export class TaskCluster {
  readonly state = createStore<ClusterState>()(() => ({ isReady: false }));
  readonly page: Page;
  readonly run: Run;
  readonly statement: string;
  /** Also resolves if the setup fails. */
  readonly ready: Promise<void>;
  readonly #judged: JudgedRun;
  readonly #hash: string;
  readonly #onSave: (saved: SavedTask) => void;
  #setupEnd: Micros = 0;
  #lastInputAt: Micros = 0;
  #savedVersion = '';
  #isShown = false;
  #isRunning = false;

  constructor(hub: Hub, task: SeededTask, saved: SavedTask | undefined, onSave: (saved: SavedTask) => void) {
    this.#onSave = onSave;
    this.#hash = saved?.work.lessonHash ?? lessonHash(task.text);
    this.page = createPage(hub, undefined);
    const replay = saved && { recording: saved.work.recording, drafts: saved.drafts, note: '' };
    const opened = openRun(this.page, { ...task, isDraft: false, placement: 'in-thread' }, replay);
    this.run = must(this.page.state.getState().run);
    const events = { changed: () => this.#update(), acted: () => undefined };
    this.#judged = new JudgedRun(this.run, new Judge(task.lesson, task.seed), events);
    this.statement = this.#judged.judge.fill(task.statement);
    this.ready = this.#prepare(opened, saved).catch((error) => this.state.setState({ problem: messageOf(error) }));
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** A hidden cluster finishes its running commands and then pauses. */
  setShown(isShown: boolean): void {
    this.#isShown = isShown;
    this.#update();
  }

  stop(): void {
    this.#judged.stop();
    void this.page.state.getState().started?.stop(false);
    // This also cancels a run that hasn't started yet.
    this.page.state.setState({ opened: 0, switched: 0 }, true);
  }

  async #prepare(opened: Promise<Run | undefined>, saved: SavedTask | undefined): Promise<void> {
    const { state, view, control, terminals } = this.run;
    if ((await opened) === undefined) throw new Error(state.getState().failure?.detail ?? "The cluster didn't start.");
    this.#setupEnd = saved?.setupEnd ?? (await setUp(this.#judged, (progress) => this.state.setState({ progress }))).at;
    terminals.answerWith({ fault: (_, session) => void control.answer(session, NO_FAULTS) });
    const driver = await this.#judged.drive();
    await driver.runTo(MIN_CLUSTER_AGE);
    await control.setSpeed(1);
    view.getState().set({ toast: undefined });
    this.state.setState({ isReady: true });
    this.#update();
  }

  #update(): void {
    const { session, failure, replaying } = this.run.state.getState();
    const { now } = this.#judged;
    if (replaying) this.state.setState({ progress: now / must(this.run.options.recording).until });
    if (!this.state.getState().isReady || failure !== undefined || !(this.#isShown || this.#isRunning)) return;
    const isBusy = this.#judged.isBusy();
    const { actions } = this.run.work.state.getState();
    const version = [actions, isBusy, this.#isShown, Math.floor(now / SAVE_INTERVAL)].join();
    if (version !== this.#savedVersion) this.#save();
    this.#savedVersion = version;
    const shouldRun = this.#isShown || (isBusy && now < this.#lastInputAt + MAX_IDLE);
    if (shouldRun !== this.#isRunning) void (shouldRun ? session?.resume() : session?.pause());
    this.#isRunning = shouldRun;
  }

  #save(): void {
    const { story: _story, ...whole } = must(this.run.work.recording());
    this.#lastInputAt = Math.max(this.#setupEnd, whole.inputs.at(-1)?.at ?? 0);
    // The page learns about an input before its clock has passed it.
    const until = Math.min(Math.max(whole.until, this.#lastInputAt + 1), this.#lastInputAt + MAX_IDLE);
    this.#onSave({
      work: { lessonHash: this.#hash, recording: { ...whole, until, hash: '' }, guesses: [], ...NO_HELP },
      setupEnd: this.#setupEnd,
      drafts: [...this.run.work.state.getState().drafts],
    });
  }
}
