import { parseTopology } from '../../cluster/topology.ts';
import { createStore } from 'zustand';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { InputAction, Session } from '../../sim/session.ts';
import type { Guess, Question } from '../lessons/question.ts';
import { recordTourStop } from '../saved-work/bookmark.ts';
import { shown } from '../session/boot.ts';
import type { OpenOptions } from '../session/hub.ts';
import { inputs } from '../session/inputs.ts';
import { messageOf } from '../session/messages.ts';
import { optionsOf } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { MANIFEST } from './manifest.ts';
import type { Scene, Slide } from './stop.ts';
import { STOP_IDS, STOPS } from './stops.ts';

const TERMINAL = 1;
/** In virtual time. */
const STOP_TIMEOUT = 2 * MINUTE;
const OFF_SCRIPT =
  'The next step didn’t happen within two minutes. If you changed the cluster, repair it and try again, or restart the tour.';
const SCENES = STOPS.flatMap(({ scenes }, stop) => scenes.map((scene) => ({ ...scene, stop })));

export interface TourState {
  /** Those of the scenes that the tour has reached. */
  readonly slides: readonly (Slide & {
    readonly stop: number;
    readonly reachedAt: Micros;
    readonly command: string | undefined;
  })[];
  /** -1 until the first slide is shown. */
  readonly index: number;
  /** By question id. */
  readonly guesses: Readonly<Record<string, Guess>>;
  /** The cluster is starting, or running towards the next stop. */
  readonly isBusy: boolean;
  readonly problem?: string | undefined;
}

/** Runs the cluster from stop to stop, and keeps it paused in between so that the teacher can talk. Earlier stops are shown from the past. */
export class Tour {
  readonly state = createStore<TourState>(() => ({ slides: [], index: -1, guesses: {}, isBusy: true }));
  readonly #run: Run;
  /** A second try mustn't power off another machine. */
  readonly #commands = new Map<Scene, string | undefined>();
  #reached = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  /** Runs through the earlier stops without showing them. */
  async start(stop: number): Promise<void> {
    await this.#input(inputs.file('tour.yaml', MANIFEST));
    await this.#reachScenes(SCENES.findIndex((scene) => scene.stop === stop) + 1);
    const { slides } = this.state.getState();
    this.#show(slides.findIndex((slide) => slide.stop === slides.at(-1)?.stop));
  }

  async move(by: number): Promise<void> {
    const { isBusy, slides, index: current } = this.state.getState();
    const index = Math.min(current + by, slides.length);
    if (isBusy) return;
    this.state.setState({ problem: undefined });
    if (index === slides.length) await this.#reachScenes(this.#reached + 1);
    this.#show(index);
  }

  async predict({ id }: Question, guess: Guess): Promise<void> {
    this.state.setState(({ guesses }) => ({ guesses: { ...guesses, [id]: guess } }));
    await this.move(1);
  }

  async #reachScenes(count: number): Promise<void> {
    const { session } = this.#run.state.getState();
    if (session === undefined) return;
    try {
      for (const scene of SCENES.slice(this.#reached, count)) await this.#reach(scene, session);
    } catch (error) {
      this.state.setState({ problem: messageOf(error) });
    }
  }

  #show(index: number): void {
    const slide = this.state.getState().slides[index];
    this.state.setState({ isBusy: false, ...(slide && { index }) });
    if (slide === undefined || !this.#isOpen()) return;
    const { inside, drawing, lit, at, reachedAt } = slide;
    this.#run.view
      .getState()
      .set({ mode: 'machines', inside, drawing, lit, selected: undefined, belief: false, toast: undefined });
    // The next scene's command came at the very moment at which this one was reached.
    const isLatest = reachedAt === this.state.getState().slides.at(-1)?.reachedAt;
    this.#run.playhead.lookAt(at ?? (isLatest ? reachedAt : reachedAt - 1));
    this.#run.playhead.setSpeed(1);
    recordTourStop(STOP_IDS[slide.stop] ?? 0, slide.stop === STOPS.length - 1);
  }

  hasMore(): boolean {
    return this.#reached < SCENES.length;
  }

  close(): void {
    const { view, playhead, state } = this.#run;
    view.getState().set({ isTouring: false, lit: undefined, inside: undefined, drawing: undefined });
    playhead.backToNow();
    if (!this.state.getState().isBusy) void state.getState().session?.resume();
  }

  #isOpen(): boolean {
    return this.#run.view.getState().isTouring === true;
  }

  async #reach(scene: Scene & { readonly stop: number }, session: Session): Promise<void> {
    if (!this.#isOpen()) return;
    const { trace, playhead, view, options } = this.#run;
    const facts = { ...trace.getState().live.model, epoch: options.epoch };
    this.state.setState({ isBusy: true });
    await session.pause();
    const command = this.#commands.get(scene) ?? scene.command?.(facts);
    if (command !== undefined && !(this.#commands.has(scene) && command.startsWith('fault ')))
      await this.#input(
        command.startsWith('fault ') ? inputs.fault(command.slice('fault '.length)) : inputs.line(TERMINAL, command),
      );
    this.#commands.set(scene, command);
    let found = command === undefined ? scene.slides(facts) : [];
    let { now } = await session.status();
    if (found.length === 0) {
      // The dead worker's drawing stays, so that the class sees its timers run.
      const { drawing } = view.getState();
      if (command !== undefined || drawing?.name !== 'lost-node')
        view.getState().set({ mode: 'machines', lit: undefined });
      playhead.backToNow();
      await session.setSpeed(Infinity);
      for (
        const deadline = now + STOP_TIMEOUT;
        found.length === 0 && now < deadline && this.#isOpen();
        found = scene.slides(facts)
      ) {
        now += SECOND - (now % SECOND);
        await this.#runUntil(session, now);
      }
      await session.setSpeed(1);
      await session.pause();
      await shown(trace, (await session.status()).now);
    }
    if (!this.#isOpen()) return session.resume();
    if (found.length === 0) throw new Error(OFF_SCRIPT);
    this.#reached++;
    const added = found.map((slide, index) => ({
      ...slide,
      stop: scene.stop,
      reachedAt: now,
      command: index === 0 ? command : undefined,
    }));
    this.state.setState({ slides: [...this.state.getState().slides, ...added] });
  }

  /** Resolves when the page has read the trace up to this time. At full speed, it draws only now and then. */
  async #runUntil(session: Session, at: Micros): Promise<void> {
    const { listeners, trace } = this.#run;
    let readUntil = trace.getState().live.status.now;
    let wake: (() => void) | undefined;
    const listener = {
      see: () => undefined,
      reached(now: Micros) {
        readUntil = now;
        wake?.();
      },
    };
    listeners.add(listener);
    await session.runUntil(at);
    const { now } = await session.status();
    while (readUntil < now) await new Promise<void>((resolve) => (wake = resolve));
    listeners.delete(listener);
  }

  async #input(action: InputAction): Promise<void> {
    this.#run.work.expectSetUp(action);
    await this.#run.state.getState().session?.input(action);
  }
}

export const tours = new WeakMap<Run, Tour>();

/** The tour starts a cluster of its own, because its text describes the default one. `stop` is the ID of the stop to begin at. */
export async function openTour(page: Page, { placement, fixed, topology }: OpenOptions, stop = 0): Promise<void> {
  const { version } = parseTopology(topology);
  const opening = page.open({ ...optionsOf(1, { version }, page.hasGateway), ...(fixed && { placement, fixed }) });
  const { run } = page.state.getState();
  if (run === undefined) return;
  const tour = new Tour(run);
  tours.set(run, tour);
  run.view.getState().set({ isTouring: true, mode: 'machines' });
  if (await opening) await tour.start(Math.max(0, STOP_IDS.indexOf(stop)));
}
