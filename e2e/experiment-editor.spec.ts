// A teacher's own experiment: its link, the editor, and other seeds.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { fragmentOf } from '../src/ui/lessons/address.ts';

const TEXT = readFileSync('src/course/fixtures/experiment.md', 'utf8');

test('a teacher edits an experiment and tries more seeds, which a new move clears @sweep', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const editor = page.getByRole('dialog', { name: 'Write an experiment' });
  const load = (text: string) =>
    editor.getByLabel('Open a file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(text) });
  await page.goto(`./#${fragmentOf({ text: TEXT })}`);
  await page.evaluate(() => localStorage.setItem('kubarium.lesson-draft', '---\ntitle: Mine\n---\nText'));
  await button('Edit the variants').click();
  await expect(editor).toContainText('Earlier drafts (1)');
  await load(TEXT.replace('B.failed', 'C.failed'));
  await expect(editor).toContainText('Line 43: expected a claim');
  await load(TEXT.replace('Does a second replica help?', 'Is one enough?'));
  await button('Preview').click();
  await expect(page.locator('main[aria-busy=false]')).toContainText('Is one enough?');

  const ranges = page.locator('[data-seed-range]');
  await button('Try five more seeds').press('Enter');
  await expect(page.locator('[data-seeds]')).toContainText('B did best on all 6 seeds');
  await expect(ranges).toHaveText([/^\d+( to \d+)? on 6 seeds$/, /^\d+( to \d+)? on 6 seeds$/]);
  await button('Delete a Pod').click();
  await expect(ranges).toHaveCount(0);
});
