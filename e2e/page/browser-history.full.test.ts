// The browser's loads are part of the run, so lessons, Why?, Undo and links all know them.
import type { Locator, Page } from '@playwright/test';
import { fragmentOf } from '../../src/ui/lessons/address.ts';
import { runFragment } from '../../src/ui/share/run-link.ts';
import { cellsOf, headingOf, paneOf, resultOf } from '../browser-pane.ts';
import { run } from '../cluster-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { passTime, passTimeUntil, pauseRun, recordingOf } from '../session.ts';
import { applyFault } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';
import { controlReplays } from './replays.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const pageOf = (page: Page): Locator => paneOf(page).frameLocator('iframe').locator('body');
const lastLoadsOf = (page: Page): Promise<(string | null)[]> =>
  cellsOf(page).evaluateAll((cells) => cells.slice(-5).map((cell) => cell.getAttribute('aria-label')));
const hasRun = (page: Page): Promise<void> =>
  expect.poll(() => page.evaluate(() => window.kubarium.session() !== undefined)).toBe(true);

test('Why? explains a failed load, Undo brings the page back despite reloads, and a link shows the same', async ({
  page,
  context,
}) => {
  const replays = await controlReplays(page);
  const cluster = await pauseAfterBoot(page);
  // Why? would search for a fix by replaying the run.
  await replays.hold();
  const failedLoads = cellsOf(page).filter({ hasText: '×' });
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await run(cluster, 'kubectl create service nodeport web --tcp=80:80 --node-port=30080');
  await passTime(page, 15);
  await run(cluster, 'open 10.0.0.11:30080');
  await paneOf(page).getByText('Every second').click();
  await passTime(page, 5);
  await expect(pageOf(page)).toContainText('Welcome to nginx');

  await run(cluster, 'fault power-off worker-1');
  for (let i = 0; i < 2; i++) {
    await button(page, 'Reload').click();
    await passTime(page, 1);
  }
  await passTimeUntil(paneOf(page).getByRole('group', { name: 'Error page' }), 5);
  await expect(failedLoads.first()).toBeVisible();
  await paneOf(page).getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByText('worker-1 is down').first()).toBeVisible();
  await expect(page.getByText('your browser').first()).toBeVisible();

  await page.getByRole('banner').getByRole('button', { name: /^Undo/ }).click();
  await expect(page.getByText(/before: fault power-off worker-1/).first()).toBeVisible();
  await hasRun(page);
  await expect(pageOf(page)).toContainText('Welcome to nginx');
  const before = await lastLoadsOf(page);
  await passTime(page, 3);
  await expect.poll(() => lastLoadsOf(page)).not.toEqual(before);
  await expect(resultOf(page)).toContainText('200');
  await expect(failedLoads).toHaveCount(0);

  const recording = await recordingOf(page);
  const loads = await lastLoadsOf(page);
  await page.close();
  const reader = await context.newPage();
  await reader.goto(`./#${runFragment({ ...recording, moment: recording.until, view: { browser: true } })}`);
  await expect.poll(() => lastLoadsOf(reader)).toEqual(loads);
  await expect(pageOf(reader)).toContainText('Welcome to nginx');
});

const LESSON = `---
title: A page
machines: controlPlanes=1 workers=1
---

~~~setup
kubectl create deployment web --image=nginx
kubectl create service nodeport web --tcp=80:80 --node-port=30080
wait ready-pods 1
run 3s
let ip = address worker-1
~~~

## Change the server

~~~show
browser: http://{{ip}}:30080/ every second
~~~

~~~do
kubectl set image deployment/web nginx=httpd
~~~

~~~until
wait browser-text contains "It works"
~~~
`.replaceAll('~', '`');

test('a lesson opens the browser once, also after a reload, and judges its page', async ({ page }) => {
  const lesson = new LessonPage(page);
  await page.goto(`./#${fragmentOf({ text: LESSON })}&placement=in-thread`);
  await lesson.ready();
  await expect(pageOf(page)).toContainText('Welcome to nginx');
  await page.reload();
  await lesson.ready();
  await expect(pageOf(page)).toContainText('Welcome to nginx');
  expect(JSON.stringify((await recordingOf(page)).inputs).match(/:30080\//g)).toHaveLength(1);
  await button(page, 'Show me').click();
  await lesson.waitFor('reveal', 'end');
  await expect(pageOf(page)).toContainText('It works');
  expect(lesson.problems).toEqual([]);
});

test('the shop goes to 2.0, fails in a power cut, and comes back with Undo', async ({ page }) => {
  await page.goto('./#example=opening&controlPlanes=1&workers=1&placement=in-thread');
  await expect(headingOf(page, 'The Shop 1.0')).toBeVisible();
  await expect(paneOf(page).getByLabel('Every second')).toBeChecked();
  await pauseRun(page);
  await button(page, 'Roll out 2.0').click();
  await passTimeUntil(headingOf(page, 'The Shop 2.0'));
  await expect(cellsOf(page).first()).toHaveText('1');
  await passTimeUntil(cellsOf(page).first().filter({ hasText: '2' }), 5);
  await passTime(page, 20);

  const machine = page.locator('[data-target="machine:worker-1"]');
  await applyFault({ page }, 'power-off', machine);
  await passTimeUntil(cellsOf(page).filter({ hasText: '×' }), 2);
  await expect(machine).toHaveAccessibleName(/off/);
  await page.getByRole('banner').getByRole('button', { name: /^Undo/ }).click();
  await expect(machine).not.toHaveAccessibleName(/off/);
  await hasRun(page);
  await expect(headingOf(page, 'The Shop 2.0')).toBeVisible();
  const before = await cellsOf(page).last().getAttribute('aria-label');
  await passTime(page, 10);
  await expect(cellsOf(page).last()).not.toHaveAccessibleName(before ?? '');
  await expect(cellsOf(page).filter({ hasNotText: '2' })).toHaveCount(0);
});
