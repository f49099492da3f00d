// The rules of survival. docs/drills.md gives their reasons.
import { isAnswered, outcomeOf } from '../api/visitors.ts';
import { sortBy } from '../lib/order.ts';
import type { VisitRecord } from '../observe/model/history.ts';
import { SECOND, type Micros } from '../sim/env.ts';

/** The visits to one entry that began in a span of time, in the order of their beginnings. */
export interface VisitSpan {
  readonly from: Micros;
  readonly until: Micros;
  readonly visits: readonly VisitRecord[];
}

/** Returns the visit that breaks the rule, if there is one. */
export type SurvivalRule = (span: VisitSpan) => VisitRecord | undefined;

export const sentAt = ({ at, took }: VisitRecord): Micros => at - took;

export function visitSpanOf(all: readonly VisitRecord[], url: string, from: Micros, until: Micros): VisitSpan {
  const visits = all.filter((one) => one.url === url && sentAt(one) >= from && sentAt(one) < until);
  return { from, until, visits: sortBy(visits, sentAt) };
}

export const noVisitFails: SurvivalRule = ({ visits }) => visits.find((visit) => !isAnswered(visit));

/** kube-proxy writes its rules at most once a second. */
const STOP_RACE = 2 * SECOND;

export function racesWithStop(visit: VisitRecord, stops: readonly Micros[]): boolean {
  return stops.some((at) => Math.abs(sentAt(visit) - at) <= STOP_RACE);
}

/** Pods get equal shares of the visits. Their count is exact, while a count of visits would cross the limit by chance. */
export function keepsAThird(machinesOfPods: readonly string[], lost: readonly string[]): boolean {
  return 3 * machinesOfPods.filter((machine) => !lost.includes(machine)).length >= machinesOfPods.length;
}

/** Some visits are served in every `gap`, and all from `within` on. */
export function recovers(gap: Micros, within: Micros): SurvivalRule {
  return (span) => {
    const outage = longestOutage(span);
    if (outage.until - outage.from >= gap) return outage.visits.findLast((visit) => sentAt(visit) < outage.from + gap);
    return span.visits.find((visit) => !isAnswered(visit) && sentAt(visit) >= span.from + within);
  };
}

/** 95 % of the visits are served in time from `within` on. */
export function keepsUp(within: Micros): SurvivalRule {
  return ({ from, visits }) => {
    const late = visits.filter((visit) => sentAt(visit) >= from + within);
    const bad = late.filter((visit) => outcomeOf(visit) !== 'served');
    return 20 * bad.length > late.length ? bad.at(-1) : undefined;
  };
}

/** The longest series of failed visits. It lasts until the next answered one begins. */
export function longestOutage({ until, visits }: VisitSpan): VisitSpan {
  let longest = { start: 0, end: 0 };
  let streakStart = 0;
  for (const [i, visit] of visits.entries()) {
    if (isAnswered(visit)) streakStart = i + 1;
    else if (i + 1 - streakStart > longest.end - longest.start) longest = { start: streakStart, end: i + 1 };
  }
  const { start, end } = longest;
  const timeOf = (visit: VisitRecord | undefined) => (visit === undefined ? until : sentAt(visit));
  return { from: timeOf(visits[start]), until: timeOf(visits[end]), visits: visits.slice(start, end) };
}
