// One sentence about what harmed the requests of a whole run. It follows the same records as Why?.
import { resultOf, type RequestResult } from '../../api/visitors.ts';
import { groupBy } from '../../lib/group-by.ts';
import type { ConnectionReason } from '../../observe/diagnosis/connection.ts';
import type { Overload } from '../../observe/diagnosis/overload.ts';
import type { RequestDiagnosis } from '../../observe/diagnosis/request.ts';
import type { Part, Split } from '../../observe/diagnosis/time-split.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import { addressOf, type Trip } from '../../observe/model/trips.ts';
import { applicationOf } from '../../observe/notices/pods.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Facts } from '../questions/question.ts';
import { reasonTexts } from '../request-reasons.ts';
import { attribute, attributeAll } from './attribution.ts';

export interface HarmSummary {
  readonly text: string;
  /** A request with this cause, for Why?. */
  readonly visit: VisitRecord;
}

/** A whole sentence, or a clause about a state that lasted. */
type Cause = { readonly sentence: string } | { readonly because: string };

const MAX_TRACED = 16;
/** A longer pause between two harmed requests doesn't count as part of the outage. */
const MAX_PAUSE = 10 * SECOND;
const NEARLY_ALL = 0.9;
const VERBS = { failed: 'failed', rejected: 'were rejected', slow: 'were slow' };
const ONGOING_VERBS = { failed: 'have been failing', rejected: 'have been rejected', slow: 'have been slow' };
/** The trouble goes on if so many of the latest requests all had it. */
const LATEST = 3;

/** The most common cause of the requests with this result since `from`. Undefined: there are none, or their records are gone. */
export function summarizeHarm(
  facts: Facts,
  from: Micros,
  result: Exclude<RequestResult, 'served'>,
): HarmSummary | undefined {
  const { answers } = facts.history;
  const harmed = between(answers, from, Infinity).filter((visit) => resultOf(visit) === result);
  const attributions = [...attributeAll(facts, harmed, MAX_TRACED).values()];
  const causes = new Map([...new Set(attributions)].map((found) => [found, causeOf(facts, found.diagnosis, from)]));
  const traced = attributions.flatMap((found) => {
    const cause = causes.get(found);
    return cause === undefined ? [] : { cause, visit: found.visit };
  });
  const groups = groupBy(traced, ({ cause }) => ('because' in cause ? cause.because : cause.sentence));
  const [most] = [...groups.values()].sort((a, b) => b.length - a.length);
  if (most === undefined) return undefined;
  const { cause, visit } = most[Math.floor(most.length / 2)] ?? most[0];
  if ('sentence' in cause) return { text: cause.sentence, visit };
  const isWhole = answers.dropped === 0 || (answers.items[0]?.at ?? 0) <= from;
  const goesOn = answers.items.slice(-LATEST).every((latest) => resultOf(latest) === result);
  const verb = (goesOn ? ONGOING_VERBS : VERBS)[result];
  const mostly = most.length < NEARLY_ALL * traced.length ? ', mostly' : '';
  return { text: `Requests ${verb}${isWhole ? forHowLong(harmed) : ''}${mostly} because ${cause.because}.`, visit };
}

function forHowLong(visits: readonly VisitRecord[]): string {
  const pauses = visits.map(({ at }, i) => at - (visits[i - 1]?.at ?? at)).filter((pause) => pause <= MAX_PAUSE);
  const seconds = Math.round(pauses.reduce((sum, pause) => sum + pause, 0) / SECOND);
  if (seconds < 2) return '';
  return seconds < 120 ? ` for ${seconds} s` : ` for ${duration(seconds * SECOND)}`;
}

function causeOf(facts: Facts, diagnosis: RequestDiagnosis | undefined, from: Micros): Cause | undefined {
  if (diagnosis === undefined || diagnosis.reason.kind === 'forgotten') return undefined;
  const common = diagnosis.impact === undefined ? commonCause(facts, diagnosis, from) : undefined;
  return common ?? { sentence: reasonTexts(facts.world, diagnosis)[0] ?? '' };
}

/** Why? speaks of one request and one Pod. These words fit all requests with the same cause. */
function commonCause(facts: Facts, { reason, status }: RequestDiagnosis, from: Micros): Cause | undefined {
  switch (reason.kind) {
    case 'error':
      return { sentence: `Requests went to Pods that responded with error ${status ?? ''}.` };
    case 'connection':
      return connectionCause(facts, reason.trip, reason.failure, from);
    case 'ingress-backend':
      return { because: `Service ${reason.service.name} had no Ready Pod` };
    case 'queued-probe': {
      const result = reason.probe === 'readiness' ? 'Pods were not Ready' : 'the kubelet restarted busy containers';
      return { sentence: `The ${reason.probe} probe timed out in the request queue, so ${result}.` };
    }
    case 'slow':
    case 'too-slow':
      if (reason.delay.kind === 'overload') return { because: overloadClause(reason.delay.overload) };
      return reason.delay.kind === 'failed-attempt'
        ? connectionCause(facts, reason.delay.trip, reason.delay.failure, from)
        : undefined;
    default:
      return undefined;
  }
}

function connectionCause({ history }: Facts, trip: Trip, failure: ConnectionReason, from: Micros): Cause | undefined {
  switch (failure.kind) {
    case 'dead-machine':
      return { because: 'they still went to a dead machine' };
    case 'no-endpoints':
      return { because: `Service ${failure.service.name} had no Ready Pod` };
    case 'stale-rules':
      return failure.pod && { sentence: 'Pods stopped while they were still receiving requests.' };
    case 'reset':
      return { sentence: 'Containers stopped while they were handling requests.' };
    case 'refused': {
      if (failure.pod === undefined) return undefined;
      const later = between(history.trips, trip.at + 1, Infinity);
      if (!later.some((other) => other.failed === undefined && addressOf(other) === addressOf(trip)))
        return { sentence: "Requests went to Pods that weren't listening." };
      return {
        sentence: `${failure.pod.createdAt >= from ? 'New ' : ''}Pods got requests before they were listening.`,
      };
    }
    default:
      return undefined;
  }
}

function overloadClause({ pod, shortage, waiting, attempts }: Overload): string {
  const name = applicationOf(pod);
  if (attempts !== undefined) return `retries kept ${name} overloaded`;
  if (shortage.kind === 'neighbour') return `a busy neighbour took CPU from ${name}`;
  return `${name} was ${shortage.kind === 'cpu-limit' && waiting <= 1 ? 'throttled by its CPU limit' : 'overloaded'}`;
}

const SPENT: Readonly<Record<Part, string>> = {
  retries: 'on failed attempts',
  network: 'in the network',
  queue: 'in the request queue',
  throttling: 'throttled by the CPU limit',
  contention: 'waiting for a free core',
  work: 'running on the CPU',
  calls: 'waiting for other Services',
  other: 'in the server',
};

/** Where the time of the request at the 95th percentile went. Undefined: none was served, or its records are gone. */
export function summarizeLatency(facts: Facts, from: Micros): HarmSummary | undefined {
  const answered = between(facts.history.answers, from, Infinity).filter((visit) => resultOf(visit) !== 'failed');
  const visit = answered.sort((a, b) => a.took - b.took)[Math.ceil(0.95 * answered.length) - 1];
  const reason = visit && attribute(facts, visit).diagnosis?.reason;
  if (visit === undefined || reason?.kind !== 'slow') return undefined;
  const [part, time] = largestPart(reason.split);
  const share = Math.min(100, Math.round((100 * time) / visit.took));
  return { text: `The request at p95 spent ${share}% of its time ${SPENT[part]}.`, visit };
}

function largestPart({ parts, inner }: Split): [Part, Micros] {
  if (inner !== undefined) return largestPart(inner);
  return (Object.entries(parts) as [Part, Micros][]).reduce((a, b) => (b[1] > a[1] ? b : a));
}
