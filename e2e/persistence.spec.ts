import { readFile } from 'node:fs/promises';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { BARE, openPaused, run } from './cluster-page.ts';
import { chooseTab } from './course-page.ts';

const PROGRESS = 'src/ui/lessons/fixtures/progress-1.json';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const cardOf = (page: Page) => page.getByRole('region', { name: 'This browser may delete your work' });

/** Lets the browser act as Safari does. Returns the number of the page's requests for persistent storage. */
async function answerWith(page: Page, isGranted: boolean): Promise<() => Promise<number>> {
  await page.addInitScript((answer) => {
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
    navigator.storage.persist = async () => {
      sessionStorage['requests'] = Number(sessionStorage['requests'] ?? 0) + 1;
      return answer;
    };
  }, isGranted);
  return () => page.evaluate(() => Number(sessionStorage['requests'] ?? 0));
}

async function downloaded(page: Page, name: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFile(await download.path(), 'utf8');
}

const drop = (page: Page, text: string): Promise<void> =>
  page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'kubarium-progress (1).json'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, text);

test('the page asks for persistent storage with the first work, and tells a refusal once @sweep', async ({ page }) => {
  const requests = await answerWith(page, false);
  const cluster = await openPaused(page, BARE);
  expect(await requests()).toBe(0);
  await run(cluster, 'echo my-work');
  await cardOf(page).getByRole('button', { name: 'Saved runs' }).click();
  await expect(page.getByRole('dialog')).toContainText('It may still delete them.');
  expect(await downloaded(page, 'Download the run')).toContain('echo my-work');

  await page.goto('about:blank');
  await page.goto(`./${BARE}&lesson=`);
  await chooseTab(page, 'My work');
  await page.getByLabel('Open a progress file').setInputFiles(PROGRESS);
  await expect(page.getByRole('dialog')).toContainText('This browser may delete your progress.');
  expect(await requests()).toBe(1);
  await expect(cardOf(page)).toHaveCount(0);
});

test('a progress file opens by a button and by a drop, and joins the present progress', async ({ page }) => {
  const requests = await answerWith(page, true);
  const list = page.getByRole('dialog', { name: 'Course' });
  const text = await readFile(PROGRESS, 'utf8');
  await page.goto(`./${BARE}&lesson=`);
  await chooseTab(page, 'My work');
  await page.getByLabel('Open a progress file').setInputFiles('package.json');
  await expect(list.getByRole('alert')).toContainText('This is not a progress file.');
  expect(await requests()).toBe(0);
  await page.getByLabel('Open a progress file').setInputFiles(PROGRESS);
  await expect(list.getByRole('status')).toContainText('1 done');
  await expect(list).toContainText('Your progress stays in this browser.');
  expect(await requests()).toBe(1);
  expect(await downloaded(page, 'Download my progress')).toBe(text);
  await chooseTab(page, 'Lessons');
  await list.getByRole('searchbox').fill('it-comes-back');
  await expect(list.locator('[data-lesson="it-comes-back"]')).toContainText('Done');
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([]);

  await page.reload();
  await button(page, 'Close').click();
  await drop(page, text.slice(0, 200));
  await expect(page.getByRole('alert')).toContainText('truncated or damaged');
  await drop(page, `\ufeff${text.replace('it-comes-back', 'tour').replaceAll('\n', '\r\n')}`);
  await expect(list.getByRole('status')).toContainText('1 done, 1 started');
  for (const name of ['tour', 'it-comes-back']) {
    await list.getByRole('searchbox').fill(name);
    await expect(list.locator(`[data-lesson="${name}"]`)).toContainText('Done');
  }
  await expect(cardOf(page)).toHaveCount(0);
});
