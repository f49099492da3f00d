import { expect, test, type Page } from '@playwright/test';
import { choose, openPaused, pasteLine, run, RUNNING_PODS } from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { autosavesOf, passTime, recordingOf, resumeRun, statusOf } from './session.ts';

const TINY = '#controlPlanes=1&workers=1&placement=in-thread';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const story = (page: Page) => page.getByRole('region', { name: 'story' });
const resting = (page: Page) => page.getByRole('region', { name: 'Resting' });

/** The keys of all stored values, including the pictures. `clear`: the pictures are deleted, as by another build. */
const storedKeys = (page: Page, clear = false): Promise<string[]> =>
  page.evaluate(
    (clears) =>
      new Promise((resolve) => {
        const opening = indexedDB.open('kubarium');
        opening.onsuccess = () => {
          const store = opening.result.transaction('runs', 'readwrite').objectStore('runs');
          const reading = store.getAllKeys();
          reading.onsuccess = () => {
            const keys = reading.result.map(String);
            for (const key of keys) if (clears && key.endsWith('/picture')) store.delete(key);
            resolve(keys);
          };
        };
      }),
    clear,
  );

/** Waits for an autosave of a paused run's present. */
async function autosaved(page: Page): Promise<void> {
  const { now } = await statusOf(page);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining(`"until":${now},`)]);
  await expect.poll(() => storedKeys(page)).toHaveLength(2);
}

/** Reloads the page, but the simulation only starts when the returned function is called. */
async function reloadWithoutHub(page: Page): Promise<() => void> {
  let start = (): void => undefined;
  const started = new Promise<void>((resolve) => (start = resolve));
  await page.route(/\/hub-[\w-]+\.js$/, async (route) => {
    await started;
    await route.continue();
  });
  await page.reload();
  return start;
}

const hide = (page: Page, isHidden: boolean) =>
  page.evaluate((value) => void Object.defineProperty(document, 'hidden', { value, configurable: true }), isHidden);

test('a long run is back before its replay, rests while it is quiet, and keeps its hash', async ({ page }) => {
  const cluster = await openPaused(page, TINY);
  await run(cluster, 'kubectl create deployment web --image=nginx; echo my-notes > notes.txt');
  await passTime(page, 70);
  await autosaved(page);

  const startHub = await reloadWithoutHub(page);
  await expect(story(page)).toContainText(/Restoring your run: 0:00 of \d/);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await expect(cluster.terminal).toContainText('deployment.apps/web created');
  await expect(page.getByRole('region', { name: 'timeline' })).toContainText('create deployment');
  await expect(page.getByRole('group', { name: 'records pane' })).toContainText('as soon as the replay has finished');
  await pasteLine(page, 'cat notes.txt | tr a-z A-Z');
  await expect(page.getByText('This will run as soon as').first()).toBeAttached();
  startHub();
  await expect(page.getByText('where you left off. It is still paused.').first()).toBeAttached();
  await expect(button(page, 'Run')).toBeVisible();
  await resumeRun(page);
  await expect(cluster.terminal).toContainText(/web created\s*laptop:~\$ cat notes.txt \| tr a-z A-Z\s*MY-NOTES/);
  await expect(page.getByText('Continue your last run?')).toHaveCount(0);

  await hide(page, true);
  await expect(resting(page)).toContainText('its clock has stopped');
  await expect.poll(() => statusOf(page)).toMatchObject({ running: false });
  await hide(page, false);
  await page.mouse.move(300, 300);
  await expect(resting(page)).toHaveCount(0);
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true });
  await run(cluster, 'kubectl get pods');
  expect(replayInNode(await recordingOf(page), 'in-thread')).toMatchObject({ same: true });
});

test('a cluster does not rest while something is going on @sweep', async ({ page }) => {
  await page.clock.install();
  const cluster = await openPaused(page, TINY);
  await passTime(page, 40);
  const staysAwake = async (): Promise<void> => {
    await resumeRun(page);
    await hide(page, true);
    const { now } = await statusOf(page);
    await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now + 3_000_000);
    await expect(resting(page)).toHaveCount(0);
    await hide(page, false);
  };
  await run(cluster, 'sleep 600 &');
  await staysAwake();
  await run(cluster, 'kill %1; wait');
  await pasteLine(page, 'sleep 600');
  await staysAwake();
  await page.keyboard.press('Control+c');
  await page.getByRole('tab', { name: 'Present' }).click();
  await staysAwake();
  await page.getByRole('tab', { name: 'Explore' }).click();
  await hide(page, true);
  await expect(resting(page)).toBeVisible();
  await page.clock.runFor(2_000);
  await expect(page.getByText(/^runs at /)).toHaveCount(0);
  await hide(page, false);
  await page.keyboard.press('Shift');
  await expect(resting(page)).toHaveCount(0);
});

test('Undo is prepared during a long replay, and a run opens without its picture too @sweep', async ({ page }) => {
  const cluster = await openPaused(page, TINY);
  await page.evaluate(() => localStorage.setItem('kubarium.threads', 'workers'));
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }));
  await passTime(page, 300);
  await run(cluster, 'kubectl create configmap last');
  await autosaved(page);

  await page.reload();
  await expect(page.getByText('where you left off. It is still paused.').first()).toBeAttached();
  expect(page.workers().filter((worker) => /\/hub-/.test(worker.url()))).toHaveLength(2);
  await button(page, 'Undo').click();
  await expect(page.getByText(/Back at .* before: kubectl create configmap last/).first()).toBeAttached();
  await run(cluster, 'kubectl get configmap last');
  await expect(cluster.terminal).toContainText('NotFound');
  expect(replayInNode(await recordingOf(page), 'in-thread')).toMatchObject({ same: true });
  await autosaved(page);

  const other = await page.context().newPage();
  await page.close();
  await other.goto('./icon.svg');
  await storedKeys(other, true);
  await other.goto(`./${TINY}`);
  await button(other, 'Continue').click();
  await expect(other.getByText('where you left off. It is still paused.').first()).toBeAttached();
  await expect(other.locator('.xterm-rows:visible')).toContainText('NotFound');
  await autosaved(other);

  await other.goto('./#bare=true&controlPlanes=1&workers=1');
  await choose(other, 'Saved runs');
  await other
    .getByRole('dialog')
    .getByRole('button', { name: /^Delete/ })
    .click();
  await expect.poll(() => storedKeys(other)).toEqual([]);
});

test('a full storage loses its pictures, so that the work is saved @sweep', async ({ page }) => {
  const cluster = await openPaused(page, TINY);
  await run(cluster, 'echo first');
  await passTime(page, 130);
  await autosaved(page);
  const pictures = () =>
    page.evaluate(
      () =>
        new Promise((resolve) => {
          const opening = indexedDB.open('kubarium');
          opening.onsuccess = () => {
            const reading = opening.result.transaction('runs').objectStore('runs').getAll();
            reading.onsuccess = () => resolve(reading.result.filter(({ picture }) => picture).length);
          };
        }),
    );
  await expect.poll(pictures).toBe(1);
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value) {
      if ('picture' in value) return put.call(this, value);
      IDBObjectStore.prototype.put = put;
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await run(cluster, 'echo second');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('echo second')]);
  await expect.poll(pictures).toBe(0);
});
