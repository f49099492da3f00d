import { SECOND, type Micros } from '../../sim/env.ts';
import { EtcdLeader, LEADER_RECORDS } from './etcd-leader.ts';
import type { NoticeRule } from './notice.ts';

/** A majority elects a leader in less time, also after a split vote. */
const MAX_ELECTION = 6 * SECOND;

export const noQuorum: NoticeRule = {
  kind: 'no-quorum',
  severity: 'error',
  label: 'no quorum',
  reads: LEADER_RECORDS,
  watch() {
    const leader = new EtcdLeader();
    let lostAt: Micros | undefined;
    return {
      record(event) {
        leader.see(event);
        lostAt = leader.works ? undefined : (lostAt ?? event.at);
        return undefined;
      },
      tick(now) {
        if (leader.last === undefined || lostAt === undefined || now - lostAt < MAX_ELECTION) return undefined;
        return {
          subject: { kind: 'component', host: leader.last.host, program: 'etcd' },
          text: 'etcd has no quorum, so all writes fail.',
          legacyText: 'etcd has no quorum: nothing can be changed.',
          topic: String(lostAt),
        };
      },
    };
  },
  quiet: Infinity,
};
