import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import type { Recording } from '../src/sim/session.ts';
import { ROLL_OUT } from '../src/ui/examples/examples.ts';
import { boxOf, choose } from './cluster-page.ts';
import { pressByKeyboard } from './keyboard.ts';
import { pauseRun, recordingOf } from './session.ts';
import { visibleWords } from './visible-words.ts';

const PICTURES = process.env['PICTURES'];
/** What a first visit may download until the shop is serving: the measured figures plus at most 10%. */
const MAX_REQUESTS = 180;
const MAX_GZIP_BYTES = 1_755_000;

test('an address without parameters opens a shop with visitors and one invitation @quick', async ({ page }) => {
  const requested = new Set<string>();
  /** The run at the moment when the page first asked for the browser's code. The count ends there. */
  let beforeBrowser: Promise<Recording> | undefined;
  page.context().on('request', (request) => {
    const path = new URL(request.url()).pathname.replace(/\/$/, '/index.html');
    if (/^\/assets\/browser-.{8}\.js$/.test(path)) beforeBrowser ??= recordingOf(page);
    if (beforeBrowser === undefined) requested.add(path);
  });
  await page.goto('./');
  const line = page.getByRole('region', { name: 'story' }).getByRole('region', { name: 'example' });
  await expect(line).toContainText('Drag Power off onto worker-2.');
  await expect(page.getByRole('tab', { name: 'Machines' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('group', { name: 'requests' })).toHaveText('100% served');
  const browser = page.getByRole('complementary', { name: 'browser' });
  await expect(browser.frameLocator('iframe').getByRole('heading')).toHaveText('The Shop 1.0');
  expect(JSON.stringify((await beforeBrowser)?.inputs)).toContain('visit http://');
  const bytes = [...requested].reduce((sum, path) => sum + gzipSync(readFileSync(`dist${path}`)).length, 0);
  console.log(`Until the shop is serving: ${requested.size} requests, ${bytes} bytes with gzip`);
  expect(requested.size).toBeLessThanOrEqual(MAX_REQUESTS);
  expect(bytes).toBeLessThanOrEqual(MAX_GZIP_BYTES);
  const log = page.getByRole('region', { name: 'etcd log' });
  await expect(log).toContainText('Deployment shop 6 available');
  await expect(log.getByRole('row').filter({ hasNotText: 'shop' })).toHaveCount(0);
  const words = await visibleWords(page.locator('body'));
  const browserWords = await visibleWords(browser);
  expect(words).toEqual(expect.arrayContaining(['Kubarium', 'worker-2.', 'service/shop', 'available']));
  expect(words.length - browserWords.length, words.join(' ')).toBeLessThanOrEqual(170);
  expect(browserWords.length, browserWords.join(' ')).toBeLessThanOrEqual(10);
  expect((await boxOf(page.getByRole('main'))).height).toBeGreaterThanOrEqual(400);
  const controls = page.locator(
    ':is(button, a, input, select, [role=slider]):visible:not(main *, .xterm *, #timeline-tools *, [aria-label=browser] *)',
  );
  expect(await controls.count()).toBeLessThanOrEqual(32);
  const browserControls = browser.locator(':is(button, a, input, select):visible:not([aria-label="Recent loads"] *)');
  expect(await browserControls.count()).toBeLessThanOrEqual(6);
  await pauseRun(page);
  await page.locator('[data-target="machine:worker-2"]').focus();
  await page.keyboard.press('o');
  const forecast = page.getByRole('region').filter({ has: page.getByRole('heading', { name: 'Power off: worker-2' }) });
  await expect(forecast.getByRole('paragraph')).toHaveText(['worker-2 will be powered off.']);
  await page.keyboard.press('Escape');
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/opening.png` });
  await page.getByRole('button', { name: 'Examples', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveCount(18);
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/dialog.png` });
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await pressByKeyboard(page.getByRole('button', { name: 'Roll out 2.0' }));
  await expect(page.locator('.xterm-rows:visible')).toContainText(ROLL_OUT);
  for (const component of ['etcd', 'kube-scheduler'])
    await expect(page.locator(`[data-target$="/${component}"][data-leads="true"]`)).toHaveCount(1);
  await choose(page, 'Empty cluster');
  await expect(line).toHaveCount(0);
  await expect(page.locator('[data-key^="/registry/pods/default/"]')).toHaveCount(0);
  expect(page.url()).toMatch(/#seed=1$/);
});
