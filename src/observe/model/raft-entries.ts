// How far a Raft entry has come, on one member and in the whole cluster.
import { lastIndex, termAt } from './fold-raft.ts';
import type { MemberState, World } from './world.ts';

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
