// The frame around the picture stays as it is, whatever happens to the cluster.
import { expect, test, type Page } from '@playwright/test';
import { boxOf, faultChips, openPaused, run, SMALL, takeStep } from './cluster-page.ts';
import { illegibleText } from './legible.ts';
import { passTime, passTimeUntil } from './session.ts';

const BARS = 'header, [aria-label=toolbar], [data-buttons]';

/** The place of the picture and of each control in the bars. The label of the example's step changes, but not its place. */
function placesOf(page: Page): Promise<string[]> {
  return page.locator(`main, :is(${BARS}) button:visible`).evaluateAll((elements) =>
    elements.map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const name = element.matches('main, [aria-label=example] *') ? element.localName : element.textContent;
      return `${name} at ${[x, y, width, height].map(Math.round).join()}`;
    }),
  );
}

test('no control moves when things break, and the picture has 60% of the height', async ({ page }) => {
  const cluster = await openPaused(page, `${SMALL}&example=self-healing`);
  const story = page.getByRole('region', { name: 'story' });
  const healAll = story.getByRole('button', { name: 'Heal all' });
  await passTimeUntil(page.locator('[aria-label=example][aria-busy=false]'), 2);
  await expect(healAll).toBeDisabled();
  await expect(page.getByRole('complementary', { name: 'browser' })).toBeVisible();
  expect((await boxOf(page.getByRole('main'))).height).toBeGreaterThanOrEqual(432);
  const before = await placesOf(page);
  const expectCalm = async (): Promise<void> => {
    await expect.poll(() => placesOf(page)).toEqual(expect.arrayContaining(before));
    for (const bar of [story, page.getByLabel('toolbar'), page.getByRole('region', { name: 'timeline' })])
      expect(await illegibleText(page, bar)).toEqual([]);
  };

  await takeStep(page, 'Delete a Pod');
  await expect(page.getByRole('button', { name: 'Try: Delete all Pods' })).toBeVisible();

  // Apps doesn't draw the control plane, so the status line lists this fault.
  await run(cluster, 'fault slow-disk cp-1 50ms');
  await run(cluster, 'fault http-error 503 svc/shop');
  await passTime(page, 10);
  await expect(story.getByRole('region', { name: 'active faults' })).toContainText(/cp-1|\d (more )?faults/);
  await expectCalm();

  await healAll.click();
  await expect(faultChips(page)).toHaveCount(0);
  await expect(healAll).toBeDisabled();
  await expectCalm();

  await run(cluster, 'fault power-off worker-2');
  await passTime(page, 40);
  await passTimeUntil(story.getByText('worker-2 is off and NotReady.'), 5);
  await expect(story).not.toContainText('because');
  await expectCalm();
});
