import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { devices, expect, test, type Page } from '@playwright/test';
import type { Step } from '../src/ui/saved-work/offline.ts';
import { BARE, booted, boxOf, choose, closeAllPages, expectBelowMap, ONE_WORKER, openCluster } from './cluster-page.ts';
import { button } from './saved-runs.ts';
import { serveDist } from './serve-dist.ts';
import { pauseRun } from './session.ts';

test.afterAll(closeAllPages);

test.use({ serviceWorkers: 'allow' });

/** Names the caches once the newest service worker is in charge. */
const keptBuilds = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const { active, installing, waiting } = (await navigator.serviceWorker.getRegistration()) ?? {};
    return active?.state === 'activated' && !installing && !waiting ? caches.keys() : [];
  });

/** Chromium can let an update wait for five minutes while the old service worker is alive, so the test stops that worker. */
async function untilUpdated(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('ServiceWorker.enable');
  const builds = async (): Promise<string[]> => {
    const isWaiting = await page.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting));
    if (isWaiting) await devTools.send('ServiceWorker.stopAllWorkers');
    return keptBuilds(page);
  };
  await expect.poll(builds, { timeout: 360_000 }).toHaveLength(2);
}

const choiceOf = (page: Page) => page.getByRole('region', { name: 'Offline use', exact: true });
const questionOf = (page: Page) => page.getByRole('region', { name: 'Keep Kubarium for offline use?' });

/** Resolves when the browser has the files that the page has loaded. */
async function openChoice(page: Page): Promise<void> {
  await choose(page, 'Files');
  await button(page, 'Saved runs').click();
  await expect(choiceOf(page)).toBeVisible();
}

async function isWhole(page: Page): Promise<void> {
  await openChoice(page);
  await button(page, 'Keep it now').click();
  // The button disables itself and loses the focus. Escape must still close the dialog.
  await expect(page.locator('dialog :focus')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await choose(page, 'Files');
  await expect(page.getByText('Offline use: all of Kubarium is ready.')).toBeVisible({ timeout: 200_000 });
  await page.keyboard.press('Escape');
}

/** The size of the newest build's kept files. */
const keptBytes = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const cache = await caches.open((await caches.keys()).at(-1) ?? '');
    const blobs = await Promise.all((await cache.keys()).map(async (key) => (await cache.match(key))?.blob()));
    return blobs.reduce((sum, blob) => sum + (blob?.size ?? 0), 0);
  });

const keptPages = (page: Page): Promise<unknown[]> =>
  page.evaluate(async () => {
    const cache = await caches.open((await caches.keys()).at(-1) ?? '');
    const requests = (await cache.keys()).filter(({ url }) => !url.includes('/assets/'));
    const texts = await Promise.all(requests.map(async (request) => (await cache.match(request))?.text()));
    return texts.filter((text) => text?.startsWith('<!doctype html>'));
  });

/** Gives the page a clock that the test moves, and the latest start. Returns the page's requests for downloads. */
async function watchSteps(page: Page): Promise<() => Promise<number>> {
  // The test's clock replaces `performance`, but the page needs its list of loaded files.
  await page
    .context()
    .addInitScript(() => Reflect.set(window, 'entries', performance.getEntriesByType.bind(performance)));
  await page.clock.install();
  await page.addInitScript(() => {
    performance.getEntriesByType = Reflect.get(window, 'entries');
    const { random } = Math;
    Math.random = () => 0.99 + random() / 100;
    const { postMessage } = ServiceWorker.prototype;
    ServiceWorker.prototype.postMessage = function (step: Step, ports) {
      if (step.bytes > 0) sessionStorage['steps'] = Number(sessionStorage['steps'] ?? 0) + 1;
      Reflect.apply(postMessage, this, [step, ports]);
    };
  });
  return () => page.evaluate(() => Number(sessionStorage['steps'] ?? 0));
}

/** The page starts its timer when it registers the service worker. */
async function passDelay(page: Page): Promise<void> {
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.clock.fastForward(150_000);
}

const MB = 1_000_000;

async function isReady(page: Page): Promise<void> {
  await booted(page);
  await pauseRun(page);
}

test('after the first visit the page boots a cluster without a server, and a new build shows at the next reload', async ({
  page,
}) => {
  const dist = await mkdtemp(join(tmpdir(), 'kubarium-'));
  await cp(process.env['DIST'] ?? 'dist', dist, { recursive: true });
  const served = await serveDist('/any/path/', dist);
  try {
    await page.goto(`${served.url}${BARE}`);
    await isReady(page);
    await isWhole(page);
    const first = await keptBuilds(page);
    expect(first).toHaveLength(1);
    await test.step('the copy has every page, and is no larger than promised', async () => {
      // The page, the dashboard, the frame for slides and the page of a class.
      expect(await keptPages(page)).toHaveLength(4);
      await openChoice(page);
      const [, promised] = /up to (\d+)\sMB/.exec(await choiceOf(page).innerText()) ?? [];
      expect(await keptBytes(page)).toBeLessThanOrEqual(Number(promised) * MB);
    });
    const oldTab = await page.context().newPage();
    await oldTab.goto(`${served.url}dashboard.html`);
    const dashboard = await oldTab.title();

    const change = async (file: string, from: string | RegExp, to: string): Promise<void> =>
      writeFile(join(dist, file), (await readFile(join(dist, file), 'utf8')).replace(from, to));
    await change('index.html', '<title>Kubarium', '<title>New Kubarium');
    await change('offline.js', /const BUILD="\w+"/, 'const BUILD="new"');
    await change('offline.js', 'const FILES=[', 'const FILES=["assets/added.js",');
    await writeFile(join(dist, 'assets', 'added.js'), '');
    await page.evaluate(() => localStorage.setItem('kubarium.offline', 'false'));
    await page.reload();
    await expect(page).toHaveTitle('New Kubarium');
    await isReady(page);
    await untilUpdated(page);

    await test.step('an update obeys a refusal, and the whole build serves offline visits meanwhile', async () => {
      expect(await page.evaluate(() => caches.match('assets/added.js').then(Boolean))).toBe(false);
      served.pause(true);
      await oldTab.goto(`${served.url}${BARE}`);
      await expect(oldTab).toHaveTitle('Kubarium');
      await oldTab.goto(`${served.url}dashboard.html`);
      served.pause(false);
    });
    await isWhole(page);
    expect(await keptBuilds(page)).toHaveLength(2);
    await oldTab.close();
    await page.reload();
    await expect.poll(() => keptBuilds(page), { timeout: 200_000 }).toEqual([first[0]?.replace(/\w+$/, 'new')]);

    served.close();
    await page.goto('about:blank');
    await page.goto(`${served.url}${ONE_WORKER}`);
    await expect(page).toHaveTitle('New Kubarium');
    await isReady(page);
    await expect(page.locator('[data-target="machine:worker-1"]')).toHaveAttribute('data-state', 'on');
    await page.getByRole('tab', { name: 'Editor' }).click();
    await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible();
    await page.goto(`${served.url}dashboard.html`);
    await expect(page).toHaveTitle(dashboard);
  } finally {
    served.close();
    await rm(dist, { recursive: true, force: true });
  }
});

test('the copy starts late, and goes on in small steps @sweep', async ({ page }) => {
  const steps = await watchSteps(page);
  await openCluster(page, BARE);
  await openChoice(page);
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 60_000));
  const loaded = await keptBytes(page);
  expect([await steps(), loaded > MB, loaded < 10 * MB]).toEqual([0, true, true]);

  const progress = () => page.getByRole('progressbar').evaluate((bar: HTMLProgressElement) => bar.value);
  const before = await progress();
  await page.clock.fastForward(90_000);
  await expect.poll(progress).toBeGreaterThan(before);
  const bytes = (await keptBytes(page)) - loaded;
  expect(bytes).toBeLessThan(6 * MB);
  // The page waits a second for each 100 KB. A step has at least 400 KB.
  await page.clock.fastForward(3_900);
  expect(await steps()).toBe(1);
  await page.clock.fastForward(bytes / 100);
  await expect.poll(steps).toBe(2);

  await test.step('a tab of an older version gets the answer that it knows', async () => {
    const answer = await page.evaluate(() => {
      const { port1, port2 } = new MessageChannel();
      navigator.serviceWorker.controller?.postMessage([], [port2]);
      return new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
    });
    expect(answer).toBe('loaded');
  });
});

test('with Save-Data, the page asks first @sweep', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  const steps = await watchSteps(page);
  await openCluster(page, BARE);
  await passDelay(page);
  await expect(questionOf(page)).toBeVisible();
  await expectBelowMap(questionOf(page));
  expect(await steps()).toBe(0);
  await button(page, 'Keep it').click();
  await expect.poll(steps).toBeGreaterThan(0);
});

test('a phone asks first, remembers a refusal, and still opens offline @sweep', async ({ browser }) => {
  const context = await browser.newContext({ ...devices['Pixel 7'], serviceWorkers: 'allow' });
  const page = await context.newPage();
  const served = await serveDist('/');
  try {
    const steps = await watchSteps(page);
    await page.goto(`${served.url}#controlPlanes=1&workers=0&placement=in-thread`);
    await booted(page);
    // The question arrives while a finger is down. It neither moves the map then, nor covers it later.
    const before = await boxOf(page.getByRole('main'));
    await page.mouse.move(before.x + 2, before.y + 2);
    await page.mouse.down();
    await passDelay(page);
    await expect(questionOf(page)).toBeAttached();
    expect(await boxOf(page.getByRole('main'))).toEqual(before);
    await page.mouse.up();
    await expect(questionOf(page)).toBeInViewport({ ratio: 1 });
    await expectBelowMap(questionOf(page));
    await button(page, 'No, thanks').click();
    served.pause(true);
    await page.reload();
    await booted(page);
    served.pause(false);
    await choose(page, 'Saved runs');
    await expect(choiceOf(page)).toContainText('only the parts that you use');
    await passDelay(page);
    await expect(questionOf(page)).toHaveCount(0);
    expect(await steps()).toBe(0);
    await choiceOf(page).getByRole('checkbox').check();
    await expect.poll(steps).toBeGreaterThan(0);
  } finally {
    served.close();
    await context.close();
  }
});
