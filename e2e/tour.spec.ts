import { expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { listen } from './screen-reader.ts';
import { boxOf } from './cluster-page.ts';
import { statusOf } from './session.ts';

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

const tourOf = (page: Page) => page.getByRole('group', { name: 'The architecture in 20 minutes' });
const positionOf = (page: Page) => tourOf(page).locator('small');

/** Presses a key, and waits for the slide that it leads to. */
async function press(page: Page, key: string): Promise<void> {
  const position = positionOf(page);
  const before = (await position.textContent()) ?? '';
  await page.keyboard.press(key);
  // One expectation, because "running…" comes between two slides.
  await expect(position).toHaveText(new RegExp(`^(?!${before}$).*step`));
}

async function pressUntil(page: Page, key: string, position: string): Promise<void> {
  while ((await positionOf(page).textContent()) !== position) await press(page, key);
}

async function predictWithScreenReader(page: Page): Promise<void> {
  const tour = tourOf(page);
  await pressUntil(page, 'Enter', '2 of 14step 1');
  await expect(page.getByText('readinessProbe')).toHaveCSS('white-space', 'pre');
  await expect(page.getByText('readinessProbe')).toBeInViewport({ ratio: 0.5 });
  await pressUntil(page, 'Enter', '3 of 14step 4');
  await expect(page.getByRole('heading', { name: 'Watchers' })).toBeInViewport();
  await pressUntil(page, 'Enter', '4 of 14step 3');
  await expect(tour.getByRole('img', { name: 'Overview, highlighting etcd' })).toBeInViewport();

  const reader = await listen(page);
  await page.keyboard.press('Enter');
  await reader.hear(/Which component creates the Pod objects/);
  await expect(page.getByRole('button', { name: 'Predict' })).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, 'main, [data-story]');
  for (const key of ['Tab', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  await reader.hear(/radio, The scheduler/);
  await page.keyboard.press('Enter');
  await expect(tour.getByRole('button', { name: 'Next' })).toBeFocused();
  await expect(tour).toHaveAttribute('aria-busy', 'false');
  await pressUntil(page, 'Enter', '5 of 14step 4');
  await reader.hear(/The answer is “The controller manager”, not “The scheduler”/);
  await page.evaluate(() => window.screenReader.stop());

  // A remote also skips a question whose options have the focus.
  await pressUntil(page, 'PageUp', '5 of 14step 1');
  await page.getByRole('radio', { name: 'The kubelet' }).press('PageDown');
  await expect(positionOf(page)).toHaveText('5 of 14step 2');
}

async function presentEverySlide(page: Page): Promise<void> {
  const tour = tourOf(page);
  const narrated: string[] = [];
  const seen: string[] = [];
  while (await tour.getByRole('button', { name: /^(Next|Skip)$/ }).isEnabled()) {
    await press(page, 'PageDown');
    await expect(page.locator('[data-hop] [data-frame], [data-cutaway]').first()).toBeVisible();
    seen.push(await page.getByRole('main').innerText());
    narrated.push(await tour.getByRole('status').innerText());
    await expect(tour.getByRole('img', { name: 'Overview' })).toBeInViewport({ ratio: 1 });
    const { smallest, overflow } = await measureDrawing(page);
    expect(smallest).toBeGreaterThanOrEqual(20);
    expect(overflow).toBe(0);
    const { x, width } = await boxOf(tour);
    expect(x + width, 'a fault takes no room from the narration').toBe(1280);
  }
  expect(seen.join()).not.toMatch(/on record|no longer stored|been recorded yet/);
  for (const text of ['No ReplicaSet yet', 'no node checked yet', 'No sandbox', '✓✗✗✗', 'Eviction in'])
    expect(seen.join()).toContain(text);
  expect(narrated.filter((text) => text.startsWith('Make a prediction'))).toHaveLength(4);
  expect(narrated.join()).toMatch(/Add-ons[^]*higher than the Deployment’s revision[^]*CoreDNS[^]*cloud controller/);
  const commit = narrated.findIndex((text) => text.includes('The leader commits'));
  expect(narrated[commit]).toContain(seen[commit]?.includes('3 of 3') ? 'all 3 were quick' : 'doesn’t wait');
  expect(seen.join()).toMatch(/Load balancer\s+the cloud load balancer/);
}

test('the tour works by screen reader at 200 % zoom and with a remote on a projector, and keeps its cluster', async ({
  page,
}) => {
  const tour = tourOf(page);
  await page.setViewportSize({ width: 640, height: 360 });
  await page.goto('./#tour=architecture&placement=in-thread');
  await expect(positionOf(page)).toHaveText('1 of 14step 1');
  await predictWithScreenReader(page);

  await pressUntil(page, 'PageUp', '1 of 14step 1');
  await page.setViewportSize({ width: 1280, height: 720 });
  await presentEverySlide(page);
  await expect(tour.getByRole('button', { name: 'Next: Your first Pod' })).toBeVisible();
  const faults = page.getByRole('button', { name: /^Heal: .* is powered off/ });
  await expect(faults).toHaveCount(2);
  await pressUntil(page, 'ArrowLeft', '10 of 14step 6');
  await expect(page.getByRole('region', { name: 'Inside the network' })).toContainText('HTTP 200');
  await expect(faults).toHaveCount(0);
  await tour.getByRole('button', { name: 'Close' }).click();
  await expect(page.locator('.xterm:visible')).toContainText('laptop');
  await expect(faults).toHaveCount(2);
  await expect.poll(() => statusOf(page)).toMatchObject({ running: true, speed: 1 });
});
