// The layout and the accessibility of a mystery and of What if…, which share one example.
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, dropFault, faultChips, SMALL } from './cluster-page.ts';
import { passTime, passTimeUntil } from './session.ts';

test('a mystery leaves the map its room and spares no workload, and it and What if… are accessible', async ({
  page,
}) => {
  const panel = page.getByRole('region', { name: 'mystery' });
  const target = (id: string) => page.locator(`[data-target="${id}"]`);
  await page.goto(`./${SMALL}&example=checkout&mystery=5`);
  await expect(panel.getByRole('heading')).toHaveText('Mystery 5.');
  await passTime(page, 10);
  expect((await boxOf(page.getByRole('main'))).height).toBeGreaterThanOrEqual(432);
  await expectAccessible(page, '[aria-label=mystery]');

  // Pause process treats the paused workload like any other.
  const workloads = page.locator('button[data-target^="object:/registry/deployments/default/"]');
  await workloads.and(page.locator('[data-target$="/shop"]')).focus();
  await page.keyboard.press('p');
  await expect(page.getByRole('region', { name: 'preview' }).getByRole('paragraph')).toHaveText('shop will be paused.');
  await expect(workloads.and(page.locator('[data-accepts=pause]'))).toHaveCount(3);
  await page.keyboard.press('Escape');
  await panel.getByRole('button', { name: 'Give up' }).click();
  await expect(panel.getByRole('heading')).toContainText('Pause process on Deployment shop');

  // In the Calls view, a Service is a target too.
  await panel.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect(faultChips(page)).toHaveCount(0);
  const payments = target('object:/registry/services/specs/default/payments');
  await dropFault({ page, target, terminal: page.locator('.xterm-rows') }, 'partition', payments, { x: 0.5, y: 0.5 });
  await passTimeUntil(page.getByRole('button', { name: 'Heal: Service payments is cut off' }));

  await workloads.and(page.locator('[data-target$="/shop"]')).click();
  await page.getByRole('button', { name: 'What if…', exact: true }).click();
  await page.getByLabel('preStop hook').selectOption('a preStop sleep of 15 s');
  await expectAccessible(page, 'dialog');
});
