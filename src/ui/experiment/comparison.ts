// An open experiment: its columns, their shared clock, and what the user has done.
import { createStore } from 'zustand';
import { VARIANT_IDS, type Experiment, type Variant } from '../../course/experiment/experiment.ts';
import { Lockstep } from '../../course/experiment/lockstep.ts';
import type { Deed, Move, Play } from '../../course/experiment/play.ts';
import { hasSnapshot } from '../../course/experiment/snapshot-what-if.ts';
import { experimentOf, startsOf } from '../../course/experiment/source.ts';
import { must } from '../../lib/assert.ts';
import { shownNames } from '../../observe/model/shown-names.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { InputAction } from '../../sim/session.ts';
import { actionText } from '../session/branches/actions.ts';
import type { Hub } from '../session/hub.ts';
import { messageOf, tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { MAX_SKIP, nextNotice } from '../session/skip.ts';
import { Terminals } from '../session/terminals.ts';
import { worldAt } from '../stores/journal.ts';
import { createViewStore, type ViewStore } from '../stores/view-store.ts';
import { Closed, ColumnRun, type Origin } from './column.ts';
import { SharedClock, type SharedPace } from './shared-clock.ts';
import { controlsOf, sharePlayhead, shareSession } from './shared-controls.ts';
import { freeSession, MergedTerminal } from './terminal.ts';
import { whenSettled } from './verdicts.ts';

export interface Column {
  readonly id: (typeof VARIANT_IDS)[number];
  readonly variant: Variant;
  readonly run: Run;
  /** Its setup failed, so it has stopped. `line` is the line of the experiment's file. */
  readonly failure: { readonly line: number; readonly message: string } | undefined;
  /** The last move, or a command of the last action, failed in this cluster. */
  readonly refusal: string | undefined;
}

export interface ComparisonState {
  /** Undo replaces their runs. */
  readonly columns: readonly Column[];
  /** The run for the bar, the faults and the terminal. It shows the first cluster that hasn't stopped, and acts on all. */
  readonly controls: Run | undefined;
  /**
   * - `preparing`: the clusters are booting or repeating earlier moves, so there is nothing to read yet.
   * - `catching-up`: all results are known, but a cluster is still being replayed before the clock can go on.
   * - `ready`: the user can act.
   */
  readonly phase: 'preparing' | 'catching-up' | 'ready';
  /** The finished share of the preparation. */
  readonly progress: number;
  /** Scores, piles and strips count from this time. */
  readonly from: Micros;
  /** A move happened at `start + after`. */
  readonly start: Micros;
  readonly moves: readonly Move[];
  /** The index of the action that is running. */
  readonly acting: number | undefined;
  readonly isSkipping: boolean;
  /** The user's prediction: the index of a variant, or `same`. */
  readonly guess: number | 'same' | undefined;
  /** An internal error has stopped all clusters. */
  readonly problem: string | undefined;
}

export interface ComparisonOptions {
  /** For each variant, a run of this page from which it can take its past. */
  readonly origins?: readonly (Origin | undefined)[];
  /** Somebody else drives it, with `follow`. */
  readonly isReadOnly?: boolean;
}

/** The clusters from one preparation. Undo makes new ones. */
interface Stand {
  readonly runs: readonly ColumnRun[];
  readonly lockstep: Lockstep;
  readonly clock: SharedClock;
  /** The output of all clusters. */
  readonly terminals: Terminals;
}

const NOT_YOURS = 'Your teacher controls these clusters. Choose "Try it yourself" to get your own.';

export class Comparison {
  readonly experiment: Experiment;
  readonly options: ComparisonOptions;
  /** All columns share it, so a dragged fault, a toast or a dialog belongs to the whole screen. */
  readonly view: ViewStore = createViewStore();
  readonly state = createStore<ComparisonState>()(() => ({
    columns: [],
    controls: undefined,
    phase: 'preparing',
    progress: 0,
    from: 0,
    start: 0,
    moves: [],
    acting: undefined,
    isSkipping: false,
    guess: undefined,
    problem: undefined,
  }));
  /** The terminal in which the user types. */
  readonly session: number;
  readonly #hub: Hub;
  #opened: Play;
  #stand: Stand;

  /** Throws if the experiment's file has a mistake. */
  constructor(hub: Hub, play: Play, options: ComparisonOptions = {}) {
    this.experiment = experimentOf(play.source);
    this.options = options;
    this.#hub = hub;
    this.#opened = play;
    this.session = freeSession(startsOf(this.experiment, play));
    this.view.getState().set({ mode: this.experiment.view, session: this.session, sessions: [this.session] });
    this.#stand = this.#prepare(play);
  }

  /** Everything up to the present. Opening it gives the same runs again. */
  get play(): Play {
    const { moves, now, start } = this.#stand.lockstep;
    if (start === undefined || this.state.getState().phase !== 'ready') return this.#opened;
    // A move takes a microsecond, which may not have passed yet.
    return { ...this.#opened, moves: [...moves], duration: Math.max(now - start, (moves.at(-1)?.after ?? -1) + 1) };
  }

  /** Stands for all runs at the end of `play`. Empty while they are on their way there. */
  get hash(): string {
    const { runs, lockstep } = this.#stand;
    const ends = runs.filter((_, i) => lockstep.lanes[i]?.failure === undefined).map(({ run }) => run.work.end);
    const end = (lockstep.start ?? NaN) + this.play.duration;
    return ends.every(({ until }) => until === end) ? ends.map(({ hash }) => hash.slice(0, 16)).join('') : '';
  }

  /** A snapshot has no visitors, so its columns show the verdict on each workload instead of a score. */
  get judgesWorkloads(): boolean {
    return hasSnapshot(this.experiment.variants[0]?.recording);
  }

  get pace(): SharedPace {
    return this.#stand.clock.pace;
  }

  /** Resolves when the preparation and all earlier moves have ended. */
  settled(): Promise<void> {
    return this.#stand.clock.between(() => Promise.resolve());
  }

  predict(guess: ComparisonState['guess']): void {
    this.state.setState({ guess });
  }

  /** Starts an action in all clusters. The clock runs until it has ended. */
  async act(index: number): Promise<void> {
    const { clock } = this.#stand;
    if (this.options.isReadOnly) return;
    await this.#make({ kind: 'action', index });
    await clock.set({ running: true, speed: clock.pace.speed === 1 ? this.experiment.speed : clock.pace.speed });
  }

  /** Runs at full speed to the end of the action, or else to the next notice in any cluster, or to the final verdicts. During a skip, it stops it. */
  skip(): Promise<void> {
    const { clock, lockstep, runs } = this.#stand;
    if (clock.isSkipping || this.options.isReadOnly) return clock.set({});
    const from = lockstep.now;
    const hasNews = this.judgesWorkloads
      ? whenSettled(runs.map(({ run }) => run))
      : (): boolean => runs.some(({ run }) => nextNotice(run.trace, from, undefined) !== undefined);
    runs[0]?.run.playhead.backToNow();
    return clock.skipUntil(() => {
      const isDone = lockstep.acting === undefined && (hasNews() || lockstep.now >= from + MAX_SKIP);
      // The clock stops at the verdicts without the user having paused it, so their next move starts it again.
      if (isDone && this.judgesWorkloads) clock.isWaiting = true;
      return isDone;
    });
  }

  /** Prepares the clusters again, up to just before the last move. */
  undo(): void {
    const { moves } = this.play;
    // Ctrl-C belongs to its command.
    const index = moves.findLastIndex((move) => move.kind === 'action' || actionText(move.input) !== undefined);
    const last = moves[index];
    if (last !== undefined && !this.options.isReadOnly) this.#reopen(moves.slice(0, index), last.after);
  }

  /** Catches up with somebody else's play of the same experiment, seed and epoch. */
  follow(moves: readonly Move[], duration: Micros, pace: SharedPace): Promise<void> {
    const known = this.play;
    const isContinued = JSON.stringify(known.moves) === JSON.stringify(moves.slice(0, known.moves.length));
    const isAhead = known.duration > (moves[known.moves.length]?.after ?? duration);
    if (!isContinued || isAhead) this.#reopen(moves, duration);
    const { clock, lockstep, runs } = this.#stand;
    return clock.between(async () => {
      await showPace(runs, pace, false);
      await lockstep.replay(moves.slice(lockstep.moves.length), duration);
      if (!pace.running) await showPace(runs, pace, true);
    });
  }

  close(): void {
    for (const run of this.#stand.runs) run.close();
  }

  #reopen(moves: readonly Move[], duration: Micros): void {
    this.close();
    this.#opened = { ...this.#opened, moves, duration };
    this.#stand = this.#prepare(this.#opened);
  }

  async #make(deed: Deed): Promise<Micros> {
    const { clock, lockstep, runs } = this.#stand;
    let at = lockstep.now;
    runs[0]?.run.playhead.backToNow();
    await clock.between(() => {
      at = lockstep.now;
      return lockstep.make(deed);
    });
    if (deed.kind === 'input') this.#tellRefusals(deed.input);
    if (clock.isWaiting && lockstep.live.some(({ refusal }) => refusal === undefined))
      void clock.set({ running: true });
    return at;
  }

  #tellRefusals(input: InputAction): void {
    const live = this.state.getState().columns.filter(({ failure }) => failure === undefined);
    const ids = live.flatMap(({ id, refusal }) => (refusal === undefined ? id : []));
    const refusal = shownNames(live.find(({ refusal }) => refusal !== undefined)?.refusal ?? '');
    const { set, say } = this.view.getState();
    if (ids.length === 0) set({ toast: { text: refusal, bad: true } });
    else if (refusal !== '')
      set({ toast: { text: `This only happened in ${ids.join(' and ')}: ${refusal}`, bad: true } });
    else if (input.kind === 'fault') say(`In all clusters: ${shownNames(input.command)}`);
  }

  #prepare(play: Play): Stand {
    const starts = startsOf(this.experiment, play);
    const runs = starts.map((recording, i) => new ColumnRun(recording, this.view, this.options.origins?.[i]));
    const lockstep = new Lockstep(this.experiment, runs, play.seed, must(starts[0]).until);
    const isCurrent = (): boolean => this.#stand === stand;
    const clock = new SharedClock(lockstep, {
      paced: (pace) => showPace(runs, pace, true),
      stepped: () => isCurrent() && this.#publish(stand),
      failed: (error) => error instanceof Closed || this.state.setState({ problem: messageOf(error) }),
    });
    const terminals = new Terminals(this.view);
    const merged = new MergedTerminal(terminals, this.session, (i) => lockstep.lanes[i]?.failure === undefined);
    const stand: Stand = { runs, lockstep, clock, terminals };
    for (const [i, { run }] of runs.entries()) {
      const lane = must(lockstep.lanes[i]);
      run.listeners.add({ part: 'The experiment', see: (event) => lane.see(event), reached: () => undefined });
      run.listeners.add(merged.listener(lockstep.now));
    }
    sharePlayhead(runs.map(({ run }) => run));
    if (this.options.isReadOnly) for (const { run } of runs) run.acting = () => void tell(run, NOT_YOURS, true);
    this.view.getState().set({ selected: undefined, armed: undefined, drag: undefined });
    this.state.setState({ phase: 'preparing', progress: 0, problem: undefined });
    this.#publish(stand);
    void clock.between(() => this.#setUp(stand, play));
    return stand;
  }

  async #setUp(stand: Stand, { moves, duration }: Play): Promise<void> {
    const { runs, lockstep, clock } = stand;
    const isKnown = ({ knownUntil }: ColumnRun): boolean => knownUntil > 0 && knownUntil >= lockstep.now - SECOND;
    await showPace(runs, { running: true, speed: Infinity }, false);
    await Promise.all(runs.filter((run) => !isKnown(run)).map((run) => run.arrive(this.#hub)));
    if (runs.some(isKnown) && duration === 0) this.state.setState({ phase: 'catching-up' });
    await Promise.all(runs.filter(isKnown).map((run) => run.arrive(this.#hub)));
    await lockstep.setUp((progress) => this.state.setState({ progress }));
    const from = this.experiment.from ?? lockstep.now;
    for (const { run } of runs) startCounting(run, from);
    await lockstep.replay(moves, duration);
    const runTo = async (at: Micros): Promise<void> => {
      await clock.set({ running: false });
      await clock.between(() => lockstep.runTo(at));
    };
    if (!this.options.isReadOnly)
      for (const { run, opened } of runs)
        shareSession(run, opened.session, { clock, runTo, make: (deed) => this.#make(deed) });
    await showPace(runs, clock.pace, true);
    this.#publish(stand);
    this.state.setState({ phase: 'ready' });
  }

  #publish({ runs, lockstep, clock, terminals }: Stand): void {
    const before = this.state.getState();
    const columns = runs.map(({ run }, i): Column => {
      const [old, { failure, refusal }] = [before.columns[i], must(lockstep.lanes[i])];
      const variant = must(lockstep.variants[i]);
      if (old?.run === run && old.variant === variant && old.failure === failure && old.refusal === refusal) return old;
      return { id: must(VARIANT_IDS[i]), variant, run, failure, refusal };
    });
    const start = lockstep.start ?? lockstep.now;
    const lead = (columns.find(({ failure }) => failure === undefined) ?? must(columns[0])).run;
    this.state.setState({
      controls: before.controls?.trace === lead.trace ? before.controls : controlsOf(lead, terminals),
      columns: columns.every((column, i) => column === before.columns[i]) ? before.columns : columns,
      moves: lockstep.moves.length === before.moves.length ? before.moves : [...lockstep.moves],
      from: this.experiment.from ?? start,
      start,
      acting: lockstep.acting,
      isSkipping: clock.isSkipping,
    });
  }
}

/** `isUrgent`: a clock that has stopped sends no further batch by itself. */
async function showPace(runs: readonly ColumnRun[], sharedPace: SharedPace, isUrgent: boolean): Promise<void> {
  for (const { run } of runs) run.state.setState({ sharedPace });
  if (isUrgent) await Promise.all(runs.map(({ opened }) => opened.session.pause()));
}

/** The requests of the setup don't belong in the pile. */
function startCounting(run: Run, at: Micros): void {
  const { world, journal } = run.trace.getState().live.model;
  const { visits } = at >= world.now ? world : worldAt(journal, at);
  run.state.setState({ pileEmptyings: [{ at, visits: new Map(visits) }] });
}
