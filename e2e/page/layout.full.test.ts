import { BARE, choose, openCluster } from '../cluster-page.ts';
import { expect, test } from './harness/index.ts';

test('the page remembers its layout, panels and theme, and ignores damaged settings', async ({ page }) => {
  const timeline = page.getByRole('separator', { name: 'Timeline' });
  await openCluster(page, BARE);
  await page.getByRole('tab', { name: 'Work' }).click();
  await choose(page, 'Use the dark theme');
  await page.reload();
  await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.getByRole('tab', { name: 'Explore' }).click();
  await timeline.focus();
  await page.keyboard.press('Enter');
  await page.reload();
  await expect(timeline).toHaveAttribute('aria-valuetext', 'collapsed');
  await page.evaluate(() => localStorage.setItem('kubarium.panels', '{"open":{"timeline":"no"},"sizes":[]'));
  await page.reload();
  await expect(timeline).not.toHaveAttribute('aria-valuetext', 'collapsed');
});
