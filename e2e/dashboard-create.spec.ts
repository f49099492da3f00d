import { expect, test } from '@playwright/test';
import { openPaused, run, SMALL } from './cluster-page.ts';
import { passTime } from './session.ts';

test("the dashboard's Create opens a template in a new file, which Apply creates @sweep", async ({ page }) => {
  const cluster = await openPaused(page, SMALL);
  await run(cluster, "kubectl create namespace team; echo '# mine' > my-deployment.yaml");
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  const dashboard = page.getByRole('region', { name: 'dashboard' });
  await dashboard.getByLabel('namespace', { exact: true }).selectOption('team');
  for (const [type, name] of [
    ['deployments.apps', 'my-deployment-2'],
    ['statefulsets.apps', 'my-statefulset'],
  ] as const) {
    await dashboard.getByLabel('kind', { exact: true }).selectOption(type);
    await dashboard.getByRole('button', { name: 'Create' }).click();
    await expect(page.getByRole('combobox', { name: 'file' })).toHaveValue(`${name}.yaml`);
    await page.getByRole('button', { name: 'Apply', exact: true }).click();
    await expect(async () => {
      await passTime(page, 1);
      expect(await dashboard.getByRole('row', { name }).count()).toBe(1);
    }).toPass();
  }
  await run(cluster, 'cat my-deployment.yaml');
  await expect(page.locator('.xterm-rows:visible')).toContainText('# mine');
});
