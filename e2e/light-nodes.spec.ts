import { expect, test } from '@playwright/test';
import { choose, openPaused, run, RUNNING_PODS } from './cluster-page.ts';

test('light nodes show Ready Pods, and say that nothing runs in them', async ({ page }) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=2&nodes=light');
  await run(cluster, 'kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
  await expect(page.locator('[data-target="machine:worker-1"]')).toContainText('light');
  await page.locator(RUNNING_PODS).click();
  await expect(page.getByRole('note')).toContainText('is a light node');
  await page.getByRole('button', { name: 'Look inside', exact: true }).click();
  await expect(page.locator('[data-cutaway]')).toContainText('is a light node');
  await choose(page, 'New cluster');
  await expect(page.getByRole('combobox', { name: 'Nodes' })).toHaveValue('light');
});
