import { expect, it } from 'vitest';
import { tellTwice } from './stories.testing.ts';

it.each([2, 3, 4, 5, 6, 7, 8, 9])('harmless commands change no choice in the random story %i @sweep', async (seed) => {
  const [alone, disturbed] = await tellTwice(seed, 8);
  expect(alone.filter((fact) => fact.startsWith('/registry/pods/default/')).length).toBeGreaterThan(7);
  expect(disturbed).toEqual(alone);
});
