import { isAnswered } from '../../api/visitors.ts';
import { diagnoseRequest } from '../../observe/diagnosis/request.ts';
import type { Visit } from '../../observe/model/history.ts';
import { causesOfRequest } from '../causes/request.ts';
import type { Origin } from '../questions/question.ts';
import { originOf } from '../questions/steps.ts';
import { reasonTexts } from '../request-reasons.ts';
import { Rank, sentences, type Headline, type Moment } from './headline.ts';
import { failedVisits, recentVisits } from './visits.ts';

/** After so many answers in a row, the failures count as over. */
const MIN_ANSWERS = 5;
const MAX_FAILURES = 5;

/** The headline about the newest failed visit, and the actions behind the last few. */
export function failuresOf(moment: Moment): { headline: Headline; origins: readonly Origin[] } | undefined {
  const visits = recentVisits(moment);
  const failures = visits.filter((visit) => !isAnswered(visit)).slice(-MAX_FAILURES);
  const last = failures.at(-1);
  if (last === undefined) return undefined;
  const origins = failures.flatMap((visit) => failureOf(moment, visit).origin ?? []);
  const subject = { kind: 'request', id: last.cause ?? '' } as const;
  if (visits.filter(({ at, url }) => at > last.at && (url === last.url || !last.regular)).length >= MIN_ANSWERS) {
    const says = 'Visitors are served again.';
    return {
      origins,
      headline: { topic: 'served', rank: Rank.lasting, bad: false, says, more: failedVisits(moment), subject },
    };
  }
  const { why, origin } = failureOf(moment, last);
  const says = `Visitors${new Set(visits.map(({ url }) => url)).size > 1 ? ` of ${last.url}` : ''} get ${last.status === undefined ? 'no answer' : `the error ${last.status}`}.`;
  const more = sentences(why, failedVisits(moment));
  return { origins, headline: { topic: 'visits-fail', rank: Rank.traffic, bad: true, says, more, subject, origin } };
}

interface Failure {
  readonly why: string | undefined;
  readonly origin: Origin | undefined;
}

const known = new WeakMap<Visit, Failure>();

function failureOf(moment: Moment, visit: Visit): Failure {
  let failure = known.get(visit);
  if (failure === undefined) {
    const diagnosis = diagnoseRequest(moment, visit.cause ?? '');
    failure = {
      why: diagnosis && reasonTexts(moment.world, diagnosis)[0],
      origin: diagnosis && originOf(moment.history, causesOfRequest(moment, diagnosis)),
    };
    known.set(visit, failure);
  }
  return failure;
}
