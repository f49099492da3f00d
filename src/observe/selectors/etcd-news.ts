import type { Micros } from '../../sim/env.ts';
import { clusterDeletedAt, type History } from '../model/history.ts';
import type { Notice } from '../notices/notice.ts';

/** A change in etcd's ability to commit writes. */
export interface EtcdNews {
  readonly at: Micros;
  readonly kind: 'election' | 'quorum-lost' | 'quorum-back';
  readonly subject: string;
  readonly change: string;
}

export const isAboutEtcd = ({ kind }: Notice): boolean => kind === 'leader-elected' || kind === 'no-quorum';

/** The elections after a cluster's first, and each loss and return of the quorum. The newest is last. */
export function etcdNews(history: History): EtcdNews[] {
  const since = clusterDeletedAt(history);
  const notices = history.notices.items.filter((notice) => isAboutEtcd(notice) && notice.at > since);
  return notices.flatMap(({ at, kind }, i): EtcdNews[] => {
    if (kind === 'leader-elected') {
      const won = history.elections.items.findLast((span) => span.at <= at);
      if (won === undefined) return [];
      return [{ at, kind: 'election', subject: 'etcd election', change: `${won.host} leads in term ${won.term}` }];
    }
    const lost: EtcdNews = { at, kind: 'quorum-lost', subject: 'etcd lost its quorum', change: 'all writes fail' };
    // A paused leader can resume without an election, which only its next write shows.
    const written = history.revisions.items.find((revision) => revision.at > at)?.at ?? Infinity;
    const back = Math.min(written, notices[i + 1]?.at ?? Infinity);
    if (back === Infinity) return [lost];
    return [lost, { at: back, kind: 'quorum-back', subject: 'etcd has a quorum again', change: 'writes resume' }];
  });
}
