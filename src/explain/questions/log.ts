import { lastIndex } from '../../observe/model/fold-raft.ts';
import { logRows } from '../../observe/selectors/log-rows.ts';
import { writeText } from '../../observe/selectors/write-text.ts';
import { MOST_ROWS } from '../why.ts';
import { etcdMembers } from './candidates.ts';
import { isEtcd } from './leader.ts';
import { Likely, type Question } from './question.ts';
import { told } from './steps.ts';

export const log: Question = {
  name: 'log',
  text: 'What is in the log?',
  label: 'What is in its log?',
  rank: ({ world }, subject) => (isEtcd(subject) && world.members.has(subject.host ?? '') ? Likely.next : undefined),
  offer: { needs: 'Wait until etcd has started.', candidates: etcdMembers },
  answer({ world, history }, { host = '' }) {
    const member = world.members.get(host);
    const last = member === undefined ? 0 : lastIndex(member);
    const open = last - Math.min(last, member?.commit ?? 0);
    const commit = Math.max(0, ...[...world.members.values()].map((one) => one.commit));
    const { rows } = logRows(world, history, [host], { count: 4 * MOST_ROWS, renewals: false, around: last });
    // Another leader may have given an index of this member to another entry.
    const own = rows.filter(
      ({ index, cells: [cell] }) => index <= last && (cell?.old ?? cell?.term === world.entries.get(index)?.term),
    );
    const steps = own.slice(-MOST_ROWS).map(({ index, written, text, committed }) => {
      const { subject, change } = written === undefined ? { subject: text, change: '' } : writeText(history, written);
      const does = `${subject} ${change}${committed ? '' : ' (not committed)'}`;
      const place = { actors: [{ host, program: 'etcd' }], lines: [] };
      return told('program', written?.at ?? world.now, String(index), does, {
        index,
        place,
        isKey: true,
        isUntimed: !written,
      });
    });
    return {
      bad: false,
      says: `The log of ${host} has the changes of the cluster up to entry ${last}, and ${open === 0 ? 'all of them are committed' : `it has not seen the last ${open} committed`}.`,
      details: [
        ...(commit > last ? [`The other members have committed up to entry ${commit}.`] : []),
        'These are its newest entries, without lease renewals.',
      ],
      steps,
      list: 'history',
    };
  },
};
