// The members and a window of their logs at one moment.
import { etcdObstacle } from '../../../observe/diagnosis/obstacle.ts';
import { votersOf } from '../../../observe/diagnosis/reach.ts';
import { lastIndex, termAt } from '../../../observe/model/fold-raft.ts';
import { timerShare } from '../../../observe/model/leaders.ts';
import type { MemberState, World } from '../../../observe/model/world.ts';
import { memberRows } from '../../../observe/selectors/etcd-members.ts';
import { outageOf, type Outage } from '../parts/outage.ts';
import type { EtcdStep } from './episodes.ts';
import { entryState, hasEntry, type EntryState } from '../../../observe/model/raft-entries.ts';

const COLUMNS = 8;
/** Columns after the entry of interest, or after the commit line. */
const COLUMNS_AHEAD = 3;

export interface Cell {
  readonly index: number;
  /** Undefined: the member lacks the entry, or has it only in a snapshot. */
  readonly term: number | undefined;
  readonly state: EntryState;
  /** The term of the entry that was just overwritten here. */
  readonly lostTerm: number | undefined;
}

export interface Member extends MemberState {
  readonly outage: Outage | undefined;
  /** The elapsed share of its election timeout. */
  readonly timer: number;
  readonly lastIndex: number;
  readonly cells: readonly Cell[];
}

/** What the step counts towards a majority. */
export interface Tally {
  readonly what: string;
  readonly count: number;
  readonly voters: number;
  readonly needed: number;
}

export function membersAt(world: World, { entry, overwrite }: EtcdStep): Member[] {
  const hosts = [...world.members.keys()].sort();
  const removed = memberRows(world, hosts).rows.filter(({ role }) => role === 'removed');
  const members = hosts.flatMap((host) =>
    removed.some((row) => row.host === host) ? [] : (world.members.get(host) ?? []),
  );
  const centre = entry?.index ?? Math.max(0, ...members.map(({ commit }) => commit));
  const first = Math.max(1, centre + COLUMNS_AHEAD - COLUMNS + 1);
  return members.map((member) => {
    const outage = outageOf(world, member.host, 'etcd');
    const cells = Array.from({ length: COLUMNS }, (_, column): Cell => {
      const index = first + column;
      const lostTerm = overwrite?.host === member.host ? overwrite.terms[index - overwrite.index] : undefined;
      return { index, term: termAt(member, index), state: entryState(member, index), lostTerm };
    });
    const hasTimer = outage === undefined && member.role !== 'leader' && member.role !== 'learner';
    const timer = hasTimer ? timerShare(world.now, member.heardAt, member.electionTimeout) : 0;
    return { ...member, outage, timer, lastIndex: lastIndex(member), cells };
  });
}

export function tallyAt(world: World, { votes, entry }: EtcdStep): Tally {
  const voters = votersOf(world);
  const tally = (what: string, count: number): Tally => ({
    what,
    count,
    voters: voters.length,
    needed: Math.floor(voters.length / 2) + 1,
  });
  if (votes) return tally(`Votes for ${votes[0]}`, votes.length);
  if (entry) {
    const holders = voters
      .flatMap((host) => world.members.get(host) ?? [])
      .filter((member) => hasEntry(member, entry) && member.durable >= entry.index);
    return tally(`Entry ${entry.index} of term ${entry.term} on disk`, holders.length);
  }
  const obstacle = etcdObstacle(world);
  if (obstacle?.kind === 'no-quorum') return tally('Members working together', obstacle.quorum.together);
  return tally('Members running', voters.filter((host) => !outageOf(world, host, 'etcd')).length);
}
