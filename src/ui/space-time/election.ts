import { SECOND, type Micros } from '../../sim/env.ts';
import { oldest } from '../stores/journal.ts';
import { hostOf } from '../../observe/model/world.ts';
import { campaignOf } from '../../explain/questions/leader.ts';
import type { Episode, Mark, NoEpisode } from './episode.ts';
import {
  arrowOf,
  etcdLane,
  faultMarks,
  finish,
  GONE,
  markOf,
  recordsOf,
  type Records,
  type Source,
} from './records.ts';
import { hasMethod, isVote, labelText } from '../../observe/selectors/message-labels.ts';
import type { Packet } from '../../observe/model/command-chains.ts';

/** After a long time without a majority, the diagram shows only the last attempts. */
const MAX_BEFORE: Micros = 5 * SECOND;
const AFTER: Micros = SECOND;

/** An election from the last heartbeat of the old leader to the first message of the new one. */
export function electionEpisode(source: Source, term: number): Episode | NoEpisode {
  const won = source.history.elections.items.findLast((span) => span.term === term);
  if (won === undefined) return { reason: `No member has won term ${term}.` };
  if (won.at < oldest(source.journal)) return { reason: GONE };
  const { before, heard, handover, timedOut, stood } = campaignOf(source.history, won);
  const from = Math.max(
    won.at - MAX_BEFORE,
    handover?.at ?? heard?.at ?? (before === undefined ? (timedOut ?? stood ?? won).at : before.at + 1),
  );
  const records = recordsOf(source, from, won.at + AFTER);
  const hosts = [...new Set([won.host, ...records.start.members.keys()])];
  const raft = records.packets.filter(({ protocol }) => protocol === 'raft');
  const firsts = hosts.flatMap(
    (host) =>
      raft.find(
        (one) =>
          one.at >= won.at && hostOf(one.from) === won.host && hostOf(one.to) === host && hasMethod(one, 'MsgApp'),
      ) ?? [],
  );
  const last = raft.filter(
    (one) =>
      one.at === from && hostOf(one.from) === before?.host && hasMethod(one, 'MsgHeartbeat', 'MsgApp', 'MsgTimeoutNow'),
  );
  const votes = raft.filter((one) => one.at <= won.at && isVote(one));
  const packets = [
    ...new Map(
      [...last, ...votes, ...firsts].reverse().map((one) => [`${one.connection} ${one.from} ${one.packet}`, one]),
    ).values(),
  ].reverse();
  const items = [
    ...packets.map((packet) => arrowOf(records, packet, shortText(packet))),
    ...roleMarks(records, won.at),
    ...faultMarks(records, hosts, from, won.at),
  ];
  return items.length === 0 ? { reason: GONE } : finish(records, `${won.host} wins term ${term}`, items, packets);
}

/** The lanes show the terms. */
const shortText = ({ label: { term: _, ...rest } = {} }: Packet): string => labelText(rest);

function roleMarks(records: Records, until: Micros): Mark[] {
  const notes = records.history.roles.items.filter(({ at }) => at >= records.from && at <= until);
  return notes.flatMap(({ at, source, note }): Mark[] => {
    const lane = etcdLane(records, hostOf(source));
    if (note.type === 'raft.hard-state') {
      const began = notes.findLast(
        (one) => one.source === source && one.at < at && one.note.type === 'raft.role' && one.note.term === note.term,
      );
      if (began === undefined || note.vote === undefined) return [];
      const does = `writes its vote for ${note.vote} in term ${note.term} to disk`;
      return [markOf(lane, began.at, `fsync: votes for ${note.vote}`, does, { kind: 'fsync', until: at })];
    }
    if (note.type !== 'raft.role') return [];
    if (note.role === 'pre-candidate')
      return [
        markOf(lane, at, 'times out', 'reaches its election timeout without hearing from a leader', {
          after: 'no heartbeat',
        }),
      ];
    return note.role === 'leader'
      ? [markOf(lane, at, 'wins', `wins a majority and becomes leader for term ${note.term}`, { kind: 'crown' })]
      : [];
  });
}
