import { describe, expect, it } from 'vitest';
import { independentSets, MAX_WORKLOAD_RUNS, worstFailureDomains } from './targets.ts';

describe('the targets of a failure', () => {
  const places = (text: string) => worstFailureDomains(text.split(' ').map((group) => group.split(''))).join('');

  it('tries one of equal places, and the fullest place of each group', () => {
    expect(places('cab')).toBe('a');
    expect(places('abb')).toBe('b');
    expect(places('abc cd c')).toBe('c');
    expect(places('aab bbc ')).toBe('ab');
  });

  it('hits independent workloads in one run', () => {
    const twelve = Array.from({ length: 12 }, (_, i) => i);
    expect(
      independentSets(
        twelve,
        twelve.map((one) => [one]),
      ),
    ).toEqual([twelve]);
    expect(independentSets([1, 2, 3], [[1, 2], [3]])).toEqual([[1, 3], [2]]);
    const chain = independentSets(twelve, [twelve]);
    expect([chain.length, chain.flat().length]).toEqual([MAX_WORKLOAD_RUNS, 12]);
  });
});
