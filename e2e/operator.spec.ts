// A learner writes controllers in the editor. With PICTURES=folder, the tests save screenshots.
import { expect, test, type Page } from '@playwright/test';
import { LessonPage } from './lesson-page.ts';
import { passTime, pauseRun, resumeRun } from './session.ts';

const PICTURES = process.env['PICTURES'];

async function picture(page: Page, name: string): Promise<void> {
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/${name}.png` });
}

/** Replaces a line of the open file with the keyboard. */
async function replaceLine(page: Page, line: number, text: string): Promise<void> {
  await page.locator('.monaco-editor .view-line').first().click();
  await page.keyboard.press('Control+Home');
  for (let at = 1; at < line; at++) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText(text);
}

async function finishStep(lesson: LessonPage, name: string): Promise<void> {
  await lesson.skipToResult();
  await picture(lesson.page, name);
  await lesson.press('Next');
}

const apply = (page: Page): Promise<void> => page.getByRole('button', { name: 'Apply', exact: true }).click();

test('a learner mends an operator, and its other replica takes over @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('operator');
  await picture(page, 'operator-0');
  await lesson.answer('nothing else happens');
  await lesson.press('Show me');
  await finishStep(lesson, 'operator-1');

  const code = page.locator('.monaco-editor .view-lines');
  await expect(code).toContainText('kubarium:client');
  await expect(code.locator('span span', { hasText: /^const$/ }).first()).not.toHaveClass('mtk1');
  await picture(page, 'operator-2-read');
  await lesson.answer(3);
  await apply(page);
  await finishStep(lesson, 'operator-2');

  await replaceLine(page, 15, 'replicas: site.spec.replicas,');
  await picture(page, 'operator-3-edit');
  await apply(page);
  await finishStep(lesson, 'operator-3');

  await lesson.type(`kubectl patch website blog --type=merge -p '{"spec":{"replicas":2}}'`);
  await lesson.skipToResult();
  await lesson.press('Why?');
  await expect(lesson.panel).toContainText(/kubectl patch website[^]*pod operator-\S+ patches this Deployment/);
  await picture(page, 'operator-4');
  await lesson.press('Next');

  const row = page.getByRole('region', { name: 'Deployment operator' });
  const leader = row.getByRole('button', { name: /, leader on / });
  const machine = await leader.getAttribute('data-host');
  await lesson.answer(5);
  await lesson.waitFor('act');
  await pauseRun(page);
  await lesson.type(`fault power-off ${machine}`, false);
  await passTime(page, 5);
  await expect(row).toContainText(/held by \S+, which cannot renew it/);
  await expect(leader).toHaveCount(0);
  await picture(page, 'operator-5-dead');
  await resumeRun(page);
  await lesson.skipToResult();
  await expect(leader).not.toHaveAttribute('data-host', machine ?? '');
  await expect(lesson.panel).toContainText(/took over after 1\d s/);
  await finishStep(lesson, 'operator-5');

  await lesson.answer('recreated immediately');
  await lesson.type('kubectl delete deployment blog');
  await lesson.skipToResult();
  await expect(page.getByRole('region', { name: 'Deployment blog' })).toBeVisible();
  await picture(page, 'operator-6');
  expect(lesson.problems).toEqual([]);
});

test('a learner changes the rule of a scheduler @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('scheduler');
  await lesson.answer('They stay Pending');
  await apply(page);
  await lesson.skipToResult();
  await lesson.press('Why?');
  await expect(lesson.panel).toContainText('It is waiting for the scheduler my-scheduler');
  await expect(lesson.story).toContainText('6 guests Pods are Pending');
  await finishStep(lesson, 'scheduler-1');

  await lesson.answer('the same worker');
  await picture(page, 'scheduler-2-read');
  await apply(page);
  await finishStep(lesson, 'scheduler-2');

  await lesson.answer('Four of them');
  await replaceLine(page, 6, 'return nodes[pods.filter((pod) => pod.spec.nodeName).length % 3];');
  await picture(page, 'scheduler-3-edit');
  await apply(page);
  await finishStep(lesson, 'scheduler-3');

  await lesson.type('kubectl scale deployment guests --replicas=12');
  await lesson.skipToResult();
  await lesson.press('Why?');
  await expect(lesson.panel).toContainText(/pod scheduler-\S+ binds this Pod to worker-3/);
  await picture(page, 'scheduler-4');
  expect(lesson.problems).toEqual([]);
});
