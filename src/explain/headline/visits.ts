import { isAnswered } from '../../api/visitors.ts';
import { SECOND } from '../../sim/env.ts';
import type { Visit } from '../../observe/model/history.ts';
import type { Moment } from './headline.ts';

/** The visits that have ended in the last seconds. A slow visitor's last visit still counts. */
export function recentVisits({ world, history, now, omitsVisits }: Moment): readonly Visit[] {
  if (omitsVisits === true) return [];
  const window = Math.max(10 * SECOND, ...world.visitors.map(({ every }) => every * 1_000));
  const { items } = history.answers;
  return items.slice(items.findLastIndex(({ at }) => at <= now - window) + 1);
}

/** Empty: no recent visit has failed. */
export function failedVisits(moment: Moment): string {
  const visits = recentVisits(moment);
  const failed = visits.filter((visit) => !isAnswered(visit)).length;
  if (failed === 0) return '';
  if (failed < visits.length) return `${failed} of the last ${visits.length} visits failed.`;
  return failed === 1 ? 'The last visit failed.' : 'All visits fail.';
}

/** Empty: there are no visitors. */
export function visitsText(moment: Moment, served = 'Visitors are still served.'): string {
  return failedVisits(moment) || (recentVisits(moment).length > 0 ? served : '');
}
