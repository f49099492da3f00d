// What only a browser shows of lessons: their layout, their accessibility, a translator and the real editor.
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { BARE, boxOf, dropFault } from './cluster-page.ts';
import { chooseTab } from './course-page.ts';
import { lessonFixture, LessonPage, openInEditor } from './lesson-page.ts';
import { passTimeUntil, pauseRun } from './session.ts';
import { dropStandbyTimer } from './standby.ts';
import { expectClockMoves, expectSound, plain, startTranslator } from './translator.ts';

const PANEL = 'section[aria-label="lesson"]';

test('a lesson fits beside the map, and it and its editor are accessible and work under a translator', async ({
  page,
}) => {
  const lesson = new LessonPage(page);
  const { panel, story, terminal, target } = lesson;
  const predict = panel.getByRole('button', { name: 'Predict' });
  await page.addInitScript(dropStandbyTimer);
  await page.goto('./#lesson=silent-machine&placement=in-thread');
  await page.evaluate(startTranslator, 'wrap' as const);
  await lesson.ready();
  await expect(panel.locator('p').first()).toContainText('«');
  await expectAccessible(page, PANEL, { exclude: '.monaco-editor' });
  const [map, column] = [await boxOf(target('machine:worker-3')), await boxOf(panel)];
  expect(map.x).toBeGreaterThan(column.x + column.width);
  expect(column.height).toBe(680);
  expect(await terminal.locator('> div').count()).toBeGreaterThanOrEqual(18);
  await expect(predict).toBeInViewport({ ratio: 1 });

  await panel.getByRole('slider').press('ArrowRight');
  await predict.click();
  await panel.getByLabel('Every request fails.').check();
  await predict.click();
  await lesson.waitFor('act');
  await pauseRun(page);
  await expectSound(page);
  await dropFault(lesson, 'power-off', target('machine:worker-2'), { x: 0.3, y: 0.1 });
  await passTimeUntil(story.filter({ hasText: 'NotReady' }), 10);
  await lesson.skipToResult();
  await expect.poll(() => plain(panel)).toMatch(/It took [45]\d s\./);
  await pauseRun(page);
  await panel.getByRole('button', { name: 'Why?' }).click();
  await expect.poll(() => plain(panel)).toContain('you powered off worker-2');
  await expectSound(page);
  await expectAccessible(page, PANEL, { exclude: '.monaco-editor' });

  await page.getByRole('tab', { name: 'Apps' }).click();
  await expect(page.getByRole('main', { name: 'applications of the cluster' })).toContainText('worker-2');
  await expectClockMoves(page);
  await expectSound(page);
  await lesson.choose('All lessons');
  await chooseTab(page, 'Applications');
  await expectAccessible(page, 'dialog', { exclude: '.monaco-editor' });

  const editor = page.getByRole('dialog', { name: 'Write a lesson' });
  await chooseTab(page, 'For teachers');
  await page.getByRole('button', { name: 'Write a lesson from this run' }).click();
  await expect(editor.locator('.view-lines')).toContainText('title:');
  await openInEditor(page, lessonFixture('pull-the-plug.md').replace('predict number', 'predict count'));
  await expect.poll(() => plain(editor.getByRole('region', { name: 'mistakes' }))).toContain('Line 15:');
  await expect(editor.locator('.squiggly-error').first()).toBeVisible();
  await expectAccessible(page, 'dialog', { exclude: '.monaco-editor' });
  expect(lesson.problems).toEqual([]);
});

test('an exercise loads no other lesson, and keeps its buttons beside the inspector @sweep', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  const lesson = new LessonPage(page);
  await page.goto(`./${BARE}&lesson=`);
  await chooseTab(page, 'Repair exercises');
  await page.locator('[data-lesson="no-answer"]').click();
  await lesson.ready();
  await pauseRun(page);
  expect(loaded.filter((url) => /\/\d\d-/.test(url))).toEqual([expect.stringContaining('no-answer')]);

  await lesson.press('Hint');
  await page.locator('[data-card="service"]').getByRole('button').first().click();
  await expect(page.getByRole('tabpanel', { name: 'why' })).toBeVisible();
  await expect(lesson.panel.getByRole('button', { name: 'Show me' })).toBeInViewport();
  expect(lesson.problems).toEqual([]);
});

test('a beginner types a manifest key by key @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('first-pod');
  for (let step = 0; step < 2; step++) {
    await lesson.press('Continue without a guess');
    await lesson.press('Next');
  }
  await pauseRun(page);
  await lesson.panel.getByText('Previous step').click();
  await expect(lesson.panel.getByText('describes its desired state').first()).toBeVisible();
  await page.locator('.monaco-editor .view-line').click();
  await page.keyboard.type('apiVersion: v');
  await expect(page.locator('.suggest-widget .monaco-list-row').first()).toContainText('v1');
  await page.keyboard.type('1');
  for (const line of [
    'kind: Pod',
    'status: {}',
    'metadata:',
    'name: hello',
    'spec:',
    'containers:',
    '- name: web',
    'image: nginx:1.27',
  ]) {
    await page.keyboard.press('Enter');
    if (line === 'spec:') await page.keyboard.press('Backspace');
    await page.keyboard.type(line);
  }
  await expect(lesson.panel).toContainText('your changes to pod.yaml only after you save them');
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await passTimeUntil(lesson.terminal.getByText('pod/hello created'));
  await passTimeUntil(page.locator('[data-stage="reveal"]'));
  await expect(page.locator('.squiggly-warning, .squiggly-error')).toHaveCount(0);
});

const CONTROLLER = `---
format: kubarium-lesson/2
title: A controller
machines: controlPlanes=1 workers=1
---
~~~file controller.js
const replicas = 1;
~~~
## Start a Pod
~~~show
editor: controller.js
~~~
~~~do
kubectl run web --image=nginx
~~~
~~~until
- A Pod exists.
  acted pods
- It is running.
  wait ready-pods 1
~~~`;

test('the editor colours a lesson’s JavaScript, and a missed goal is accessible @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.openText(CONTROLLER);
  await pauseRun(page);
  await expect(page.locator('.view-lines span span', { hasText: /^const$/ })).not.toHaveClass('mtk1');
  await lesson.type('kubectl run web --image=ngnix');
  await passTimeUntil(lesson.panel.getByRole('img', { name: 'Not met' }));
  await expectAccessible(page, PANEL, { exclude: '.monaco-editor' });
});
