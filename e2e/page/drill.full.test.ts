import { packChart } from '../../src/cli/helm/chart/archive.ts';
import { SHOP_CHART } from '../../src/drill/chart/chart.testing.ts';
import { textToBytes } from '../../src/lib/byte-text.ts';
import { SAMPLE_SHOP } from '../../src/ui/drill/sample-shop.ts';
import { choose as chooseInMenu, run } from '../cluster-page.ts';
import { drillOf, WEAK_SHOP } from '../drill-page.ts';
import { downloadedText } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';
import { controlReplays } from './replays.ts';

const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: { name: key }\nstringData: { password: hunter2-canary }\n';

test('a drill shows a weakness, proves its cause, fixes it and loses no work', async ({ page }) => {
  const replays = await controlReplays(page);
  const cluster = await pauseAfterBoot(page);
  const { drill, row, button, heading } = drillOf(page);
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
  await run(cluster, 'kubectl create configmap mine');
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

  await choose({ ...WEAK_SHOP, 'secret.yaml': SECRET, 'staging.yaml': SAMPLE_SHOP.files['shop.yaml'] ?? '' });
  await expect(heading('no verdict')).toBeVisible();
  await expect(drill.getByRole('alert')).toContainText('staging.yaml');
  await drill.getByRole('checkbox', { name: 'shop.yaml' }).check();
  await button('Run again').click();
  await expect(heading('shop survives 0 of 1 failure')).toBeVisible();
  await expect(row.getByRole('img', { name: /\d+ failed between/ })).toBeVisible();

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
  await expect(heading('shop survives 1 of 1 failure')).toBeVisible();
  await expect(drill).toContainText('Before: 1 failed. After: 1 passed.');
  await expect(row.getByRole('img', { name: 'failed', exact: true })).toBeVisible();
  expect(await downloadedText(page, button('Save the changed files'))).toMatch(/replicas: [23]/);
  await button('Copy as report').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('survives 1 of 1');

  await page.keyboard.press('Escape');
  await expect(cluster.terminal).toContainText('configmap/mine created');
  await page.getByRole('button', { name: 'Examples', exact: true }).click();
  await page.getByRole('button', { name: 'Drill an application' }).click();
  await drill.waitFor();
  await page.reload();
  await button('Undo the patch').click();
  await expect(heading('shop survives 0 of 1 failure')).toBeVisible();
  await row.getByRole('button', { name: 'Edit shop.yaml:6' }).click();
  await expect(drill.locator('.monaco-editor')).toContainText('replicas: 1');

  await button('Share').click();
  await expect(drill.getByRole('alert')).toContainText('secret.yaml');
  await button('Copy the link anyway').click();
  const link = await drill.getByRole('textbox', { name: 'Link to this drill' }).inputValue();
  await button('Close').click();
  await replays.hold();
  await page.goto(link);
  await button('Cancel').click();
  await expect(heading('The drill was cancelled')).toBeVisible();
  await button('New drill').click();
  await expect(drill.getByRole('region', { name: 'Earlier manifests' })).toContainText('staging.yaml');
  await button('‹ Back to the cluster').click();
  await expect(page.getByRole('region', { name: 'Continue your last run?' })).toContainText('configmap mine');
});
