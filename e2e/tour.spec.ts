import { expect, test } from '@playwright/test';
import { statusOf } from './session.ts';

test('a teacher presents the tour with the arrow keys, goes back, and keeps its cluster', async ({ page }) => {
  await page.goto('./#example=opening&placement=in-thread');
  await page.getByRole('button', { name: 'Take the tour' }).click();
  const tour = page.getByRole('group', { name: 'The architecture in ten minutes' });
  const reach = (stop: number) => expect(tour.locator('small')).toHaveText(`${stop} of 24`);
  for (let stop = 1; stop <= 24; stop++) {
    await reach(stop);
    await expect(page.locator('[data-hop] [data-frame], figcaption').first()).toBeVisible();
    await expect(page.getByRole('main')).not.toContainText(/on record|no longer stored|been recorded yet/);
    await page.keyboard.press('ArrowRight');
  }
  const faults = page.getByRole('navigation', { name: 'toolbar' }).getByText('is powered off');
  await expect(faults).toHaveCount(2);
  for (let stop = 23; stop >= 16; stop--) {
    await page.keyboard.press('ArrowLeft');
    await reach(stop);
  }
  await expect(page.getByRole('region', { name: 'Inside the network' })).toContainText('CoreDNS');
  await expect(faults).toHaveCount(0);
  await tour.getByRole('button', { name: 'Close' }).click();
  await expect(page.locator('.xterm:visible')).toContainText('laptop');
  await expect(faults).toHaveCount(2);
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true, speed: 1 });
});
