import { expect, it } from 'vitest';
import { hideCause } from './hidden-cause.ts';
import { runSequence } from './sequences.ts';

// `npm run causes` runs all kinds.
it.each([9, 10, 26, 29])(
  'seed %i: the headline and Why? name the action that a proof needs, and no other @sweep',
  async (seed) => {
    const { isNamed, blamed, headline, prove } = await hideCause(seed);
    expect({ isNamed, blamed }, headline).toEqual({ isNamed: true, blamed: [] });
    expect(await prove()).toBe(true);
  },
);

it('keeps naming a liveness probe while a rule still leads to the container that it killed', async () => {
  expect(await hideCause(1039)).toMatchObject({ kind: 'liveness', isNamed: true, blamed: [] });
});

it('names only faults whose removal changes the requests, when two are active at once', async () => {
  const { falseClaims, unnamed, harmed, traced } = await runSequence(7);
  expect({ falseClaims, unnamed, traced }).toEqual({ falseClaims: [], unnamed: [], traced: harmed });
  expect(harmed).toBeGreaterThan(10);
});
