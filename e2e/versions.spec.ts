import { expect, test } from '@playwright/test';
import { choose, openPaused, run } from './cluster-page.ts';
import { passTimeUntil, recordingOf } from './session.ts';

test('the map shows versions only while they differ, and New cluster chooses one', async ({ page }) => {
  const cluster = await openPaused(page, '#version=1.35&controlPlanes=1&workers=1&placement=in-thread');
  const tagOf = (component: string) => cluster.target(`component:${component}`).locator('[data-version]');
  await expect(page.getByTitle('Kubernetes v1.35.0')).toHaveText('v1.35');
  await expect(page.locator('[data-version]')).toHaveCount(0);

  await run(cluster, 'ssh cp-1 sudo sed -i s/v1.35.0/v1.36.3/ /etc/kubernetes/manifests/kube-scheduler.yaml');
  await passTimeUntil(tagOf('cp-1/kube-scheduler'), 2);
  await expect(page.locator('[data-version=newest]')).toHaveText(['1.36']);
  await expect(tagOf('cp-1/etcd')).toHaveText('3.6.6');
  await expect(tagOf('worker-1/kubelet')).toHaveText('1.35');
  await expect(tagOf('worker-1/kube-proxy')).toHaveText('1.35');
  expect((await recordingOf(page)).topology).toMatchObject({ version: '1.35' });

  await choose(page, 'New cluster');
  await expect(page.getByLabel('Kubernetes version')).toHaveValue('1.35');
  await page.getByLabel('Kubernetes version').selectOption('1.36');
  await page.getByLabel('Bare machines').check();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByTitle('Kubernetes v1.36.3')).toBeVisible();
  expect(page.url()).toContain('version=1.36');
});
