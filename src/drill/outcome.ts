// The sentence and the strip that show the visits to an entry.
import { outcomeOf, type VisitOutcome } from '../api/visitors.ts';
import { duration, thousands } from '../observe/selectors/time-text.ts';
import { MINUTE, SECOND, type Micros } from '../sim/env.ts';
import type { Downtime } from './causes/downtime.ts';
import type { Strip } from './result.ts';
import { sentAt, longestOutage, type VisitSpan } from './rules.ts';

const MAX_BARS = 60;
/** Shorter trouble is told as a number of visits. */
const LASTING = 5 * SECOND;

const SHARES = [
  [0.2, 'Some'],
  [0.28, 'A quarter'],
  [0.42, 'A third'],
  [0.58, 'Half'],
  [0.72, 'Two thirds'],
] as const;

export const downtimeText = ({ length, isOpen }: Downtime): string =>
  `${isOpen ? 'at least ' : ''}${Math.max(1, Math.floor(length / SECOND))} s`;

export function visitsSentence(span: VisitSpan): string {
  // Where only a share of the visits fails, the last few may be served by chance.
  const timeText = ({ from, until }: VisitSpan, slack = LASTING / 2): string => {
    const time = Math.round((until - from) / SECOND) * SECOND;
    const text = time < MINUTE ? `${time / SECOND} s` : duration(time);
    return span.until - until <= slack ? `${text}, until the run ended` : text;
  };
  const outage = longestOutage(span);
  const failed = troubleOf(span, 'failed');
  // Where most visits fail, chance also makes a series of them.
  if (outage.until - outage.from >= LASTING && 3 * outage.visits.length > failed.visits.length)
    return `Every request failed for ${timeText(outage, 0)}.`;
  if (failed.isLasting) {
    const share = SHARES.find(([most]) => failed.share < most)?.[1] ?? 'Most';
    return `${share} of the requests failed for ${timeText(failed)}.`;
  }
  const slow = troubleOf(span, 'slow');
  const count = ({ visits }: VisitSpan) => `${thousands(visits.length)} of ${thousands(span.visits.length)} requests`;
  const sentences = failed.visits.length > 0 ? [`${count(failed)} failed.`] : [];
  if (slow.isLasting) sentences.push(`Responses were slow for ${timeText(slow)}.`);
  else if (slow.visits.length > 0) sentences.push(`${count(slow)} took more than 1 s.`);
  return sentences.join(' ') || 'All requests succeeded.';
}

/** The visits with this outcome, from the first to the last. */
function troubleOf(span: VisitSpan, outcome: VisitOutcome) {
  const visits = span.visits.filter((visit) => outcomeOf(visit) === outcome);
  const times = visits.map(sentAt);
  const [from, until] = [times[0] ?? 0, times.at(-1) ?? 0];
  const hasPause = times.some((at, i) => at - (times[i - 1] ?? at) > Math.max(LASTING, (until - from) / 6));
  const share = visits.length / span.visits.filter((visit) => sentAt(visit) >= from && sentAt(visit) <= until).length;
  return { from, until, visits, share, isLasting: until - from >= 4 * LASTING && !hasPause };
}

export function stripOfVisits({ from, until, visits }: VisitSpan): Strip {
  const time: Micros = until - from;
  // Each bar must be wider than the pause between two visits.
  const length = Math.max(1, Math.min(MAX_BARS, visits.length - 2));
  const bars = Array.from({ length }, () => ({ served: 0, slow: 0, failed: 0 }));
  for (const visit of visits) {
    const bar = bars[Math.floor(((sentAt(visit) - from) * length) / time)];
    if (bar !== undefined) bar[outcomeOf(visit)]++;
  }
  return { seconds: Math.round(time / SECOND), bars };
}
