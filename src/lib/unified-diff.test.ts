import { expect, it, vi } from 'vitest';
import { normalDiff } from './unified-diff.ts';

it('compares texts where the clock is banned, and leaves it banned', () => {
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => {
    throw new Error('banned');
  });
  try {
    expect(normalDiff('a\nb\nc\n', 'b\nd\nc\na\n')).toBe('1d0\n< a\n2a2\n> d\n3a4\n> a\n');
    expect(() => Date.now()).toThrow('banned');
  } finally {
    clock.mockRestore();
  }
});
