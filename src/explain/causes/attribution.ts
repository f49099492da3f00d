// Which action harmed a request. The status line, the opening's answer, the monkey's summary and a mystery's evidence all ask here.
import { resultOf } from '../../api/visitors.ts';
import { groupBy } from '../../lib/group-by.ts';
import { diagnoseLatency, diagnoseRequest, type RequestDiagnosis } from '../../observe/diagnosis/request.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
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
  return { ...rest, fault: history.faults.items.findLast(({ cause }) => cause !== undefined && cause === action) };
}

/** Attributes each request, oldest first. Among more than `limit` with one symptom, a sample stands for its neighbours. */
export function attributeAll(facts: Facts, visits: readonly VisitRecord[], limit = 200): Map<VisitRecord, Attribution> {
  const found = new Map<VisitRecord, Attribution>();
  for (const alike of groupBy(visits, (visit) => `${resultOf(visit)} ${visit.status} ${visit.url}`).values())
    for (const slice of slicesOf(alike, limit)) {
      const attribution = attribute(facts, slice[0]);
      for (const visit of slice) found.set(visit, attribution);
    }
  return new Map([...found].sort(([a], [b]) => a.at - b.at));
}

/** The slices are aligned with the clock, so the samples stay the same, and stay cached, while the list moves on. */
function slicesOf(visits: readonly VisitRecord[], limit: number): Iterable<[VisitRecord, ...VisitRecord[]]> {
  if (visits.length <= limit) return visits.map((visit) => [visit]);
  for (let width = 1 << 16; ; width *= 2) {
    const slices = groupBy(visits, ({ at }) => String(Math.floor(at / width)));
    if (slices.size <= limit) return slices.values();
  }
}

/** A fault stays the same cause when it is resized. Two unknown causes can't be told apart. */
export function isSameCause(a: Attribution, b: Attribution): boolean {
  if (a.fault !== undefined || b.fault !== undefined) return a.fault?.id === b.fault?.id;
  return a.origin?.at === b.origin?.at && a.origin?.command === b.origin?.command;
}
