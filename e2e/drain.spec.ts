import { expect, test } from '@playwright/test';
import { dropFault, openPaused, pasteLine, run } from './cluster-page.ts';
import { passTime, passTimeUntil } from './session.ts';

test('a dragged drain runs kubectl beside a busy terminal, and its chip stops it', async ({ page }) => {
  const cluster = await openPaused(page);
  await run(cluster, 'cd /tmp; kubectl create deployment web --image=nginx --replicas=2');
  await run(cluster, 'kubectl create pdb web --selector=app=web --min-available=2; kubectl rollout status deploy web');
  await pasteLine(page, 'sleep 600');
  await passTime(page, 3);

  await dropFault(cluster, 'drain', cluster.target('machine:worker-1'));
  await expect(cluster.terminal).toContainText('kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data');
  await passTimeUntil(page.getByText('The drain of worker-1 is blocked.').first());
  const stop = page.getByRole('button', { name: 'Stop the drain and uncordon: worker-1' });
  await stop.click();
  await passTimeUntil(cluster.terminal.getByText('node/worker-1 uncordoned'));
  await expect(page.getByRole('region', { name: 'active faults' })).toHaveCount(0);

  await cluster.target('machine:worker-2').focus();
  await page.keyboard.press('7');
  await expect(page.getByRole('region', { name: 'preview' })).toContainText('PodDisruptionBudget web');
  await page.keyboard.press('Enter');
  await passTimeUntil(page.getByRole('button', { name: 'Stop the drain and uncordon: worker-2' }));
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(page.getByRole('region', { name: 'active faults' })).toHaveCount(0);
});
