import { parseJson } from '../../lib/json-int64.ts';
import { isObject } from '../../lib/json.ts';
import { dropOldest } from '../../lib/recent-map.ts';
import type { Micros } from '../../sim/env.ts';
import type { PacketRecord, TraceEvent, TraceHead, TraceNote } from '../../sim/trace.ts';
import { isCommand } from './commands.ts';
import { parseObject, PREFIX } from '../store/stored.ts';
import { hostOf, type Cause, type Revision, type World } from './world.ts';
import { lastSegmentOf } from '../selectors/message-labels.ts';

/** The user's newest commands, each with the records that it caused. The history drops packets much sooner. */
export interface CommandChains {
  /** Oldest first. */
  readonly list: CommandChain[];
  /** The command at the start of each cause's chain. */
  readonly byCause: Map<string, CommandChain>;
}

export interface CommandChain extends Cause {
  /** The actions of components that followed from it. Joined causes have no action. */
  readonly causes: Map<string, Cause | undefined>;
  /** Its own packets on their way to the API server and etcd, and back. */
  readonly packets: Packet[];
  /** The calls that kubelets made to their runtimes because of it. */
  readonly calls: Packet[];
  /** By the cause of a write: the machine whose API server answered. Later requests inherit the cause, so the first one counts. */
  readonly servers: Map<string, string>;
  /** By process: the API server that sent it watch events about the command's effects, and each later change of server. */
  readonly watches: Map<string, { readonly at: Micros; readonly server: string }[]>;
  /** The API servers of the watch events that are passing the load balancer, by time and size. It forwards them in order, without their labels. */
  readonly relayed: Map<string, readonly string[]>;
  readonly notes: Note[];
  readonly writes: Write[];
  /** The end of its output. */
  printed: string;
  ended?: Micros;
}

export type Packet = TraceHead & PacketRecord;
export type Note = TraceHead & { readonly note: TraceNote };

export interface Write extends Revision {
  /** The object's kind and uid. They are read at the commit, while the parsed value is still cached. */
  readonly kind: string | undefined;
  readonly uid: string;
  /** The voting members of etcd that had the write on disk when it was committed. */
  readonly durableOn: readonly string[];
  readonly voters: number;
  readonly leader: string | undefined;
}

export const BALANCER = 'balancer';
export const MAX_COMMANDS = 10;
/** Of each kind, a command keeps its first records. */
export const MAX_RECORDS = 1_000;
const MAX_CAUSES = 5_000;
const MAX_PRINTED = 2_000;
const NOTES: readonly TraceNote['type'][] = ['schedule', 'pull', 'pod.sandbox', 'container', 'proxy.sync'];
const RUNTIME_CALLS = ['RunPodSandbox', 'CreateContainer', 'StopContainer'];

export function createChains(): CommandChains {
  return { list: [], byCause: new Map() };
}

export function foldChains(chains: CommandChains, world: World, event: TraceEvent): void {
  if (event.kind === 'cause' && isCommand(event.action)) return begin(chains, event);
  if (event.kind === 'cause') return extend(chains, event.id, [event.parent ?? ''], event);
  if (event.kind === 'join') return extend(chains, event.id, event.causes, undefined);
  const command = event.cause === undefined ? undefined : chains.byCause.get(event.cause);
  if (command === undefined) return;
  if (event.kind === 'packet' && event.protocol === 'api') foldWatchEvent(command, world, event);
  if (event.kind === 'packet') foldPacket(command, event);
  else if (event.kind === 'note' && event.note.type === 'api.request' && !command.servers.has(event.cause ?? ''))
    command.servers.set(event.cause ?? '', hostOf(event.source));
  else if (event.kind === 'note' && event.note.type === 'admission' && event.cause === command.id)
    keep(command.notes, event);
  else if (event.kind === 'note' && NOTES.includes(event.note.type)) keep(command.notes, event);
  else if (event.kind === 'output' && event.process === 'laptop/terminal') foldOutput(command, event.at, event.text);
}

function begin({ list, byCause }: CommandChains, { at, id, source, action }: Cause): void {
  const records = { causes: new Map(), servers: new Map(), packets: [], calls: [], notes: [], writes: [], printed: '' };
  const command: CommandChain = { at, id, source, action, ...records, watches: new Map(), relayed: new Map() };
  list.push(command);
  byCause.set(id, command);
  const old = list.length > MAX_COMMANDS ? list.shift() : undefined;
  if (old !== undefined) for (const cause of [old.id, ...old.causes.keys()]) byCause.delete(cause);
}

/** Work that answers several commands belongs to the newest. */
function extend(
  { list, byCause }: CommandChains,
  id: string,
  parents: readonly string[],
  cause: Cause | undefined,
): void {
  if (!parents.some((parent) => byCause.has(parent))) return;
  if (cause !== undefined && (cause.action.by !== 'component' || cause.action.kind === 'Event')) return;
  const command = list.findLast((one) => parents.some((parent) => byCause.get(parent) === one));
  if (command === undefined || command.causes.size >= MAX_CAUSES) return;
  command.causes.set(id, cause);
  byCause.set(id, command);
}

function foldPacket(command: CommandChain, packet: Packet): void {
  const { protocol, label, cause } = packet;
  if (protocol === 'raft' || label?.shape === 'stream') return;
  if (protocol === 'cri') {
    if (RUNTIME_CALLS.includes(lastSegmentOf(packet))) keep(command.calls, packet);
  } else if (cause === command.id) keep(command.packets, packet);
}

function foldWatchEvent(
  { watches, relayed }: CommandChain,
  world: World,
  { at, arrives, from, to, bytes, label }: Packet,
): void {
  let server = label?.shape === 'stream' ? from : undefined;
  if (hostOf(from) === BALANCER) {
    const [first, ...rest] = relayed.get(`${at} ${bytes}`) ?? [];
    if (rest.length > 0) relayed.set(`${at} ${bytes}`, rest);
    else relayed.delete(`${at} ${bytes}`);
    server = first;
  }
  if (arrives === undefined || server === undefined) return;
  if (hostOf(to) === BALANCER) {
    const key = `${arrives} ${bytes}`;
    // The kernel delivers simultaneous packets in the order in which their senders started.
    const pidOf = (process: string): number => world.processes.get(process)?.pid ?? 0;
    const senders = [...(relayed.get(key) ?? []), server].sort((a, b) => pidOf(a) - pidOf(b));
    return dropOldest(relayed.set(key, senders), MAX_RECORDS);
  }
  const known = watches.get(to) ?? [];
  if (known.at(-1)?.server !== server) keep(known, { at, server });
  watches.set(to, known);
}

/** The terminal prints one message of JSON at a time. Its prompt follows the command's end. */
function foldOutput(command: CommandChain, at: Micros, line: string): void {
  if (command.action.by !== 'terminal' || command.ended !== undefined) return;
  const message = parseJson(line);
  if (!isObject(message)) return;
  const { kind, text } = message;
  if (kind === 'prompt') command.ended = at;
  else if (kind === 'output' && typeof text === 'string')
    command.printed = (command.printed + text).slice(-MAX_PRINTED);
}

/** `world`: the world at the moment of the commit. */
export function foldWrite({ byCause }: CommandChains, world: World, revision: Revision, source: string): void {
  const command = byCause.get(revision.cause ?? '');
  if (command === undefined || revision.key.startsWith(PREFIX.events)) return;
  const { index } = revision;
  const term = world.entries.get(index)?.term;
  const applier = world.members.get(hostOf(source));
  const members = [...world.members.values()].filter(({ role }) => role !== 'learner');
  const durableOn = members.flatMap(({ host, durable, terms, first }) =>
    durable >= index && terms[index - first] === term ? [host] : [],
  );
  const voters = applier?.configuration?.members.filter(({ vote }) => vote).length ?? members.length;
  const leader = applier?.role === 'leader' ? applier.host : applier?.leader;
  const { kind, metadata } = parseObject(revision.value ?? revision.before, revision.key);
  keep(command.writes, { ...revision, kind, uid: metadata?.uid ?? '', durableOn, voters, leader });
}

function keep<T>(list: T[], item: T): void {
  if (list.length < MAX_RECORDS) list.push(item);
}
