import { expect, test as base } from '@playwright/test';
import { must } from '../src/lib/assert.ts';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { RAN, runJavaScript } from './javascript-run.ts';
import { replayInNode } from './replay.ts';
import { fileUrl } from './single-file.ts';
import { openWebKit, type WebKit } from './webkit.ts';

/** `npm test -- --full` finds the driver. */
const driverPath = process.env['WEBKIT_DRIVER'] ?? '';
const SLOWLY = { timeout: 300_000 };

const test = base.extend<{ webkit: WebKit }>({
  async webkit({ baseURL: _ }, use, info) {
    info.skip(driverPath === '', SKIP_REASONS.webkit);
    const webkit = await openWebKit(driverPath);
    try {
      await use(webkit);
    } finally {
      await webkit.close();
    }
  },
});

const textOf = (webkit: WebKit, selector: string) => () =>
  webkit.evaluate((all) => [...document.querySelectorAll(all)].map((one) => one.textContent).join('\n'), selector);
const statusOf = (webkit: WebKit) => () => webkit.evaluate(() => window.kubarium?.session()?.status());

async function runCommand(webkit: WebKit, line: string, output: RegExp): Promise<void> {
  await expect.poll(textOf(webkit, '.xterm-rows')).toContain('$');
  await webkit.click('.xterm');
  await webkit.type(`${line}\n`);
  await expect.poll(textOf(webkit, '.xterm-rows')).toMatch(output);
}

for (const [placement, options, tag, file = ''] of [
  ['workers', '', '@ci'],
  ['in-thread', '&placement=in-thread', '@sweep'],
  ['workers', '', 'in the single file @sweep', fileUrl()],
])
  test(`WebKit boots, takes a command and a fault, and Node replays its run to the same hash: ${placement} ${tag}`, async ({
    webkit,
    baseURL,
  }) => {
    await webkit.goto(new URL(`${file}#controlPlanes=1&workers=1${options}`, baseURL));
    await expect.poll(statusOf(webkit), SLOWLY).toMatchObject({ running: true, speed: 1 });
    // A slow run leaves the workers time to catch up, also on a busy computer.
    await webkit.evaluate(() => window.kubarium.session()?.setSpeed(0.1));
    await expect.poll(statusOf(webkit), SLOWLY).toMatchObject({ placement });
    await webkit.evaluate(() => window.kubarium.session()?.setSpeed(1));
    await runCommand(webkit, 'k get no', /worker-1\s+Ready/);
    // The code for this command loads late, in the workers of the laptop and of the API server.
    await runCommand(webkit, 'k explain po.spec.nodeName', /assign-pod-node/);

    await webkit.evaluate(runJavaScript);
    await expect.poll(textOf(webkit, '.xterm-rows')).toMatch(RAN);
    await webkit.click('[data-fault="power-off"]', '[data-target="machine:cp-1"]');
    await expect.poll(textOf(webkit, '[aria-label="story"]')).toContain('you powered off cp-1');
    const recording = must(await webkit.evaluate(() => window.kubarium.session()?.export()));
    // A run also goes on without a worker that has failed.
    expect(recording.inputs.map(({ kind }) => kind)).not.toContain('worker-lost');
    expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });
  });

test('WebKit plays a step of a lesson, and its editor checks and applies a manifest @sweep', async ({
  webkit,
  baseURL,
}) => {
  const stage = () =>
    webkit.evaluate(() => document.querySelector('[aria-label="lesson"]')?.getAttribute('data-stage'));
  await webkit.goto(new URL('icon.svg', baseURL));
  await webkit.evaluate(() => localStorage.setItem('kubarium.offline', 'false'));
  await webkit.goto(new URL('#lesson=it-comes-back&placement=in-thread', baseURL));
  await expect.poll(stage, SLOWLY).toBe('predict');
  await webkit.click('[aria-label="prediction"] label');
  await webkit.click('[aria-label="prediction"] [type="submit"]');
  await expect.poll(stage).toBe('act');
  await runCommand(webkit, 'kubectl delete $(kubectl get pods -o name | head -1)', /deleted/);
  await expect.poll(stage).toBe('reveal');

  await runCommand(webkit, 'vi v\nione\ntwo\uE00Cggdd:wq\ntr a-z A-Z <v', /<v\s*TWO/);

  // The tools of the etcd log stay inside the page.
  await webkit.click('[aria-label="terminals"] [role="tab"]:nth-child(2)');
  await webkit.click('[title^="Show every entry"]');
  const right = () =>
    document.querySelector('[aria-label="etcd log"]')?.parentElement?.querySelector('select')?.getBoundingClientRect()
      .right;
  await expect.poll(() => webkit.evaluate(right)).toBeGreaterThan(1000);
  expect(await webkit.evaluate(right)).toBeLessThan(1280);

  await webkit.click('[aria-label="dock"] [class*="opener"]');
  await expect.poll(textOf(webkit, '.monaco-editor .view-line')).toContain('apiVersion');
  await webkit.click('[title^="Saves the file"]');
  await expect.poll(textOf(webkit, '.xterm-rows')).toMatch(/apply -f web\.yaml.*(created|configured|invalid)/s);
  // The mark comes from the editor's own worker.
  await webkit.click('.monaco-editor .view-line');
  await webkit.type('\n]');
  await expect
    .poll(() => webkit.evaluate(() => document.querySelectorAll('.squiggly-error').length))
    .toBeGreaterThan(0);

  // WebKit gives no persistent storage here. Its user has declined the offline copy.
  await webkit.click('[aria-label="This browser may delete your work"] button');
  await expect.poll(textOf(webkit, '[aria-label="Offline use"]')).toContain('only the parts that you use');
  const countKept = async () => (await (await caches.open((await caches.keys())[0] ?? '')).keys()).length;
  expect(await webkit.evaluate(countKept)).toBeLessThan(300);
});

test('WebKit plays an experiment @sweep', async ({ webkit, baseURL }) => {
  await webkit.goto(new URL('icon.svg', baseURL));
  await webkit.evaluate(() => localStorage.setItem('kubarium.offline', 'false'));
  await webkit.goto(new URL('#experiment=rollout', baseURL));
  await expect.poll(textOf(webkit, 'main[aria-busy="false"] h2'), SLOWLY).toContain('rollout');
  await webkit.click('button[data-next]');
  await expect.poll(textOf(webkit, 'header')).toContain('Pause');
  await webkit.click('main footer > button');
  await expect.poll(textOf(webkit, '[data-verdict]'), SLOWLY).toContain('Only C lost no requests.');
});
