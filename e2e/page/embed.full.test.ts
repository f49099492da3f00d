import { ONE_WORKER, openPaused, run } from '../cluster-page.ts';
import { button } from '../saved-runs.ts';
import { passTime } from '../session.ts';
import { expect, test } from './harness/index.ts';

test('the poster of a bad address names the cause', async ({ page }) => {
  for (const [address, text] of [
    ['#r=0123abcd.abc', 'This link is incomplete'],
    ['?view=pie#example=shop', 'view must be one of map, apps, calls, why, lanes, space-time, charts: got pie'],
    ['?charts=worker-1+pie#example=shop', 'a metric must be one of cpu, memory: got pie'],
    ['', 'The URL needs'],
  ]) {
    await page.goto(`./embed.html${address}`);
    await expect(page.getByRole('status')).toContainText(text);
    await expect(page.getByRole('button')).toHaveCount(0);
  }
});

test('a frame shows each view of a run, even without storage @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await run(cluster, 'kubectl create deployment web --image=nginx --replicas=2');
  await passTime(page, 8);
  await button(page, 'Share').click();
  await button(page, 'Copy an iframe').click();
  const [, address = ''] = /src="(.+?)"/.exec(await page.getByLabel('HTML for a slide').inputValue()) ?? [];

  // Chromium refuses all storage to a frame of another site.
  await page.addInitScript(() => {
    const refuse = () => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) window[name] = new Proxy({}, { get: refuse });
  });
  for (const [words, text] of [
    ['why&about=pod web creator', /you typed\s*kubectl create deployment web/],
    ['space-time&about=command', /Save as SVG/],
    ['apps', /web.*nginx/s],
    ['calls', /web.*Ready/s],
    ['lanes', /elections/],
    ['charts&charts=deployment/web+pods', /Metrics: web.*\d Ready, \d desired/s],
  ] as const) {
    await page.goto(address.replace('view=map', `view=${words}`));
    await button(page, 'Run').click();
    await expect(button(page, 'From the start')).toBeVisible();
    await expect(page.locator('[data-view]'), words).toContainText(text);
    await expect(page.getByLabel('map of the cluster')).toHaveCount(0);
  }
});
