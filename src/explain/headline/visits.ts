import { isAnswered, isClientError, isRedirect, resultOf, SLOW_AFTER } from '../../api/visitors.ts';
import { SECOND } from '../../sim/env.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import { lacksVisitsSince, sentAt } from '../../observe/model/visits.ts';
import { span } from '../../observe/selectors/time-text.ts';
import { percentile, statusesText } from '../../observe/selectors/visit-figures.ts';
import { counted } from '../../observe/selectors/words.ts';
import { sentences, type Moment } from './headline.ts';

const RECENT = 10 * SECOND;

/** The visits that have ended in the last seconds. A slow visitor's last visit still counts. */
export function recentVisits({ world, history, now, omitsVisits }: Moment): readonly VisitRecord[] {
  if (omitsVisits === true) return [];
  const window = Math.max(RECENT, ...world.visitors.map(({ every }) => every * 1_000));
  return between(history.answers, now - window + 1, Infinity);
}

/** Empty: no recent visit has failed. */
export function failedVisits(moment: Moment): string {
  const visits = recentVisits(moment);
  const failed = visits.filter((visit) => !isAnswered(visit));
  const last = failed.at(-1);
  if (last === undefined) return '';
  const isCurrent = !moment.history.faults.items.some(({ at, until = at }) => until > Math.max(at, sentAt(last)));
  const isTotal = failed.length === visits.length && failed.length > 1 && othersAmong(moment, failed) === 0;
  return isTotal && isCurrent ? 'All requests are failing.' : shareText(moment, failed, 'failed');
}

/** Empty: no recent visit got a 4xx status. */
export function rejectedVisits(moment: Moment): string {
  const rejected = recentVisits(moment).filter(isClientError);
  return shareText(moment, rejected, `got ${statusesText(rejected)}`);
}

/** Empty: no recent visit was slow. */
export function slowVisits(moment: Moment): string {
  const visits = recentVisits(moment);
  const slow = visits.filter((visit) => resultOf(visit) === 'slow');
  if (slow.length === 0) return '';
  const time = span(percentile(slow, 0.5));
  if (slow.length < visits.length || othersAmong(moment, slow) > 0)
    return shareText(moment, slow, `took about ${time}`);
  return slow.length === 1 ? `The last request took ${time}.` : `Median latency is ${time}.`;
}

/** A request that hangs has no result until its timeout. Empty: none has waited long enough to be slow. */
export function waitingVisits(moment: Moment): string {
  const { history, now, omitsVisits } = moment;
  if (omitsVisits === true || lacksVisitsSince(history, now - RECENT)) return '';
  const ended = new Set(recentVisits(moment).map(({ cause }) => cause));
  const { length } = between(history.sentVisits, now - RECENT + 1, now - SLOW_AFTER).filter(({ id }) => !ended.has(id));
  return length === 0
    ? ''
    : `${counted(length, 'request')} ${length === 1 ? 'is' : 'are'} still waiting for a response.`;
}

/** Empty: there are no visitors. */
export function visitsText(moment: Moment, served = 'Requests are still succeeding.'): string {
  const visits = recentVisits(moment);
  const redirected = visits.filter(isRedirect);
  return (
    sentences(failedVisits(moment), rejectedVisits(moment)) ||
    slowVisits(moment) ||
    waitingVisits(moment) ||
    shareText(moment, redirected, `got a redirect (${statusesText(redirected)}), which visitors don't follow`) ||
    (visits.length > 0 ? served : '')
  );
}

const othersAmong = ({ otherVisits }: Moment, visits: readonly VisitRecord[]): number =>
  visits.filter((visit) => otherVisits?.visits.has(visit)).length;

/** `3 of the last 10 requests failed.` Empty: `some` is. */
function shareText(moment: Moment, some: readonly VisitRecord[], did: string): string {
  const { length } = recentVisits(moment);
  if (some.length === 0) return '';
  if (length === 1) return `The last request ${did}.`;
  const others = othersAmong(moment, some);
  const reason = moment.otherVisits?.isTraced ? 'for another reason' : 'perhaps for another reason';
  const share = some.length === length ? 'The' : `${some.length} of the`;
  return `${share} last ${length} requests ${did}${others === 0 ? '' : `, ${others} of them ${reason}`}.`;
}
