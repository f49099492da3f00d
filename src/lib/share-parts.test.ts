import fc from 'fast-check';
import { expect, it } from 'vitest';
import { shareParts } from './share-parts.ts';

it('reuses unchanged members, and the elements around an insertion and a removal', () => {
  const list = (...ips: number[]) => ips.map((ip) => ({ ip }));
  const previous = { labels: { app: 'web' }, addresses: list(1, 2, 3, 4) };
  const next = shareParts({ labels: { app: 'web' }, addresses: list(9, 1, 3, 4) }, previous);
  expect(next.labels).toBe(previous.labels);
  expect(next.addresses.map((address) => previous.addresses.indexOf(address))).toEqual([-1, 0, 2, 3]);
});

it('never changes how a value is encoded, including the order of its keys', () => {
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, 0, 1, 'a'),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(fc.constantFrom('a', 'b', '__proto__'), tie('value')),
    ),
  }));
  const keepsTexts = fc.property(value, value, (next, previous) => {
    const texts = JSON.stringify([next, next, previous]);
    expect(JSON.stringify([shareParts(next, previous), next, previous])).toBe(texts);
  });
  fc.assert(keepsTexts, {
    seed: 1,
    numRuns: 1_000,
    examples: [
      [
        { a: 1, b: 1 },
        { b: 1, a: 1 },
      ],
    ],
  });
});
