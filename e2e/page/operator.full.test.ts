// A learner writes controllers in the editor.
import type { Page } from '@playwright/test';
import { LessonPage } from '../lesson-page.ts';
import { passTime, pauseRun, resumeRun } from '../session.ts';
import { expect, test } from './harness/index.ts';

async function replaceLine(page: Page, line: number, text: string): Promise<void> {
  const editor = page.locator('.monaco-editor textarea');
  const lines = (await editor.inputValue()).split('\n');
  await editor.fill(lines.with(line - 1, text).join('\n'));
}

async function finishStep(lesson: LessonPage): Promise<void> {
  await lesson.skipToResult();
  await lesson.press('Next');
}

const apply = (page: Page): Promise<void> => page.getByRole('button', { name: 'Apply', exact: true }).click();

test('a learner mends an operator, and its other replica takes over @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('operator');
  await lesson.answer('nothing else happens');
  await lesson.press('Show me');
  await finishStep(lesson);

  await expect(page.locator('.monaco-editor .view-lines')).toContainText('kubarium:client');
  await lesson.answer(3);
  await apply(page);
  await finishStep(lesson);

  await replaceLine(page, 15, 'replicas: site.spec.replicas,');
  await apply(page);
  await finishStep(lesson);

  await lesson.type(`kubectl patch website blog --type=merge -p '{"spec":{"replicas":2}}'`);
  await lesson.skipToResult();
  await lesson.press('Why?');
  await expect(lesson.panel).toContainText(/kubectl patch website[^]*pod operator-\S+ patches this Deployment/);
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
  await resumeRun(page);
  await lesson.skipToResult();
  await expect(leader).not.toHaveAttribute('data-host', machine ?? '');
  await expect(lesson.panel).toContainText(/took over after 1\d s/);
  await finishStep(lesson);

  await lesson.answer('recreated immediately');
  await lesson.type('kubectl delete deployment blog');
  await lesson.skipToResult();
  await expect(page.getByRole('region', { name: 'Deployment blog' })).toBeVisible();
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
  await finishStep(lesson);

  await lesson.answer('the same worker');
  await apply(page);
  await finishStep(lesson);

  await lesson.answer('Four of them');
  await replaceLine(page, 6, 'return nodes[pods.filter((pod) => pod.spec.nodeName).length % 3];');
  await apply(page);
  await finishStep(lesson);

  await lesson.type('kubectl scale deployment guests --replicas=12');
  await lesson.skipToResult();
  await lesson.press('Why?');
  await expect(lesson.panel).toContainText(/pod scheduler-\S+ binds this Pod to worker-3/);
  expect(lesson.problems).toEqual([]);
});
