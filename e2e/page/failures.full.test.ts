// Nothing fails in silence, and each part of the page fails alone.
import { BARE, booted, choose, ONE_WORKER, openCluster, pasteLine, run, showPanel } from '../cluster-page.ts';
import { button, expectMessage, openRunFile, terminalOf } from '../saved-runs.ts';
import { passTime, resumeRun } from '../session.ts';
import { downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';
import type { Browser, Page } from './harness/page.ts';

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const alert = (page: Page, text: string | RegExp) => page.getByRole('alert').filter({ hasText: text });
const failures = (page: Page) =>
  alert(page, /stopped working|could not be loaded|failed and|unexpected error occurred/);
const problems = (page: Page) => page.getByRole('alert', { name: 'errors of the page' });
const inspector = (page: Page) => page.getByRole('complementary', { name: 'inspector' });

/** React throws when it draws an element with one of the labels in the body's `data-broken`. */
async function breakLabels(page: Page, labels: readonly string[]): Promise<void> {
  await page.addInitScript((initial) => {
    // The prototypes belong to all tests, so this changes each new element of the document.
    const createElement = document.createElement.bind(document);
    document.createElement = (...args) => {
      const element = createElement(...args);
      const setAttribute = element.setAttribute.bind(element);
      const value = (name, text) => {
        const broken = document.body.dataset['broken']?.split(',') ?? initial;
        if (name === 'aria-label' && broken.includes(text)) throw new Error(`planted in ${text}`);
        setAttribute(name, text);
      };
      return Object.defineProperty(element, 'setAttribute', { value, configurable: true });
    };
  }, labels);
}

const setBroken = (page: Page, labels: string) =>
  page.evaluate((all) => (document.body.dataset['broken'] = all), labels);

/** Removes the errors that the test has caused. Any other one still fails it. */
function takeErrors({ errors }: Browser, expected: RegExp): void {
  const others = errors.splice(0).filter((error) => !expected.test(String(error)));
  errors.push(...others);
}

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

test('values of a wrong shape harm no view, and an error of a reader is named once @sweep', async ({
  page,
  browser,
}) => {
  const cluster = await openCluster(page, ONE_WORKER);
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
  await button(problems(page), 'Close').click();
  await page.evaluate(() => void setTimeout(() => void Promise.reject(new Error('a lost promise'))));
  await expect(problems(page).locator('p')).toHaveText([/^An unexpected error occurred.*a lost promise/]);
  await button(problems(page), 'Close').click();
  await page.evaluate(() => void setTimeout(() => dispatchEvent(new ErrorEvent('error', { message: 'a timer' }))));
  await expect(problems(page).locator('p')).toHaveText([/a timer/]);
  takeErrors(browser, /planted|Canceled|a lost promise|a timer/);
});

test('each panel fails alone and comes back, and the last boundary offers the run', async ({ page, browser }) => {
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
  await page.goto(`./${BARE}`);
  await expect(failures(page)).toHaveCount(7);
  await booted(page);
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
  await button(page, 'Close the inspector').click();
  await tab(page, 'etcd log').click();
  await expect(failures(page)).toHaveCount(0);
  await choose(page, 'Files');
  await expect(page.getByRole('dialog')).toContainText('This dialog stopped working');
  await setBroken(page, '');
  await button(page, 'Try again').click();
  await button(page.getByRole('dialog', { name: 'Your files' }), 'Close').click();

  await pasteLine(page, 'echo kept$((1 + 1))');
  await expect(terminalOf(page)).toContainText('kept2');
  const select = (key: unknown) =>
    page.evaluate(async (chosen) => {
      const [branch] = (await window.kubarium.branches()).state.getState().list;
      branch?.run?.view.setState({ selected: { kind: 'object', key: chosen as string } });
    }, key);
  await select(null);
  await expect(failures(page)).toHaveText([/The page stopped working/]);
  const file = await downloadedText(page, button(page, 'Download the run'));
  await select('/registry/minions/worker-1');
  await button(page, 'Try again').click();
  await openRunFile(page, file);
  await expectMessage(page, 'This is the recorded run, event for event.');
  await expect(terminalOf(page)).toContainText('kept2');
  takeErrors(browser, /planted|null/);
});

test('the parts of the other pages fail alone @sweep', async ({ page, browser }) => {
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
  takeErrors(browser, /planted/);
});
