// Nothing fails in silence, and each part fails alone. With PICTURES=folder, the tests save screenshots.
import { readFileSync } from 'node:fs';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { continueAfterReload, BARE, booted, choose, openCluster, pasteLine, run, showPanel } from './cluster-page.ts';
import { passTime, resumeRun, statusOf } from './session.ts';

const TINY = '#controlPlanes=1&workers=1&placement=in-thread';
const PICTURES = process.env['PICTURES'];

async function picture(page: Page, name: string): Promise<void> {
  if (PICTURES === undefined) return;
  for (const [width, height] of [
    [390, 844],
    [1280, 720],
  ] as const)
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: `${PICTURES}/${name}-${width}-${colorScheme}.png`, animations: 'disabled' });
    }
}

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const alert = (page: Page, text: string | RegExp) => page.getByRole('alert').filter({ hasText: text });
const failures = (page: Page) =>
  alert(page, /stopped working|could not be loaded|failed and|unexpected error occurred/);
const problems = (page: Page) => page.getByRole('alert', { name: 'errors of the page' });
const inspector = (page: Page) => page.getByRole('complementary', { name: 'inspector' });

/** React throws when it draws an element with one of the labels in the body's `data-broken`. */
async function breakLabels(page: Page, labels: readonly string[]): Promise<void> {
  await page.addInitScript((initial) => {
    const { setAttribute } = Element.prototype;
    Element.prototype.setAttribute = function (name, value) {
      const broken = document.body.dataset['broken']?.split(',') ?? initial;
      if (name === 'aria-label' && broken.includes(value)) throw new Error(`planted in ${value}`);
      setAttribute.call(this, name, value);
    };
  }, labels);
}

const setBroken = (page: Page, labels: string) =>
  page.evaluate((all) => (document.body.dataset['broken'] = all), labels);

const WRONG: Readonly<Record<string, string>> = {
  'pods/default/x': '{"metadata":{"name":"x"},"spec":{},"status":{"conditions":{}}}',
  'pods/default/y':
    '{"metadata":{"name":{},"uid":"y","ownerReferences":7},"spec":{"nodeName":"worker-1","containers":[null]}}',
  'minions/n': '{"metadata":{"name":"n"},"spec":{"taints":{}},"status":{"conditions":[null]}}',
  'services/specs/default/s': '{"metadata":{"name":"s"},"spec":{"ports":5,"selector":[]}}',
  'endpointslices/default/s-1': '{"metadata":{"labels":3},"endpoints":[null],"ports":{}}',
  'deployments/default/d': '{"metadata":{"name":"d","namespace":"default","uid":"d"},"spec":{"replicas":{}}}',
  'leases/kube-system/l': '{"metadata":{},"spec":{"holderIdentity":[]}}',
  'events/default/e': '{"metadata":{},"message":{"a":1},"involvedObject":{"kind":4}}',
  'apiextensions.k8s.io/customresourcedefinitions/c.example.org':
    '{"metadata":{},"spec":{"names":{},"versions":[null]}}',
  'pods/default/text': 'no JSON',
  'deployments/default/null': 'null',
  'services/specs/default/list': '[1]',
};

test('values of a wrong shape harm no view, and an error of a reader is named once @sweep', async ({ page }) => {
  const cluster = await openCluster(page, TINY);
  // Some of the later values stop the API server, so the dashboard gets its own one first.
  await tab(page, 'Dashboard').click();
  await run(
    cluster,
    `etcdctl put /registry/pods/default/z '{"metadata":{"name":"z","ownerReferences":7},"spec":{"containers":[]},"status":{}}'`,
  );
  await expect(
    page.getByRole('region', { name: 'dashboard' }).getByRole('cell', { name: 'z', exact: true }),
  ).toBeAttached();
  await tab(page, 'etcd log').click();
  const lines = Object.entries(WRONG).map(([key, value]) => `etcdctl put /registry/${key} '${value}'`);
  await pasteLine(page, `${lines.join('; ')}; echo stored$((1 + 1))`);
  await expect(cluster.terminal).toContainText('stored2');
  await passTime(page, 5);
  const visit = async (): Promise<void> => {
    for (const key of Object.keys(WRONG)) {
      await page.evaluate(async (chosen) => {
        const [branch] = (await window.kubarium.branches()).state.getState().list;
        branch?.run?.view.getState().select({ kind: 'object', key: `/registry/${chosen}` });
      }, key);
      await expect(inspector(page).getByRole('heading').first()).toContainText(key.replace(/.*\//, ''));
      await expect(failures(page), key).toHaveCount(0);
    }
  };
  await visit();
  await tab(page, 'YAML').click();
  await expect(inspector(page).locator('pre')).toHaveText('[1]');
  await tab(page, 'Apps').click();
  await expect(page.getByRole('main', { name: 'applications of the cluster' })).toBeVisible();
  await button(page, 'Step back').click();
  await expect(page.getByRole('group', { name: 'the past' })).toBeVisible();
  await visit();
  await button(page, 'Back to now').click();
  await resumeRun(page);
  await inspector(page).getByRole('tab', { name: 'Why' }).click();
  await page.getByRole('tablist', { name: 'records' }).getByRole('tab', { name: 'Events' }).click();
  await showPanel(page, 'Checks');
  await expect(page.getByText(/\d+ checks pass/)).toBeVisible();
  await tab(page, 'Dashboard').click();
  await expect(page.getByRole('region', { name: 'dashboard' }).getByRole('combobox', { name: 'kind' })).toBeVisible();
  await tab(page, 'Editor').click();
  await expect(page.locator('.monaco-editor .view-lines')).toContainText('apiVersion');
  await expect(failures(page)).toHaveCount(0);

  await tab(page, 'Terminal 1').click();
  await page.evaluate(async () => {
    const [branch] = (await window.kubarium.branches()).state.getState().list;
    const model = branch?.run?.trace.getState().live.model;
    Object.assign(model?.finder ?? {}, { see: () => JSON.parse('planted') });
    dispatchEvent(
      new ErrorEvent('error', { message: 'ResizeObserver loop completed with undelivered notifications.' }),
    );
    dispatchEvent(new ErrorEvent('error', { message: 'foreign', filename: 'chrome-extension://abc/content.js' }));
    void Promise.reject(Object.assign(new Error('Canceled'), { name: 'Canceled' }));
  });
  await run(cluster, 'echo still$((1 + 1))');
  await expect(cluster.terminal).toContainText('still2');
  await expect(problems(page).locator('p')).toHaveText([/^The list of notices failed/]);
  await picture(page, 'reader');
  await button(problems(page), 'Close').click();
  await page.evaluate(() => void setTimeout(() => void Promise.reject(new Error('a lost promise'))));
  await expect(problems(page).locator('p')).toHaveText([/^An unexpected error occurred.*a lost promise/]);
  await button(problems(page), 'Close').click();
  await page.evaluate(() => void setTimeout(() => dispatchEvent(new ErrorEvent('error', { message: 'a timer' }))));
  await expect(problems(page).locator('p')).toHaveText([/a timer/]);
});

test('each panel fails alone and comes back, and the last boundary offers the run', async ({ page }) => {
  const panels = {
    'The bar': 'Menu',
    'The toolbar': 'faults',
    'This view': 'map of the cluster',
    'The story': 'story',
    'The timeline': 'timeline',
    'The terminal': 'terminals',
    'This panel': 'records',
  };
  await breakLabels(page, Object.values(panels));
  await page.goto(`./${TINY}`);
  await expect(failures(page)).toHaveCount(7);
  await booted(page);
  await picture(page, 'panels');
  await setBroken(page, 'inspector,checks,Your files');
  for (const [index, [part, label]] of Object.entries(panels).entries()) {
    await button(alert(page, `${part} stopped working`), 'Try again').click();
    await expect(page.locator(`[aria-label="${label}"]`)).toBeVisible();
    await expect(failures(page)).toHaveCount(6 - index);
  }
  await expect(page.locator('#timeline-tools > *').first()).toBeAttached();

  await page.locator('[data-target="machine:worker-1"]').press('Enter');
  await showPanel(page, 'Checks');
  await expect(failures(page)).toHaveText([/The inspector stopped/, /This tab stopped/]);
  await picture(page, 'inspector');
  await button(page, 'Close the inspector').click();
  await tab(page, 'etcd log').click();
  await expect(failures(page)).toHaveCount(0);
  await choose(page, 'Files');
  await expect(page.getByRole('dialog')).toContainText('This dialog stopped working');
  await picture(page, 'dialog');
  await setBroken(page, '');
  await button(page, 'Try again').click();
  await button(page.getByRole('dialog', { name: 'Your files' }), 'Close').click();

  await pasteLine(page, 'echo kept$((1 + 1))');
  await expect(page.locator('.xterm-rows:visible')).toContainText('kept2');
  const select = (key: unknown) =>
    page.evaluate(async (chosen) => {
      const [branch] = (await window.kubarium.branches()).state.getState().list;
      branch?.run?.view.setState({ selected: { kind: 'object', key: chosen as string } });
    }, key);
  await select(null);
  await expect(failures(page)).toHaveText([/The page stopped working/]);
  await picture(page, 'last');
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download the run').click()]);
  await select('/registry/minions/worker-1');
  await button(page, 'Try again').click();
  await button(page, 'Share').click();
  const buffer = readFileSync(await file.path());
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: file.suggestedFilename(), mimeType: 'application/json', buffer });
  await expect(page.getByText('This is the recorded run, event for event.').first()).toBeAttached();
  await expect(page.locator('.xterm-rows:visible')).toContainText('kept2');
});

test('a missing file fails one panel, which loads when the file is back @sweep', async ({ page }) => {
  let missing = /\/(inspector|help-dialog)-[^/]+\.js$/;
  await page.route('**/assets/*', (route) => (missing.test(route.request().url()) ? route.abort() : route.fallback()));
  const cluster = await openCluster(page, BARE);
  await cluster.target('machine:worker-1').press('Enter');
  const failed = alert(page, 'The inspector could not be loaded');
  await button(failed, 'Try again').click();
  await expect(button(failed, 'Save and reload')).toBeVisible();
  await picture(page, 'missing');
  await run(cluster, 'echo kept$((1 + 1))');
  missing = /\/help-dialog-[^/]+\.css$/;
  await button(failed, 'Try again').click();
  await expect(inspector(page)).toContainText('worker-1');

  const help = page.getByRole('dialog', { name: 'Help' });
  await button(page, 'Help').click();
  await button(page, 'Try again').click();
  await expect(button(page, 'Save and reload')).toBeVisible();
  // A file that the dashboard imports.
  missing = /\/raw-client-[^/]+\.js$/;
  await button(page, 'Try again').click();
  // Without its styles, it has the width of a plain dialog.
  await expect.poll(async () => (await help.boundingBox())?.width).toBeGreaterThan(600);
  await page.keyboard.press('Escape');
  await tab(page, 'Dashboard').click();
  await button(alert(page, 'This tab could not be loaded'), 'Try again').click();

  // Older browsers need the reload. It must not leave the page while the server is away.
  await page.route(/\/(#.*)?$/, (route) => route.abort(), { times: 1 });
  await button(page, 'Save and reload').click();
  await expect(problems(page)).toContainText("The server isn't responding");
  await button(problems(page), 'Close').click();
  missing = /^$/;
  await passTime(page, 3);
  const { now } = await statusOf(page);
  await Promise.all([page.waitForEvent('load'), button(page, 'Save and reload').click()]);
  await continueAfterReload(page);
  await expect(cluster.terminal).toContainText('kept2');
  expect((await statusOf(page)).now).toBeGreaterThanOrEqual(now);
  await tab(page, 'Dashboard').click();
  await expect(page.getByRole('region', { name: 'dashboard' })).toBeVisible();
});

test('the parts of the other pages fail alone @sweep', async ({ page }) => {
  await breakLabels(page, ['dashboard', 'timeline', 'lesson']);
  await page.goto('./dashboard.html');
  await expect(failures(page)).toHaveText([/The dashboard stopped working/]);
  await setBroken(page, '');
  await button(page, 'Try again').click();
  await expect(page.getByRole('region', { name: 'dashboard' })).toBeVisible();

  await page.goto('./embed.html#lesson=silent-machine');
  await button(page, 'Run').click();
  await expect(failures(page)).toHaveText([/The lesson stopped working/, /The timeline stopped working/]);
  await expect(page.getByRole('region', { name: 'story' })).toBeVisible();
  await setBroken(page, '');
  await button(alert(page, 'The lesson'), 'Try again').click();
  await expect(page.getByRole('region', { name: 'lesson' })).toBeVisible();
});
