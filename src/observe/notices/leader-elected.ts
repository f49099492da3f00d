import { EtcdLeader, LEADER_RECORDS } from './etcd-leader.ts';
import type { NoticeRule } from './notice.ts';

export const leaderElected: NoticeRule = {
  kind: 'leader-elected',
  severity: 'note',
  label: 'new leader',
  reads: LEADER_RECORDS,
  watch() {
    const leader = new EtcdLeader();
    return {
      record(event) {
        const before = leader.last;
        leader.see(event);
        if (before === undefined || leader.last === undefined || leader.last === before) return undefined;
        const { host, term } = leader.last;
        const text =
          host === before.host
            ? `etcd has elected ${host} as its leader again, in term ${term}.`
            : `etcd has elected a new leader: ${host} takes over from ${before.host}, in term ${term}.`;
        return { subject: { kind: 'component', host, program: 'etcd' }, text };
      },
    };
  },
};
