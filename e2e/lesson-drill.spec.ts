import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { fragmentOf } from '../src/ui/lessons/address.ts';
import { LessonPage } from './lesson-page.ts';

const text = readFileSync(new URL('../src/course/fixtures/drill-goal.md', import.meta.url), 'utf8');

test('a learner fails a drill, mends the application, and keeps the verdict after a reload @sweep', async ({
  page,
}) => {
  const lesson = new LessonPage(page);
  const drill = async (title: RegExp, watches = false) => {
    await lesson.press('Run the drill');
    await page.getByRole('heading', { name: title }).waitFor();
    await expect(page.getByRole('button', { name: /^Fix all|application\.yaml/ })).toHaveCount(0);
    if (watches) {
      await page.getByRole('button', { name: /^Watch/ }).click();
      await page.getByRole('button', { name: 'Back to the drill' }).click();
    }
    await page.getByRole('button', { name: 'Back to the lesson' }).click();
  };
  await page.goto(`./#${fragmentOf({ text })}&placement=in-thread`);
  await lesson.ready();
  await drill(/survives 0 of 1/);
  await expect(lesson.panel.getByRole('img', { name: 'Not met' })).toBeVisible();
  await lesson.type('kubectl scale deployment shop api --replicas=2');
  await expect(lesson.panel).toContainText('The objects have changed since the last drill.');
  await expect(lesson.panel).toContainText('In the last drill:');
  await drill(/survives 1 of 1/, true);
  await expect(page.locator('select:has(option:text-is("redis.yaml"))')).toHaveValue('redis.yaml');
  await lesson.waitFor('reveal');
  await page.reload();
  await lesson.waitFor('reveal');
  expect(lesson.problems).toEqual([]);
});
