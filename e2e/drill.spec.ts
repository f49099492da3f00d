import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { packChart } from '../src/cli/helm/chart/archive.ts';
import { SHOP_CHART } from '../src/drill/chart/chart.testing.ts';
import { textToBytes } from '../src/lib/byte-text.ts';
import { SAMPLE_SHOP } from '../src/ui/drill/sample-shop.ts';
import { choose as chooseInMenu, openCluster, run, SMALL } from './cluster-page.ts';

const FILES = {
  'shop.yaml': SAMPLE_SHOP.files['shop.yaml']?.replace('replicas: 2', 'replicas: 1') ?? '',
  'secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: { name: key }\nstringData: { password: hunter2-canary }\n',
  'drill.yaml': `format: kubarium-drill/1
machines: { workers: 2, zones: 1 }
skip: [drain, rollout, bad-rollout, machine, zone, control-plane, rush]
`,
};

test('a drill shows a weakness, proves its cause, fixes it and loses no work', async ({ page, context }) => {
  test.slow();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = await openCluster(page, SMALL);
  const drill = page.getByRole('dialog', { name: 'Drill', exact: true });
  const button = (name: string | RegExp) => drill.getByRole('button', { name, exact: true });
  const heading = (name: string) => drill.getByRole('heading', { name }).waitFor();
  const choose = (files: Record<string, string>) =>
    drill
      .locator('input[type=file]')
      .first()
      .setInputFiles(
        Object.entries(files).map(([name, text]) => ({
          name,
          mimeType: 'text/yaml',
          buffer: Buffer.from(textToBytes(text)),
        })),
      );
  const row = drill.getByRole('table', { name: 'Results for shop' }).locator('tbody tr').first();
  await run(cluster, 'kubectl create configmap mine');
  await page.evaluate(() => window.kubarium.session()?.pause());
  await chooseInMenu(page, 'Drill an application');
  await expect(drill.getByText('ConfigMap mine', { exact: true })).toBeVisible();

  // Both errors come from rendering, so no cluster has to start.
  const chart = packChart('shop', new Map(Object.entries({ ...SHOP_CHART, 'values.yaml': 'pdb: {}' })));
  await choose({ 'shop.tgz': chart, 'prod.yaml': 'image: shop' });
  await expect(drill.getByRole('alert')).toContainText('image is required');
  await drill.getByRole('checkbox', { name: 'prod.yaml' }).check();
  await drill.getByRole('textbox', { name: 'Overrides' }).fill('scale=many');
  await button('Run again').click();
  await expect(drill.getByRole('alert')).toContainText('shop.tgz/templates/web.yaml:14');
  await button('New drill').click();

  await choose({ ...FILES, 'staging.yaml': SAMPLE_SHOP.files['shop.yaml'] ?? '' });
  await heading('no verdict');
  await expect(drill.getByRole('alert')).toContainText('staging.yaml');
  await drill.getByRole('checkbox', { name: 'shop.yaml' }).check();
  await button('Run again').click();
  await heading('shop survives 0 of 1 failure');
  await expect(row.getByRole('img', { name: /\d+ failed between/ })).toBeVisible();
  await button('shop, crash: failed').press('ArrowRight');
  await expect(
    drill.getByRole('gridcell', { selected: true }).getByRole('button', { name: 'shop, machine' }),
  ).toBeFocused();

  await button('Watch: A container crashes').click();
  await page.getByRole('button', { name: 'Why did it fail?' }).waitFor();
  await page.getByRole('region', { name: 'story' }).getByRole('button', { name: 'Prove it' }).click();
  const proof = page.getByRole('region', { name: 'proof' });
  await proof.getByRole('button', { name: 'Copy as report' }).waitFor();
  await expect(proof).toContainText(/Of your [12] action.*kill/);
  await page.getByRole('button', { name: 'Back to the drill' }).click();
  await expect(button('Watch: A container crashes')).toBeFocused();

  await button('Fix all').click();
  await expect(drill.getByRole('group', { name: 'The patch' })).toContainText('-  replicas: 1');
  await button('Apply the patch').click();
  await heading('shop survives 1 of 1 failure');
  await expect(drill).toContainText('Before: 1 failed. After: 1 passed.');
  await expect(row.getByRole('img', { name: 'failed', exact: true })).toBeVisible();
  const [saved] = await Promise.all([page.waitForEvent('download'), button('Save the changed files').click()]);
  expect(readFileSync(await saved.path(), 'utf8')).toMatch(/replicas: [23]/);
  await button('Copy as report').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('survives 1 of 1');

  await page.keyboard.press('Escape');
  await expect(cluster.terminal).toContainText('configmap/mine created');
  await page.getByRole('button', { name: 'Examples', exact: true }).click();
  await page.getByRole('button', { name: 'Drill an application' }).click();
  await drill.waitFor();
  await page.reload();
  await button('Undo the patch').click();
  await heading('shop survives 0 of 1 failure');
  await row.getByRole('button', { name: 'Edit shop.yaml:6' }).click();
  await expect(drill.locator('.active-line-number')).toHaveText('6');

  await button('Share').click();
  await expect(drill.getByRole('alert')).toContainText('secret.yaml');
  await button('Copy the link anyway').click();
  const link = await drill.getByRole('textbox', { name: 'Link to this drill' }).inputValue();
  await button('Close').click();
  // The pool's workers get no job from now on, so the drill cannot end before the click.
  await page.evaluate(() => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        if (options?.name === 'replay') this.postMessage = () => undefined;
      }
    };
  });
  await page.goto(link);
  await button('Cancel').click();
  await heading('The drill was cancelled');
  await button('New drill').click();
  await expect(drill.getByRole('region', { name: 'Earlier manifests' })).toContainText('staging.yaml');
  await button('‹ Back to the cluster').click();
  await expect(page.getByRole('region', { name: 'Continue your last run?' })).toContainText('configmap mine');
});
