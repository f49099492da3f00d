import { isRedirect, resultOf, type RequestResult } from '../../api/visitors.ts';
import type { Overload } from '../../observe/diagnosis/overload.ts';
import type { ServiceReason } from '../../observe/diagnosis/service.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { sentAt } from '../../observe/model/visits.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Micros } from '../../sim/env.ts';
import { attributeAll, healedAfter, isSameCause, type Attribution } from '../causes/attribution.ts';
import { demandText } from '../load-texts.ts';
import { reasonTexts } from '../request-reasons.ts';
import { scaleUpText } from './autoscalers.ts';
import { Rank, sentences, type Headline, type Moment } from './headline.ts';
import { failedVisits, recentVisits, rejectedVisits, slowVisits, visitsText } from './visits.ts';

/** An incident is over after at least this many consecutive requests without its symptom. */
const MIN_GOOD_STREAK = 5;
const MAX_SAMPLES = 5;
/** The status line is read several times a second, so it traces few requests with each symptom. */
const MAX_TRACED = 24;
/** Traffic counts as a spike below this request interval, or above this number of recent requests. */
const SPIKE_INTERVAL_MS = 200;
const SPIKE_REQUESTS = 75;

interface Incident {
  readonly headline: Headline;
  /** A headline with one of these causes says more. */
  readonly causes: readonly Attribution[];
  /** The visits fail because this Service has no ready endpoint. */
  readonly service?: ServiceReason | undefined;
}

function recentHarm(moment: Moment): Map<VisitRecord, Attribution> {
  const harmed = recentVisits(moment).filter((visit) => resultOf(visit) !== 'served');
  return attributeAll(moment, harmed, MAX_TRACED);
}

/** For a headline about this cause, so that its counts tell the requests with other causes apart. */
export function withCause(moment: Moment, cause: Attribution): Moment {
  const others = [...recentHarm(moment)].filter(([, other]) => !isSameCause(other, cause));
  const isTraced = cause.origin !== undefined && others.every(([, { origin }]) => origin !== undefined);
  return { ...moment, otherVisits: { visits: new Set(others.map(([visit]) => visit)), isTraced } };
}

/** The headline about the newest failed, rejected or slow visits. */
export function incidentOf(moment: Moment): Incident | undefined {
  const visits = recentVisits(moment);
  const harm = recentHarm(moment);
  const series = (['failed', 'rejected', 'slow'] as const)
    .map((result) => visits.filter((visit) => resultOf(visit) === result))
    .filter((bad) => bad.length > 0);
  const lasting = series
    .map((bad) => bad.filter((visit) => healedAfter(harm.get(visit)?.fault, sentAt(visit)) === undefined))
    .find((bad) => bad.length > 0 && (isTrafficSpike(moment, visits, bad) || !isOver(visits, bad)));
  const bad = lasting ?? series[0] ?? [];
  const samples = [...new Set(bad.flatMap((visit) => harm.get(visit) ?? []))].slice(-MAX_SAMPLES);
  const finding = isTrafficSpike(moment, visits, bad) ? mostCommon(samples) : samples.at(-1);
  if (finding === undefined) return undefined;
  const { visit, diagnosis, origin } = finding;
  const causes = samples.filter((sample) => sample.origin !== undefined);
  const subject = { kind: 'request', id: visit.cause ?? '' } as const;
  if (lasting === undefined) {
    const texts = recoveryTexts(moment, bad, healedAfter(finding.fault, sentAt(visit)));
    return { causes, headline: { topic: 'served', rank: Rank.lasting, bad: false, subject, ...texts } };
  }
  const base = { rank: Rank.traffic, bad: true, subject, origin };
  const result = resultOf(visit);
  const own = withCause(moment, finding);
  const count = sentences(countText(own, result), result !== 'rejected' && rejectedVisits(own));
  const why = diagnosis && reasonTexts(moment.world, diagnosis)[0];
  const overload = overloadOf(finding);
  if (overload !== undefined && why !== undefined)
    return {
      causes: [],
      headline: {
        ...base,
        topic: 'overload',
        says: why,
        more: sentences(demandText(overload), count, scaleUpText(moment, overload.pod)),
      },
    };
  const hasOtherUrls = visits.some(({ url }) => url !== visit.url);
  const says = `${hasOtherUrls ? `Requests to ${visit.url}` : 'Requests'} are ${symptomText(visit)}.`;
  const failure = diagnosis?.reason.kind === 'connection' ? diagnosis.reason.failure : undefined;
  return {
    causes,
    service: failure?.kind === 'no-endpoints' ? failure.service : undefined,
    headline: { ...base, topic: result === 'slow' ? 'visits-slow' : 'visits-fail', says, more: sentences(why, count) },
  };
}

export function symptomText(visit: VisitRecord): string {
  if (resultOf(visit) === 'slow') return 'slow';
  return visit.status === undefined ? 'getting no response' : `failing with ${visit.status}`;
}

export function countText(moment: Moment, result: RequestResult): string {
  if (result === 'slow') return slowVisits(moment);
  return result === 'rejected' ? rejectedVisits(moment) : failedVisits(moment);
}

function recoveryTexts(moment: Moment, bad: readonly VisitRecord[], healedAt: Micros | undefined) {
  const visits = recentVisits(moment);
  const [last] = bad.slice(-1);
  const more = visitsText(moment);
  if (healedAt !== undefined && !isOver(visits, bad)) {
    const since = visits.filter((visit) => sentAt(visit) >= healedAt);
    if (since.length === 0) return { says: 'The fault is healed, but no new request has finished yet.', more };
    if (since.length < MIN_GOOD_STREAK)
      return { says: `The fault is healed, and ${counted(since.length, 'new request')} got a response.`, more };
  }
  if (last && resultOf(last) === 'slow') return { says: 'Latency is back to normal.', more };
  const newest = visits.findLast(({ url }) => url === last?.url);
  if (newest && isRedirect(newest)) return { says: `Requests are now redirected with ${newest.status}.`, more };
  return { says: 'Requests are succeeding again.', more };
}

/** During a spike a few requests in a row can succeed by chance, so the incident lasts until no recent request is bad. */
function isTrafficSpike({ world }: Moment, visits: readonly VisitRecord[], bad: readonly VisitRecord[]): boolean {
  const isOwn = ({ url }: { readonly url: string }): boolean => url === bad.at(-1)?.url;
  return (
    world.visitors.some((one) => isOwn(one) && one.every < SPIKE_INTERVAL_MS) ||
    visits.filter(isOwn).length > SPIKE_REQUESTS
  );
}

/** Failures can be intermittent, so the current streak of good requests must be clearly longer than any earlier one. */
function isOver(visits: readonly VisitRecord[], bad: readonly VisitRecord[]): boolean {
  const last = bad.at(-1);
  const isBad = new Set(bad);
  const own = visits.filter(({ url }) => url === last?.url || !last?.regular);
  const badIndexes = own.flatMap((visit, i) => (isBad.has(visit) ? [i] : []));
  const streaks = badIndexes.map((index, i) => (badIndexes[i + 1] ?? own.length) - index - 1);
  const currentStreak = streaks.pop() ?? 0;
  return currentStreak >= MIN_GOOD_STREAK + 2 * Math.max(0, ...streaks);
}

function mostCommon(findings: readonly Attribution[]): Attribution | undefined {
  const kindOf = (one: Attribution): string => `${one.diagnosis?.reason.kind} ${overloadOf(one)?.shortage.kind}`;
  const votes = (finding: Attribution): number => findings.filter((one) => kindOf(one) === kindOf(finding)).length;
  return findings.toSorted((a, b) => votes(a) - votes(b)).at(-1);
}

function overloadOf({ diagnosis }: Attribution): Overload | undefined {
  const reason = diagnosis?.reason;
  const root = reason?.kind === 'slow' || reason?.kind === 'too-slow' ? reason.delay : reason;
  return root && 'overload' in root ? root.overload : undefined;
}
