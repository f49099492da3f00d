import { openPaused, pasteLine, run, SMALL } from '../cluster-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { applyFault } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('Drain runs kubectl beside a busy terminal, and its chip stops it', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, SMALL);
  await run(cluster, 'cd /tmp; kubectl create deployment web --image=nginx --replicas=2');
  await run(cluster, 'kubectl create pdb web --selector=app=web --min-available=2; kubectl rollout status deploy web');
  await pasteLine(page, 'sleep 600');
  await passTime(page, 3);

  await applyFault(cluster, 'drain', cluster.target('machine:worker-1'));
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

test('What if… unblocks the drain of a snapshot with another budget @sweep', async ({ page }) => {
  const cluster = await openPaused(page, '#example=production');
  await expect(page.locator('[data-fault]')).toHaveText(['Power off', 'Drain', 'Zone outage']);
  await page.getByRole('button', { name: 'More faults' }).click();
  await expect(page.getByRole('menuitem', { name: /^Kill/ })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /^Memory leak/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await applyFault(cluster, 'drain', cluster.target('machine:ip-10-0-1-79'));
  await passTime(page, 20);

  await page.getByRole('tab', { name: 'Apps' }).click();
  await page.getByRole('button', { name: /^payments/, expanded: false }).click();
  await page.getByRole('region', { name: 'Deployment ledger' }).getByText('ledger', { exact: true }).click();
  await page.keyboard.press('k');
  await expect(page.getByRole('region', { name: 'preview' })).toContainText('no programs run in the Pods');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'What if…' }).click();
  await page.getByRole('combobox', { name: 'PodDisruptionBudget' }).selectOption('a budget of maxUnavailable 1');
  await page.getByRole('button', { name: 'Compare' }).click();
  const verdict = page.locator('p[data-verdict]');
  await expect(verdict).toContainText('The drain only finishes in B.');
  await expect(verdict).toContainText('A simulation of scheduling');
});
