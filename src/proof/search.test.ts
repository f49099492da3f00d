import { describe, expect, it } from 'vitest';
import type { Result } from './measure.ts';
import { MAX_TRIALS, search, type Hints } from './search.ts';

type Rule = (has: (action: number) => boolean) => Result['outcome'];

function find(rule: Rule, hints: Partial<Hints> = {}, close: readonly number[] = []) {
  return search({ count: 14, suspects: [], readOnly: [], ...hints }, async (without) => {
    const isClose = without.length === 1 && close.includes(without[0] ?? -1);
    return { outcome: isClose ? 'absent' : rule((action) => !without.includes(action)), amount: 0, isClose };
  });
}

const when = (holds: boolean): Result['outcome'] => (holds ? 'present' : 'absent');

describe('the search for needed actions', () => {
  it.each([[[]], [[9, 3, 0]], [[5, 6, 7]]])('finds the same with the suspects %j', async (suspects) => {
    const found = await find((has) => (has(0) ? when(has(3) && has(9)) : 'no-scene'), { suspects });
    expect(found).toMatchObject({ needed: [3, 9], scene: [0], ways: [], isComplete: true });
  });

  it('needs one run for each true suspect, and one more', async () => {
    const { trials } = await find((has) => when(has(3) && has(9)), { suspects: [9, 3] });
    expect(trials).toHaveLength(3);
  });

  it('leaves out the commands that read as one group', async () => {
    const readOnly = Array.from({ length: 198 }, (_, index) => index + 2);
    const { needed, trials } = await find((has) => when(has(1)), { count: 200, readOnly });
    expect(needed).toEqual([1]);
    expect(trials.length).toBeLessThan(7);
  });

  it('finds every way: any two of three, after one that is always needed', async () => {
    const found = await find((has) => when(has(1) && [4, 6, 8].filter(has).length >= 2), { suspects: [8, 6, 4] });
    expect(found.needed).toEqual([1]);
    expect(found.ways.map(String)).toEqual(['4,6', '4,8', '6,8']);
    expect(found.isComplete).toBe(true);
  });

  it('does not take a repeated set-up for a cause', async () => {
    const found = await find((has) => (has(0) || has(1) ? when(has(5)) : 'no-scene'));
    expect(found).toMatchObject({ needed: [5], ways: [] });
    expect(found.scene).toHaveLength(1);
  });

  it('finds a cause that a smaller run does not need', async () => {
    // Action 2 adds a second replica, so two machines must fail.
    const found = await find((has) => when(has(5) && (has(7) || !has(2))), { suspects: [7, 5, 2] });
    expect(found.needed).toEqual([5, 7]);
  });

  it('does not blame an action that only shifts the time', async () => {
    expect((await find((has) => when(has(5)), { suspects: [7, 5] }, [7])).needed).toEqual([5]);
  });

  it('finds nothing if the effect needs no action', async () => {
    expect(await find(() => 'present')).toMatchObject({ needed: [], ways: [], scene: [], isComplete: true });
  });

  it.each<Rule>([
    (has) => when([1, 2, 3, 4, 5, 6].some(has)),
    (has) => when(Array.from({ length: 100 }, (_, index) => index * 2).every(has)),
  ])('stops at its limits, and says so', async (rule) => {
    const { isComplete, trials } = await find(rule, { count: 200 });
    expect(isComplete).toBe(false);
    expect(trials.length).toBeLessThanOrEqual(MAX_TRIALS + 1);
  });
});
