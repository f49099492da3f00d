import { createStore } from 'zustand';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { InputAction, Session } from '../../sim/session.ts';
import type { OpenOptions } from '../session/hub.ts';
import { inputs } from '../session/inputs.ts';
import { messageOf } from '../session/messages.ts';
import { optionsOf } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import type { Slide, Stop } from './stop.ts';
import { MANIFEST, STOPS } from './stops.ts';

const TERMINAL = 1;
/** In virtual time. */
const STOP_TIMEOUT = 2 * MINUTE;
const OFF_SCRIPT =
  'The next step didn’t happen within two minutes. If you changed the cluster, repair it and try again, or restart the tour.';

export interface TourState {
  /** One for each stop that the tour has reached. */
  readonly slides: readonly (Slide & { readonly reachedAt: Micros; readonly command: string | undefined })[];
  readonly index: number;
  /** The cluster is starting, or running towards the next stop. */
  readonly isBusy: boolean;
  readonly problem?: string | undefined;
}

/** Runs the cluster from stop to stop, and keeps it paused in between so that the teacher can talk. Earlier stops are shown from the past. */
export class Tour {
  readonly state = createStore<TourState>(() => ({ slides: [], index: 0, isBusy: true }));
  readonly #run: Run;
  /** A second try mustn't power off another machine. */
  readonly #commands = new Map<Stop, string | undefined>();

  constructor(run: Run) {
    this.#run = run;
  }

  async start(): Promise<void> {
    await this.#input(inputs.file('tour.yaml', MANIFEST));
    this.state.setState({ isBusy: false });
    await this.move(0);
  }

  async move(by: number): Promise<void> {
    const { isBusy, slides, index: shown } = this.state.getState();
    const index = Math.min(shown + by, slides.length);
    const stop = STOPS[index];
    const { session } = this.#run.state.getState();
    if (isBusy || stop === undefined || session === undefined) return;
    this.state.setState({ problem: undefined });
    if (index === slides.length)
      await this.#reach(stop, session).catch((error: unknown) => this.state.setState({ problem: messageOf(error) }));
    const slide = this.state.getState().slides[index];
    this.state.setState({ isBusy: false, index: slide ? index : shown });
    if (slide === undefined || !this.#isOpen()) return;
    const { inside, lit, at, reachedAt } = slide;
    this.#run.view
      .getState()
      .set({ mode: 'machines', inside, lit, selected: undefined, belief: false, toast: undefined });
    // The next stop's command came at the very moment at which this one was shown.
    this.#run.playhead.lookAt(at ?? (index < slides.length - 1 ? reachedAt - 1 : reachedAt));
    this.#run.playhead.setSpeed(1);
  }

  close(): void {
    const { view, playhead, state } = this.#run;
    view.getState().set({ isTouring: false, lit: undefined, inside: undefined });
    playhead.backToNow();
    if (!this.state.getState().isBusy) void state.getState().session?.resume();
  }

  #isOpen(): boolean {
    return this.#run.view.getState().isTouring === true;
  }

  async #reach(stop: Stop, session: Session): Promise<void> {
    if (!this.#isOpen()) return;
    const { trace, playhead, view } = this.#run;
    const { model } = trace.getState().live;
    this.state.setState({ isBusy: true });
    await session.pause();
    const command = this.#commands.get(stop) ?? stop.command?.(model);
    if (command !== undefined && !(this.#commands.has(stop) && command.startsWith('fault ')))
      await this.#input(
        command.startsWith('fault ') ? inputs.fault(command.slice('fault '.length)) : inputs.line(TERMINAL, command),
      );
    this.#commands.set(stop, command);
    let slide = command === undefined ? stop.slide(model) : undefined;
    let { now } = await session.status();
    if (slide === undefined) {
      view.getState().set({ mode: 'machines', lit: undefined });
      playhead.backToNow();
      await session.setSpeed(Infinity);
      for (const deadline = now + STOP_TIMEOUT; !slide && now < deadline && this.#isOpen(); slide = stop.slide(model)) {
        now += SECOND - (now % SECOND);
        await session.runUntil(now);
        await this.#seen((await session.status()).now);
      }
      await session.setSpeed(1);
      await session.pause();
    }
    if (!this.#isOpen()) return session.resume();
    if (slide === undefined) throw new Error(OFF_SCRIPT);
    this.state.setState({ slides: [...this.state.getState().slides, { reachedAt: now, command, ...slide }] });
  }

  /** Resolves when the page has read the trace up to this time. */
  #seen(at: Micros): Promise<void> {
    const { trace } = this.#run;
    return new Promise((resolve) => {
      const check = (): void => {
        if (trace.getState().live.status.now < at) return;
        unsubscribe();
        resolve();
      };
      const unsubscribe = trace.subscribe(check);
      check();
    });
  }

  async #input(action: InputAction): Promise<void> {
    this.#run.work.expectSetUp(action);
    await this.#run.state.getState().session?.input(action);
  }
}

export const tours = new WeakMap<Run, Tour>();

/** The tour starts a cluster of its own, because its text describes the default one. */
export async function openTour(page: Page, { placement, fixed }: OpenOptions): Promise<void> {
  const opening = page.open({ ...optionsOf(1, {}, page.hasGateway), ...(fixed && { placement, fixed }) });
  const { run } = page.state.getState();
  if (run === undefined) return;
  const tour = new Tour(run);
  tours.set(run, tour);
  run.view.getState().set({ isTouring: true, mode: 'machines' });
  if (await opening) await tour.start();
}
