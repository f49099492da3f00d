// The last picture of a run, which the page shows while it replays an autosave. It is only a cache, and only the build that wrote it reads it.
import { isObject } from '../../lib/json.ts';
import type { History } from '../../observe/model/history.ts';
import type { PhaseLane } from '../../observe/model/phase-lane.ts';
import type { Ring } from '../../observe/model/ring.ts';
import type { World } from '../../observe/model/world.ts';
import { MAX_RECENT_LOADS } from '../../observe/selectors/browser.ts';
import { BUILD } from '../../sim/build.ts';
import { LOOKAHEAD, MINUTE } from '../../sim/env.ts';
import type { Recording, SessionStatus } from '../../sim/session.ts';
import type { ViewState } from '../stores/view-store.ts';
import type { RunState, RunStores } from './run-state.ts';
import type { Heard, Terminals } from './terminals.ts';

/** The build ID covers the model, but not the page's own types. Raise the number when those in a picture change. */
const FORMAT = `kubarium-picture/1 ${BUILD}`;
/** A shorter run replays about as fast as a cluster boots. */
const MIN_LENGTH = 2 * MINUTE;
/** Copying a larger cluster would interrupt the page at each save. */
const MAX_OBJECTS = 3_000;
const MAX_TRIPS = 200;

export type PicturedRun = RunStores & { readonly terminals: Terminals };

export interface SavedPicture extends Pick<RunState, 'machines' | 'pileEmptyings'> {
  readonly format: string;
  readonly status: SessionStatus;
  readonly world: World;
  /** What the map, the timeline and the browser draw. */
  readonly history: Partial<History>;
  readonly phases: PhaseLane;
  /** The terminals' output before a time. */
  readonly output: { readonly heard: readonly Heard[]; readonly before: number };
  readonly view: Pick<ViewState, 'left' | 'sessions' | 'session' | 'edited' | 'fileRequest'>;
}

/** It shares its parts with the run, so store it at once. Undefined: the run has no picture that is worth saving. */
export function pictureOf({ state, trace, terminals, view }: PicturedRun): SavedPicture | undefined {
  const { machines, pileEmptyings, replaying, arriving, isRestoring } = state.getState();
  const { model, status } = trace.getState().live;
  const isOnItsWay = (replaying || arriving !== undefined) && isRestoring !== true;
  if (isOnItsWay || status.error !== undefined) return undefined;
  if (status.now < MIN_LENGTH || model.world.objects.size > MAX_OBJECTS) return undefined;
  // Later records may be incomplete, so they are left to the replay.
  const before = status.now - 2 * LOOKAHEAD;
  const { left, sessions, session, edited, fileRequest } = view.getState();
  return {
    format: FORMAT,
    status: { ...status, speed: 1, behind: false, eventsPerSecond: 0 },
    world: model.world,
    history: drawnHistory(model.history),
    phases: model.phases,
    machines,
    pileEmptyings,
    output: { heard: terminals.outputBefore(before), before },
    view: { left, sessions, session, edited, ...(fileRequest && { fileRequest: { file: fileRequest.file } }) },
  };
}

/** Changes when the user's actions have changed the picture, but not when only time has passed. */
export function newsOf({ output, world, view }: SavedPicture): string {
  const lastOutput = output.heard.reduce((last, { at }) => Math.max(last, at), 0);
  return JSON.stringify([lastOutput, [...world.faults.keys()], view]);
}

export const mayHavePicture = (recording: Recording | string): boolean =>
  typeof recording !== 'string' && recording.build === BUILD && recording.until >= MIN_LENGTH;

export const parsePicture = (value: unknown): SavedPicture | undefined =>
  isObject(value) && value['format'] === FORMAT ? (value as unknown as SavedPicture) : undefined;

function drawnHistory(history: History): Partial<History> {
  const { faults, elections, notices, deletions, visits, writes } = history;
  const pageLoads = newest(history.pageLoads, MAX_RECENT_LOADS);
  const pages = new Map([...history.pages].slice(-1));
  const browserStates = newest(history.browserStates, 1);
  // The lanes on the map count only the connections whose cause is known.
  const trips = newest(history.trips, MAX_TRIPS);
  const causes = new Map(
    trips.items.flatMap(({ cause = '' }) => history.causes.get(cause) ?? []).map((cause) => [cause.id, cause]),
  );
  // One write is enough for a command's flag on the timeline.
  const typed = history.commands.items.map((command) => ({ ...command, writes: command.writes.slice(-1) }));
  const timeline = { faults, elections, notices, visits, writes, commands: { ...history.commands, items: typed } };
  return { ...timeline, deletions, pageLoads, pages, browserStates, trips, causes };
}

function newest<T>({ limit, items, dropped }: Ring<T>, count: number): Ring<T> {
  return { limit, items: items.slice(-count), dropped: dropped + Math.max(0, items.length - count) };
}
