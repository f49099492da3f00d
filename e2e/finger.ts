import { expect, type Locator, type Page } from '@playwright/test';
import { boxOf } from './cluster-page.ts';

/** Holds an entry of the fault menu and drops it on a target. At the picture's lower edge, the target scrolls into view. */
export async function dragByFinger(page: Page, label: string, onto: Locator): Promise<void> {
  const device = await page.context().newCDPSession(page);
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: { x: number; y: number }[]) =>
    device.send('Input.dispatchTouchEvent', { type, touchPoints });
  const picture = page.locator('main > *').first();
  await picture.evaluate((element) => element.scrollTo(0, 0));
  const { y, height } = await boxOf(picture);
  const main = await boxOf(page.getByRole('main'));
  await page.getByRole('button', { name: 'More faults', exact: true }).tap();
  const entry = page.getByRole('menuitem', { name: label }).first();
  await entry.scrollIntoViewIfNeeded();
  const from = await boxOf(entry);
  await touch('touchStart', { x: from.x + 99, y: from.y + 9 });
  await expect(entry).toHaveAttribute('data-held');
  await touch('touchMove', { x: 200, y: y + height });
  await expect(onto).toBeInViewport({ ratio: 0.999 });
  await expect(async () => {
    await touch('touchMove', { x: 200, y: y + height / 2 });
    const to = await boxOf(onto);
    const point = { x: to.x + to.width / 2, y: to.y + to.height / 2 };
    await touch('touchMove', { ...point, y: Math.max(y + 10, Math.min(point.y, main.y + main.height - 10)) });
    await expect(onto).toHaveAttribute('data-aimed', { timeout: 500 });
    expect(await boxOf(onto)).toEqual(to);
  }).toPass();
  await touch('touchEnd');
}
