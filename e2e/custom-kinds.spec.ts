// Custom kinds in the Apps view, the inspector, the dashboard and the editor.
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { custom, DEFINE, ODD_POD, OPERATE } from '../src/ui/selectors/custom-kinds.testing.ts';
import { closeAllPages, openCluster, pasteLine, SMALL, type ClusterPage } from './cluster-page.ts';
import { passTime, resumeRun } from './session.ts';

const PICTURES = process.env['PICTURES'];

test.describe.configure({ mode: 'serial' });

let page: Page;
let cluster: ClusterPage;
const errors: string[] = [];
const tab = (name: string | RegExp) => page.getByRole('tab', { name, exact: true });
const inspector = () => page.getByRole('complementary', { name: 'inspector' });
const dashboard = () => page.getByRole('region', { name: 'dashboard' });

async function picture(name: string): Promise<void> {
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/custom-${name}.png` });
}

/** Long lines go in as one piece. */
async function enter(...lines: string[]): Promise<void> {
  const mark = `done${Date.now() % 100_000}`;
  await pasteLine(page, `${lines.join('; ')}; echo ${mark}$((1 + 1))`);
  await expect(cluster.terminal).toContainText(`${mark}2`);
}

/** Replaces the text of the editor. Pasting does not indent. */
async function write(text: string): Promise<void> {
  await page.locator('.monaco-editor .view-lines').first().click();
  await page.keyboard.press('Control+a');
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);
}

test.beforeAll(async ({ browser }) => {
  page = await (await browser.newContext()).newPage();
  page.on('pageerror', (error) => errors.push(error.message));
  cluster = await openCluster(page, SMALL);
});

test.afterAll(closeAllPages);
test.afterAll(() => expect(errors).toEqual([]));

test('the dashboard finds a new kind by itself, and lists it with its columns', async () => {
  await tab('Dashboard').click();
  await expect(dashboard().getByRole('combobox', { name: 'kind' })).toContainText('Deployments');
  await enter(...DEFINE, ...OPERATE, ODD_POD, custom('Site', 'blog', { spec: { copies: 2, colour: 'red' } }));
  await expect(dashboard().getByRole('row', { name: /blog Deployment/ })).toBeVisible();
  await dashboard().getByRole('combobox', { name: 'kind' }).selectOption('sites.example.org');
  await expect(dashboard().getByRole('columnheader', { name: 'Colour' })).toBeVisible();
  await dashboard()
    .getByRole('row', { name: /blog red/ })
    .click();
  await expect(inspector()).toContainText('It reports this status: Ready.');
  await picture('dashboard');
  await dashboard().getByRole('button', { name: 'YAML' }).click();
  await expect(dashboard()).toContainText('colour: red');
  await dashboard().getByRole('button', { name: '‹ Back' }).click();
  await dashboard().getByRole('combobox', { name: 'kind' }).selectOption('pods.example.org');
  await dashboard().getByRole('row', { name: /pea/ }).click();
  await expect(dashboard().getByRole('button', { name: 'Delete' })).toBeVisible();
  await expect(dashboard().getByRole('button', { name: 'Logs' })).toHaveCount(0);
  await expect(inspector()).toContainText('Pod (example.org) in default');
});

test('the Apps view shows the owner, and Why? names the operator', async () => {
  await tab(/^etcd log/).click();
  await tab('Apps').click();
  await passTime(page, 10);
  const row = page.getByRole('region', { name: 'Deployment blog' });
  await expect(page.getByRole('region', { name: 'Pod (example.org) pea' })).toContainText('peas 3');
  await row.getByRole('button', { name: /^Deployment ·/ }).press('Enter');
  await expect(inspector()).toContainText('pod operator creates this Deployment');
  await picture('apps-light');
  await row.getByRole('button', { name: 'Site · Ready blog' }).click();
  await expect(inspector()).toContainText('It owns Deployment blog.');
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  const { violations } = await new AxeBuilder({ page }).include('main').analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await picture('apps-dark');
  await resumeRun(page);
});

test('the editor completes, explains and checks a custom kind, but not before its definition', async () => {
  const marks = page.locator('.monaco-editor :is(.squiggly-warning, .squiggly-error)');
  const head = 'apiVersion: example.org/v1\nkind: Site\nmetadata: { name: shop }\nspec:\n';
  await tab('Editor').click();
  await write(`${head}  copies: many\n  colour: red\n`);
  await expect(marks).toHaveCount(1);
  await page.locator('.view-line').getByText('colour', { exact: true }).hover();
  await expect(page.locator('.monaco-hover:visible')).toContainText('The colour of the pages.');
  await picture('editor');
  await write(`${head}  colour: `);
  await page.keyboard.press('Control+Space');
  await expect(page.locator('.suggest-widget .monaco-list-row')).toContainText(['blue', 'red']);
  await page.keyboard.press('Escape');
  await write(`${head}  leaves: 1\n`);
  await expect(marks).toHaveCount(1);

  await page.getByRole('slider', { name: 'playhead' }).press('Home');
  await expect(page.getByRole('region', { name: 'Pod (example.org) pea' })).toHaveCount(0);
  await expect(marks).toHaveCount(0);
  await page.getByRole('button', { name: 'Back to now' }).click();
  await write(
    'apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingWebhookConfiguration\nmetadata: { name: a }\nwebhooks: 5\n',
  );
  await page.locator('.view-line').getByText('webhooks', { exact: true }).hover();
  await expect(page.locator('.monaco-hover:visible')).toContainText('list of webhooks');
  await expect(marks).toHaveCount(1);
});

test('the dashboard edits and deletes a custom resource, and forgets a deleted kind', async () => {
  const kinds = dashboard().getByRole('combobox', { name: 'kind' });
  await resumeRun(page);
  await tab('Dashboard').click();
  await kinds.selectOption('customresourcedefinitions.apiextensions.k8s.io');
  await dashboard()
    .getByRole('row', { name: /^mark sites.example.org/ })
    .click();
  await page.keyboard.press('Enter');
  await dashboard()
    .getByRole('row', { name: /blog red/ })
    .click();
  await dashboard().getByRole('button', { name: 'Edit' }).click();
  await page.getByRole('button', { name: 'Save and close' }).click();
  await expect(cluster.terminal).toContainText('Edit cancelled, no changes made.');
  await dashboard().getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Delete' }).click();
  await expect(dashboard().getByRole('row', { name: /blog/ })).toHaveCount(0);
  await expect(kinds).toContainText('Sites');
  await enter('kubectl delete crd sites.example.org');
  await expect(kinds).not.toContainText('Sites');
});
