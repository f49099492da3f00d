import { isAnswered, outcomeOf } from '../../api/visitors.ts';
import { SECOND } from '../../sim/env.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import { span } from '../../observe/selectors/time-text.ts';
import { percentile } from '../../observe/selectors/visit-figures.ts';
import type { Moment } from './headline.ts';

/** The visits that have ended in the last seconds. A slow visitor's last visit still counts. */
export function recentVisits({ world, history, now, omitsVisits }: Moment): readonly VisitRecord[] {
  if (omitsVisits === true) return [];
  const window = Math.max(10 * SECOND, ...world.visitors.map(({ every }) => every * 1_000));
  return between(history.answers, now - window + 1, Infinity);
}

/** Empty: no recent visit has failed. */
export function failedVisits(moment: Moment): string {
  const visits = recentVisits(moment);
  const failed = visits.filter((visit) => !isAnswered(visit)).length;
  if (failed === 0) return '';
  if (failed < visits.length) return `${failed} of the last ${visits.length} requests failed.`;
  return failed === 1 ? 'The last request failed.' : 'All requests are failing.';
}

/** Empty: no recent visit was slow. */
export function slowVisits(moment: Moment): string {
  const visits = recentVisits(moment);
  const slow = visits.filter((visit) => outcomeOf(visit) === 'slow');
  if (slow.length === 0) return '';
  const time = span(percentile(slow, 0.5));
  if (slow.length < visits.length) return `${slow.length} of the last ${visits.length} requests took about ${time}.`;
  return slow.length === 1 ? `The last request took ${time}.` : `Median latency is ${time}.`;
}

/** Empty: there are no visitors. */
export function visitsText(moment: Moment, served = 'Requests are still succeeding.'): string {
  return failedVisits(moment) || slowVisits(moment) || (recentVisits(moment).length > 0 ? served : '');
}
