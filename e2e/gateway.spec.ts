// The Gateway API in the Apps view. With PICTURES=folder, the tests save screenshots.
import { expect, test, type Page } from '@playwright/test';
import { run } from './cluster-page.ts';
import { openExample, showView } from './example-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTime, passTimeUntil } from './session.ts';

const PICTURES = process.env['PICTURES'];

async function picture(page: Page, name: string): Promise<void> {
  if (PICTURES === undefined) return;
  await page.waitForTimeout(500);
  await page.screenshot({ path: `${PICTURES}/${name}.png` });
}

test('a route shows its weights, the requests that arrive, and why some fail', async ({ page }) => {
  const { problems } = new LessonPage(page);
  const cluster = await openExample(page, 'canary', 'controlPlanes=1&workers=1');
  await showView(page, 'Apps');
  const { card, story } = cluster;
  const share = (name: string) => page.locator(`[data-share="${name}"]`);
  await passTimeUntil(share('shop-v1').getByText('of 100'), 11);
  await expect(card('gateway')).toContainText('203.0.113.');
  await expect(share('shop-v1')).toHaveText('shop-v1 90 % got 90 of 100');
  await expect(share('shop-v2')).toHaveText('shop-v2 10 % got 10 of 100');
  await expect(card('visitors')).toContainText(' 0 failed');
  await picture(page, 'split');

  await page.getByRole('region', { name: 'example' }).getByRole('button', { name: 'Break shop-v2' }).click();
  const later = async () => (await passTime(page, 10), share('shop-v2').textContent());
  await expect.poll(later).toContain('got 10 of 100 · 10 failed');
  // The card only names a recent failure, and the canary's last requests may have been the browser's.
  await passTimeUntil(card('visitors').getByText('error 500'));
  await run(cluster, 'kubectl scale deployment/shop-v2 --replicas=0');
  await expect.poll(later).toContain('got 0 of 100 · 10 failed');
  await expect(story).toContainText('Service shop-v2 has no ready endpoints');
  await page.setViewportSize({ width: 1920, height: 1080 });
  await picture(page, 'empty');
  await card('visitors')
    .getByRole('button', { name: /^Visitors/ })
    .click();
  await expect(
    page.getByText('Gateway public returned 503: the Service shop-v2 has no ready endpoint.').first(),
  ).toBeVisible();
  // The inspector leaves less room, and the second backend stays in view.
  await expect(page.getByRole('region', { name: 'Deployment shop-v2' })).toBeInViewport({ ratio: 0.9 });
  await picture(page, 'why');

  await page.keyboard.press('Escape');
  await run(cluster, 'kubectl delete service shop-v2');
  await expect.poll(async () => (await passTime(page, 2), card('route').getAttribute('data-broken'))).toBe('true');
  await expect(card('route')).toContainText('The Service shop-v2 does not exist');
  await picture(page, 'missing');
  await card('route').getByRole('button').click();
  await expect(page.getByRole('button', { name: 'Stop the visitors' })).toBeVisible();
  await picture(page, 'route');
  expect(problems).toEqual([]);
});

test('a learner plays the lesson on a canary release @sweep', async ({ page }) => {
  const lesson = new LessonPage(page);
  await lesson.open('canary');
  for (const [step, guess] of ([/more specific/, 30, /small share/, undefined, undefined] as const).entries()) {
    await lesson.waitFor('predict', 'act');
    await picture(page, `lesson-${step}-before`);
    if (guess !== undefined) await lesson.answer(guess);
    await lesson.press('Show me');
    await page.evaluate(() => window.kubarium.session()?.setSpeed(10));
    await lesson.waitFor('reveal');
    await picture(page, `lesson-${step}-after`);
    await expect(page.locator('[data-card="public"]')).toBeInViewport({ ratio: 0.95 });
    await expect(page.locator('[data-card="shop-v2"]')).toBeInViewport({ ratio: 0.95 });
    if (step < 4) await lesson.press('Next');
  }
  await passTimeUntil(page.locator('[data-call="public → shop-v1"][data-look="idle"] > button'));
  await expect(page.locator('[data-call="public → shop-v2"]')).toHaveAttribute('data-look', 'served');
  expect(lesson.problems).toEqual([]);
});
