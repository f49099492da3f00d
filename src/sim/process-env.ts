import { diskSpace } from './disk-space.ts';
import { LOOKAHEAD } from './env.ts';
import { wrapPid } from './hardware.ts';
import type {
  Address,
  Child,
  ChildHandlers,
  Connection,
  ConnectionHandlers,
  DatagramHandlers,
  DatagramSocket,
  ConnectOptions,
  Deferred,
  Disk,
  Env,
  ExecSpec,
  HostNetwork,
  JsonObject,
  ListenHandlers,
  MachineControl,
  Micros,
} from './env.ts';
import type { FileMirror } from './file-mirror.ts';
import { createResources } from './process-resources.ts';
import type { ChildState, EndState, FilesEvent, ProcessState } from './process-state.ts';
import type { HostServices } from './services.ts';
import { skewAt } from './skew.ts';
import type { DiskOp, MachineOrder, NetworkState } from './wire.ts';

/** Functions of the runner for its environments. */
export interface EnvHost {
  /** Whether the trace has observers. Otherwise notes are not sent. */
  observed(): boolean;
  /** The process has pending microtasks or promises. */
  unsettled(state: ProcessState): void;
  crashed(state: ProcessState, error: unknown): void;
  ended(state: ProcessState): void;
}

/** Uses the original Promise, so that replaced globals have no effect. */
const ignore = (): void => {};

export function createEnv(
  state: ProcessState,
  { random, choices }: Pick<Env, 'random' | 'choices'>,
  args: JsonObject,
  files: FileMirror,
  adopted: readonly Child[],
  host: EnvHost,
): Env {
  const deferred = <T>(): Deferred<T> => createDeferred<T>(state, host, state.cause);

  const after = (delay: Micros, fire: () => void): (() => void) => {
    if (state.dead) return ignore;
    const id = state.nextId++;
    state.timers.set(id, { fire, cause: lastingCause(state) });
    state.effects.push({ kind: 'timer', id, delay: clampDelay(delay) });
    return () => {
      if (state.timers.delete(id) && !state.dead) state.effects.push({ kind: 'cancel', id });
    };
  };

  return {
    name: state.name,
    host: state.host,
    pid: state.pid,
    ip: state.ip,
    args,
    random,
    choices,
    adopted,
    disk: createDisk(state, files, () => state.epoch + state.at + skewAt(state.skew, state.at)),
    resources: createResources(state, () => host.ended(state)),
    net: createNet(state),
    services: createServices(state),
    machines: createMachines(state),
    now: () => state.epoch + state.at + skewAt(state.skew, state.at),
    uptime: () => state.at - state.bootedAt,
    after,
    sleep(delay) {
      const { promise, resolve } = createDeferred<undefined>(state, host, lastingCause(state));
      after(delay, () => resolve(undefined));
      return promise;
    },
    spawn(task) {
      if (state.dead) return;
      const start = (): void => void task().then(ignore, (error: unknown) => host.crashed(state, error));
      host.unsettled(state);
      if (state.cause !== state.base) {
        // Inside `because`, the task starts later with its own cause.
        state.ready.push({ cause: state.cause, release: start });
        return;
      }
      state.spawned = true;
      start();
    },
    deferred,
    load<T>(get: () => Promise<T>) {
      const { promise, resolve } = deferred<T>();
      if (state.dead) return promise;
      const fetched = get().then((value) => ({ deliver: () => resolve(value) }));
      fetched.catch(ignore);
      state.loads.push({ fetched });
      host.unsettled(state);
      return promise;
    },
    listen: (address, handlers) => listen(state, address, handlers),
    connect: (address, handlers, options) => connect(state, address, handlers, options ?? {}),
    datagrams: (handlers, address) => openSocket(state, handlers, address),
    exec: (spec, handlers) => exec(state, spec, handlers),
    onSignal(handler) {
      state.onSignal = handler;
    },
    onInput(handler) {
      state.onInput = handler;
    },
    onError(handler) {
      state.onError = handler;
    },
    exit(code) {
      if (state.dead) return;
      state.effects.push({ kind: 'exit', code, cause: state.cause });
      host.ended(state);
    },
    print(text, stream = 'stdout') {
      // Each call is one message. Real clients behind the gateway depend on this.
      if (!state.dead) state.effects.push({ kind: 'print', text, stream, cause: state.cause });
    },
    trace(note) {
      if (!state.dead && host.observed()) state.effects.push({ kind: 'note', note, cause: state.cause });
    },
    publish(change) {
      if (!state.dead) state.effects.push({ kind: 'directory', change });
    },
    cause: () => state.cause,
    because(cause, action) {
      const outer = state.cause;
      const restore = (): void => {
        state.cause = outer;
      };
      state.cause = cause;
      try {
        const result = action();
        // Code that awaits the result goes on under its own cause: this reaction on the promise runs before the awaiting code.
        if (result instanceof Promise) result.then(restore, restore);
        return result;
      } finally {
        state.cause = outer;
      }
    },
    step(action) {
      const id = `${state.uid}.${state.nextStep++}`;
      if (!state.dead && host.observed()) state.effects.push({ kind: 'step', id, action, cause: state.cause });
      return id;
    },
    join(causes) {
      const distinct = [...new Set(causes)];
      if (distinct.length < 2) return distinct[0];
      const id = `${state.uid}.${state.nextStep++}`;
      if (!state.dead && host.observed()) state.effects.push({ kind: 'join', id, causes: distinct });
      return id;
    },
  };
}

/** About 140 years, longer than any run. */
const LONGEST_DELAY: Micros = 0x10000000000000;

function clampDelay(delay: Micros): Micros {
  return delay >= LOOKAHEAD ? Math.min(Math.floor(delay), LONGEST_DELAY) : LOOKAHEAD;
}

/**
 * The cause for something that happens after a time. A process that starts does its first work because something started it. Its
 * timers begin a routine of its own, which has no cause: a machine that was switched on is not the reason for all it does later.
 */
function lastingCause(state: ProcessState): string | undefined {
  return state.cause === state.startCause ? undefined : state.cause;
}

/**
 * The promise's first reaction restores the cause, and the waiting code runs right after it. The runner resolves one promise at a time, so
 * no other cause can interfere.
 */
function createDeferred<T>(state: ProcessState, host: EnvHost, cause: string | undefined): Deferred<T> {
  let settle: ((value: T) => void) | undefined;
  let fail: ((error: Error) => void) | undefined;
  const promise = new Promise<T>((resolve, reject) => {
    settle = resolve;
    fail = reject;
  });
  const restore = (): void => {
    state.cause = cause;
  };
  promise.then(restore, restore);
  let done = false;
  const release = (action: () => void): void => {
    if (done || state.dead) return;
    done = true;
    state.ready.push({ cause, release: action });
    host.unsettled(state);
  };
  return {
    promise,
    resolve: (value) => release(() => settle?.(value)),
    reject: (error) => release(() => fail?.(error)),
  };
}

function createDisk(state: ProcessState, files: FileMirror, now: () => Micros): Disk {
  const modified = files.modifiedAt;
  const emit = (op: DiskOp): void => {
    if (op.op === 'write' || op.op === 'append') modified.set(op.path, now());
    else modified.delete(op.path);
    state.effects.push({ kind: 'disk', op, cause: state.cause });
  };
  /** A full disk still accepts new empty files and shorter ones. */
  const hasRoom = (growth: number): boolean => growth <= 0 || !state.diskFull;
  return {
    get full() {
      return state.diskFull;
    },
    space: () => diskSpace(files.usedBytes, state.diskFull),
    read: (path) => files.get(path),
    modifiedAt: (path) => modified.get(path),
    list: (prefix) => files.list(prefix),
    write(path, text, where) {
      if (where !== 'memory' && !hasRoom(text.length - (files.get(path)?.length ?? 0))) return false;
      if (state.dead) return true;
      files.set(path, text);
      emit({ op: 'write', path, text });
      return true;
    },
    append(path, text) {
      if (!hasRoom(text.length)) return false;
      if (state.dead) return true;
      files.set(path, (files.get(path) ?? '') + text);
      emit({ op: 'append', path, text });
      return true;
    },
    remove(path) {
      if (!state.dead && files.delete(path)) emit({ op: 'remove', path });
    },
    rename(from, to) {
      const text = files.get(from);
      if (state.dead || text === undefined || from === to) return;
      files.delete(from);
      files.set(to, text);
      emit({ op: 'rename', path: from, to });
    },
    refresh(done) {
      if (state.dead) return;
      const id = state.nextId++;
      const take = ({ files: theirs, gone }: FilesEvent): void => {
        for (const path of gone) files.delete(path);
        for (const [path, text] of Object.entries(theirs)) files.set(path, text);
        done();
      };
      state.rereads.set(id, { done: take, cause: state.cause });
      state.effects.push({ kind: 'reread', id });
    },
    watch(folder, changed) {
      if (state.dead) return;
      const id = state.nextId++;
      state.callbacks.set(id, { fire: changed, cause: undefined });
      state.effects.push({ kind: 'watch', id, folder });
    },
    fsync(done, folder) {
      if (state.dead) return;
      const id = state.nextId++;
      state.callbacks.set(id, { fire: done, cause: state.cause });
      state.effects.push({ kind: 'fsync', id, ...(folder === undefined ? {} : { folder }) });
    },
    move(from, to) {
      if (!state.dead) state.effects.push({ kind: 'move', from, to });
    },
  };
}

function createNet(state: ProcessState): HostNetwork {
  const ask = (part: keyof NetworkState, done: (answer: NetworkState) => void): void => {
    if (state.dead) return;
    const id = state.nextId++;
    state.saves.set(id, { done, cause: state.cause });
    state.effects.push({ kind: 'save', id, part });
  };
  return {
    addAddress(ip, scope) {
      if (!state.dead) state.effects.push({ kind: 'address', ip, owned: true, ...(scope && { scope }) });
    },
    releaseAddress(ip) {
      if (!state.dead) state.effects.push({ kind: 'address', ip, owned: false });
    },
    restore(changes) {
      if (!state.dead) state.effects.push({ kind: 'restore', changes, cause: state.cause });
    },
    save: (done) => ask('tables', ({ tables = {} }) => done(tables)),
    traffic: (done) => ask('traffic', ({ traffic = {} }) => done(traffic)),
    interfaces: (done) => ask('interfaces', ({ interfaces = {} }) => done(interfaces)),
    routes: (done) => ask('routes', ({ routes = [] }) => done(routes)),
    tracked: (done) => ask('tracked', ({ tracked = [] }) => done(tracked)),
    limitTracking(max) {
      if (!state.dead) state.effects.push({ kind: 'track', max, cause: state.cause });
    },
    replaceRoute(route) {
      if (!state.dead) state.effects.push({ kind: 'route', route, deleted: false, cause: state.cause });
    },
    deleteRoute(to) {
      if (!state.dead) state.effects.push({ kind: 'route', route: { to }, deleted: true, cause: state.cause });
    },
  };
}

function createMachines(state: ProcessState): MachineControl {
  const order = (what: MachineOrder): void => {
    if (!state.dead) state.effects.push({ kind: 'machine', order: what, cause: state.cause });
  };
  return {
    create: (spec) => order({ do: 'create', spec }),
    start: (host) => order({ do: 'start', host }),
    stop: (host, grace) => order({ do: 'stop', host, grace }),
    delete: (host) => order({ do: 'delete', host }),
  };
}

function createServices(state: ProcessState): HostServices {
  return {
    control(service, action) {
      if (!state.dead) state.effects.push({ kind: 'control', service, action, cause: state.cause });
    },
    signal(pid, signal) {
      if (!state.dead) state.effects.push({ kind: 'signal', pid, signal, cause: state.cause });
    },
    power(action, grace) {
      if (!state.dead) state.effects.push({ kind: 'power', action, grace, cause: state.cause });
    },
    inspect(journal, done) {
      if (state.dead) return;
      const id = state.nextId++;
      state.inspections.set(id, { done, cause: state.cause });
      state.effects.push({ kind: 'inspect', id, journal });
    },
  };
}

function listen(state: ProcessState, address: Address, handlers: ListenHandlers): () => void {
  if (state.dead) return ignore;
  const id = state.nextId++;
  state.listeners.set(id, handlers);
  const { credentials, certificates, clientAuthorities, isProxy } = handlers;
  state.effects.push({ kind: 'listen', id, address, credentials, certificates, clientAuthorities, isProxy });
  return () => {
    if (state.listeners.delete(id) && !state.dead) state.effects.push({ kind: 'unlisten', id });
  };
}

/** Start and size of Linux's default range of ephemeral ports. */
const EPHEMERAL_FIRST = 32_768;
const EPHEMERAL_COUNT = 28_232;

function ephemeralPort(state: ProcessState, number: number): number {
  return EPHEMERAL_FIRST + ((state.uid * 131 + number) % EPHEMERAL_COUNT);
}

function openSocket(state: ProcessState, handlers: DatagramHandlers, address?: Address): DatagramSocket {
  const id = state.nextId++;
  if (!state.dead) {
    state.sockets.set(id, handlers);
    state.effects.push({ kind: 'bind', id, address: address ?? `0.0.0.0:${ephemeralPort(state, id)}` });
  }
  return {
    send(to, payload, label) {
      if (state.dead || !state.sockets.has(id)) return;
      state.effects.push({ kind: 'datagram', socket: id, to, payload, label, cause: state.cause });
    },
    close() {
      if (state.sockets.delete(id) && !state.dead) state.effects.push({ kind: 'unbind', id });
    },
  };
}

function connect(
  state: ProcessState,
  address: Address,
  handlers: ConnectionHandlers,
  options: ConnectOptions,
): Connection {
  const number = state.nextId++;
  const end = `${state.uid}.${number}`;
  const port = ephemeralPort(state, number);
  const local = address.startsWith('unix:') ? '' : `${options.from ?? state.ip}:${port}`;
  const entry = createEnd(state, end, end, local, address, handlers, state.cause);
  if (state.dead) entry.closed = true;
  else {
    state.ends.set(end, entry);
    state.effects.push({ kind: 'connect', end, address, port, options, cause: state.cause });
  }
  return entry.connection;
}

/** A process's end of a connection. The server's end of connection `x` has the key `x'`. */
export function createEnd(
  state: ProcessState,
  end: string,
  id: string,
  local: Address,
  remote: Address,
  handlers: ConnectionHandlers,
  cause: string | undefined,
): EndState {
  const entry: EndState = {
    handlers,
    cause,
    closed: false,
    certificate: undefined,
    connection: {
      id,
      local,
      remote,
      get certificate() {
        return entry.certificate;
      },
      send(payload, label) {
        if (entry.closed || state.dead) return;
        state.effects.push({ kind: 'send', end, payload, label, cause: state.cause });
      },
      splice(other) {
        if (!entry.closed && !state.dead) state.effects.push({ kind: 'splice', end, with: other.id });
      },
      close() {
        if (entry.closed || state.dead) return;
        entry.closed = true;
        state.ends.delete(end);
        state.effects.push({ kind: 'close', end, cause: state.cause });
      },
    },
  };
  return entry;
}

function exec(state: ProcessState, spec: ExecSpec, handlers: ChildHandlers | undefined): Child {
  const pid = spec.passive === true ? skippedPid(state) : childPid(state, state.nextId++);
  const entry: ChildState = {
    pid,
    name: spec.name,
    program: spec.program,
    args: spec.args,
    handlers,
    missed: [],
    exited: undefined,
  };
  if (!state.dead) {
    state.children.set(pid, entry);
    state.effects.push({ kind: 'exec', pid, spec, cause: state.cause });
  }
  return createChild(state, entry);
}

/** A child's pid consists of its parent's digits and a number, so pids are unique on a host. */
const childPid = (state: ProcessState, id: number): number => wrapPid(state.pid * 10_000 + id);

/** Takes a number that went to a timer or a socket. A new one would shift all later PIDs, which stored runs may name in commands. */
function skippedPid(state: ProcessState): number {
  for (let id = state.nextId - 1; id > 0; id--)
    if (!state.children.has(childPid(state, id))) return childPid(state, id);
  return childPid(state, state.nextId++);
}

export function createChild(state: ProcessState, entry: ChildState): Child {
  const { pid, name, program, args } = entry;
  return {
    pid,
    name,
    program,
    args,
    kill(signal) {
      if (!state.dead && entry.exited === undefined)
        state.effects.push({ kind: 'kill', pid, signal, cause: state.cause });
    },
    input(text) {
      if (!state.dead && entry.exited === undefined)
        state.effects.push({ kind: 'give', pid, text, cause: state.cause });
    },
    on(handlers) {
      entry.handlers = handlers;
      const missed = entry.missed;
      entry.missed = [];
      for (const event of missed) tellChild(entry, event);
    },
  };
}

export function tellChild(entry: ChildState, event: ChildState['missed'][number]): void {
  if (event.kind === 'exit') entry.handlers?.exit?.(event.status);
  else entry.handlers?.output?.(event.text, event.stream);
}
