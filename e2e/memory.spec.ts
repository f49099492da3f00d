// Chromium really has a small heap here, so the tab crashes unless the page stops in time.
import { readFileSync } from 'node:fs';
import { expect, test as base } from '@playwright/test';
import { GROWING_DEPLOYMENT } from '../src/cluster/growth.testing.ts';
import { expectAccessible } from './axe-check.ts';
import { booted, ONE_WORKER, openPaused, run } from './cluster-page.ts';
import { button } from './saved-runs.ts';
import { autosavesOf, resumeRun, statusOf } from './session.ts';

const withHeap = (megabytes: number) =>
  base.extend({
    launchOptions: [
      ({ launchOptions }, use) => {
        const heap = `--initial-old-space-size=${megabytes / 2} --max-old-space-size=${megabytes}`;
        const args = launchOptions.args?.map((arg) => (arg.startsWith('--js-flags=') ? `${arg} ${heap}` : arg));
        return use({ ...launchOptions, args: args ?? [] });
      },
      { scope: 'worker' },
    ],
  });
const test = withHeap(256);
/** The smaller the heap, the fewer Pods it takes to fill it. */
const tinyHeapTest = withHeap(144);

test('a link to 5,000 workers gets an estimate and a smaller cluster, and a long boot can be cancelled @sweep', async ({
  page,
}) => {
  const warning = page.getByRole('dialog', { name: 'This cluster may not fit in memory' });
  await page.goto('./#controlPlanes=1&workers=5000');
  await expect(warning).toContainText(/5,000 workers need about [\d.]+ GB, and this tab has at most \d+ MB/);
  expect(await page.evaluate(() => window.kubarium.session())).toBeUndefined();
  await expect(button(page, 'Use 3 workers')).toBeFocused();
  await page.keyboard.press('Enter');
  await booted(page);
  expect(page.url()).toContain('#controlPlanes=1&workers=3');

  await page.goto('./#controlPlanes=1&workers=200');
  await button(page, 'Start anyway').click();
  const progress = page.getByRole('region', { name: 'Starting the cluster' });
  await expect(progress).toContainText('of 201 nodes are Ready');
  await button(page, 'Cancel and use 3 workers').click();
  await booted(page);
  await expect(progress).toHaveCount(0);
  await expect(page.locator('[data-target^="machine:worker-"]')).toHaveCount(3);
});

tinyHeapTest(
  'a Deployment that outgrows the memory is paused and saved, also after a reload, and can be undone',
  async ({ page }) => {
    const warning = page.getByRole('dialog', { name: 'Paused: memory is almost full' });
    const cluster = await openPaused(page, `${ONE_WORKER}&cloud=false`);
    await run(cluster, `echo precious > notes.txt; ${GROWING_DEPLOYMENT}`);
    await run(cluster, 'kubectl scale deployment web --replicas=50000');
    await run(cluster, 'kubectl get deployments');
    await resumeRun(page);
    await expect(warning).toContainText('Your run and your files are saved in this browser.');
    await expect(warning).toContainText('before kubectl scale deployment web --replicas=50000');
    await expect(warning.getByText('The cluster uses an estimated')).toBeFocused();
    expect((await statusOf(page)).running).toBe(false);
    expect(String(await autosavesOf(page))).toContain('--replicas=50000');
    await expectAccessible(page, 'dialog');
    const saving = page.waitForEvent('download');
    await button(page, 'Download the run').click();
    expect(readFileSync(await (await saving).path(), 'utf8')).toContain('--replicas=50000');

    await page.reload();
    await button(page, 'Continue').click();
    // The run comes back paused, so it may need to grow a little more.
    await expect(warning.or(page.getByText('It is still paused.')).first()).toBeAttached();
    if (!(await warning.isVisible())) await resumeRun(page);
    await expect(warning).toContainText('before kubectl scale');
    await warning.getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByText('Back before: kubectl scale').first()).toBeVisible();
    await page.waitForFunction(() => window.kubarium.session() !== undefined);
    await run(cluster, 'cat notes.txt; kubectl get deployment web');
    await expect(cluster.terminal).toContainText(/precious\s*NAME.*web +0\/0/);
    await expect(warning).toHaveCount(0);
  },
);
