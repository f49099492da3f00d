import { effectOfNotice } from '../../proof/effect.ts';
import { SECOND } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';
import { etcdLeader } from '../../observe/model/leaders.ts';
import type { ElectionSpan } from '../../observe/model/spans.ts';
import { hostOf } from '../../observe/model/world.ts';
import { listed } from '../../observe/selectors/words.ts';
import { obstacleText, processBlocker, unknownCause } from '../answers/blockers.ts';
import type { Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { blamedForMember } from '../../observe/diagnosis/blame.ts';
import { diagnoseEtcd } from '../../observe/diagnosis/etcd.ts';
import type { Hindrance } from '../../observe/diagnosis/obstacle.ts';
import { etcdMembers } from './candidates.ts';
import { Likely, type Facts, type Finding, type Question } from './question.ts';
import { causesOf, merged, originOf, stepOfCause, told, waited } from './steps.ts';

export const isEtcd = ({ target }: Subject): boolean => target.kind === 'component' && target.program === 'etcd';

export const leader: Question = {
  name: 'leader',
  text: 'Who leads etcd, and why?',
  label: 'Who leads, and why?',
  rank({ world }, subject) {
    if (!isEtcd(subject))
      return subject.target.kind === 'machine' && world.members.has(subject.target.host) ? Likely.rare : undefined;
    return processBlocker(world, subject.host ?? '', 'etcd') === undefined ? Likely.first : Likely.next;
  },
  offer: { needs: 'Wait until etcd has started.', candidates: etcdMembers },
  answer(facts) {
    const { world, history } = facts;
    const { host, term } = etcdLeader(world) ?? {};
    const won = history.elections.items.findLast((span) => span.host === host && span.term === term);
    const found = diagnoseEtcd(facts);
    return won === undefined || found !== undefined ? noLeader(facts, found) : elected(facts, won);
  },
};

function noLeader({ world, history }: Facts, found: Hindrance | undefined): Finding {
  const last = history.elections.items.at(-1);
  const stale = etcdLeader(world)?.host;
  const causes = (found?.causes ?? []).map((cause) => stepOfCause(history, cause));
  const ended =
    last?.until === undefined
      ? []
      : [told('program', last.until, last.host, `stops leading term ${last.term}`, at(last.host))];
  return {
    bad: true,
    says: noLeaderText(found),
    details: [
      ...(stale === undefined ? [] : [`${stale} still has the role, but it reaches no majority and commits nothing.`]),
      ...(found?.kind === 'slow-disks'
        ? ['A member answers only when its vote is on disk. By then, the next election has begun.']
        : []),
      ...(last === undefined ? [] : unknownCause(found)),
    ],
    origin: originOf(history, causes.slice(-1)),
    steps: [
      ...merged(causes, ended),
      told('missing', world.now, 'a majority', 'votes for a new leader', { isUntimed: true }),
    ],
    effect: { kind: 'no-leader', at: world.now },
    diagram: last && { kind: 'election', term: last.term },
  };
}

function noLeaderText(found: Hindrance | undefined): string {
  if (found === undefined || found.kind === 'no-leader')
    return 'No member leads yet: the first whose election time-out runs out will ask for votes.';
  if (found.kind !== 'no-quorum') return `No member leads: ${obstacleText(found)}.`;
  const { together, members, needed } = found.quorum;
  return `No member leads: only ${together} of ${members} members work together, and a leader needs ${needed}.`;
}

const at = (host: string, ...others: readonly string[]): Partial<Step> => ({
  place: { actors: [{ host, program: 'etcd' }], lines: others.map((other) => [host, other]) },
});

/** The records of the campaign that a leader won. */
export function campaignOf(history: History, won: ElectionSpan) {
  const before = history.elections.items.findLast(({ term, at: when }) => term < won.term && when < won.at);
  const roles = history.roles.items.flatMap(({ at: when, source, note }) =>
    note.type === 'raft.role' && when <= won.at && when > (before?.at ?? -1)
      ? [{ ...note, at: when, host: hostOf(source) }]
      : [],
  );
  const own = roles.filter(({ host }) => host === won.host);
  const stood = own.find(({ role, term }) => role === 'candidate' && term === won.term);
  const timedOut = own.findLast(({ role, term }) => role === 'pre-candidate' && term === won.term - 1);
  const fromOld = history.electionPackets.items.filter(
    ({ from, to, arrives = Infinity }) =>
      hostOf(from) === before?.host &&
      (hostOf(to) === won.host || before.host === won.host) &&
      arrives <= (timedOut ?? won).at &&
      arrives > before.at,
  );
  const heard = fromOld.findLast(({ label }) => /^Msg(Heartbeat$|App )/.test(label?.text ?? ''));
  const handover = fromOld.findLast(({ label }) => label?.text === 'MsgTimeoutNow');
  const votes = roles.filter(({ host, term, vote }) => host !== won.host && term === won.term && vote === won.host);
  const rivals = roles.filter(
    ({ role, at: when }) => role === 'pre-candidate' && when > (heard?.at ?? 0) && when < (timedOut?.at ?? 0),
  );
  return { before, timedOut, stood, heard, handover, votes, isFirst: rivals.length === 0 };
}

function elected(facts: Facts, won: ElectionSpan): Finding {
  const { history } = facts;
  const { host, term } = won;
  const { before, timedOut, stood, heard, handover, votes, isFirst } = campaignOf(history, won);
  const voters = [...new Set(votes.map((vote) => vote.host))];
  const from = heard?.at ?? (before?.until ?? won.at) - 2 * SECOND;
  const began =
    handover === undefined
      ? blamedForMember(facts, before?.host ?? '', Math.min(from, before?.until ?? from), (timedOut ?? won).at)
      : causesOf(history, handover.cause);
  const steps = [
    ...began.map((cause) => stepOfCause(history, cause)),
    ...(handover
      ? [told('program', handover.at, before?.host ?? '', `hands the lead to ${host}`, at(before?.host ?? '', host))]
      : []),
    ...(heard && timedOut && !handover
      ? [
          {
            ...waited(heard.arrives ?? heard.at, timedOut.at, `no heartbeat comes from ${before?.host ?? ''}`),
            ...at(host),
          },
        ]
      : []),
    ...(timedOut && !handover
      ? [told('program', timedOut.at, host, 'times out and asks who would vote for it', at(host, ...voters))]
      : []),
    ...(stood ? [told('program', stood.at, host, `begins term ${term} and votes for itself`, at(host))] : []),
    ...(votes[0]
      ? [
          told(
            'program',
            votes[0].at,
            listed(voters),
            `${voters.length === 1 ? 'votes' : 'vote'} for ${host}`,
            at(votes[0].host, host),
          ),
        ]
      : []),
    told('program', won.at, host, `has a majority and leads term ${term}`, at(host, ...voters)),
  ];
  const start = handover
    ? `${before?.host ?? ''} handed the lead over`
    : `its election time-out ran out${isFirst ? ' first' : ''}`;
  const reason =
    stood === undefined
      ? 'a majority voted for it'
      : voters.length === 0
        ? 'it was the only member with a vote'
        : `${start}, and ${listed(voters)} voted for it`;
  const notice = history.notices.items.find(({ kind, at: when }) => kind === 'leader-elected' && when === won.at);
  return {
    bad: false,
    says: `${host} leads in term ${term}, because ${reason}.`,
    steps,
    effect: notice && effectOfNotice(notice),
    diagram: { kind: 'election', term },
  };
}
