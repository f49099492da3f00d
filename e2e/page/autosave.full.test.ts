import { readFileSync } from 'node:fs';
import {
  BARE,
  booted,
  choose,
  ONE_WORKER,
  openCluster,
  openPaused,
  pasteLine,
  run,
  RUNNING_PODS,
  SMALL,
} from '../cluster-page.ts';
import {
  autosaveWithPicture,
  button,
  expectMessage,
  offerOf,
  openRunFile,
  storedEntries,
  storeRuns,
  terminalOf,
} from '../saved-runs.ts';
import { autosavesOf, passTime, recordingOf, resumeRun, statusOf } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, idle, test } from './harness/index.ts';
import type { Page } from './harness/page.ts';

const STILL_PAUSED = 'where you left off. It is still paused.';
const restingCard = (page: Page) => page.getByRole('region', { name: 'Resting' });
const hide = (page: Page, isHidden: boolean) =>
  page.evaluate((value) => void Object.defineProperty(document, 'hidden', { value, configurable: true }), isHidden);

/** Returns a function that makes the page's storage reject the next so many saves of a run. Pictures still fit. */
async function limitStorage(page: Page): Promise<(saves: number) => Promise<unknown>> {
  await page.addInitScript(() => {
    // The prototypes belong to all tests, so this changes each object on the way to a store.
    const after = (object, method, change) => {
      const original = object[method].bind(object);
      object[method] = (...args) => {
        const result = original(...args);
        change(result);
        return result;
      };
    };
    const limit = (store) => {
      const put = store.put.bind(store);
      store.put = (value, key) => {
        if (!('picture' in value) && window.rejectedSaves-- > 0) throw new DOMException('full', 'QuotaExceededError');
        return put(value, key);
      };
    };
    after(indexedDB, 'open', (opening) =>
      opening.addEventListener('success', () =>
        after(opening.result, 'transaction', (transaction) => after(transaction, 'objectStore', limit)),
      ),
    );
  });
  return (saves) => page.evaluate((count) => (window.rejectedSaves = count), saves);
}

/** Reloads the page, but the hub gets no messages until the returned function is called. */
async function reloadWithoutHub(page: Page): Promise<() => Promise<void>> {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    const held = [];
    window.Worker = class extends Worker {
      postMessage(...message) {
        held.push(() => postMessage.apply(this, message));
      }
    };
    window.startHub = () => {
      delete window.Worker.prototype.postMessage;
      for (const send of held) send();
    };
  });
  await page.reload();
  return () => page.evaluate(() => window.startHub());
}

test('a reload keeps the run, the files and the drafts, and tabs keep their own', async ({ page, context }) => {
  const cluster = await openCluster(page, BARE);
  await run(cluster, 'ssh worker-1 touch /tmp/kept; echo first-tab > made.txt');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByLabel('file', { exact: true }).selectOption('made.txt');
  await expect(page.locator('.view-lines')).toContainText('first-tab');
  await page.locator('.view-lines').click();
  await page.keyboard.insertText('my-draft');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('my-draft')]);

  await page.reload();
  await expect(offerOf(page)).toContainText('last command: ssh worker-1 touch /tmp/kept');
  await button(page, 'Continue').click();
  await expectMessage(page, 'Your run is back where you left off.');
  await run(cluster, 'clear; ssh worker-1 ls /tmp; cat made.txt');
  await expect(cluster.terminal).toContainText(/kept\s*first-tab/);
  // The user's own run downloads without asking.
  context.route(/^https:/, () => new Response('text of the mock\n'));
  await run(cluster, 'curl https://raw.githubusercontent.com/a/b/main/file');
  await expect(cluster.terminal).toContainText('text of the mock');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.view-lines')).toContainText('my-draft');
  await expect.poll(() => autosavesOf(page)).toHaveLength(1);

  const second = await openCluster(await context.newPage(), BARE);
  await button(offerOf(second.page), 'New cluster').click();
  await run(second, 'echo second-tab > other.txt');
  await expect
    .poll(async () => (await autosavesOf(page)).map((text) => /(first|second)-tab\\n/.exec(text)?.[1]).sort())
    .toEqual(['first', 'second']);
  await page.close();
  await choose(second.page, 'Files');
  await button(second.page, 'Saved runs').click();
  await button(second.page, 'Copy files here').click();
  await expectMessage(second.page, 'Copied 2 files');
  await run(second, 'cat made.txt.draft');
  await expect(second.terminal).toContainText('my-draft');
});

test('later runs delete neither a run with a file nor one with a title', async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  await run(cluster, 'touch mine.txt');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('["mine.txt"')]);
  await openCluster(page, `${BARE}&seed=2`);
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"isClosed":true')]);
  await button(page, 'Share').click();
  await page.getByLabel('Title').fill('Week 3');
  await page.keyboard.press('Escape');
  await expect.poll(() => autosavesOf(page)).toContainEqual(expect.stringContaining('Week 3'));
  await page.reload();
  await expect(offerOf(page)).toContainText('Week 3');
  await booted(page);

  const saved = JSON.parse(readFileSync('src/ui/session/fixtures/autosave-1.json', 'utf8'));
  const empty = { ...saved, files: [], drafts: [], isClosed: true, recording: { ...saved.recording, inputs: [] } };
  const savedAt = await page.evaluate(() => Date.now());
  await storeRuns(
    page,
    Array.from({ length: 12 }, (_, index) => ({ ...empty, id: `empty ${index}`, savedAt })),
  );
  await run(cluster, 'echo newest');
  await expect.poll(async () => (await autosavesOf(page)).length).toBe(12);
  await choose(page, 'Saved runs');
  const rows = page.getByRole('dialog').getByRole('listitem');
  await expect(rows.last()).toContainText('1 file · last command: touch mine.txt');
  await rows.filter({ hasText: 'Week 3' }).getByRole('button', { name: 'Continue' }).click();
  await expectMessage(page, 'Your run is back');
  await button(page, 'Share').click();
  await expect(page.getByLabel('Title')).toHaveValue('Week 3');
});

test('the page says that the storage is full, and warns before the user leaves', async ({ page }) => {
  const rejectSaves = await limitStorage(page);
  const cluster = await openCluster(page, BARE);
  expect(await page.warnsBeforeUnload()).toBe(false);
  await rejectSaves(1_000);
  await run(cluster, 'echo work');
  await expect(page.getByRole('alert')).toContainText("The browser's storage is full.");
  expect(await page.warnsBeforeUnload()).toBe(true);
});

test('a long run is back before its replay, rests while it is quiet, and keeps its hash', async ({ page, browser }) => {
  const cluster = await pauseAfterBoot(page);
  await run(cluster, 'kubectl create deployment web --image=nginx; echo my-notes > notes.txt');
  // A run gets a picture once it is two minutes long.
  await page.evaluate(() => window.kubarium.session()?.runUntil(121_000_000));
  await autosaveWithPicture(page);

  const startHub = await reloadWithoutHub(page);
  await expect(page.getByRole('region', { name: 'story' })).toContainText(/Restoring your run: 0:00 of \d/);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await expect(cluster.terminal).toContainText('deployment.apps/web created');
  await expect(page.getByRole('region', { name: 'timeline' })).toContainText('create deployment');
  await expect(page.getByRole('group', { name: 'records pane' })).toContainText('as soon as the replay has finished');
  await pasteLine(page, 'cat notes.txt | tr a-z A-Z');
  await expectMessage(page, 'This will run as soon as');
  await startHub();
  await expectMessage(page, STILL_PAUSED);
  await expect(button(page, 'Run')).toBeVisible();
  await resumeRun(page);
  await expect(cluster.terminal).toContainText(/web created\s*laptop:~\$ cat notes.txt \| tr a-z A-Z\s*MY-NOTES/);
  await expect(page.getByText('Continue your last run?')).toHaveCount(0);

  await hide(page, true);
  await expect(restingCard(page)).toContainText('its clock has stopped');
  await expect.poll(() => statusOf(page)).toMatchObject({ running: false });
  await hide(page, false);
  await page.getByRole('main').hover();
  await expect(restingCard(page)).toHaveCount(0);
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true });
  await run(cluster, 'kubectl get pods');
  await expect(cluster.terminal).toContainText(/web-\S+\s+1\/1\s+Running/);

  const recording = JSON.stringify(await recordingOf(page));
  await page.close();
  const other = await openCluster(await browser.newPage(), BARE);
  await openRunFile(other.page, recording);
  await expectMessage(other.page, 'This is the recorded run, event for event.');
});

test('a cluster does not rest while something is going on @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await passTime(page, 40);
  const staysAwake = async (): Promise<void> => {
    await resumeRun(page);
    await hide(page, true);
    const { now } = await statusOf(page);
    await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now + 3_000_000);
    await expect(restingCard(page)).toHaveCount(0);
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
  await expect(restingCard(page)).toBeVisible();
  await idle(2);
  await expect(page.getByText(/^runs at /)).toHaveCount(0);
  await hide(page, false);
  await page.keyboard.press('Shift');
  await expect(restingCard(page)).toHaveCount(0);
});

test('a full storage drops its pictures, and a long run opens without one @sweep', async ({ page, context }) => {
  const rejectSaves = await limitStorage(page);
  const cluster = await openPaused(page, ONE_WORKER);
  await run(cluster, 'echo first');
  await passTime(page, 70);
  await autosaveWithPicture(page);
  await rejectSaves(1);
  await run(cluster, 'echo second');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('echo second')]);
  await expect.poll(() => storedEntries(page)).not.toContainEqual(expect.objectContaining({ hasPicture: true }));
  await page.close();

  const other = await context.newPage();
  await other.goto(`./${ONE_WORKER}`);
  await button(other, 'Continue').click();
  await expectMessage(other, STILL_PAUSED);
  await expect(terminalOf(other)).toContainText('second');
  await autosaveWithPicture(other);

  // Deleting a run deletes its picture too.
  await other.goto(`./${BARE}`);
  await choose(other, 'Saved runs');
  await button(other.getByRole('dialog'), /^Delete/).click();
  await expect.poll(() => storedEntries(other)).toEqual([]);
});

test("an example shows each command once, and a replay doesn't show one that it refuses @sweep", async ({ page }) => {
  await page.goto(`./${SMALL}&example=checkout`);
  const log = page.getByRole('log', { name: 'Terminal 1 output' });
  await expect(log).toContainText(/visit \S+checkout/);
  await booted(page);
  await expect(page.getByRole('complementary', { name: 'browser' })).toBeVisible();
  await expect(log.getByRole('heading', { name: /visit \S+checkout/ })).toHaveCount(1);
  await pasteLine(page, 'echo mine');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('echo mine')]);

  await page.reload();
  await button(page, 'Continue').click();
  await button(page, 'Pause the replay').click();
  await expect(page.getByRole('complementary', { name: 'browser' })).toBeVisible();
  await pasteLine(page, 'echo too-early');
  await expectMessage(page, 'The recording is still being replayed.');
  await button(page, 'Resume the replay').click();
  await expectMessage(page, 'Your run is back');
  await expect(terminalOf(page)).toContainText('echo mine');
  await expect(terminalOf(page)).not.toContainText('too-early');
});
