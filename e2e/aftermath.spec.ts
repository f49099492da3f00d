import { expect, test } from '@playwright/test';
import { openPaused, run } from './cluster-page.ts';
import { passTime } from './session.ts';

test('the panel waits for the outcome, explains it, and follows the playhead', async ({ page }) => {
  const cluster = await openPaused(page, '#nodes=light&controlPlanes=1&workers=2&placement=in-thread');
  const panel = page.getByRole('complementary', { name: 'After the drain' });
  const story = page.locator('[data-says]');
  await run(cluster, 'kubectl cordon worker-2; kubectl create deployment web --image=nginx');
  await run(cluster, 'kubectl create pdb web --selector=app=web --min-available=1');
  await passTime(page, 5);
  await run(cluster, 'kubectl uncordon worker-2');
  await expect(panel).toBeHidden();

  await run(cluster, 'kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --timeout=2s');
  await expect(panel).toContainText('No verdict yet');
  await expect(panel).toContainText('A simulation of scheduling, not of your programs.');
  await panel.getByRole('button', { name: 'Skip to the verdict' }).press('Enter');
  await expect(story).toContainText('PodDisruptionBudget default/web blocks the drain of worker-1.');
  await expect(panel.locator(':focus')).toContainText('Kept a Ready Pod');

  const why = panel.getByRole('button', { name: 'Why? default/web' });
  await why.press('Enter');
  await expect(page.locator('[data-panel="inspector"] :focus')).toContainText('allows no evictions');
  await page.keyboard.press('Escape');
  await expect(why).toBeFocused();

  const title = panel.getByRole('button', { name: 'After the drain' });
  await title.click();
  await expect(why).toBeHidden();
  await title.click();
  await expect(why).toBeVisible();

  await page.getByRole('slider', { name: 'playhead' }).press('Home');
  await expect(panel).toBeHidden();
  await page.getByRole('slider', { name: 'playhead' }).press('End');
  await expect(why).toBeVisible();
});
