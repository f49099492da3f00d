// One sentence about what harmed the requests of a whole run. It follows the same records as Why?.
import { resultOf, type RequestResult } from '../../api/visitors.ts';
import { groupBy } from '../../lib/group-by.ts';
import type { ConnectionReason } from '../../observe/diagnosis/connection.ts';
import type { Overload } from '../../observe/diagnosis/overload.ts';
import type { RequestReason } from '../../observe/diagnosis/request.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import { addressOf, type Trip } from '../../observe/model/trips.ts';
import { applicationOf } from '../../observe/notices/pods.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Facts } from '../questions/question.ts';
import { reasonTexts } from '../request-reasons.ts';
import { attributeAll, type Attribution } from './attribution.ts';

export interface HarmSummary {
  readonly text: string;
  /** A request with this cause, for Why?. */
  readonly visit: VisitRecord;
}

const MAX_TRACED = 16;
/** A longer pause between two harmed requests doesn't count as part of the outage. */
const MAX_PAUSE = 10 * SECOND;

/** The most common cause of the requests with this result since `from`. Undefined: there are none, or their records are gone. */
export function summarizeHarm(facts: Facts, from: Micros, result: RequestResult): HarmSummary | undefined {
  const harmed = between(facts.history.answers, from, Infinity).filter((visit) => resultOf(visit) === result);
  const attributions = attributeAll(facts, harmed, MAX_TRACED);
  const causes = new Map([...new Set(attributions.values())].map((found) => [found, causeOf(facts, found, from)]));
  const traced = [...attributions].flatMap(([{ at }, found]) => {
    const cause = causes.get(found);
    return cause === undefined ? [] : { at, cause, visit: found.visit };
  });
  const [most] = [...groupBy(traced, ({ cause }) => cause.text).values()].sort((a, b) => b.length - a.length);
  if (most === undefined) return undefined;
  const { cause, visit } = most[Math.floor(most.length / 2)] ?? most[0];
  const times = most.map(({ at }) => at).sort((a, b) => a - b);
  const pauses = times.map((at, i) => at - (times[i - 1] ?? at)).filter((pause) => pause <= MAX_PAUSE);
  const lasted = pauses.reduce((sum, pause) => sum + pause, 0);
  const howLong = lasted < 120 * SECOND ? `${Math.round(lasted / SECOND)} s` : duration(lasted);
  return { text: cause.lasting && lasted >= 2 * SECOND ? `For ${howLong}, ${cause.lasting}` : cause.text, visit };
}

interface Cause {
  readonly text: string;
  /** The same words inside a sentence, if it matters how long it lasted. */
  readonly lasting?: string;
}

function causeOf(facts: Facts, { diagnosis }: Attribution, from: Micros): Cause | undefined {
  if (diagnosis === undefined || diagnosis.reason.kind === 'forgotten') return undefined;
  const own = diagnosis.impact === undefined ? pastCause(facts, diagnosis.reason, from) : undefined;
  if (own !== undefined) return own;
  if (diagnosis.reason.kind === 'error' && diagnosis.impact === undefined)
    return { text: `Requests went to Pods that responded with error ${diagnosis.status ?? ''}.` };
  const [text] = reasonTexts(facts.world, diagnosis);
  return text === undefined ? undefined : { text };
}

/** Why? speaks of one request and one Pod. These words fit all requests with the same cause. */
function pastCause(facts: Facts, reason: RequestReason, from: Micros): Cause | undefined {
  switch (reason.kind) {
    case 'connection':
      return connectionCause(facts, reason.trip, reason.failure, from);
    case 'ingress-backend':
      return noReadyPod(reason.service.name);
    case 'queued-probe': {
      const result = reason.probe === 'readiness' ? 'Pods were not Ready' : 'the kubelet restarted busy containers';
      return { text: `The ${reason.probe} probe timed out in the request queue, so ${result}.` };
    }
    case 'slow':
    case 'too-slow':
      if (reason.delay.kind === 'overload') return overloadCause(reason.delay.overload);
      return reason.delay.kind === 'failed-attempt'
        ? connectionCause(facts, reason.delay.trip, reason.delay.failure, from)
        : undefined;
    default:
      return undefined;
  }
}

function noReadyPod(service: string): Cause {
  const text = `Service ${service} had no Ready Pod.`;
  return { text, lasting: text };
}

function connectionCause({ history }: Facts, trip: Trip, failure: ConnectionReason, from: Micros): Cause | undefined {
  switch (failure.kind) {
    case 'dead-machine':
      return {
        text: 'Requests still went to Pods on a dead machine.',
        lasting: 'requests still went to Pods on a dead machine.',
      };
    case 'no-endpoints':
      return noReadyPod(failure.service.name);
    case 'stale-rules':
      return failure.pod && { text: 'Pods stopped while they were still receiving requests.' };
    case 'reset':
      return { text: 'Containers stopped while they were handling requests.' };
    case 'refused': {
      if (failure.pod === undefined) return undefined;
      const later = between(history.trips, trip.at + 1, Infinity);
      if (!later.some((other) => other.failed === undefined && addressOf(other) === addressOf(trip)))
        return { text: "Requests went to Pods that weren't listening." };
      return { text: `${failure.pod.createdAt >= from ? 'New ' : ''}Pods got requests before they were listening.` };
    }
    default:
      return undefined;
  }
}

function overloadCause({ pod, shortage, waiting, attempts }: Overload): Cause {
  const name = applicationOf(pod);
  const state = {
    'cpu-limit': waiting > 1 ? 'overloaded at its CPU limit' : 'throttled by its CPU limit',
    neighbour: 'short of CPU because of a busy neighbour',
    'full-machine': 'overloaded on a machine without idle cores',
    busy: 'overloaded',
  }[shortage.kind];
  const text = `${name} was ${state}${attempts === undefined ? '' : ', and retries added to its load'}.`;
  return waiting > 1 ? { text, lasting: text } : { text };
}
