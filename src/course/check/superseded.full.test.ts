import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { releasedText } from '../released-text.testing.ts';
import { checkLesson } from './check.ts';

const FILES = readdirSync(`${import.meta.dirname}/../superseded`);

it.each(FILES)('students can still finish the earlier edition of %s @sweep', { timeout: 600_000 }, async (file) => {
  const { mistakes, measured } = await checkLesson(releasedText(file), { mainOnly: true });
  expect(mistakes).toEqual([]);
  expect(measured.join('\n')).toContain('ends');
});
