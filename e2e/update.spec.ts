// A release is published while a tab is open.
import { cp, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { continueAfterReload, BARE, booted, pasteLine, run, type ClusterPage } from './cluster-page.ts';
import { serveDist, type Served } from './serve-dist.ts';
import { autosavesOf, pauseRun, resumeRun } from './session.ts';

// The service worker has a copy of the old page, which must not hide the new one.
test.use({ serviceWorkers: 'allow' });

let dist: string;
let served: Served;
let cluster: ClusterPage;

test.beforeEach(async ({ page }) => {
  dist = await mkdtemp(join(tmpdir(), 'kubarium-'));
  await cp(process.env['DIST'] ?? 'dist', dist, { recursive: true });
  served = await serveDist('/any/path/', dist);
  await page.addInitScript(() => localStorage.setItem('kubarium.offline', 'false'));
  await page.goto(`${served.url}${BARE}`);
  await booted(page);
  await pauseRun(page);
  cluster = {
    page,
    terminal: page.locator('.xterm-rows:visible'),
    target: (id) => page.locator(`[data-target="${id}"]`),
  };
  await run(cluster, 'echo kept$((1 + 1)) > notes.txt');
  await expect.poll(() => autosavesOf(page)).toHaveLength(1);
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
});

test.afterEach(async () => {
  served.close();
  await rm(dist, { recursive: true, force: true });
});

/** Moves every chunk to a new address, so the open tab can load none of them. */
async function publishRelease(): Promise<void> {
  await rename(join(dist, 'assets'), join(dist, 'old'));
  await cp(join(dist, 'old'), join(dist, 'assets', 'new'), { recursive: true });
  const html = await readFile(join(dist, 'index.html'), 'utf8');
  await writeFile(join(dist, 'index.html'), html.replaceAll('./assets/', './assets/new/'));
}

const offer = (page: Page) => page.getByRole('alert').filter({ hasText: 'A new version of Kubarium is available' });

async function expectWorkAfterUpdate(page: Page): Promise<void> {
  await offer(page).getByRole('button', { name: 'Save and reload' }).click();
  await continueAfterReload(page);
  await expect(page.locator('script[src^="./assets/new/"]')).toBeAttached();
  await expect(page.locator('[aria-busy="false"] > .xterm')).toBeVisible();
  await run(cluster, 'cat notes.txt');
  await expect(cluster.terminal).toContainText('kept2');
}

test('a panel whose chunk is gone offers the new version, and a lost connection does not', async ({ page }) => {
  served.pause(true, /assets/);
  await cluster.target('machine:worker-1').press('Enter');
  const panel = page.getByRole('alert').filter({ hasText: 'The inspector could not be loaded' });
  await expect(panel).toContainText('Check your connection');
  await expect(offer(page)).toHaveCount(0);

  await publishRelease();
  served.pause(false);
  await panel.getByRole('button', { name: 'Try again' }).click();
  await expect(panel).toContainText('Reload to get the new version');
  await expect(page.getByText('Check your connection')).toHaveCount(0);
  await expectWorkAfterUpdate(page);
});

test("a command whose chunk is gone from the simulation's worker offers the new version @sweep", async ({ page }) => {
  await publishRelease();
  await pasteLine(page, 'kubectl explain pod.spec.nodeName');
  await resumeRun(page);
  await expect(page.getByRole('alert').filter({ hasText: 'The simulation stopped' })).toContainText('Save and reload');
  await expectWorkAfterUpdate(page);
});
