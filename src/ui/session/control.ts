import { bytesToHex } from '@noble/hashes/utils.js';
import { create } from 'zustand';
import type { Visit } from '../../api/visitors.ts';
import { LOOKAHEAD, type JsonObject, type Micros } from '../../sim/env.ts';
import type { InputAction, Recording, Session, Speed } from '../../sim/session.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Slice } from '../stores/fold-world.ts';
import { newsAt } from '../graph/faults/fault-news.ts';
import { layoutOf, machinesAfter, type Layout, type MachineInfo } from '../graph/map/layout.ts';
import { foldEvent, isPast, useTrace } from '../stores/trace-store.ts';
import { useView } from '../stores/view-store.ts';
import { forgetTerminals, onDownload, onFault, playsRecording } from './terminal-bus.ts';
import { bootCluster, replay } from './boot.ts';
import type { DoorOffer, DoorState } from './door.ts';
import type { Failure, Hub, OpenOptions } from './hub.ts';
import type { DoorInput } from '../../api/door.ts';
import { inputs, type ProvidedImage } from './inputs.ts';
import { placementFor } from './placement.ts';
import { clone, download } from './download.ts';
import { browser, createPump, type Pump } from './pump.ts';

/** The run on the page and its controls. */
export interface Control {
  /** Number of runs since the page opened. */
  readonly run: number;
  readonly options: OpenOptions;
  readonly layout: Layout;
  readonly machines: readonly MachineInfo[];
  readonly session?: Session;
  readonly failure?: Failure;
  /** A recording is playing. Users can act after its end. */
  readonly replaying: boolean;
  readonly door: DoorState;
}

let offer: DoorOffer | undefined;

export const useRun = create<Control>()(() => {
  const options = optionsOf(1, {});
  const machines = machinesFor(options.topology);
  return { run: 0, options, machines, layout: layoutOf(machines), replaying: false, door: { kind: 'none' } };
});

let hub: Hub | undefined;
let pump: Pump | undefined;

export function optionsOf(seed: number, topology: JsonObject): OpenOptions {
  const door = offer !== undefined;
  const parsed = parseTopology({ cloud: true, door, ...topology, secret: door ? newSecret() : '' });
  return {
    seed,
    topology: { ...parsed },
    placement: placementFor(parsed, navigator.hardwareConcurrency),
    epoch: Date.now() * 1_000,
  };
}

/** Real clients can reach the run, so its private keys must be secret. */
function newSecret(): string {
  return bytesToHex(crypto.getRandomValues(new Uint8Array(32)));
}

function machinesFor(topology: JsonObject): MachineInfo[] {
  return machinesOf(parseTopology(topology)).hosts.map(({ name, ip, role, zone }) => ({ name, ip, role, zone }));
}

/** The cloud adds machines and takes them away. The map has a place for a machine from its order on. */
function followMachine(event: TraceEvent): void {
  const changed = machineIn(event);
  const before = useRun.getState().machines;
  if (changed === undefined || before.some(({ name }) => name === changed.name) === changed.exists) return;
  const machines = machinesAfter(before, changed, changed.exists ? 'created' : 'deleted');
  useRun.setState({ machines, layout: layoutOf(machines) });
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

/** `door`: the server's offer to connect real clients. */
export function setHub(connected: Hub, door: DoorOffer | undefined): void {
  hub = connected;
  offer = door;
  onFault((request, session) => void answerFault(request.text, session));
  onDownload((request, session) => void answerDownload(request, session));
  if (door !== undefined) useRun.setState({ door: { kind: 'connecting' } });
}

function openDoor(): void {
  if (offer !== undefined) void hub?.openDoor(offer, (door) => useRun.setState({ door }));
}

/** Ends the present run and opens another one. */
export async function openRun(options: OpenOptions): Promise<void> {
  const before = useRun.getState().session;
  pump?.stop();
  useTrace.getState().reset();
  forgetTerminals();
  useView.getState().set({
    selected: undefined,
    sessions: [1],
    left: { kind: 'terminal', session: 1 },
    entry: undefined,
  });
  try {
    const topology = options.recording?.topology ?? options.topology;
    const machines = machinesFor(topology);
    useRun.setState({
      run: useRun.getState().run + 1,
      options,
      machines,
      layout: layoutOf(machines),
      session: undefined,
      failure: undefined,
      replaying: options.recording !== undefined,
    });
    playsRecording(options.recording !== undefined);
    if (before !== undefined) await before.stop().catch(() => undefined);
    if (hub === undefined) return;
    const { live, folded } = useTrace.getState();
    const fold = (event: TraceEvent): Slice | undefined => {
      if (event.kind === 'machine' || event.kind === 'note') followMachine(event);
      return foldEvent(live.model, event);
    };
    const taking = createPump(live.model, fold, folded, browser);
    pump = taking;
    const session = await hub.open(options, (batch, status) => taking.take(batch, status));
    useRun.setState({ session });
    if (options.recording === undefined) {
      openDoor();
      await bootCluster(session, machines);
      return;
    }
    // Real clients must wait, because their requests would change the replay.
    const same = await replay(session, options.recording);
    if (useRun.getState().session !== session) return;
    useRun.setState({ replaying: false });
    playsRecording(false);
    openDoor();
    const text = same
      ? 'This is the recorded run, event for event.'
      : 'The run differs from the recorded one: it was made by another version of Kubarium.';
    useView.getState().set({ toast: { text, bad: !same }, said: text });
  } catch (error) {
    failed({
      title: 'The cluster could not be started',
      text: 'Nothing was lost: start again, or choose another seed or size.',
      detail: messageOf(error),
    });
  }
}

export function failed(failure: Failure): void {
  useRun.setState({ failure });
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

const REPLAYING = 'The recording is still being replayed: wait until it has ended.';

/** Sends a request to the session and shows its errors. */
async function ask(action: (session: Session) => Promise<unknown>): Promise<boolean> {
  const { session, replaying } = useRun.getState();
  if (session === undefined) return false;
  try {
    if (replaying) throw new Error(REPLAYING);
    await action(session);
    return true;
  } catch (error) {
    useView.getState().set({ toast: { text: messageOf(error), bad: true } });
    return false;
  }
}

const send = (input: InputAction): Promise<boolean> => ask((session) => session.input(input));

const IN_PAST = 'To change the cluster, go back to now first (Esc).';

/** Users act on the present. While the page shows the past, it refuses actions and says what to do. */
export function refusedInPast(): boolean {
  if (!isPast(useTrace.getState())) return false;
  useView.getState().set({ toast: { text: IN_PAST, bad: true }, said: IN_PAST });
  return true;
}

interface Answer {
  readonly text: string;
  readonly bad: boolean;
}

function tellFault(command: string, { text, bad }: Answer): void {
  const shown = bad || command.startsWith('heal') ? text : `${text} (fault ${command})`;
  useView.getState().set({ said: text, toast: { text: shown, bad } });
}

/** All faults and heals use this function. */
async function injectFault(command: string): Promise<Answer> {
  const { session, replaying } = useRun.getState();
  if (session === undefined) return { text: 'The cluster is still starting', bad: true };
  if (replaying) return { text: REPLAYING, bad: true };
  try {
    const { at } = await session.input(inputs.fault(command));
    const news = await faultNews(at);
    if (news !== '') return { text: news, bad: false };
    // The page shows faults with a delay, so only the run knows whether something is broken.
    return command === 'heal all'
      ? { text: 'Nothing is broken', bad: false }
      : { text: 'Nothing happened: the target was gone by then', bad: true };
  } catch (error) {
    return { text: messageOf(error), bad: true };
  }
}

/** Resolves when the records of an instant have arrived, which contain the fault's result. */
function faultNews(at: Micros): Promise<string> {
  return new Promise((resolve) => {
    const look = (): boolean => {
      const { model, status } = useTrace.getState().live;
      // The records of an instant are complete after LOOKAHEAD, or when the run is paused.
      if (status.now <= (status.running ? at + LOOKAHEAD : at)) return false;
      resolve(newsAt(model.history, model.world, at));
      return true;
    };
    if (look()) return;
    const stop = useTrace.subscribe(() => {
      if (look()) stop();
    });
  });
}

export const control = {
  toggle: () => ask((session) => session.toggle()),
  step: () => ask((session) => session.step()),
  setSpeed: (speed: Speed) => ask((session) => session.setSpeed(speed)),
  /** The words after `fault`. Says what is true now, or why nothing happened. */
  async fault(command: string): Promise<void> {
    if (refusedInPast()) return;
    tellFault(command, await injectFault(command));
  },
  /** A finished line of a terminal. */
  type: (session: number, line: string) => send(inputs.line(session, line)),
  interrupt: (session: number) => send(inputs.interrupt(session)),
  endOfInput: (session: number) => send(inputs.eof(session)),
  /** Somebody on the internet opens an address, once or regularly. */
  visit: async (visit: Visit): Promise<boolean> => !refusedInPast() && send(inputs.visit(visit)),
  stopVisits: async (url: string): Promise<boolean> => !refusedInPast() && send(inputs.stopVisits(url)),
  provide: async (image: ProvidedImage): Promise<boolean> => !refusedInPast() && send(inputs.image(image)),
  /** Resolves to false if the request was not sent. */
  request: (input: DoorInput) => send(inputs.request(input)),
  takeDoor: () => hub?.takeDoor(),
  file: async (path: string, text: string): Promise<boolean> => !refusedInPast() && send(inputs.file(path, text)),
  /** The user saved the text that a command wanted to edit, or closed the editor. */
  edited: (session: number, text: string | undefined) => send(inputs.answer(session, text)),
};

/** Carries out a `fault` command of a terminal, which prints the error message, if there is one. */
async function answerDownload(
  request: Parameters<Parameters<typeof onDownload>[0]>[0],
  session: number,
): Promise<void> {
  const found = request.kind === 'clone' ? await clone(request) : await download(request.url);
  await send(inputs.answer(session, found && JSON.stringify(found)));
}

async function answerFault(command: string, session: number): Promise<void> {
  const answer = await injectFault(command);
  if (!answer.bad) tellFault(command, answer);
  await send(inputs.answer(session, answer.bad ? answer.text : undefined));
}

export async function exportRecording(): Promise<Recording | undefined> {
  return useRun.getState().session?.export();
}
