// page/drill.full.test.ts has the rest of the drill.
import { expect, test } from '@playwright/test';
import { sealDrill } from '../src/ui/drill/stored-manifests.ts';
import { BARE } from './cluster-page.ts';
import { drillOf, WEAK_SHOP } from './drill-page.ts';

test('a worker runs a drill, the arrow keys move through its result, and the editor opens at the weakness', async ({
  page,
}) => {
  const { drill, row, button, heading } = drillOf(page);
  await page.goto(`./${BARE}&drill=${sealDrill({ files: WEAK_SHOP })}`);
  await expect(heading('shop survives 0 of 1 failure')).toBeVisible();
  await expect(row.getByRole('img', { name: /\d+ failed between/ })).toBeVisible();
  await button('shop, crash: failed').press('ArrowRight');
  await expect(
    drill.getByRole('gridcell', { selected: true }).getByRole('button', { name: 'shop, machine' }),
  ).toBeFocused();
  await row.getByRole('button', { name: 'Edit shop.yaml:6' }).click();
  await expect(drill.locator('.active-line-number')).toHaveText('6');
});
