import { createStore, type StoreApi } from 'zustand';
import { UNGUARDED, type Guard } from '../../observe/guard.ts';
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { NoticeFinder } from '../../observe/notices/finder.ts';
import { NOTICE_RULES } from '../../observe/notices/index.ts';
import { Series } from '../../observe/series/series.ts';
import { StoryWriter } from '../../observe/story/writer.ts';
import type { Micros } from '../../sim/env.ts';
import type { SessionStatus } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createFlights, foldFlights, type Flights } from './flights.ts';
import { bytesOf, sweep, SWEEP_BYTES } from './budgets.ts';
import { belongsInJournal, foldWorld, type Slice } from '../../observe/model/fold-world.ts';
import { createHistory, foldHistory, type History } from '../../observe/model/history.ts';
import { createJournal, record, type Journal } from './journal.ts';
import { createPhaseLane, samplePhases, type PhaseLane } from '../../observe/model/phase-lane.ts';
import { push } from '../../observe/model/ring.ts';
import { createWorld, type World } from '../../observe/model/world.ts';
import { withShownNames } from '../../observe/model/shown-names.ts';
import { withMemberMachines } from '../../observe/model/node-names.ts';

/** One moment of the run, as the panels draw it. Mutable: `ticks` say when a part of it is worth looking at again. */
export interface Picture {
  readonly world: World;
  readonly history: History;
  readonly flights: Flights;
  readonly checks: Pick<InvariantChecks, 'broken'>;
}

/** Everything the page has folded from the trace so far: the picture of the present, and the record of the past. */
export interface Model extends Picture {
  readonly journal: Journal;
  readonly checks: InvariantChecks;
  readonly series: Series;
  /** A branch took the model from its parent at this time. The checks have ended there. */
  readonly checkedUntil?: Micros;
  readonly phases: PhaseLane;
  /** Adds to `history.notices`. */
  readonly finder: NoticeFinder;
  /** Saved runs contain it. */
  readonly story: StoryWriter;
  /** The bytes of the records since the last sweep of the history. */
  unswept: number;
  /** Runs each reader of the trace. */
  readonly guard: Guard;
}

export function createModel(guard = UNGUARDED): Model {
  const history = createHistory();
  const story = new StoryWriter();
  return {
    world: createWorld(),
    history,
    journal: createJournal(),
    flights: createFlights(),
    checks: new InvariantChecks(guard),
    series: new Series(),
    phases: createPhaseLane(),
    finder: new NoticeFinder(
      (notice) => {
        push(history.notices, notice);
        story.notice(notice);
      },
      NOTICE_RULES,
      guard,
    ),
    story,
    unswept: 0,
    guard,
  };
}

export const TERMINAL = 'laptop/terminal';

/** Applies one record to everything that the page derives from the trace. */
export function foldEvent(model: Model, recorded: TraceEvent): Slice | undefined {
  const { guard, world, history } = model;
  const shown = withShownNames(recorded);
  const event = withMemberMachines(world, shown);
  guard('The history', () => foldHistory(history, world, event));
  guard('The packet animation', () => foldFlights(model.flights, world, event, history));
  if (belongsInJournal(event, world)) guard('The history view', () => record(model.journal, world, event));
  guard('Chart recording', () => model.series.see(event, world));
  const slice = guard('The cluster view', () => foldWorld(world, event));
  if (model.checkedUntil === undefined) guard('Invariant checking', () => model.checks.seeOne(shown));
  guard('The list of notices', () => model.finder.see(event));
  guard('The run summary', () => model.story.see(shown));
  guard('The timeline', () => samplePhases(model.phases, world));
  guard('The history', () => keepBudgets(model, event));
  return slice;
}

function keepBudgets(model: Model, event: TraceEvent): void {
  model.unswept += bytesOf(event);
  if (model.unswept < SWEEP_BYTES) return;
  model.unswept = 0;
  sweep(model.history, model.world);
}

export type Ticks = Readonly<Record<Slice | 'any', number>>;

interface Live {
  readonly model: Model;
  readonly status: SessionStatus;
  /** Counts the updates of the panels, about ten per second. */
  readonly beat: number;
}

/**
 * `model`, `ticks` and `status` are those of the moment that the page shows. It is the present, unless a person looks at the
 * past: then `status` tells where and how fast the record is replayed. `live` is the present always.
 */
export interface TraceState {
  readonly model: Picture;
  readonly ticks: Ticks;
  readonly status: SessionStatus;
  readonly live: Live;
  /** Records were folded into the present: redraw the panels that they touched, or without `touched` only the packets. */
  folded(touched: ReadonlySet<Slice> | undefined, status: SessionStatus): void;
  /** Shows a moment of the past, or the present again. Without `touched` everything is redrawn. */
  show(
    past: { readonly model: Picture; readonly status: SessionStatus } | undefined,
    touched?: ReadonlySet<Slice>,
  ): void;
}

export type TraceStore = StoreApi<TraceState>;

const NO_TICKS: Ticks = {
  any: 0,
  machines: 0,
  raft: 0,
  objects: 0,
  pods: 0,
  faults: 0,
  beliefs: 0,
  tables: 0,
  traffic: 0,
  browser: 0,
};

export const NO_STATUS: SessionStatus = {
  now: 0,
  running: false,
  speed: 1,
  seed: 1,
  placement: 'in-thread',
  threads: 1,
  events: 0,
  windows: 0,
  eventsPerSecond: 0,
  behind: false,
  hash: '',
};

export function createTraceStore(first = createModel()): TraceStore {
  return createStore<TraceState>()((set) => ({
    model: first,
    ticks: NO_TICKS,
    status: NO_STATUS,
    live: { model: first, status: NO_STATUS, beat: 0 },
    folded: (touched, status) =>
      set((state) => {
        const live = { model: state.live.model, status, beat: state.live.beat + (touched === undefined ? 0 : 1) };
        const ticks = touched === undefined ? state.ticks : ticked(state.ticks, touched);
        return isPast(state) ? { live } : { live, status, ticks };
      }),
    show: (past, touched) =>
      set(({ live, ticks }) => ({
        ...(past ?? { model: live.model, status: live.status }),
        ticks: ticked(ticks, touched ?? EVERYTHING),
      })),
  }));
}

/** The page shows an earlier moment than the present. */
export function isPast(state: TraceState): boolean {
  return state.model !== state.live.model;
}

const EVERYTHING: ReadonlySet<Slice> = new Set([
  'machines',
  'raft',
  'objects',
  'pods',
  'faults',
  'beliefs',
  'tables',
  'traffic',
  'browser',
] as const);

/** A jump in time counts as many ticks, so that panels with a slow tick redraw, too. */
const JUMP = 10;

function ticked(before: Ticks, touched: ReadonlySet<Slice>): Ticks {
  const ticks: Record<Slice | 'any', number> = { ...before, any: before.any + (touched === EVERYTHING ? JUMP : 1) };
  for (const slice of touched) ticks[slice]++;
  return ticks;
}
