import { expect, it } from 'vitest';
import { StacklessError } from './stackless-error.ts';

it('has no stack frames, while later errors keep theirs', () => {
  expect(new StacklessError('refused').stack).not.toMatch(/\n +at /);
  expect(new Error('bug').stack).toMatch(/\n +at /);
});
