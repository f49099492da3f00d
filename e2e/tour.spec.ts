import { expect, test, type Page } from '@playwright/test';
import { statusOf } from './session.ts';

test.use({ viewport: { width: 1280, height: 720 } });

/** The rendered size of a drawing's smallest text, and how far the drawing overflows its pane. */
const measureDrawing = (page: Page) =>
  page.evaluate(() => {
    const sizes = [...document.querySelectorAll('[data-cutaway] :not(svg, g)')]
      .filter((element) => element.checkVisibility() && element.textContent)
      .map((element) => {
        const { a = 1, b = 0 } = element instanceof SVGTextElement ? (element.getScreenCTM() ?? {}) : {};
        return parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
      });
    const { scrollHeight = 0, clientHeight = 0 } = document.querySelector('[data-cutaway]')?.parentElement ?? {};
    return { smallest: Math.min(...sizes), overflow: scrollHeight - clientHeight };
  });

test('a teacher presents the tour with a remote, goes back, and keeps its cluster', async ({ page }) => {
  await page.goto('./#example=opening&placement=in-thread');
  await page.getByRole('button', { name: 'Take the tour' }).click();
  const tour = page.getByRole('group', { name: 'The architecture in ten minutes' });
  const position = tour.locator('small');
  const press = async (key: string): Promise<void> => {
    const before = (await position.textContent()) ?? '';
    await page.keyboard.press(key);
    await expect(position).not.toHaveText(before);
    await expect(position).toContainText('step');
  };
  await expect(position).toHaveText('1 of 13step 1');
  const seen: string[] = [];
  while (await tour.getByRole('button', { name: 'Next' }).isEnabled()) {
    await press('PageDown');
    await expect(page.locator('[data-hop] [data-frame], [data-cutaway]').first()).toBeVisible();
    seen.push(await page.getByRole('main').innerText());
    const { smallest, overflow } = await measureDrawing(page);
    expect(smallest).toBeGreaterThanOrEqual(20);
    expect(overflow).toBe(0);
  }
  expect(seen.join()).not.toMatch(/on record|no longer stored|been recorded yet/);
  for (const text of ['No ReplicaSet yet', 'no node checked yet', 'No sandbox', '✓✗✗✗', 'Eviction in'])
    expect(seen.join()).toContain(text);
  const faults = page.getByRole('navigation', { name: 'toolbar' }).getByText('is powered off');
  await expect(faults).toHaveCount(2);
  while ((await position.textContent()) !== '9 of 13step 4') await press('ArrowLeft');
  await expect(page.getByRole('region', { name: 'Inside the network' })).toContainText('HTTP 200');
  await expect(faults).toHaveCount(0);
  await tour.getByRole('button', { name: 'Close' }).click();
  await expect(page.locator('.xterm:visible')).toContainText('laptop');
  await expect(faults).toHaveCount(2);
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true, speed: 1 });
});
