// The sentence under a column: what is happening in its cluster, or else what has happened there.
import { resultOf } from '../../api/visitors.ts';
import type { Score } from '../../course/experiment/experiment.ts';
import { summarizeHarm } from '../../explain/causes/harm-summary.ts';
import type { Moment } from '../../explain/headline/headline.ts';
import { headlineOf, isCalm } from '../../explain/headline/index.ts';
import { recentVisits } from '../../explain/headline/visits.ts';
import type { Target } from '../../observe/model/target.ts';
import type { Measures } from '../../observe/selectors/measures.ts';
import type { Micros } from '../../sim/env.ts';
import { HARMS } from '../pile/damage.ts';

export interface Sentence {
  readonly text: string;
  /** Why? explains it. */
  readonly subject: Target | undefined;
}

interface Scored {
  readonly score: Score;
  readonly from: Micros;
  readonly measures: Measures;
  /** The result is final, so its cause matters more than the present state. */
  readonly isFinal: boolean;
}

const REQUEST_SCORES: readonly Score[] = ['failed', 'slow', 'latency', 'recovery'];

export function sentenceOf(moment: Moment, { score, from, measures, isFinal }: Scored): Sentence {
  const headline = headlineOf(moment);
  const present = { text: headline.says, subject: headline.subject };
  const isQuiet = isCalm(headline) || headline.topic === 'served';
  if (measures.visits === 0 && isQuiet) return present;
  // Good news, such as a finished rollout, must not hide the requests that are failing meanwhile.
  const hidesHarm = !headline.bad && recentVisits(moment).some((visit) => resultOf(visit) === 'failed');
  if (!isFinal && !isQuiet && !hidesHarm) return present;
  const { failedVisits, slowVisits, visits } = measures;
  const results = score === 'latency' && slowVisits > failedVisits ? (['slow'] as const) : HARMS;
  for (const result of results) {
    const summary = summarizeHarm(moment, from, result);
    if (summary !== undefined)
      return { text: summary.text, subject: { kind: 'request', id: summary.visit.cause ?? '' } };
  }
  if (visits === 0 || failedVisits + slowVisits > 0) return present;
  const none = score === 'latency' || score === 'slow' ? 'No request was slow or failed.' : 'No request has failed.';
  const matters = headline.bad || (!isQuiet && !REQUEST_SCORES.includes(score));
  return { text: matters ? `${headline.says} ${none}` : none, subject: headline.subject };
}
