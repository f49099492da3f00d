// The way from the opening to the tour, the course and an exam.
import { pasteLine, SMALL } from '../cluster-page.ts';
import { passTimeUntil, pauseRun } from '../session.ts';
import { expect, test } from './harness/index.ts';

const OPENING = `./${SMALL}&example=opening`;

test('the opening answers its question and leads on', async ({ page }) => {
  await page.goto(OPENING);
  const story = page.getByRole('region', { name: 'story' });
  const spoken = page.locator('[data-outcome-spoken]');
  await expect(story).toContainText('With the keyboard, press F6');
  await expect(page.getByRole('group', { name: 'requests' })).toHaveText('100% served');
  await pauseRun(page);
  await pasteLine(page, 'fault power-off worker-2');
  await passTimeUntil(story.getByText('worker-2 is off'), 0.05);

  // One skip passes the first failed request.
  await story.getByRole('button', { name: 'Skip the wait' }).click();
  await expect(story).toContainText(
    /The visitors .*noticed for \d+ seconds.*: \d+ requests failed.* worker-2 is off and NotReady/,
  );
  await expect(story.locator('p')).toHaveCount(1);
  await expect(spoken).toBeEmpty();

  await passTimeUntil(story.getByText('worker-2 will stay empty'), 30);
  await expect(story.locator('p')).toHaveCount(1);
  await expect(story.getByRole('button')).toContainText(['Take the tour', 'Build a cluster']);
  await expect(spoken).toContainText(/The visitors noticed.*The node controller noticed.*your next step/);
  await expect(page.locator('[aria-live]', { hasText: 'The visitors noticed' })).toHaveCount(1);
  await story.getByRole('button', { name: 'Close the invitation' }).click();
  await expect(story).not.toContainText('The visitors noticed');

  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await expect(page.locator('[data-lesson]').first()).toContainText('Tour: the architecture');
  await expect(page.locator('[data-lesson]').first()).toHaveAttribute('aria-current', 'step');
  await page.getByRole('tab', { name: 'What a cluster is 0 of 2 done' }).press('ArrowDown');
  await expect(page.getByRole('tabpanel', { name: 'Your first application' })).toContainText('Your first Pod');
  await page.goto('./#exam=cka&placement=in-thread');
  await expect(page.getByRole('heading', { name: /CKA/ })).toBeVisible();
});

test('the opening leads to the tour, and a reload returns to the start of its stop', async ({ page }) => {
  const position = page.getByRole('group', { name: 'The architecture in 20 minutes' }).locator('small');
  await page.goto(OPENING);
  await page.getByRole('button', { name: 'Take the tour' }).click();
  await expect(position).toHaveText('1 of 14step 1');
  while ((await position.textContent()) !== '2 of 14step 2') {
    await page.keyboard.press('PageDown');
    await expect(position).toContainText('step');
  }
  await page.reload();
  await expect(position).toHaveText('2 of 14step 1');
});
