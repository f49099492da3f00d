import { devices, expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { booted, choose, closeAllPages, continueAfterReload, openCluster, run } from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { serveDist } from './serve-dist.ts';
import { passTime, pauseRun, recordingOf, resumeRun, statusOf } from './session.ts';

test.afterAll(closeAllPages);

const SMALLEST = '#controlPlanes=1&workers=1';
const threads = (page: Page) => page.getByRole('banner').getByText(/^\d+ threads?$/);

/** A slow run leaves the workers time to catch up, even on a busy computer. */
async function untilWorkersLead(page: Page): Promise<void> {
  await page.evaluate(() => window.kubarium.session()?.setSpeed(0.1));
  await resumeRun(page);
  await expect.poll(async () => (await statusOf(page)).placement, { timeout: 300_000 }).toBe('workers');
  await page.evaluate(() => window.kubarium.session()?.setSpeed(1));
  // A pause tells the page the status.
  await pauseRun(page);
  await expect(threads(page)).toHaveText(/^\d\d threads$/);
}

test('workers end in a long hurry and come back, and the user can choose one thread @sweep', async ({ page }) => {
  const cluster = await openCluster(page, SMALLEST);
  const onlyTheHub = () => expect.poll(() => page.workers().length).toBe(1);
  await untilWorkersLead(page);
  await passTime(page, 11 * 60);
  await onlyTheHub();
  await expect(threads(page)).toHaveText('1 thread');
  await untilWorkersLead(page);
  await resumeRun(page);
  await run(cluster, 'kubectl get nodes');
  await expect(cluster.terminal).toContainText(/worker-1\s+Ready/);

  await choose(page, 'Threads');
  const dialog = page.getByRole('dialog', { name: 'Threads' });
  await expect(dialog.getByRole('radio', { name: /Automatic.*uses Web Workers/ })).toBeChecked();
  await expectAccessible(page, 'dialog');
  await dialog.getByRole('radio', { name: /^One thread/ }).check();
  await expect(dialog.getByRole('status')).toHaveText('The cluster is running in one thread.');
  await onlyTheHub();
  await pauseRun(page);
  const recording = await recordingOf(page);
  expect(recording.inputs.map(({ kind }) => kind)).not.toContain('worker-lost');
  expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });

  await page.reload();
  await continueAfterReload(page);
  await resumeRun(page);
  await choose(page, 'Threads');
  await expect(dialog.getByRole('radio', { name: /^One thread/ })).toBeChecked();
  await expect(dialog.getByRole('status')).toHaveText('The cluster is running in one thread.');
});

test('a phone uses one thread until its user asks for workers @sweep', async ({ browser }) => {
  const context = await browser.newContext({ ...devices['Pixel 7'], serviceWorkers: 'block' });
  const page = await context.newPage();
  await page.goto(`./${SMALLEST}`);
  await booted(page);
  await choose(page, 'Threads');
  await expect(page.getByRole('radio', { name: /Automatic.*uses one thread/ })).toBeChecked();
  await expect(page.getByRole('dialog').getByRole('status')).toHaveText('The cluster is running in one thread.');
  expect(page.workers()).toHaveLength(1);
  await page.getByRole('radio', { name: /^Web Workers/ }).tap();
  await page.getByRole('button', { name: 'Close' }).tap();
  await untilWorkersLead(page);
  await context.close();
});

test('if a worker cannot be loaded, the page says so and goes on in one thread @sweep', async ({ page }) => {
  // Playwright's routes do not see a worker that a worker starts.
  const served = await serveDist('/');
  served.pause(true, /kube-scheduler-/);
  await page.goto(served.url + SMALLEST);
  await booted(page);
  await choose(page, 'Threads');
  const status = page.getByRole('dialog').getByRole('status');
  await expect(status).toContainText('A worker failed');
  served.pause(false);
  await page.getByRole('button', { name: 'Start the workers' }).click();
  await page.getByRole('button', { name: 'Close' }).click();
  await untilWorkersLead(page);
  served.close();
});
