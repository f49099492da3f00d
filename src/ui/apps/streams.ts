import type { VisitOutcome } from '../../api/visitors.ts';
import type { History } from '../../observe/model/history.ts';
import type { World } from '../../observe/model/world.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { isRush, rateOf } from '../stores/rush.ts';
import type { Apps } from './apps.ts';
import { wayBehindGateway } from './travels.ts';

/** The visits of a rush on one link of the picture. */
export interface Stream {
  readonly from: string;
  readonly to: string;
  readonly rate: number;
  /** The most common result of its visits. */
  readonly outcome: VisitOutcome;
}

/** The newest answers tell how a Gateway divides a stream. */
const SAMPLE = 100;
const OUTCOMES = ['served', 'slow', 'failed'] as const;

export function streamsOf(world: World, history: History, apps: Apps): Stream[] {
  const streams = new Map<string, Stream>();
  for (const visit of world.visitors.filter(isRush)) {
    const recent = recentCounts(world, visit.url);
    // The stream shows the way, which a rejected request has travelled to its end.
    const counts = { ...recent, served: recent.served + recent.rejected };
    const outcome = OUTCOMES.reduce((most, one) => (counts[one] > counts[most] ? one : most));
    const entrance = apps.wayOf(visit.url);
    const causes = history.answers.items
      .slice(-SAMPLE)
      .flatMap(({ url, cause = '' }) => (url === visit.url ? cause : []));
    const add = (from: string, to: string, share = 1): void => {
      const rate = (streams.get(`${from} ${to}`)?.rate ?? 0) + (share * rateOf(visit)) / Math.max(1, causes.length);
      streams.set(`${from} ${to}`, { from, to, rate, outcome });
    };
    for (const cause of causes.length === 0 ? [''] : causes) {
      const way = [...entrance, ...wayBehindGateway(history, apps, entrance.at(-1), cause, [])];
      for (const [i, to] of way.slice(1).entries()) add(way[i] ?? '', to);
      const service = apps.services.find(({ id, endpoints }) => id === way.at(-1) && endpoints.size > 0);
      if (service !== undefined) for (const row of service.next) add(service.id, row, 1 / service.next.length);
    }
  }
  return [...streams.values()];
}
