import { expect, test } from '@playwright/test';
import { booted } from './cluster-page.ts';
import { launchFirefox } from './firefox.ts';
import { replayInNode } from './replay.ts';
import { statusOf } from './session.ts';

const SMALLEST = '#controlPlanes=1&workers=1';
/** `npm test -- --full` finds Firefox. */
const firefoxPath = process.env['FIREFOX'] ?? '';

test('a cluster boots in Firefox, and Node replays its run to the same hash', async ({ baseURL }) => {
  test.skip(firefoxPath === '', 'Firefox is not here: set FIREFOX to its path');
  const firefox = await launchFirefox(firefoxPath);
  try {
    await firefox.open(new URL(SMALLEST, baseURL).href);
    const status = () => firefox.evaluate(() => window.kubarium.session()?.status());
    await expect.poll(status, { timeout: 300_000 }).toMatchObject({ running: true, speed: 1 });
    await expect.poll(() => firefox.evaluate(() => document.body.textContent)).toContain('worker-1');
    const recording = await firefox.evaluate(async () => {
      const session = window.kubarium.session();
      if (session === undefined) throw new Error('no run is open');
      const { at } = await session.input({ kind: 'fault', command: 'power-off worker-1' });
      await session.runUntil(at + 10_000_000);
      return session.export();
    });
    // A boot that fails takes 180 virtual seconds.
    expect(recording.until).toBeLessThan(180_000_000);
    expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });
  } finally {
    await firefox.close();
  }
});

test('without nested workers, the page says so and runs the cluster in one thread', async ({ page }) => {
  await page.route(/\/assets\/hub-[^/]+\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `delete globalThis.Worker;${await response.text()}` });
  });
  await page.goto(`./${SMALLEST}&placement=workers`);
  await expect(page.getByRole('alert').filter({ hasText: 'no nested module workers' })).toBeVisible();
  await booted(page);
  expect(await statusOf(page)).toMatchObject({ placement: 'in-thread' });
});

test('without module workers, the page names browsers that have them', async ({ page }) => {
  // An old browser ignores the option `type`.
  await page.addInitScript('{ const Real = Worker; window.Worker = function (url) { return new Real(url); }; }');
  await page.goto('./');
  await expect(page.getByText('Open the page in a current Firefox')).toBeVisible();
});
