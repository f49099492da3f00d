import { expect, it } from 'vitest';
import { load } from './open-lesson.ts';

it('tells a teacher why an experiment cannot be homework or a lab', async () => {
  await expect(load({ text: '---\nkind: experiment\ntitle: a\n---' }, {})).rejects.toThrow(
    'no goals to track or grade',
  );
});
