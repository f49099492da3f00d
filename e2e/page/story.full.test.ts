import type { Page } from '@playwright/test';
import { run, SMALL } from '../cluster-page.ts';
import { passTime, passTimeUntil, statusOf } from '../session.ts';
import { whyOf } from '../why-page.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

const SECOND = 1_000_000;

/** Presses a button as soon as a skip has begun. The page does it, because the skip could end before a second click arrives. */
async function skipAndPress(page: Page, label: string): Promise<void> {
  await page.evaluate(async (wanted) => {
    const button = async (text: string): Promise<HTMLElement> => {
      for (;;) {
        const found = [...document.querySelectorAll('button')].find((each) => each.textContent === text);
        if (found !== undefined) return found;
        await new Promise((resolve) => setTimeout(resolve));
      }
    };
    await button('Pause');
    (await button('Skip the wait')).click();
    await button('Stop skipping');
    (await button(wanted)).click();
  }, label);
}

test('the status line follows a lost worker, and skips its waits', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, SMALL);
  const story = page.getByRole('region', { name: 'story' });
  const skip = story.getByRole('button', { name: 'Skip the wait' });
  await run(cluster, 'kubectl create deployment shop --image=nginx --replicas=4');
  await passTimeUntil(story.filter({ hasText: 'All is well. The cluster has 3 nodes and 4 Ready Pods.' }));
  await run(cluster, 'fault power-off worker-2');
  await passTime(page, 1);
  const lostAt = (await statusOf(page)).now;

  // Screen readers hear the story, but not each second.
  const spoken = page.locator('[data-story-spoken]');
  await expect(spoken).toContainText(/worker-2 is off, .* NotReady in about 0:\d\d/);
  const [heard, shown] = [await spoken.textContent(), await story.textContent()];
  await passTime(page, 2);
  await expect(story).not.toHaveText(shown ?? '');
  expect(await spoken.textContent()).toBe(heard);

  // A paused run skips to the next notice and is paused again.
  await skip.click();
  await expect(story).toContainText(/worker-2 is off and NotReady\. 2 Pods of shop will be evicted in [45]:\d\d\./);
  await expect(skip).toBeEnabled();
  await expect(story).toContainText(/in (5:00|4:5[5-9])\./);
  expect(await statusOf(page)).toMatchObject({ running: false, speed: 1 });

  // The user can stop a skip, and a running cluster then goes on.
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await skipAndPress(page, 'Stop skipping');
  await expect(skip).toBeEnabled();
  expect(await statusOf(page)).toMatchObject({ running: true, speed: 1 });
  await skipAndPress(page, 'Pause');
  await expect(skip).toBeEnabled();
  expect(await statusOf(page)).toMatchObject({ running: false, speed: 1 });

  // The past has its own story, and a skip there leaves the run alone.
  const { now } = await statusOf(page);
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.focus();
  await page.keyboard.press('Home');
  await expect(story).toContainText('The cluster is starting.');
  while (Number(await playhead.getAttribute('aria-valuenow')) < lostAt / 1_000) await page.keyboard.press('PageUp');
  await expect(story).toContainText("hasn't noticed yet");
  await skip.click();
  await expect(story).toContainText('worker-2 is off and NotReady.');
  expect((await statusOf(page)).now).toBe(now);
  expect(now - lostAt).toBeLessThan(300 * SECOND);
  await playhead.press('End');

  // With the map alone it explains the selection, and Why? opens the inspector.
  await cluster.target('machine:worker-1').focus();
  await page.keyboard.press('m');
  await page.keyboard.press('Enter');
  await expect(story).toContainText('worker-1: It is Ready');
  await page.keyboard.press('Escape');
  await expect(story).toContainText('worker-2 is off');
  await story.getByRole('button', { name: 'Why?' }).click();
  const { answer } = whyOf(page);
  await expect(answer).toContainText("NotReady because its kubelet isn't renewing its Lease");
  await expect(answer).toContainText('worker-2 has no power');
});
