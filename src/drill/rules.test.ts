import { describe, expect, it } from 'vitest';
import { SECOND } from '../sim/env.ts';
import { stripOfVisits, visitsSentence } from './outcome.ts';
import {
  sentAt,
  keepsUp,
  noVisitFails,
  racesWithStop,
  keepsAThird,
  recovers,
  visitSpanOf,
  type SurvivalRule,
} from './rules.ts';

/** Four marks a second: `.` is served, `s` is slow, `x` is refused and `t` times out. Each pattern repeats for its seconds. */
function span(...parts: [pattern: string, seconds: number][]) {
  const marks = parts.flatMap(([pattern, seconds]) => ''.padEnd(4 * seconds, pattern).split(''));
  const visits = marks.map((mark, i) => {
    const took = { t: 10 * SECOND, s: 2 * SECOND }[mark] ?? 1_000;
    return { url: 'a', at: (i * SECOND) / 4 + took, took, ...('.s'.includes(mark) ? { status: 200 } : {}) };
  });
  return visitSpanOf(
    visits.toSorted((a, b) => a.at - b.at),
    'a',
    0,
    (marks.length * SECOND) / 4,
  );
}

function breachAt(rule: SurvivalRule, ...parts: Parameters<typeof span>): number | undefined {
  const visit = rule(span(...parts));
  return visit && sentAt(visit) / SECOND;
}

describe('the rules of a drill', () => {
  const afterPowerLoss = recovers(30 * SECOND, 90 * SECOND);

  it('finds the first failed visit, and accepts slow ones', () => {
    expect(breachAt(noVisitFails, ['s', 5])).toBeUndefined();
    expect(breachAt(noVisitFails, ['.', 5], ['tx', 1])).toBe(5);
  });

  it('ignores only the requests near a stop', () => {
    const ignored = span(['x', 10])
      .visits.filter((visit) => racesWithStop(visit, [5 * SECOND]))
      .map(sentAt);
    expect([ignored[0], ignored.at(-1)]).toEqual([3 * SECOND, 7 * SECOND]);
  });

  it('needs a third of the pods', () => {
    expect(keepsAThird(['a', 'b', 'c'], ['a', 'b'])).toBe(true);
    expect(keepsAThird(['a', 'a', 'b', 'c'], ['a', 'b'])).toBe(false);
  });

  it('accepts any share of failures before the deadline, but no long outage', () => {
    expect(breachAt(afterPowerLoss, ['tttt.', 50], ['.', 50])).toBeUndefined();
    expect(breachAt(afterPowerLoss, ['t', 29], ['.', 71])).toBeUndefined();
    expect(breachAt(afterPowerLoss, ['.', 1], ['t', 30], ['.', 69])).toBe(30.75);
  });

  it('counts a visit at its beginning', () => {
    expect(breachAt(afterPowerLoss, ['t.', 90], ['.', 10])).toBeUndefined();
    expect(breachAt(afterPowerLoss, ['t.', 91], ['.', 9])).toBe(90);
  });

  it('judges a rush only after the time to scale', () => {
    expect(breachAt(keepsUp(10 * SECOND), ['x', 10], ['s', 1], ['.', 19])).toBeUndefined();
    expect(breachAt(keepsUp(10 * SECOND), ['.', 10], ['s', 1], ['.', 18])).toBe(10.75);
  });
});

describe('the outcome of a run', () => {
  it.each([
    ['All requests succeeded.', span(['.', 60])],
    ['4 of 240 requests failed.', span(['x.', 1], ['.', 40], ['x.', 1], ['.', 18])],
    ['A third of the requests failed for 50 s.', span(['t..', 50], ['.', 10])],
    ['Every request failed for 12 s.', span(['x', 12], ['.', 10])],
    ['Every request failed for 9 s.', span(['x', 9], ['.', 1])],
    ['Every request failed for 1:40, until the run ended.', span(['t', 50], ['x', 50])],
    ['Responses were slow for 40 s.', span(['s', 40], ['.', 10])],
    ['1 of 40 requests failed. 2 of 40 requests took more than 1 s.', span(['xss.', 1], ['.', 9])],
  ])('says: %s', (text, visits) => expect(visitsSentence(visits)).toBe(text));

  it('puts each visit into the bar of its beginning, and leaves no bar empty', () => {
    const { seconds, bars } = stripOfVisits(span(['ts..', 1], ['.', 59]));
    expect([seconds, bars.length, bars[0]]).toEqual([60, 60, { served: 2, slow: 1, failed: 1 }]);
    expect(stripOfVisits(span(['.', 8])).bars.every(({ served }) => served > 0)).toBe(true);
  });
});
