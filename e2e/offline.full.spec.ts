import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { openCluster, SMALL } from './cluster-page.ts';
import { serveDist } from './serve-dist.ts';

test.use({ serviceWorkers: 'allow' });

/** Chromium lets an update wait for up to five minutes while the old service worker is busy. */
const UPDATE_TIMEOUT = 360_000;

/** Names the caches once the newest service worker is in charge. */
const keptBuilds = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const { active, installing, waiting } = (await navigator.serviceWorker.getRegistration()) ?? {};
    return active?.state === 'activated' && !installing && !waiting ? caches.keys() : [];
  });

async function isWhole(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Files', exact: true }).click();
  await expect(page.getByText('Offline use: all of Kubarium is ready.')).toBeVisible({ timeout: 200_000 });
  await page.keyboard.press('Escape');
}

const isReady = (page: Page) => expect(page.getByRole('radio', { name: '1×', exact: true })).toBeChecked();

test('after the first visit the page boots a cluster without a server, and a new build shows at the next reload', async ({
  page,
}) => {
  const dist = await mkdtemp(join(tmpdir(), 'kubarium-'));
  await cp(process.env['DIST'] ?? 'dist', dist, { recursive: true });
  const served = await serveDist('/any/path/', dist);
  try {
    // A small cluster leaves time for the copy, even on a slow machine.
    await page.goto(`${served.url}#controlPlanes=1&workers=3&placement=in-thread`);
    await isReady(page);
    await isWhole(page);
    const first = await keptBuilds(page);
    expect(first).toHaveLength(1);
    const oldTab = await page.context().newPage();
    await oldTab.goto(`${served.url}dashboard.html`);
    const dashboard = await oldTab.title();

    const change = async (file: string, from: string | RegExp, to: string): Promise<void> =>
      writeFile(join(dist, file), (await readFile(join(dist, file), 'utf8')).replace(from, to));
    await change('index.html', '<title>Kubarium', '<title>New Kubarium');
    await change('offline.js', /const BUILD="\w+"/, 'const BUILD="new"');
    await page.reload();
    await expect(page).toHaveTitle('New Kubarium');
    await isReady(page);
    await expect.poll(() => keptBuilds(page), { timeout: UPDATE_TIMEOUT }).toHaveLength(2);
    await isWhole(page);
    expect(await keptBuilds(page)).toHaveLength(2);
    await oldTab.close();
    await page.reload();
    await expect.poll(() => keptBuilds(page), { timeout: 200_000 }).toEqual([first[0]?.replace(/\w+$/, 'new')]);

    served.close();
    await page.reload();
    await expect(page).toHaveTitle('New Kubarium');
    await isReady(page);
    await expect(page.locator('[data-target="machine:worker-3"]')).toHaveAttribute('data-state', 'on');
    await page.getByRole('tab', { name: 'Editor' }).click();
    await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible();
    await page.goto(`${served.url}dashboard.html`);
    await expect(page).toHaveTitle(dashboard);
  } finally {
    served.close();
    await rm(dist, { recursive: true, force: true });
  }
});

test('nothing that is kept for offline use holds the secret of the door', async ({ page }) => {
  const secret = page.waitForResponse((response) => response.request().isNavigationRequest());
  await openCluster(page, SMALL);
  expect(await (await secret).text()).toContain('kubarium-door');
  await isWhole(page);
  const kept = await page.evaluate(async () => {
    const [name = ''] = await caches.keys();
    const cache = await caches.open(name);
    const pages = await Promise.all((await cache.keys()).map(async (request) => (await cache.match(request))?.text()));
    return pages.filter((text) => text?.startsWith('<!doctype html>'));
  });
  // The page, the dashboard, the frame for slides and the page of a class.
  expect(kept).toHaveLength(4);
  expect(kept.join()).not.toMatch(/kubarium-door/);
});
