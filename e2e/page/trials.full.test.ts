import { SMALL_DUMP } from '../../src/drill/snapshot/cluster.testing.ts';
import { BARE, choose, openCluster } from '../cluster-page.ts';
import { expect, test } from './harness/index.ts';
import { controlReplays } from './replays.ts';

test('Try every node and zone can be cancelled, and opens the run of a result', async ({ page }) => {
  const replays = await controlReplays(page);
  await openCluster(page, BARE);
  await choose(page, 'Open your cluster');
  const file = { name: 'cluster.json', mimeType: 'application/json', buffer: Buffer.from(SMALL_DUMP) };
  await page.getByRole('dialog').locator('input[type=file]').first().setInputFiles(file);
  // Half of the faults are still waiting when the test cancels.
  await replays.hold(6);
  await page.getByRole('button', { name: 'Try every node and zone' }).click();

  const results = page.getByRole('dialog', { name: 'Try every node and zone' });
  const watch = results.getByRole('button', { name: 'Watch: Drain guarded' });
  await watch.waitFor();
  await results.getByRole('button', { name: 'Cancel' }).click();
  await expect(results.getByRole('heading')).toContainText('The cluster fails at least');
  await expect(results).toContainText('not tried. A simulation of scheduling, not of your programs.');
  await results.locator('summary', { hasText: 'shop/ledger blocks the drain' }).press('Enter');
  await expect(results.getByRole('definition')).toContainText('allows no eviction');

  await watch.click();
  await page.getByRole('complementary', { name: 'After the drain' }).getByText('shop/ledger').first().waitFor();
  await page.getByRole('button', { name: 'Back to the results' }).click();
  await expect(watch).toBeFocused();
});
