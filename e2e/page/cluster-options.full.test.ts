// The address and the New cluster dialog choose what the page starts.
import { BARE, choose, openPaused, run, RUNNING_PODS } from '../cluster-page.ts';
import { passTimeUntil, recordingOf, statusOf } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('a damaged link gets a helpful message, and the next click starts a cluster', async ({ page }) => {
  await page.goto('./#run=damaged');
  await expect(page.getByRole('alert')).toContainText('The link is damaged');
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('without module workers, the page names browsers that have them', async ({ page }) => {
  // An old browser never reads the option `type`.
  await page.addInitScript(
    `const Real = Worker; window.Worker = function (url) { return new Real(url, { type: 'module' }); };`,
  );
  await page.goto(`./${BARE}`);
  await expect(page.getByText('Open this page in a recent version of Firefox')).toBeVisible();
});

test('the address and New cluster choose the Kubernetes version', async ({ page }) => {
  await openPaused(page, `${BARE}&version=1.35`);
  await expect(page.getByTitle('Kubernetes v1.35.0')).toHaveText('v1.35');
  expect((await recordingOf(page)).topology).toMatchObject({ version: '1.35' });

  await choose(page, 'New cluster');
  await expect(page.getByLabel('Kubernetes version')).toHaveValue('1.35');
  await page.getByLabel('Kubernetes version').selectOption('1.36');
  await page.getByLabel('Bare machines').check();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByTitle('Kubernetes v1.36.3')).toBeVisible();
  expect(page.url()).toContain('version=1.36');
});

test('light nodes show Ready Pods, and say that nothing runs in them', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, '#controlPlanes=1&workers=1&nodes=light');
  await run(cluster, 'kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
  await expect(page.locator('[data-target="machine:worker-1"]')).toContainText('light');
  await page.locator(RUNNING_PODS).click();
  await expect(page.getByRole('note')).toContainText('is a light node');
  await page.getByRole('button', { name: 'Look inside', exact: true }).click();
  await expect(page.locator('[data-cutaway]')).toContainText('is a light node');
  await choose(page, 'New cluster');
  await expect(page.getByRole('combobox', { name: 'Nodes' })).toHaveValue('light');
});

test('on bare machines, Skip the wait stops when kubeadm stops waiting', async ({ page }) => {
  const cluster = await openPaused(page, BARE);
  const start = (await statusOf(page)).now;
  const join =
    'kubeadm join 10.0.0.11:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification';
  await run(cluster, `ssh worker-1 sudo timeout 20 ${join} > /dev/null 2>&1 &`);
  const line = page.getByLabel('story', { exact: true });
  await passTimeUntil(line.getByText('kubeadm on worker-1 is waiting for the cluster-info ConfigMap'), 2);
  await line.getByRole('button', { name: 'Skip the wait' }).click();
  await expect(line).toContainText('There is no cluster yet.');
  await expect(line.getByRole('button', { name: 'Stop skipping' })).toHaveCount(0);
  // kubeadm itself would have waited for five minutes.
  expect((await statusOf(page)).now - start).toBeLessThan(60_000_000);
});
