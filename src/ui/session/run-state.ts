import { createStore, type StoreApi } from 'zustand';
import { machineList } from '../../cluster/machine-list.ts';
import type { World } from '../../observe/model/world.ts';
import type { ReplayMatch } from '../../observe/story/compare.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { Micros } from '../../sim/env.ts';
import type { WorkersState } from '../../sim/placement/relay.ts';
import type { Session, SessionStatus } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { machinesAfter } from '../stores/machines-after.ts';
import type { MachineInfo } from '../stores/map-layout.ts';
import { localMachines } from './local-machines.ts';
import type { GatewayLinkState } from './gateway.ts';
import type { Failure, OpenOptions } from './hub.ts';
import type { TraceStore } from '../stores/trace-store.ts';
import type { ViewStore } from '../stores/view-store.ts';

/** The machines of a run, and its connection to the hub. */
export interface RunState {
  readonly machines: readonly MachineInfo[];
  /** The run starts with only a laptop. Its `machines` are those of the displayed moment. */
  readonly isEmptyStart: boolean;
  /** False: at the displayed moment, the user has yet to create one. */
  readonly hasCluster: boolean;
  /** The cluster starts with a cloud controller manager. */
  readonly hasCloud: boolean;
  /** The cluster was restored from a snapshot of a real one. */
  readonly isSnapshot: boolean;
  readonly session?: Session | undefined;
  /** A replay brings this branch, or a run behind its picture, to its moment. Actions wait for it. */
  readonly arriving?: Arriving | undefined;
  /** The page shows the run's saved picture while `arriving`. It has little history, so nothing may explain it. */
  readonly isRestoring?: boolean;
  /** The page has stopped the clock of a quiet cluster. To the user, the run still counts as running. */
  readonly isResting?: boolean;
  /** Somebody else drives the run. Each action starts a branch, as in the past. */
  readonly isReadOnly?: boolean;
  /** The run follows a clock that it shares with others. Its own session is paused between that clock's steps. */
  readonly sharedPace?: Pick<SessionStatus, 'running' | 'speed'>;
  readonly failure?: Failure;
  /** A recording is playing. Users can act after its end. */
  readonly replaying: boolean;
  /** The result of a replay that has reached its end. */
  readonly verdict?: ReplayMatch;
  /** The run goes at full speed to the next notice. */
  readonly skipping: boolean;
  /** Ends the replay at the present moment. */
  readonly endReplay?: () => void;
  /** The hub has not answered for a long time. */
  readonly hangs?: boolean;
  /** The run waits for the user's decision. */
  readonly memoryWarning?: MemoryWarning | undefined;
  /** The moments at which the user emptied the pile of bad requests, oldest first, with the visitors' totals then. */
  readonly pileEmptyings: readonly { readonly at: Micros; readonly visits: World['visits'] }[];
  readonly gateway: GatewayLinkState;
  /** Undefined: the run cannot move between the hub's thread and workers. */
  readonly workers?: WorkersState;
}

export interface MemoryWarning {
  readonly isBeforeStart: boolean;
  /** The estimate for the whole tab. */
  readonly bytes: number;
  /** Closes the warning. `proceeds`: the user accepts the risk. */
  answer(proceeds: boolean): void;
  readonly answered: Promise<boolean>;
}

export interface Arriving {
  readonly done: Promise<unknown>;
  readonly now: Micros;
  readonly until: Micros;
  readonly events: number;
}

/** The three stores of a run. */
export interface RunStores {
  readonly state: StoreApi<RunState>;
  readonly trace: TraceStore;
  readonly view: ViewStore;
}

export function createRunState({ topology, recording }: OpenOptions): StoreApi<RunState> {
  const parsed = parseTopology(recording?.topology ?? topology);
  const hosts = machineList(parsed);
  const machines = hosts.map(({ name, ip, role, zone }) => ({ name, ip, role, zone }));
  return createStore<RunState>()(() => ({
    machines,
    isEmptyStart: parsed.empty === true,
    hasCluster: parsed.empty !== true,
    hasCloud: parsed.cloud,
    isSnapshot: parsed.snapshot !== undefined,
    replaying: recording !== undefined,
    skipping: false,
    pileEmptyings: [],
    gateway: { kind: 'none' },
  }));
}

/** After an empty start, whole clusters come and go, so the machines also follow the playhead into the past. */
export function followLocalCluster({ state, trace }: RunStores): void {
  const { isEmptyStart, machines: outside } = state.getState();
  if (!isEmptyStart) return;
  let shown: World['localCluster'];
  trace.subscribe(({ model: { world } }) => {
    if (world.localCluster === shown) return;
    shown = world.localCluster;
    state.setState({ hasCluster: shown !== undefined, machines: [...outside, ...(shown ? localMachines(shown) : [])] });
  });
}

/** The cloud adds machines and takes them away. The map has a place for a machine from its order on. */
export function followMachine(state: StoreApi<RunState>, event: TraceEvent): void {
  const changed = machineIn(event);
  if (changed === undefined || state.getState().isEmptyStart) return;
  const before = state.getState().machines;
  if (before.some(({ name }) => name === changed.name) === changed.exists) return;
  state.setState({ machines: machinesAfter(before, changed, changed.exists ? 'created' : 'deleted') });
}

function machineIn(event: TraceEvent): (MachineInfo & { readonly exists: boolean }) | undefined {
  if (event.kind === 'machine') {
    const { host: name, ip, role, zone, state } = event;
    return { name, ip, role, zone, exists: state === 'created' };
  }
  if (event.kind !== 'note' || event.note.type !== 'instance') return undefined;
  const { machine: name, ip, zone, state } = event.note;
  return { name, ip, role: 'worker', zone, exists: state !== 'deleted' };
}
