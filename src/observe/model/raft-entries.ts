// How far a Raft entry has come, on one member and in the whole cluster.
import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { lastIndex, termAt } from './fold-raft.ts';
import { hostOf, type MemberState, type World } from './world.ts';

/** Leaders of different terms may use the same index, so an entry needs both. */
interface Entry {
  readonly index: number;
  readonly term: number;
}

/** An index in one member's log moves through these states in order. A newer leader can overwrite it until it is committed. */
export type EntryState = 'missing' | 'in memory' | 'on disk' | 'committed';

export function entryState(member: MemberState, index: number): EntryState {
  if (index <= member.commit) return 'committed';
  if (index > lastIndex(member)) return 'missing';
  return index <= member.durable ? 'on disk' : 'in memory';
}

export const hasEntry = (member: MemberState, { index, term }: Entry): boolean => termAt(member, index) === term;

/**
 * The fate of a proposed entry. It starts as `open` and moves to one of the other two:
 * - open: no member's commit index has reached it, so it may still commit.
 * - committed: the entry committed at its index has its term. It may have changed nothing, for example after a conflict.
 * - replaced: an entry from another term was committed at its index.
 */
export function entryFate({ members, entries }: World, { index, term }: Entry): 'committed' | 'replaced' | 'open' {
  const member = [...members.values()].find((each) => entryState(each, index) === 'committed');
  if (member === undefined) return 'open';
  return (termAt(member, index) ?? entries.get(index)?.term ?? term) === term ? 'committed' : 'replaced';
}

interface Spread {
  /** When each member appended the entry. */
  readonly copies: ReadonlyMap<string, Micros>;
  /** The first commit that covers its index, and so ends the state `open`. */
  readonly decided?: { readonly at: Micros; readonly host: string };
}

/** How an entry spread until its fate was decided. `events` begin with its proposal. */
export function spreadOf(entry: Entry, events: Iterable<TraceEvent>): Spread {
  const copies = new Map<string, Micros>();
  for (const event of events) {
    if (event.kind !== 'note') continue;
    const { at, note } = event;
    const host = hostOf(event.source);
    if (note.type === 'raft.commit' && note.index >= entry.index) return { copies, decided: { at, host } };
    const term =
      note.type === 'raft.append' ? note.entries.find(({ index }) => index === entry.index)?.term : undefined;
    if (term === entry.term) copies.set(host, at);
    else if (term !== undefined) copies.delete(host);
  }
  return { copies };
}
