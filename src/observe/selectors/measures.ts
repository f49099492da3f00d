// The figures by which two branches are compared. All of them cover the same span of time.
import { SECOND, type Micros } from '../../sim/env.ts';
import { countOfVisit, WRITE_BUCKET, type History, type VisitCount } from '../model/history.ts';
import { RECOVERY } from '../notices/visits-fail.ts';
import type { PhaseLane, PhaseSample } from '../model/phase-lane.ts';
import { between } from '../model/ring.ts';
import { VISITORS } from '../series/choice.ts';
import type { Series } from '../series/series.ts';
import { averageOf, percentile } from '../series/track.ts';

export interface Span {
  readonly from: Micros;
  readonly until: Micros;
}

export interface Recorded {
  readonly history: Pick<History, 'visits' | 'answers' | 'elections' | 'refusals'>;
  readonly phases: Pick<PhaseLane, 'samples'>;
  readonly series: Pick<Series, 'tracks'>;
}

export interface Measures {
  readonly visits: number;
  readonly failedVisits: number;
  readonly slowVisits: number;
  /** The p95 of the time that visitors waited, as in Metrics. Infinity: over 5% failed. Undefined: there were no requests. */
  readonly latency: Micros | undefined;
  readonly leaderless: Micros;
  /** The sum of the times for which pods were not Ready. */
  readonly podTimeNotReady: Micros;
  /** From the start of the span to the end of the last trouble. Undefined: there is still trouble at the end. */
  readonly wellAfter: Micros | undefined;
  readonly refusedWrites: number;
}

export function measure({ history, phases, series }: Recorded, span: Span): Measures {
  const visits = visitsIn(history, span);
  const leaderless = gapsOf(history.elections.items, span);
  const notReady = notReadyIn(phases.samples, span);
  const bad = visits.findLast(({ slow, rejected, failed }) => slow + rejected + failed > 0);
  const ends = [...leaderless, ...notReady].map(({ until }) => until);
  const last = Math.max(span.from, ...ends, bad?.at ?? 0);
  return {
    visits: sum(visits.map(({ answered, failed }) => answered + failed)),
    failedVisits: sum(visits.map(({ failed }) => failed)),
    slowVisits: sum(visits.map(({ slow }) => slow)),
    latency: latencyIn(series, span),
    leaderless: sum(leaderless.map(({ from, until }) => until - from)),
    podTimeNotReady: sum(notReady.map(({ from, until, pods }) => (until - from) * pods)),
    wellAfter: visits.at(-1)?.rejected || goesOn(visits) || ends.includes(span.until) ? undefined : last - span.from,
    refusedWrites: between(history.refusals, span.from, span.until - 1).length,
  };
}

/** The history drops old requests, but the series keeps a histogram of each whole second. */
function latencyIn({ tracks }: Recorded['series'], { from, until }: Span): Micros | undefined {
  const rates = averageOf(tracks.get(VISITORS) ?? [], from, until - (until % SECOND));
  if (rates === undefined) return undefined;
  const total = sum(['served', 'slow', 'rejected', 'failed'].map((result) => rates.get(result) ?? 0));
  // A refused connection fails at once, which must not count as a fast response.
  return (rates.get('failed') ?? 0) > 0.05 * total ? Infinity : percentile(rates, 'time', 95);
}

/** A trouble that hits only some visits has pauses. It is over when a pause is longer than those between its last visits. */
function goesOn(visits: readonly Visits[]): boolean {
  const times = visits.flatMap(({ at, slow, failed }) => (slow + failed > 0 ? [at] : [])).slice(-MAX_PAUSES);
  const pauses = times.map((at, i) => at - (times[i - 1] ?? at)).filter((pause) => pause < RECOVERY);
  return (visits.at(-1)?.at ?? 0) - (times.at(-1) ?? -Infinity) <= Math.max(0, ...pauses);
}

const MAX_PAUSES = 50;

/** The start of the first visit that failed or was slow in one branch and not in the other. */
export function firstNoticed(a: Recorded, b: Recorded, span: Span): Micros | undefined {
  const times = (['failed', 'slow'] as const).flatMap((result) => firstWith(result, a, b, span) ?? []);
  return times.length === 0 ? undefined : Math.min(...times);
}

function firstWith(result: 'failed' | 'slow', a: Recorded, b: Recorded, span: Span): Micros | undefined {
  const failures = ({ history }: Recorded): Visits[] =>
    visitsIn(history, span).flatMap((visits) => Array.from({ length: visits[result] }, () => visits));
  const [first, second] = [failures(a), failures(b)];
  for (let i = 0; i < Math.max(first.length, second.length); i++) {
    const [one, other] = [first[i]?.at ?? Infinity, second[i]?.at ?? Infinity];
    // The same failure can come a little later in one branch.
    if (Math.abs(one - other) <= WRITE_BUCKET) continue;
    return Math.max(span.from, Math.min(one, other) - ((one < other ? first : second)[i]?.took ?? 0));
  }
  return undefined;
}

interface Visits extends VisitCount {
  readonly at: Micros;
  readonly took?: Micros;
}

/** The page keeps the newest visits one by one, and only counts of older ones. */
function visitsIn({ visits, answers }: Recorded['history'], { from, until }: Span): Visits[] {
  const oldest = answers.items[0]?.at ?? 0;
  const exactFrom = answers.dropped === 0 ? 0 : (Math.floor(oldest / WRITE_BUCKET) + 1) * WRITE_BUCKET;
  const found: Visits[] = [];
  for (const [bucket, count] of visits) {
    const at = bucket * WRITE_BUCKET;
    if (at >= from && at < Math.min(exactFrom, until)) found.push({ at, ...count });
  }
  for (const answer of between(answers, Math.max(from, exactFrom), until - 1))
    found.push(Object.assign(countOfVisit(answer), { at: answer.at, took: answer.took }));
  return found;
}

/** The parts of a span that no term of a leader covers. */
function gapsOf(terms: readonly { readonly at: Micros; readonly until?: Micros }[], span: Span): Span[] {
  const gaps: Span[] = [];
  let covered = span.from;
  for (const { at, until = Infinity } of [...terms, { at: span.until }]) {
    if (covered < Math.min(at, span.until)) gaps.push({ from: covered, until: Math.min(at, span.until) });
    covered = Math.max(covered, until);
  }
  return gaps;
}

/** Pods that are done, or that go away, are not expected to be Ready. */
function notReadyIn(samples: readonly PhaseSample[], span: Span): (Span & { readonly pods: number })[] {
  return samples
    .map(({ at, counts: { pending, unready, pull, crash, unknown } }, i) => ({
      from: Math.max(at, span.from),
      until: Math.min(samples[i + 1]?.at ?? Infinity, span.until),
      pods: pending + unready + pull + crash + unknown,
    }))
    .filter(({ from, until, pods }) => pods > 0 && from < until);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
