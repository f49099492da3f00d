import type { Guide } from '../stores/guide.ts';
import { isCalm } from '../../explain/headline/index.ts';
import type { Moment, Headline } from '../../explain/headline/headline.ts';
import { visitsText } from '../../explain/headline/visits.ts';

/** A headline without the parts that would give away the answer to a lesson's question, or the fault of an exercise. */
export function veiled(headline: Headline, moment: Moment, veil: Guide['veil']): Headline {
  const isSteady = isCalm(headline) || headline.topic === 'route' || headline.topic === 'ingress';
  // "All is well" would deny a fault that only the application's log shows.
  if (veil === 'exercise' && isSteady)
    return {
      topic: veil,
      rank: headline.rank,
      bad: false,
      says: 'The diagnosis is hidden.',
      more: visitsText(moment),
    };
  if (veil === undefined || headline.topic === 'boot' || headline.topic === 'calm') return headline;
  const { topic, rank, bad, says, subject, next, waits } = headline;
  const more = visitsText(moment);
  if (veil === 'symptoms') return { topic, rank, bad, says: headline.symptom ?? says, more };
  if (veil === 'future') return { topic, rank, bad, says, subject, more, waits: waits ?? next !== undefined };
  if (veil === 'prediction') return { topic: veil, rank, bad: false, says: 'Waiting for your prediction.' };
  return {
    topic: veil,
    rank,
    bad,
    says: bad ? 'Something is wrong. Find the cause.' : 'Changes are in progress.',
    more,
  };
}
