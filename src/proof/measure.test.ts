import { describe, expect, it } from 'vitest';
import { must } from '../lib/assert.ts';
import { SECOND } from '../sim/env.ts';
import type { Effect } from './effect.ts';
import { Marks, type Mark } from './marks.ts';
import { referenceOf, resultOf } from './measure.ts';
import { familyOf } from './symptoms.ts';

const BAD = { says: 'it is bad', otherwise: 'it would be well' };

/** One letter for each second: `.` well, `x` bad, a blank for no subject. */
function states(text: string): Mark[] {
  const marks = new Marks();
  for (const [second, letter] of text.split('').entries())
    if (letter === ' ') marks.end(second * SECOND);
    else marks.set(second * SECOND, letter === 'x' ? BAD : undefined);
  return marks.all;
}

function visits(text: string): Mark[] {
  const marks = new Marks();
  for (const [second, letter] of text.split('').entries())
    marks.event(second * SECOND, letter === 'x' ? BAD : undefined);
  return marks.all;
}

const well = (seconds: number): string => '.'.repeat(seconds);
const noLeader = (second: number): Effect => ({ kind: 'no-leader', at: second * SECOND });

describe('the measure of an effect', () => {
  const reference = must(referenceOf(noLeader(31), states(`${well(30)}x`)));

  it.each([
    ['the same', `${well(30)}x`, 'present', false],
    ['two seconds later', `${well(32)}x`, 'present', false],
    ['ten seconds later', `${well(40)}x`, 'absent', true],
    ['well', well(1), 'absent', false],
    ['without a subject', ' ', 'no-scene', false],
    ['bad from the start', 'x', 'no-scene', false],
    ['broken long before', '...x', 'no-scene', false],
  ])('judges a run that is %s', (_, text, outcome, isClose) => {
    expect(resultOf(reference, states(text), reference.to)).toMatchObject({ outcome, isClose });
  });

  it('decides as early as it can', () => {
    const decidedAt = (text: string): number =>
      Array.from({ length: 60 }).findIndex((_, second) => resultOf(reference, states(text), second * SECOND));
    expect([' ', `${well(30)}x`, '.'].map(decidedAt)).toEqual([35, 42, 46]);
  });

  it('has no reference if the run is well at that moment', () => {
    expect(referenceOf(noLeader(20), states('..xx..'))).toBeUndefined();
  });

  it('calls a short state and a single failed visit small', () => {
    const failed: Effect = { kind: 'visits', at: 9 * SECOND };
    expect(referenceOf(noLeader(3), [{ key: '', symptom: BAD, from: 3 * SECOND, to: 3.2 * SECOND }])?.isSmall).toBe(
      true,
    );
    expect(referenceOf(noLeader(3), states('...x.'))?.isSmall).toBe(false);
    expect(referenceOf(failed, visits('.....x......'))?.isSmall).toBe(true);
    expect(referenceOf(failed, visits('.....x.x.x.x.'))?.isSmall).toBe(false);
    expect(reference.isSmall).toBe(false);
  });

  it('takes the last series of failed visits', () => {
    const marks = visits(`..xx${well(26)}x..x..x${well(40)}`);
    expect(referenceOf({ kind: 'visits', at: 70 * SECOND }, marks)).toMatchObject({ since: 30 * SECOND, amount: 3 });
  });

  it.each([
    ['pods/default/web-7957885594-wq5gs', 'pods/default/web'],
    ['pods/default/backup-29453761-x2k4p', 'pods/default/backup'],
    ['pods/default/db-0', 'pods/default/db-0'],
    ['replicasets/default/web-7957885594', 'replicasets/default/web'],
    ['services/specs/default/web-https', 'services/specs/default/web-https'],
  ])('finds the family of %s', (key, family) => {
    expect(familyOf(`/registry/${key}`)).toBe(`/registry/${family}`);
  });
});
