// Which action harmed a request. The status line, the opening's answer, the monkey's summary and a mystery's evidence all ask here.
import { resultOf } from '../../api/visitors.ts';
import { groupBy } from '../../lib/group-by.ts';
import { diagnoseLatency, diagnoseRequest, type RequestDiagnosis } from '../../observe/diagnosis/request.ts';
import type { History, VisitRecord } from '../../observe/model/history.ts';
import { countUntil } from '../../observe/model/ring.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { sentAt } from '../../observe/model/visits.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { evidenceOfRequest } from '../clues/index.ts';
import type { Facts, Origin } from '../questions/question.ts';
import { actionAmong, originAt } from '../questions/steps.ts';

export interface Attribution {
  /** The request whose records were followed. */
  readonly visit: VisitRecord;
  readonly diagnosis: RequestDiagnosis | undefined;
  /** Undefined: the records lead to nobody's action. */
  readonly origin: Origin | undefined;
  /** The action, if it is a fault. */
  readonly fault: FaultSpan | undefined;
}

const known = new WeakMap<VisitRecord, Omit<Attribution, 'fault'> & { readonly action: string | undefined }>();

/** Follows the request's own records, as Why? does. For a request that was served, it finds what took most of the time. */
export function attribute(facts: Facts, visit: VisitRecord): Attribution {
  const { history } = facts;
  let found = known.get(visit);
  if (found === undefined) {
    const plain = diagnoseRequest(facts, visit.cause ?? '');
    const diagnosis = plain && resultOf(visit) === 'served' ? diagnoseLatency(facts, plain, visit) : plain;
    const action = diagnosis && actionAmong(history, evidenceOfRequest(facts, diagnosis).causes);
    found = { visit, diagnosis, origin: action && originAt(history, action), action: action?.id };
    known.set(visit, found);
  }
  // The fault isn't cached, because whether it is healed depends on the displayed moment.
  const { action, ...rest } = found;
  return { ...rest, fault: faultOf(history, action) };
}

export function faultOf({ faults }: History, action: string | undefined): FaultSpan | undefined {
  return action === undefined ? undefined : faults.items.findLast(({ cause }) => cause === action);
}

/** When the fault was healed, if that was after `sent`. Whatever it did to a call of that time is then no longer happening. */
export function healedAfter(fault: FaultSpan | undefined, sent: Micros): Micros | undefined {
  const { at = 0, until, resized } = fault ?? {};
  return until !== undefined && until > Math.max(at, sent) && !resized ? until : undefined;
}

/** The request that was traced for each request. Readers ask several times a second, so each request is assigned only once. */
const samples = new WeakMap<VisitRecord, VisitRecord>();
/** Requests with one symptom share a sample if they ended in the same period, which is at least this long. */
const MIN_SLICE = SECOND / 4;
/** Heavy traffic fills the history, which also makes each sample slower to trace. */
const MIN_BUSY_SLICE = 2 * SECOND;

/** Attributes each request, and traces at most `limit` new ones with each symptom. A sample never reaches across the start of a fault. */
export function attributeAll(facts: Facts, visits: readonly VisitRecord[], limit = 100): Map<VisitRecord, Attribution> {
  const symptomOf = (visit: VisitRecord): string =>
    [resultOf(visit), visit.status, visit.url, countUntil(facts.history.faults.items, sentAt(visit))].join();
  const unassigned = visits.filter((visit) => !samples.has(visit));
  for (const alike of groupBy(unassigned, symptomOf).values())
    for (const slice of slicesOf(alike, limit)) for (const visit of slice) samples.set(visit, slice[0]);

  const ofSample = new Map<VisitRecord, Attribution>();
  const found = new Map<VisitRecord, Attribution>();
  for (const visit of visits) {
    const sample = samples.get(visit) ?? visit;
    const attribution = ofSample.get(sample) ?? attribute(facts, sample);
    ofSample.set(sample, attribution);
    found.set(visit, attribution);
  }
  return found;
}

function slicesOf(visits: readonly VisitRecord[], limit: number): Iterable<[VisitRecord, ...VisitRecord[]]> {
  for (let width = visits.length > limit ? MIN_BUSY_SLICE : MIN_SLICE; ; width *= 2) {
    const slices = groupBy(visits, ({ at }) => String(Math.floor(at / width)));
    if (slices.size <= limit) return slices.values();
  }
}

/** A fault stays the same cause when it is resized. Two unknown causes can't be told apart. */
export function isSameCause(a: Attribution, b: Attribution): boolean {
  if (a.fault !== undefined || b.fault !== undefined) return a.fault?.id === b.fault?.id;
  return a.origin?.at === b.origin?.at && a.origin?.command === b.origin?.command;
}
