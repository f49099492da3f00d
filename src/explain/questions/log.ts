import { lastIndex } from '../../observe/model/fold-raft.ts';
import { logRows } from '../../observe/selectors/log-rows.ts';
import { writeText } from '../../observe/selectors/write-text.ts';
import { MOST_ROWS } from '../why.ts';
import { etcdMembers } from './candidates.ts';
import { isEtcd } from './leader.ts';
import { Rank, type Question } from './question.ts';
import { makeStep } from './steps.ts';

export const log: Question = {
  name: 'log',
  text: 'What is in the log?',
  label: 'What is in its log?',
  rank: ({ world }, subject) => (isEtcd(subject) && world.members.has(subject.host ?? '') ? Rank.next : undefined),
  offer: { needs: 'Wait until etcd has started.', candidates: etcdMembers },
  answer({ world, history }, { host = '' }) {
    const member = world.members.get(host);
    const last = member === undefined ? 0 : lastIndex(member);
    const uncommitted = last - Math.min(last, member?.commit ?? 0);
    const commit = Math.max(0, ...[...world.members.values()].map((peer) => peer.commit));
    const { rows } = logRows(world, history, [host], { count: 4 * MOST_ROWS, renewals: false, around: last });
    // Another leader may have given an index of this member to another entry.
    const own = rows.filter(
      ({ index, cells: [cell] }) => index <= last && (cell?.old ?? cell?.term === world.entries.get(index)?.term),
    );
    const steps = own.slice(-MOST_ROWS).map(({ index, written, text, committed }) => {
      const { subject, change } = written === undefined ? { subject: text, change: '' } : writeText(history, written);
      const does = `${subject} ${change}${committed ? '' : ' (not committed)'}`;
      const place = { actors: [{ host, program: 'etcd' }], lines: [] };
      return makeStep('program', written?.at ?? world.now, String(index), does, {
        index,
        place,
        isKey: true,
        isUntimed: !written,
      });
    });
    return {
      bad: false,
      says: `The log on ${host} holds the cluster's changes up to entry ${last}, and ${uncommitted === 0 ? 'all of them are committed' : `this member hasn't seen a commit for the last ${uncommitted}`}.`,
      details: [
        ...(commit > last ? [`The other members have committed up to entry ${commit}.`] : []),
        'These are its latest entries, excluding Lease renewals.',
      ],
      steps,
      list: 'history',
    };
  },
};
