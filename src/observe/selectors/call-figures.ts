// The figures of one call. They follow a real change within seconds, but not the noise of a few requests.
import { SLOW_AFTER } from '../../api/visitors.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Call, Trouble } from '../model/call-graph.ts';
import { withStart, withTrouble } from '../model/traffic.ts';
import type { Failure, Results, Starts, Tally, TroubleCount } from '../model/traffic.ts';

const WINDOW: Micros = 15 * SECOND;
const SHORT_WINDOW: Micros = 4 * SECOND;
/** The traffic has stopped after this many of its usual gaps, and no sooner than `MIN_SILENCE`. */
const SILENT_GAPS = 4;
const MIN_SILENCE: Micros = 3 * SECOND;
const UNLIKELY = 0.02;

/** A request that has not ended. */
export interface Waiting {
  readonly began: Micros;
  /** What has stopped it, although its caller doesn't know. */
  readonly failure: Failure | undefined;
  readonly request: string;
}

export function figuresOf(
  { starts, results }: Pick<Tally, 'starts' | 'results'>,
  waiting: readonly Waiting[],
  now: Micros,
): Pick<Call, 'rate' | 'latency' | 'trouble'> {
  const allStarts = waiting.reduce((seconds, { began }) => withStart(seconds, began), starts);
  const since = Math.min(now - WINDOW, results.at(-1)?.at ?? 0);
  const exact = rateOf(allStarts, now);
  const rate = exact === 0 ? 0 : Math.max(0.1, Math.round(exact * 10) / 10);
  const recent = rate === 0 ? [] : results.filter(({ at }) => at >= since);
  const latency = latencyOf(recent);
  const stuck = waitingOf(waiting, results, now);
  const ended = rate === 0 ? undefined : troubleOf(stuck ? results : withoutStragglers(results), since);
  const trouble = stuck?.kind === 'waiting' ? (ended ?? stuck) : (stuck ?? ended);
  return { rate, ...(latency !== undefined && { latency }), ...(trouble && { trouble }) };
}

const sum = <T>(items: readonly T[], of: (item: T) => number): number =>
  items.reduce((total, item) => total + of(item), 0);
const countOf = (items: readonly { readonly count: number }[]): number => sum(items, ({ count }) => count);

function rateOf(starts: readonly Starts[], now: Micros): number {
  const newest = starts.at(-1);
  if (newest === undefined) return 0;
  // More requests may begin in the present second.
  const whole = starts.length > 2 && newest.at >= now - (now % SECOND) ? starts.slice(0, -1) : starts;
  const last = whole.at(-1)?.at ?? 0;
  // The oldest of these seconds only marks where the span begins, which makes the rate of regular traffic exact.
  const measure = (window: Micros): { readonly count: number; readonly span: Micros } => {
    const inside = whole.findIndex(({ at }) => at >= last - window);
    const seconds = whole.slice(Math.max(0, Math.min(inside, whole.length - 2)));
    return { count: countOf(seconds.slice(1)), span: last - (seconds[0]?.at ?? last) };
  };
  const [long, short] = [measure(WINDOW), measure(SHORT_WINDOW)];
  const silence = now - newest.at;
  const isAlone = long.span === 0 || Math.max(long.span, newest.at - last) > WINDOW + SHORT_WINDOW;
  if (isAlone) return silence > 2 * SHORT_WINDOW ? 0 : (newest.count * SECOND) / SHORT_WINDOW;
  const expected = (long.count * short.span) / long.span;
  const hasChanged = Math.abs(short.count - expected) > 2.5 * Math.sqrt(expected) + 1;
  const { count, span } = hasChanged ? short : long;
  const gap = Math.max(span, SECOND / 2) / count;
  return silence > Math.min(Math.max(MIN_SILENCE, SILENT_GAPS * gap), gap + 2 * SHORT_WINDOW) ? 0 : SECOND / gap;
}

/** The median of the last five seconds that had responses. */
function latencyOf(results: readonly Results[]): Micros | undefined {
  const means = results.slice(-5).flatMap(({ responses, took }) => (responses > 0 ? took / responses : []));
  const median = means.sort((a, b) => a - b)[means.length >> 1];
  return median === undefined ? undefined : Math.round(median);
}

/** Requests from the time of an outage can time out long after it. That is no news if newer ones have succeeded and none is stuck. */
function withoutStragglers(results: readonly Results[]): Results[] {
  const succeededAt = results.findLast(({ count, troubles }) => count > countOf(troubles))?.at ?? 0;
  return results.map((second) => ({
    ...second,
    troubles: second.troubles.filter(({ took, count }) => {
      const waited = took / count;
      return waited < 2 * SHORT_WINDOW || succeededAt < second.at - waited + SHORT_WINDOW;
    }),
  }));
}

/** Failures come before slow responses, and those before 4xx responses, which may be what a call is meant to get. */
function troubleOf(results: readonly Results[], since: Micros): Trouble | undefined {
  // An outage often ends with a few slow responses, which are no new trouble.
  if (ongoing(results, since, () => true) === undefined) return undefined;
  const isRejected = ({ status = 500 }: Failure): boolean => status < 500;
  return (
    ongoing(results, since, (failure) => failure.kind !== 'slow' && !isRejected(failure)) ??
    ongoing(results, since, ({ kind }) => kind === 'slow') ??
    ongoing(results, since, isRejected)
  );
}

/** Whether so many good requests in a row would be unlikely if this share still went wrong. */
function isOver(share: number, good: number): boolean {
  let chance = 1;
  for (let i = 0; i < good && chance >= UNLIKELY; i++) chance *= 1 - share;
  return chance < UNLIKELY;
}

/** Trouble whose last request ended before `since` is over. */
function ongoing(
  results: readonly Results[],
  since: Micros,
  matches: (failure: Failure) => boolean,
): Trouble | undefined {
  const seconds = results.map(({ at, count, troubles }) => ({ at, count, troubles: troubles.filter(matches) }));
  const last = seconds.findLast(({ troubles }) => troubles.length > 0);
  if (last === undefined || last.at < since) return undefined;
  const bad = seconds.filter(({ at, troubles }) => troubles.length > 0 && at >= last.at - WINDOW);
  const [first = last] = bad;
  const failed = sum(bad, ({ troubles }) => countOf(troubles));
  const during = countOf(seconds.filter(({ at }) => at >= first.at && at <= last.at));
  const good = countOf(seconds.filter(({ at }) => at > last.at));
  // One or two failures in a row don't yet show a total outage, which the first good requests would end.
  const doubt = failed > 2 ? 0.5 : 2;
  if (isOver(failed / (during + doubt), good)) return undefined;
  const counts = bad
    .filter(({ at }) => at > last.at - SHORT_WINDOW)
    .flatMap(({ troubles }) => troubles)
    .reduce<readonly TroubleCount[]>(withTrouble, []);
  const { count, took, request, ...failure } = counts.reduce((most, other) =>
    other.count > most.count ? other : most,
  );
  // The trouble began somewhere within its first second.
  const before = bad.length > 1 ? first.count - countOf(first.troubles) : 0;
  const share = failed / (during + good - before);
  const isTimed = failure.kind !== 'blocked' && failure.kind !== 'lookup';
  return {
    ...failure,
    share,
    ...(isTimed && { after: Math.round(took / count) }),
    ...(request !== undefined && { request }),
  };
}

function waitingOf(waiting: readonly Waiting[], results: readonly Results[], now: Micros): Trouble | undefined {
  const stuck = waiting.filter(({ began, failure }) => failure !== undefined || now - began > SLOW_AFTER);
  if (stuck.length === 0) return undefined;
  const newest = stuck.reduce((a, b) => (b.began > a.began ? b : a));
  const began = stuck.reduce((oldest, request) => Math.min(oldest, request.began), now);
  const responsesAfter = (time: Micros): number => sum(results, ({ at, responses }) => (at > time ? responses : 0));
  // A second's responses count as one, so only a later second is sure to come after the newest request got stuck.
  const later = responsesAfter(newest.began + SLOW_AFTER + SECOND);
  const meanwhile = responsesAfter(began + SLOW_AFTER) - later;
  // After a fault is healed, a few old requests may wait for a long time while the new ones succeed.
  if (isOver(stuck.length / (stuck.length + meanwhile + 2), later)) return undefined;
  const share = stuck.length / (stuck.length + meanwhile + later);
  return { ...(newest.failure ?? { kind: 'waiting', after: now - began }), share, request: newest.request };
}
