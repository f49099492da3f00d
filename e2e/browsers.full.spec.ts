import { expect, test } from '@playwright/test';
import type { Recording } from '../src/sim/session.ts';
import { booted } from './cluster-page.ts';
import { openInFirefox } from './firefox.ts';
import { replayInNode } from './replay.ts';
import { serveDist } from './serve-dist.ts';
import { statusOf } from './session.ts';

const SMALLEST = '#controlPlanes=1&workers=1';
/** `npm test -- --full` finds Firefox. */
const firefoxPath = process.env['FIREFOX'] ?? '';

/**
 * Runs in the page. It starts the sample operator, and a program whose output would show the browser's stack, mathematics or time zone.
 * Then the machine loses its power.
 */
async function runJavaScript(): Promise<Recording> {
  const session = window.kubarium.session();
  if (session === undefined) throw new Error('no run is open');
  await session.pause();
  const program = `let depth = 0, list = [];
    for (let n = 0; n < 9999; n++) list = [list];
    for (const f of [function f() { depth++; f() }, () => list.flat(1e9), () => JSON.stringify(list)])
      try { f() } catch (error) { console.log(error.message, depth) }
    console.log(Math.random(), Math.sin(1e9), 7 ** 0.1, String(new Date()));
    for (;;) Date.now()`;
  const lines = [
    'kubectl apply -f operator/crd.yaml; kubectl apply -k operator; sleep 2; kubectl apply -f operator/blog.yaml',
    `kubectl run probe --image=node:22-alpine --restart=Never -- node -e '${program.replaceAll('\n', ' ')}'`,
    'kubectl wait --for=create deployment/blog --timeout=1m',
    'kubectl wait pod/probe --for=jsonpath={.status.phase}=Failed --timeout=1m',
    'clear; kubectl logs probe; kubectl get deployment blog -o name',
  ];
  const text = JSON.stringify({ session: 1, kind: 'line', text: lines.join('; ') });
  const { at } = await session.input({ kind: 'text', process: 'laptop/terminal', text });
  await session.runUntil(at + 35_000_000);
  await session.input({ kind: 'fault', command: 'power-off worker-1' });
  await session.runUntil(at + 45_000_000);
  return session.export();
}

/** The terminal's text after `runJavaScript`. */
const RAN = /stack overflow \d{3}.*GMT\+0000.*limit of \d+ steps.*deployment\.apps\/blog/s;

for (const placement of ['workers', 'in-thread'])
  test(`a run with JavaScript in Chromium has the same hash in Node: ${placement}`, async ({ page }) => {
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

for (const [start, options] of Object.entries({ 'by default': '', 'all workers at once': '&placement=workers' }))
  test(`a cluster with JavaScript runs in Firefox, and Node replays its run to the same hash: ${start}`, async ({
    baseURL,
  }) => {
    test.skip(firefoxPath === '', 'Firefox is not here: set FIREFOX to its path');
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
