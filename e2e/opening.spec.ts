import { expect, test } from '@playwright/test';
import { choose } from './cluster-page.ts';
import { pauseRun } from './session.ts';

const PICTURES = process.env['PICTURES'];

test('an address without parameters opens a shop with visitors and one invitation @quick', async ({ page }) => {
  await page.goto('./');
  const line = page.getByRole('region', { name: 'example' });
  await expect(line).toContainText('Drag Power off onto worker-2.');
  await expect(page.getByRole('tab', { name: 'Machines' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('region', { name: 'story' })).toContainText(/succeeding/);
  await expect(page.getByRole('group', { name: 'requests' })).toHaveText(/^[1-9]\d* served0 failed$/);
  await expect(page.getByRole('region', { name: 'etcd log' })).not.toContainText('apiservices');
  const controls = page.locator(
    ':is(button, a, input, select, [role=slider]):visible:not(main *, .xterm *, #timeline-tools *)',
  );
  expect(await controls.count()).toBeLessThanOrEqual(30);
  await pauseRun(page);
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/opening.png` });
  await page.getByRole('button', { name: 'Examples', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveCount(15);
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/dialog.png` });
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await choose(page, 'Empty cluster');
  await expect(line).toHaveCount(0);
  await expect(page.locator('[data-key^="/registry/pods/default/"]')).toHaveCount(0);
  expect(page.url()).toMatch(/#seed=1$/);
});
