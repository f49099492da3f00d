import { readFile } from 'node:fs/promises';
import { deflateRawSync } from 'node:zlib';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { BARE, closeAllPages, openPaused, run } from './cluster-page.ts';
import { autosavesOf, passTime, pauseRun } from './session.ts';

const TINY = '#controlPlanes=1&workers=1&placement=in-thread';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const said = (page: Page, text: string) => expect(page.getByText(text).first()).toBeAttached();
const clockOf = (page: Page) => page.locator('header output').first();
const cardOf = (page: Page) => page.getByRole('region', { name: 'Shared run' });
const TITLE = 'A <b>worker</b> & its kubelet';

async function expectAccessible(page: Page, part: string): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).include(part).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
}

test.describe.serial('a shared run', () => {
  let page: Page;
  let link = '';
  let file = '';
  let moment = '';
  test.beforeAll(async ({ browser }) => void (page = await (await browser.newContext()).newPage()));
  test.afterAll(closeAllPages);

  const openFile = async (text: string): Promise<void> => {
    await button(page, 'Share').click();
    const chosen = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(text) };
    await page.getByLabel('Open a file').setInputFiles(chosen);
  };
  const ofAnotherBuild = (text: string): string =>
    text.replace(/"build": ?"\w+"/, '"build":"ffffffff"').replace(/"hash": ?"\w+"/, '"hash":"ff"');

  test('Share makes a link and a file with the title, the moment and the view', async () => {
    const cluster = await openPaused(page, TINY);
    await run(cluster, 'kubectl delete pod x');
    await passTime(page, 4);
    await cluster.target('component:worker-1/kubelet').click();
    await page.getByRole('tab', { name: 'Logs' }).click();
    await button(page, 'Step back').click();
    await expect(clockOf(page)).toHaveAttribute('title', /earlier moment/);
    moment = (await clockOf(page).textContent()) ?? '';
    await button(page, 'Share').click();
    await page.getByLabel('Title').fill(TITLE);
    await button(page, 'Copy a link').click();
    link = await page.getByLabel('link to this run').inputValue();
    expect(link).toMatch(/#r=[0-9a-f]{8}\.[\w-]+\.[0-9a-f]{8}$/);
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate(() => navigator.clipboard.writeText('something else'));
    await button(page, 'Copy a link').click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(link);
    await expectAccessible(page, 'dialog');
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').click()]);
    file = await readFile(await download.path(), 'utf8');
    expect(JSON.parse(file)).toMatchObject({
      format: 'kubarium/2',
      title: TITLE,
      story: { commands: [{ line: 'kubectl delete pod x', status: 1 }] },
    });
  });

  test('an autosave of another build continues, and its successor replaces it', async () => {
    await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"status":1')]);
    await page.goto('./icon.svg');
    const [saved = ''] = await autosavesOf(page);
    await page.evaluate(
      (text) =>
        new Promise((resolve) => {
          const opening = indexedDB.open('kubarium');
          opening.onsuccess = () => {
            const writing = opening.result.transaction('runs', 'readwrite');
            writing.objectStore('runs').put(JSON.parse(text));
            writing.oncomplete = () => resolve(undefined);
          };
        }),
      ofAnotherBuild(saved),
    );
    await page.goto(`./${BARE}`);
    await button(page, 'Continue').click();
    await said(page, 'Your run is back where you left off.');
    await expect.poll(() => autosavesOf(page)).toEqual([expect.not.stringContaining('"ffffffff"')]);
    await pauseRun(page);
  });

  test('a cut link says so, and opens nothing', async () => {
    await page.goto('about:blank');
    await page.goto(link.slice(0, -20));
    await expect(page.getByRole('alert')).toContainText('This link is incomplete');
    expect(await page.evaluate(() => window.kubarium.session() === undefined)).toBe(true);
  });

  test('the link shows a card, the moment and the view, and plays', async () => {
    await page.goto(link);
    await expect(cardOf(page).getByRole('heading')).toHaveText(TITLE);
    await said(page, 'This is the recorded run, event for event.');
    await expect(clockOf(page)).toHaveText(moment);
    await expect(page.getByRole('tab', { name: 'Logs' })).toHaveAttribute('aria-selected', 'true');
    await expectAccessible(page, '[aria-label="Shared run"]');
    await button(page, 'Play').click();
    await expect(cardOf(page)).toHaveCount(0);
    await expect(clockOf(page)).toHaveAttribute('title', 'virtual time');
  });

  test('a recording of another build has the same outcome', async () => {
    await openFile(ofAnotherBuild(file));
    await expect(cardOf(page)).toContainText('The replay has the same outcome.');
    await button(page, 'Go to the moment').click();
    await expect(cardOf(page)).toHaveCount(0);
    await expect(clockOf(page)).toHaveText(moment);
  });

  test('a recording of another build names its first difference, and leads there', async () => {
    await openFile(ofAnotherBuild(file).replace('"status": 1', '"status": 0'));
    const difference = page.getByRole('alert', { name: 'The replay differs' });
    const go = difference.getByRole('button', { name: /^Go to \d:\d\d$/ });
    const time = (await go.textContent())?.slice(-4) ?? '';
    await expect(difference).toContainText(
      `At ${time}, kubectl delete pod x exited with code 1 instead of the recorded 0.`,
    );
    for (const card of [cardOf(page), difference]) await expect(card).toBeInViewport({ ratio: 1 });
    await expectAccessible(page, '[aria-label="The replay differs"]');
    expect(moment).not.toContain(time);
    await go.click();
    await expect(clockOf(page)).toContainText(time);
  });

  test('a link with #run= opens, and a run that is too long for a link is offered as a file', async () => {
    const noise = Array.from({ length: 700 }, (_, n) => ((n * n * n * 7_919) % 999_983).toString(36)).join('');
    const text = JSON.stringify({ session: 1, kind: 'line', text: `echo from-an-old-link # ${noise}` });
    const old = {
      ...{ format: 'kubarium/1', seed: 1, epoch: 1_767_225_600_000_000, until: 2_000_000, hash: '' },
      topology: { controlPlanes: 1, workers: 1 },
      inputs: [{ at: 1_000_000, kind: 'text', process: 'laptop/terminal', text }],
    };
    await page.goto(`./#run=${deflateRawSync(JSON.stringify(old)).toString('base64url')}`);
    await expect(cardOf(page)).toContainText('This run is 0:02 long.');
    await expect(page.getByRole('alert', { name: 'A run from an older release' })).toContainText('may end differently');
    await button(page, 'What has changed').click();
    await expect(page.getByRole('article', { name: 'Changelog' })).toContainText('CoreDNS');
    await page.keyboard.press('Escape');
    await expect(page.locator('.xterm-rows:visible')).toContainText('from-an-old-link');
    await button(page, 'Share').click();
    await button(page, 'Copy a link').click();
    await expect(page.getByRole('dialog')).toContainText(/The link would be \d,\d+ characters/);
    await expect(page.getByLabel('link to this run')).toHaveCount(0);
  });
});
