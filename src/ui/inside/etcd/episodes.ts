// The three stories of Raft: an election, a write and an overwritten entry.
import { campaignOf } from '../../../explain/questions/leader.ts';
import type { Overwrite } from '../../../observe/model/fold-raft.ts';
import type { History } from '../../../observe/model/history.ts';
import { entryFate, spreadOf } from '../../../observe/model/raft-entries.ts';
import { between, countUntil } from '../../../observe/model/ring.ts';
import type { ElectionSpan } from '../../../observe/model/spans.ts';
import { hostOf } from '../../../observe/model/world.ts';
import { span } from '../../../observe/selectors/time-text.ts';
import { listed } from '../../../observe/selectors/words.ts';
import type { Micros } from '../../../sim/env.ts';
import type { TraceEvent } from '../../../sim/trace.ts';
import { worldAt } from '../../stores/journal.ts';
import type { Records, Step } from '../parts/story.ts';

type Proposal = History['proposals']['items'][number];

/** Messages of one kind, as pairs of sender and receiver. */
export interface Messages {
  readonly label: string;
  readonly pairs: readonly (readonly [string, string])[];
}

/** The view draws the members as they were at the step's time. */
export interface EtcdStep extends Step {
  /** The member that the step is about. */
  readonly actor?: string;
  readonly messages?: Messages;
  readonly votes?: readonly string[];
  readonly entry?: { readonly index: number; readonly term: number; readonly text?: string | undefined };
  readonly overwrite?: Overwrite;
}

export function electionSteps({ history }: Records, won: ElectionSpan): EtcdStep[] {
  const { host: actor, term } = won;
  const { before, timedOut, stood, handover, votes } = campaignOf(history, won);
  const sent = (type: string, label: string, since: Micros): Messages => {
    const packets = between(history.electionPackets, since, won.at).filter(
      (packet) => hostOf(packet.from) === actor && packet.label?.method === type,
    );
    return { label, pairs: packets.map(({ to }) => [actor, hostOf(to)]) };
  };
  const steps: EtcdStep[] = [];
  if (timedOut)
    steps.push({
      at: timedOut.at,
      actor,
      messages: sent('MsgPreVote', 'pre-vote?', timedOut.at),
      title: `${actor} hears no leader, and its election timeout runs out.`,
      text: 'It first asks whether it could win, so that an isolated member can’t disrupt the others.',
    });
  if (stood)
    steps.push({
      at: stood.at,
      actor,
      votes: [actor],
      messages: sent('MsgVote', 'vote request', stood.at),
      title: `${actor} starts term ${term} as a candidate and votes for itself.`,
      text: handover
        ? `${before?.host} has handed over the leadership.`
        : 'Each member has one vote per term, and only for a candidate whose log is as up to date as its own.',
    });
  const voters = [...new Set(votes.map(({ host }) => host))];
  steps.push({
    at: won.at,
    actor,
    votes: [actor, ...voters],
    messages: { label: 'vote', pairs: voters.map((voter) => [voter, actor]) },
    title: `${actor} was elected leader of term ${term}.`,
    text:
      voters.length > 0
        ? `${listed(voters, 6)} voted for it, which makes a majority with its own vote.`
        : 'It now puts every write in order.',
  });
  return steps;
}

export function writeSteps(records: Records, entry: Proposal): EtcdStep[] {
  const { index, member: leader } = entry;
  const { journal, world } = records;
  const { copies, decided } = spreadOf(entry, eventsSince(records, entry.at));
  // The world keeps only the end of each log, so an old entry needs the world of its own time.
  const fate = entryFate(decided ? worldAt(journal, decided.at) : world, entry);
  const commit = fate === 'committed' ? decided : undefined;
  const followers = [...copies.keys()].filter((host) => host !== leader);
  const steps: EtcdStep[] = [
    {
      at: entry.at,
      actor: leader,
      entry,
      title: `The leader ${leader} appends your write as entry ${index}.`,
      text: 'The client gets no response until a majority has the entry on disk.',
    },
  ];
  if (followers.length > 0)
    steps.push({
      at: Math.max(...copies.values()),
      entry,
      // After a change of leader, the entry may have come from the new one.
      ...(commit?.host === leader && {
        messages: { label: 'append', pairs: followers.map((host) => [leader, host] as const) },
      }),
      title: `The entry is replicated to ${listed(followers, 6)}.`,
      text: 'A follower acknowledges it only after writing it to disk.',
    });
  if (commit)
    return [
      ...steps,
      {
        at: commit.at,
        actor: commit.host,
        entry,
        title: `Entry ${index} was committed after ${span(commit.at - entry.at)}.`,
        text: `A majority had it on disk, so ${commit.host} moved its commit line.${followers.length > 0 ? ' The followers learn this with its next message.' : ''}`,
      },
    ];
  const overwrite = records.history.overwrites.items.find(
    (other) => other.at > entry.at && other.host === leader && other.terms[index - other.index] === entry.term,
  );
  if (overwrite) return [...steps, ...overwriteSteps(records, overwrite, entry)];
  return [
    ...steps,
    {
      entry,
      failed: true,
      title: `Entry ${index} of term ${entry.term} is not committed.`,
      text:
        fate === 'replaced'
          ? `A later leader has committed a different entry in its place, so ${leader} will drop this one when it rejoins.`
          : 'No leader has seen a majority acknowledge it yet.',
    },
  ];
}

function* eventsSince({ journal, world }: Records, at: Micros): Iterable<TraceEvent> {
  for (const { events } of journal.segments)
    yield* events.slice(countUntil(events, at - 1), countUntil(events, world.now));
}

export function overwriteSteps({ history }: Records, overwrite: Overwrite, own?: Proposal): EtcdStep[] {
  const { at, host: actor, index, terms } = overwrite;
  const command =
    own ?? history.proposals.items.findLast((proposal) => terms[proposal.index - index] === proposal.term);
  const entry = command ?? { index, term: terms[0] ?? 0 };
  const entries = terms.length === 1 ? `entry ${index}` : `entries ${index} to ${index + terms.length - 1}`;
  return [
    {
      at: at - 1,
      actor,
      entry,
      title: `The log of ${actor} differs from the leader’s.`,
      text: `It holds ${entries} from an earlier term, beyond its commit line.`,
    },
    {
      at,
      actor,
      entry,
      overwrite,
      failed: true,
      title: `The new leader’s log overwrote ${entries} on ${actor}.`,
      text: 'Only uncommitted entries can be overwritten, so no acknowledged write was lost.',
    },
  ];
}
