import type { Guide } from '../stores/guide.ts';
import { isCalm } from './index.ts';
import type { Moment, Story } from './story.ts';
import { visitsText } from './visits.ts';

/** A story without the parts that would give away the answer to a lesson's question, or the fault of an exercise. */
export function veiled(story: Story, moment: Moment, veil: Guide['veil']): Story {
  // "All is well" would deny a fault that only the application's log shows.
  if (veil === 'exercise' && isCalm(story))
    return {
      topic: veil,
      rank: story.rank,
      bad: false,
      says: 'The page hides its diagnosis.',
      more: visitsText(moment),
    };
  if (veil === undefined || story.topic === 'boot' || story.topic === 'calm') return story;
  const { topic, rank, bad, says, subject, next, waits } = story;
  const more = visitsText(moment);
  if (veil === 'future') return { topic, rank, bad, says, subject, more, waits: waits ?? next !== undefined };
  if (veil === 'prediction') return { topic: veil, rank, bad: false, says: 'The lesson waits for your prediction.' };
  return {
    topic: veil,
    rank,
    bad,
    says: bad ? 'Something is wrong. Find the cause.' : 'The cluster is at work.',
    more,
  };
}
