import { expect, test } from '@playwright/test';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { booted } from './cluster-page.ts';
import { openInFirefox } from './firefox.ts';
import { RAN, runJavaScript } from './javascript-run.ts';
import { replayInNode } from './replay.ts';
import { serveDist } from './serve-dist.ts';
import { statusOf } from './session.ts';

const SMALLEST = '#controlPlanes=1&workers=1';
/** `npm test -- --full` finds Firefox. */
const firefoxPath = process.env['FIREFOX'] ?? '';

// In CI, single-file.spec.ts checks the same run in Chromium's workers, and the Firefox test below checks it in one thread.
for (const placement of ['workers', 'in-thread'])
  test(`a run with JavaScript and Helm in Chromium has the same hash in Node: ${placement} @sweep`, async ({
    page,
  }) => {
    const served = await serveDist('/any/path/');
    try {
      // Our own server sends the policy to the workers. The other one has a base path.
      await page.goto(`${placement === 'workers' ? './' : served.url}${SMALLEST}&placement=${placement}`);
      await booted(page);
      await expect(page.locator('.xterm-rows:visible')).toContainText('$');
      const recording = await page.evaluate(runJavaScript);
      await expect(page.locator('.xterm-rows:visible')).toContainText(RAN);
      expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });
    } finally {
      served.close();
    }
  });

for (const [start, options] of Object.entries({ 'by default': '', 'all workers at once @sweep': '&placement=workers' }))
  test(`a cluster with JavaScript and Helm runs in Firefox, and Node replays its run to the same hash: ${start}`, async ({
    baseURL,
  }) => {
    test.skip(firefoxPath === '', SKIP_REASONS.firefox);
    const firefox = await openInFirefox(firefoxPath, new URL(SMALLEST + options, baseURL));
    try {
      const status = () => firefox.evaluate(() => window.kubarium?.session()?.status());
      await expect.poll(status, { timeout: 300_000 }).toMatchObject({ running: true, speed: 1 });
      expect(await firefox.evaluate(() => crossOriginIsolated)).toBe(true);
      await expect.poll(() => firefox.evaluate(() => document.body.textContent)).toContain('worker-1');
      const terminal = () => firefox.evaluate(() => document.querySelector('.xterm-rows')?.textContent ?? '');
      await expect.poll(terminal).toContain('$');
      const recording = await firefox.evaluate(runJavaScript);
      await expect.poll(terminal).toMatch(RAN);
      // A boot that fails takes 180 virtual seconds.
      expect(recording.until).toBeLessThan(180_000_000);
      expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });
    } finally {
      await firefox.close();
    }
  });

test('an old browser learns what it lacks', async ({ context }) => {
  for (const [file, lacks] of [
    ['', 'Element.prototype.checkVisibility'],
    ['embed.html', 'URL.canParse'],
    ['class.html', 'HTMLElement.prototype.popover'],
    ['dashboard.html', 'Element.prototype.checkVisibility'],
  ])
    await test.step(`without ${lacks}, /${file} says that it is too old, even if it can't parse the code`, async () => {
      const page = await context.newPage();
      await page.route('**/assets/*.js', (route) =>
        route.fulfill({ contentType: 'text/javascript', body: 'new syntax!' }),
      );
      const alert = page.getByRole('alert').filter({ hasText: 'Safari 17.4' });
      await page.goto(`./${file}`);
      await expect(alert).toHaveCount(0);
      await page.addInitScript(`delete ${lacks}`);
      await page.reload();
      await alert.getByRole('button', { name: 'Try it anyway' }).click();
      await expect(alert).toHaveCount(0);
      await page.close();
    });

  await test.step('without nested workers, the page says so and runs the cluster in one thread', async () => {
    const page = await context.newPage();
    await page.route(/\/assets\/hub-[^/]+\.js$/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: `delete globalThis.Worker;${await response.text()}` });
    });
    // The message is a toast, which would go away by itself.
    await page.clock.pauseAt(Date.now() + 60_000);
    await page.goto(`./${SMALLEST}&bare=true&placement=workers`);
    await expect(page.getByRole('alert').filter({ hasText: 'support nested module workers' })).toBeVisible();
    await page.clock.resume();
    await booted(page);
    expect(await statusOf(page)).toMatchObject({ placement: 'in-thread' });
  });
});
