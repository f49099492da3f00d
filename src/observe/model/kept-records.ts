// The history drops packets within minutes. Users ask about a write, an election or a visit much later.
import { isPerson } from '../../contracts/action.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { RaftEntryNote } from '../../contracts/notes/etcd.ts';
import type { StagesNote } from '../../contracts/notes/api-server.ts';
import type { TraceHead, TraceNote } from '../../sim/trace.ts';
import type { Note, Packet } from './command-chains.ts';
import { isCommand } from './commands.ts';
import { keepLifecycle, type LifecycleEntry } from './pod-lifecycles.ts';
import { countUntil, createRing, push, type Ring } from './ring.ts';
import type { Cause } from './world.ts';

export type Reconcile = Extract<TraceNote, { type: 'reconcile' }> & Pick<TraceHead, 'at' | 'source' | 'seq'>;

export type StagedRequest = StagesNote & Pick<TraceHead, 'at' | 'source' | 'seq' | 'cause'>;

export interface KeptRecords {
  /** Each kind has a ring of its own, so that a busy kind cannot displace the others. */
  readonly commandPackets: Ring<Packet>;
  readonly writePackets: Ring<Packet>;
  readonly visitPackets: Ring<Packet>;
  readonly electionPackets: Ring<Packet>;
  /** The roles of etcd's members, and their votes on disk. */
  readonly roles: Ring<Note>;
  /** The entries that leaders have appended for users' commands, committed or not. */
  readonly proposals: Ring<RaftEntryNote & { readonly at: Micros; readonly member: string }>;
  /** By the Pod's uid. */
  readonly lifecycles: Map<string, LifecycleEntry[]>;
  /** The passes that changed something, by controller. */
  readonly reconciles: Map<string, Reconcile[]>;
  /** API requests with their stages. */
  readonly userRequests: Ring<StagedRequest>;
  readonly componentRequests: Ring<StagedRequest>;
}

interface Sources extends KeptRecords {
  readonly causes: ReadonlyMap<string, Cause>;
  readonly messages: Ring<Packet>;
}

const MAX_PACKETS = 6_000;
const MAX_RECONCILES = 100;
const MAX_REQUESTS = 500;
/** Longer than two election time-outs. */
export const BEFORE_ELECTION: Micros = 5 * SECOND;

export function createKeptRecords(): KeptRecords {
  return {
    commandPackets: createRing(MAX_PACKETS),
    writePackets: createRing(MAX_PACKETS),
    visitPackets: createRing(4 * MAX_PACKETS),
    electionPackets: createRing(MAX_PACKETS),
    roles: createRing(MAX_PACKETS),
    proposals: createRing(MAX_PACKETS),
    lifecycles: new Map(),
    reconciles: new Map(),
    userRequests: createRing(MAX_REQUESTS),
    componentRequests: createRing(MAX_REQUESTS),
  };
}

export function keepPacket(history: Sources, packet: Packet): void {
  const action = history.causes.get(packet.cause ?? '')?.action;
  if (action === undefined || packet.label?.shape === 'stream') return;
  if (action.by === 'visitor') push(history.visitPackets, packet);
  else if (!['api', 'etcd', 'raft'].includes(packet.protocol)) return;
  else if (isCommand(action)) push(history.commandPackets, packet);
  else if (action.by === 'component' && action.kind !== 'Lease') push(history.writePackets, packet);
}

export function keepNote(history: Sources, event: Note, note: TraceNote): void {
  keepLifecycle(history.lifecycles, event, note);
  if (note.type === 'reconcile' && note.detail !== undefined) {
    const earlier = history.reconciles.get(note.controller)?.slice(1 - MAX_RECONCILES) ?? [];
    history.reconciles.set(note.controller, [
      ...earlier,
      { ...note, at: event.at, source: event.source, seq: event.seq },
    ]);
  }
  if (note.type === 'api.stages') {
    const { at, source, seq, cause = '' } = event;
    const action = history.causes.get(cause)?.action;
    // Components inherit the cause of the command that they react to.
    const isUser =
      action !== undefined && isPerson(action) && (note.client === 'kubectl' || !note.user.startsWith('system:'));
    push(isUser ? history.userRequests : history.componentRequests, { ...note, at, source, seq, cause });
  }
  if (note.type === 'raft.append')
    for (const entry of note.entries) {
      const action = history.causes.get(entry.cause ?? '')?.action;
      if (action && isCommand(action)) push(history.proposals, { ...entry, at: event.at, member: note.member });
    }
  if (note.type === 'raft.role' || note.type === 'raft.hard-state') push(history.roles, event);
  if (note.type !== 'raft.role' || note.leader === undefined) return;
  const { messages, electionPackets } = history;
  const since = Math.max(event.at - BEFORE_ELECTION, electionPackets.items.at(-1)?.at ?? 0);
  for (const packet of messages.items.slice(countUntil(messages.items, since - 1)))
    if (packet.protocol === 'raft') push(electionPackets, packet);
}
