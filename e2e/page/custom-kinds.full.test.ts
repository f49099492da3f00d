// Custom kinds in the dashboard, the Apps view and the inspector. e2e/editor-checks.spec.ts has them in the editor.
import { custom, DEFINE, ODD_POD, OPERATE } from '../../src/ui/selectors/custom-kinds.testing.ts';
import { run } from '../cluster-page.ts';
import { passTime, resumeRun } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('the dashboard and the Apps view follow a custom kind from its definition to its deletion', async ({ page }) => {
  const cluster = await pauseAfterBoot(page);
  const tab = (name: string | RegExp) => page.getByRole('tab', { name, exact: true });
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  const dashboard = page.getByRole('region', { name: 'dashboard' });
  const kinds = dashboard.getByRole('combobox', { name: 'kind' });
  const row = (name: RegExp) => dashboard.getByRole('row', { name });
  const button = (name: string) => dashboard.getByRole('button', { name });

  await tab('Dashboard').click();
  await expect(kinds).toContainText('Deployments');
  const blog = custom('Site', 'blog', { spec: { copies: 2, colour: 'red' } });
  await run(cluster, [...DEFINE, ...OPERATE, ODD_POD, blog].join('; '));
  await passTime(page, 10);
  await expect(row(/blog Deployment/)).toBeVisible();
  await kinds.selectOption('sites.example.org');
  await expect(dashboard.getByRole('columnheader', { name: 'Colour' })).toBeVisible();
  await row(/blog red/).click();
  await expect(inspector).toContainText('It reports this status: Ready.');
  await button('YAML').click();
  await expect(dashboard).toContainText('colour: red');
  await button('‹ Back').click();
  await kinds.selectOption('pods.example.org');
  await row(/pea/).click();
  await expect(button('Delete')).toBeVisible();
  await expect(button('Logs')).toHaveCount(0);
  await expect(inspector).toContainText('Pod (example.org) in default');

  await tab(/^etcd log/).click();
  await tab('Apps').click();
  const deployment = page.getByRole('region', { name: 'Deployment blog' });
  await expect(page.getByRole('region', { name: 'Pod (example.org) pea' })).toContainText('peas 3');
  await deployment.getByRole('button', { name: /^Deployment ·/ }).press('Enter');
  await expect(inspector).toContainText('pod operator creates this Deployment');
  await deployment.getByRole('button', { name: 'Site · Ready blog' }).click();
  await expect(inspector).toContainText('It owns Deployment blog.');

  await run(cluster, 'export KUBE_EDITOR=nano');
  await resumeRun(page);
  await tab('Dashboard').click();
  await kinds.selectOption('customresourcedefinitions.apiextensions.k8s.io');
  await row(/^mark sites.example.org/).click();
  await page.keyboard.press('Enter');
  await row(/blog red/).click();
  await button('Edit').click();
  await page.getByRole('button', { name: 'Save and close' }).click();
  await expect(cluster.terminal).toContainText('Edit cancelled, no changes made.');
  await button('Delete').click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Delete' }).click();
  await expect(row(/blog/)).toHaveCount(0);
  await expect(kinds).toContainText('Sites');
  await run(cluster, 'kubectl delete crd sites.example.org');
  await expect(kinds).not.toContainText('Sites');
});
