import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { openPaused, run } from './cluster-page.ts';
import { passTime, passTimeUntil } from './session.ts';

test('the pile keeps the cost of an outage, explains it, and follows the playhead and Undo', async ({ page }) => {
  const cluster = await openPaused(page, '#example=self-healing&controlPlanes=1&workers=1&placement=in-thread');
  await passTimeUntil(page.locator('[aria-label="example"][aria-busy="false"]'), 2);
  const pile = page.getByRole('button', { name: /^Pile of requests/ });
  const dots = pile.locator('span > i[data-harm=failed]');
  await passTime(page, 3);
  await expect(pile).toHaveCount(0);

  await run(cluster, 'fault http-error 503 svc/shop for 10s');
  await passTime(page, 40);
  await expect(pile).toHaveAccessibleName('Pile of requests: 20 failed');
  await expect(dots).toHaveCount(20);

  await pile.press('Enter');
  await expect(page.getByRole('menuitem', { name: /^20 failed from \d+:\d\d to \d+:\d\d Why\?$/ })).toBeFocused();
  const { violations } = await new AxeBuilder({ page }).include('main').include('[role=menu]').analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tabpanel', { name: 'why' })).toContainText(/fault.*503|503.*fault/s);
  await page.keyboard.press('Escape');

  await pile.click();
  await page.getByRole('menuitem', { name: 'Empty the pile' }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 0 failed');
  await expect(pile).toBeFocused();
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.press('ArrowLeft');
  await expect(dots).toHaveCount(20);
  await playhead.press('Home');
  await expect(pile).toHaveCount(0);
  await playhead.press('End');

  await run(cluster, 'fault http-error 404 svc/shop for 2s');
  await passTime(page, 5);
  await page.getByRole('tab', { name: 'Machines' }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 4 got 4xx');
  // The new branch begins after the emptying, and inherits it.
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 0 failed');
  await pile.click();
  await page.getByRole('menuitem', { name: 'Count from the start of the run' }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 20 failed');
});
