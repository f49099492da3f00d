import { ONE_WORKER, openPaused, run } from '../cluster-page.ts';
import { passTimeUntil } from '../session.ts';
import { expect, test } from './harness/index.ts';

test("the dashboard's Create opens a template in a new file, which Apply creates @sweep", async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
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
    await passTimeUntil(dashboard.getByRole('row', { name }));
    await expect(dashboard.getByRole('row', { name })).toHaveCount(1);
  }
  await run(cluster, 'cat my-deployment.yaml');
  await expect(cluster.terminal).toContainText('# mine');
});
