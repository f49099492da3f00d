import type { DirectoryChange } from './directory.ts';
import type { DiskSpace } from './disk-space.ts';
import type { Action } from './action.ts';
import type {
  Micros,
  JsonObject,
  Signal,
  Credentials,
  CloseReason,
  Protocol,
  MessageLabel,
  ExitStatus,
  IpRoute,
} from './basics.ts';
import type { HostSpec } from './host-spec.ts';
import type { Isolation, PodPart } from './isolation.ts';
import type { GroupSpec, Resources } from './resources.ts';
import type { HostServices } from './services.ts';
import type { TableChanges, Tables } from './tables.ts';
import type { TraceNote } from './trace.ts';

export type * from './tables.ts';
export {
  MICROSECOND,
  MILLISECOND,
  SECOND,
  MINUTE,
  type Choices,
  type Micros,
  type Json,
  type JsonObject,
  type ProcessId,
  type Signal,
  type Credentials,
  type CloseReason,
  type Protocol,
  type MessageLabel,
  type ExitStatus,
  type IpRoute,
} from './basics.ts';

/** The lookahead: every message, timer and disk write takes at least this long. */
export const LOOKAHEAD: Micros = 500;

/**
 * A server's address: `10.0.0.11:2379`, `10.244.1.5:80`, `127.0.0.1:10248` (only for its own network namespace), `0.0.0.0:10250` (every
 * address of the host's network), or `unix:/run/containerd/containerd.sock` (only on this host).
 */
export type Address = string;

/** A program. It is called once when its process starts, registers listeners and timers through `env`, and returns. */
export type Program = (env: Env) => void;

/** The programs of a worker by their name for `exec`. */
export type ProgramTable = Readonly<Record<string, Program>>;

/** A listener on this port of a pod gets the connections to every port that no process of the pod has opened. */
export const ANY_PORT = -1;

export type Cancel = () => void;

/** The only interface between a process and its surroundings. Everything that a process does goes through it and is recorded. */
export interface Env {
  /** Process name, unique on its host: `etcd`, `kubelet`, a container's id. */
  readonly name: string;
  readonly host: string;
  readonly pid: number;
  /** Address of the process's network namespace: the host's or a pod's. */
  readonly ip: string;
  readonly args: JsonObject;
  /** The process's stream. Each draw shifts all later ones, so choices that users can see use `choices`. */
  readonly random: Random;
  readonly choices: Chooser;
  readonly disk: Disk;
  /** The host's processors and memory. */
  readonly resources: Resources;
  /** Running children of an earlier process with this name, adopted at start. */
  readonly adopted: readonly Child[];

  /** The host's wall clock in microseconds since the Unix epoch. Faults may change it. It is constant during an event. */
  now(): Micros;
  /** Monotonic time in microseconds since the host's power-on. Use it for durations. */
  uptime(): Micros;
  /** Calls `fire` once after at least LOOKAHEAD. */
  after(delay: Micros, fire: () => void): Cancel;
  sleep(delay: Micros): Promise<void>;
  /**
   * Starts an async task that awaits only promises of `env`. The task ends with its process, and an unhandled rejection crashes the
   * process. It starts at once, or after the event's handler inside `because`.
   */
  spawn(task: () => Promise<void>): void;
  /**
   * A promise with its resolver for libraries such as clients and queues. After the resolution, the code continues with the cause of the
   * call to `deferred`.
   */
  deferred<T>(): Deferred<T>;
  /** Loads code or data at first use: `env.load(() => import('./tables.ts'))`. It takes no virtual time, because the hub waits. */
  load<T>(get: () => Promise<T>): Promise<T>;

  listen(address: Address, handlers: ListenHandlers): Cancel;
  connect(address: Address, handlers: ConnectionHandlers, options?: ConnectOptions): Connection;
  /** Opens a UDP socket. Without an address, it gets a free port. */
  datagrams(handlers: DatagramHandlers, address?: Address): DatagramSocket;

  /** Starts another process on this host. The handlers receive its exit and output. */
  exec(spec: ExecSpec, handlers?: ChildHandlers): Child;
  /** The host's network configuration, which a CNI plugin, `ip` and `iptables-restore` change. */
  readonly net: HostNetwork;
  /** The host's service manager. */
  readonly services: HostServices;
  /** Other machines. Only programs of the cloud, or of a laptop that runs them as containers, can change them. */
  readonly machines: MachineControl;
  /** Handles a signal. Without a handler, signals end the process. SIGKILL cannot be handled. */
  onSignal(handler: (signal: Signal) => void): void;
  /** Receives text from outside: a typed line, a container's stdin, or an input of the run. */
  onInput(handler: (text: string) => void): void;
  /** Receives what a task or callback throws. The process crashes unless the handler returns true. */
  onError(handler: (error: unknown) => boolean): void;
  exit(code: number): void;
  /** Writes to stdout or stderr. The parent's `output` handler and the trace receive the text. */
  print(text: string, stream?: 'stdout' | 'stderr'): void;

  /** Records a component's internal state for the trace. Components never read it. */
  trace(note: TraceNote): void;
  /** Tells the kernel about API objects, so that faults can be aimed at them. No process can read them back. */
  publish(change: DirectoryChange): void;
  /** Id of the present event's cause, if known. All messages and writes carry it. */
  cause(): string | undefined;
  /** Runs `action` with another cause, such as the cause of a queued item. */
  because<T>(cause: string | undefined, action: () => T): T;
  /** Records an action under the ambient cause. Returns its id for `because`, so that what follows has this action as its cause. */
  step(action: Action): string;
  /** One id for several causes that are answered by the same piece of work. The first is the main one. */
  join(causes: readonly string[]): string | undefined;
}

export interface Deferred<T> {
  readonly promise: Promise<T>;
  resolve(value: T): void;
  reject(error: Error): void;
}

export interface Random {
  /** Uniform integer in [0, limit). */
  below(limit: number): number;
  /** True with the probability numerator / denominator. */
  chance(numerator: number, denominator: number): boolean;
  /** `length` hexadecimal digits. */
  hex(length: number): string;
}

/** Choices that depend only on the run's seed and their subject. See `sim/choices`. */
export interface Chooser {
  /** The run comes from a `kubarium/1` recording. Then `random` and `stream` return the process's stream for the subjects of that time. */
  readonly usesStreams: boolean;
  /** Random numbers for this subject. Every call in every process gets the same ones. */
  random(subject: string): Random;
  /** This process's own stream for a subject. Each call continues it, and other subjects do not shift it. */
  stream(subject: string): Random;
  /** The values of the recording that the run started with. */
  recorded(subject: string): readonly string[];
  /** Adds a value to the run's recording. No process of this run can read it. */
  report(subject: string, value: string): void;
}

export interface ListenHandlers {
  /** The server's certificate for all clients. */
  readonly credentials?: Credentials | undefined;
  /** Certificates for clients that ask for a name (SNI): `shop.example`, `*.example`. */
  readonly certificates?: Readonly<Record<string, Credentials>> | undefined;
  /**
   * Authorities as PEM texts. With them, a client must show a certificate that one of them has signed. Without them, it may show any or
   * none.
   */
  readonly clientAuthorities?: string | undefined;
  /** The process passes TCP on. TLS clients see the certificate of the server behind it. */
  readonly isProxy?: boolean;
  /** The transport refused a client because of its certificate. `error`: the text of Go's crypto/tls. */
  refused?(remote: Address, error: string): void;
  /** Called for a new connection. Returns the handlers of its messages. */
  accept(connection: Connection): ConnectionHandlers;
  /** The address is in use or does not belong to this host. */
  error?(reason: 'address in use' | 'cannot assign requested address'): void;
}

export interface ConnectionHandlers {
  open?(): void;
  message?(payload: string): void;
  /** `tls`: why one side rejected the other's certificate, as Go's crypto/tls says it. The request had no effect. */
  close?(reason: CloseReason, tls?: string): void;
}

export interface ConnectOptions {
  /** Time-out for the connection's setup. Default: 30 s. */
  readonly connectTimeout?: Micros;
  /**
   * Closes with 'timeout' if data or a keep-alive probe stays unacknowledged for this time. Default: 45 s, as in Go's HTTP/2 (ping 30 s +
   * 15 s).
   */
  readonly deadAfter?: Micros;
  /**
   * Protocol for colours and the trace: 'raft', 'api', 'watch', 'kubelet', 'cri', 'pod', 'dns', 'cloud', 'etcd'. `send` can refine it for
   * each message.
   */
  readonly protocol?: Protocol;
  /** Source address, such as a pod's. Default: `env.ip`. */
  readonly from?: string;
  /** Shown to the server. The transport stands for TLS: it passes a certificate on only if the key belongs to it. */
  readonly credentials?: Credentials | undefined;
  /**
   * Authorities as PEM texts. With them, the server must show a certificate for the dialled address that one of them has signed. Nothing is
   * sent to another server. Without them, the client accepts every server.
   */
  readonly authorities?: string | undefined;
  /** The name that a TLS client asks for (SNI). The server's certificate must be valid for it. Default: the dialled address. */
  readonly serverName?: string;
  /** The client uses OpenSSL, whose rules and error texts differ from Go's. */
  readonly openssl?: boolean;
  /** The versions that the client offers. Default: any. */
  readonly tlsVersions?: readonly string[];
  /** Id of a connection that this process accepted and joins to the new one. TLS runs through a TCP proxy, so the server sees that client's certificate. */
  readonly relays?: string;
}

export interface DatagramHandlers {
  message(payload: string, from: Address): void;
  /** No process has a socket at the address to which this one has sent. */
  refused?(by: Address): void;
  /** The socket's own address is in use or does not belong to this host. */
  error?(reason: 'address in use' | 'cannot assign requested address'): void;
}

/** A UDP socket. The network may lose, duplicate and reorder its messages, and tells nobody. */
export interface DatagramSocket {
  send(to: Address, payload: string, about?: MessageLabel): void;
  close(): void;
}

/** In the place of PEM texts: the public authorities that an operating system trusts. */
export const SYSTEM_AUTHORITIES = 'system';

/** The certificates of a TLS client. */
export type ClientTls = Pick<ConnectOptions, 'authorities' | 'credentials'>;

/** An ordered, reliable stream of messages (TCP). Packet loss causes delays. A cut link stalls the stream until a time-out. */
export interface Connection {
  readonly id: string;
  /** `ip:port` of this end and of the peer as this end sees it, after address translation. */
  readonly local: Address;
  readonly remote: Address;
  /**
   * The certificate (PEM) that the other side has shown and whose key it has proven to hold. Only the authorities of the options check its issuer.
   * A client knows it once the connection is open.
   */
  readonly certificate: string | undefined;
  /**
   * Sends a message without waiting. Ignored after `close`. `about` describes the message for the trace: "GET /api/v1/pods", "MsgApp
   * 14..16".
   */
  send(payload: string, about?: MessageLabel): void;
  /**
   * From now on, the machine passes messages on between the two connections by itself, as Linux's splice(2) does. They take the same time
   * as through the process, whose `message` no longer gets them.
   */
  splice(other: Connection): void;
  /** Closes the connection after the delivery of earlier messages. */
  close(): void;
}

/** The process's files on its host's disk. After a crash or power-off, the data of the last finished fsync remains. */
export interface Disk {
  read(path: string): string | undefined;
  /** Time of the last write. Undefined: before this group of processes began, or by another group. */
  modifiedAt(path: string): Micros | undefined;
  list(prefix: string): readonly string[];
  /** Returns false if the disk is full and nothing was written. `memory`: the path is in a tmpfs and uses no disk space. */
  write(path: string, text: string, where?: 'memory'): boolean;
  append(path: string, text: string): boolean;
  /** The disk is full. */
  readonly full: boolean;
  /** Only a container's view of the disk has read-only paths. Writes to them return false. */
  isReadOnly?(path: string): boolean;
  /** The disk's size and use, as statfs reports them. */
  space(): DiskSpace;
  remove(path: string): void;
  rename(from: string, to: string): void;
  /**
   * Reads changes of programs in other workers on this machine. Calls `done` after LOOKAHEAD. Changes of this process's own group are
   * always visible.
   */
  refresh(done: () => void): void;
  /** Calls `changed` once, as soon as a program changes a file in the folder. Models inotify(7). */
  watch(folder: string, changed: () => void): void;
  /**
   * Makes all earlier writes of this process durable. With a folder: those of every process to its files, as umount does. Calls `done` after
   * the disk's delay, in order.
   */
  fsync(done: () => void, folder?: string): void;
  /**
   * Moves the durable files of a folder to another machine, as a cloud moves a disk. Other data in the folder are lost. Only machines with
   * the role `cloud` can do this. Programs of the other machine see the files after `refresh`.
   */
  move(from: Folder, to: Folder): void;
}

/** A folder of a machine's disk. The path ends with a slash. */
export interface Folder {
  readonly host: string;
  readonly path: string;
}

export interface ExecSpec {
  readonly program: string;
  /** Unique among the host's running processes. */
  readonly name: string;
  readonly args: JsonObject;
  /** Network namespace: the host's address or a pod's, which `net.addAddress` must add first. Default: the parent's. */
  readonly ip?: string;
  /** Runs in its own Web Worker, as control-plane programs do. Default: in the host's worker. */
  readonly ownWorker?: boolean;
  /** Ends with its parent, as processes of a pid namespace do. Default: it continues and may be adopted. */
  readonly withParent?: boolean;
  readonly cgroup?: GroupSpec;
  readonly isolation?: Isolation | undefined;
  readonly partOf?: PodPart;
  /** The process runs no program and costs almost nothing. It only has a PID, and waits for a signal to end it. */
  readonly passive?: boolean;
}

export interface ChildHandlers {
  exit?(status: ExitStatus): void;
  output?(text: string, stream: 'stdout' | 'stderr'): void;
}

export interface Child {
  readonly pid: number;
  readonly name: string;
  readonly program: string;
  readonly args: JsonObject;
  kill(signal: Signal): void;
  input(text: string): void;
  /** Sets the handlers again, for adopted children. They then receive missed output and exits, up to a limit. */
  on(handlers: ChildHandlers): void;
}

/** The power switches of rented machines, and the places for new ones. */
export interface MachineControl {
  /** Adds a machine and powers it on. Its name and address must be free. */
  create(spec: HostSpec): void;
  start(host: string): void;
  /** Presses the power button. Services may finish their work for `grace`, then the power goes. */
  stop(host: string, grace: Micros): void;
  /** Takes a machine away with everything on its disk. */
  delete(host: string): void;
}

/** An exchange that crosses the machine. `original`: the addresses of the first packet as it arrives. `reply`: those of its answer. */
export interface Tracked {
  readonly protocol: 'tcp' | 'udp';
  readonly state?: 'ESTABLISHED' | 'TIME_WAIT' | 'CLOSE';
  /** Seconds until the machine forgets it without further packets. */
  readonly expires: number;
  readonly original: { readonly from: Address; readonly to: Address };
  readonly reply: { readonly from: Address; readonly to: Address };
  readonly replied: boolean;
}

/** The host's network tables. They outlive the process that set them, but not a power-off. */
export interface HostNetwork {
  /**
   * Adds an address for a pod's network namespace. `release` removes it and closes its connections. With the scope `machine`, only the
   * machine and its pods reach it, so other machines may have the same one.
   */
  addAddress(ip: string, scope?: 'machine'): void;
  releaseAddress(ip: string): void;
  /** Changes the given chains and no others, as `iptables-restore --noflush` does. So programs keep each other's rules. */
  restore(changes: TableChanges): void;
  /** Calls `done` with the present tables, as `iptables-save` prints them. This takes LOOKAHEAD. */
  save(done: (tables: Tables) => void): void;
  /** Calls `done` with the packets that each rule has matched, as `iptables -L -v` prints them. */
  traffic(done: (traffic: Traffic) => void): void;
  /**
   * Adds a route or replaces the one to the same destination, as `ip route replace`. On the machine `cloud`, this changes the route table of
   * the cloud's network, which forwards what machines send to their gateway.
   */
  replaceRoute(route: IpRoute): void;
  deleteRoute(to: string): void;
  /** Calls `done` with the route table, as `ip route` prints it. */
  routes(done: (routes: readonly IpRoute[]) => void): void;
  /**
   * Calls `done` with the traffic of the interfaces, as `ip -s link` prints it. An interface has the name of its address, and the loopback
   * interface beside it is `lo ADDRESS`.
   */
  interfaces(done: (traffic: Readonly<Record<string, InterfaceTraffic>>) => void): void;
  /** Calls `done` with the exchanges that the machine tracks, as `conntrack -L` prints them. */
  tracked(done: (tracked: readonly Tracked[]) => void): void;
  /** Sets nf_conntrack_max. */
  limitTracking(max: number): void;
}

/** The counters of a chain's rules, by its table and its name: `nat KUBE-SERVICES`. */
export type Traffic = Readonly<Record<string, readonly Counter[]>>;

export interface Counter {
  readonly packets: number;
  readonly bytes: number;
}

export interface InterfaceTraffic {
  readonly received: Counter;
  readonly sent: Counter;
}

export const NO_PACKETS: Counter = { packets: 0, bytes: 0 };
/** An interface without any packet. */
export const IDLE: InterfaceTraffic = { received: NO_PACKETS, sent: NO_PACKETS };
