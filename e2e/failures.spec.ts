// Files of the build that fail to load. page/failures.full.test.ts covers errors in the page's own code.
import { expect, test, type Page } from '@playwright/test';
import { BARE, continueAfterReload, openPaused, run } from './cluster-page.ts';
import { button } from './saved-runs.ts';
import { passTime, statusOf } from './session.ts';

const alert = (page: Page, text: string) => page.getByRole('alert').filter({ hasText: text });

test('a missing file fails one panel, which loads when the file is back @sweep', async ({ page }) => {
  let missing = /\/(inspector|help-dialog)-[^/]+\.js$/;
  await page.route('**/assets/*', (route) => (missing.test(route.request().url()) ? route.abort() : route.fallback()));
  const cluster = await openPaused(page, BARE);
  await cluster.target('machine:worker-1').press('Enter');
  const failed = alert(page, 'The inspector could not be loaded');
  await button(failed, 'Try again').click();
  await expect(button(failed, 'Save and reload')).toBeVisible();
  await run(cluster, 'echo kept$((1 + 1))');
  missing = /\/help-dialog-[^/]+\.css$/;
  await button(failed, 'Try again').click();
  await expect(page.getByRole('complementary', { name: 'inspector' })).toContainText('worker-1');

  const help = page.getByRole('dialog', { name: 'Help' });
  await button(page, 'Help').click();
  await button(page, 'Try again').click();
  await expect(button(page, 'Save and reload')).toBeVisible();
  // A file that the dashboard imports.
  missing = /\/raw-client-[^/]+\.js$/;
  await button(page, 'Try again').click();
  // Without its styles, it has the width of a plain dialog.
  await expect.poll(async () => (await help.boundingBox())?.width).toBeGreaterThan(600);
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  await button(alert(page, 'This tab could not be loaded'), 'Try again').click();

  // Older browsers need the reload. It must not leave the page while the server is away.
  await page.route(/\/(#.*)?$/, (route) => route.abort(), { times: 1 });
  await button(page, 'Save and reload').click();
  const problems = page.getByRole('alert', { name: 'errors of the page' });
  await expect(problems).toContainText("The server isn't responding");
  await button(problems, 'Close').click();
  missing = /^$/;
  await passTime(page, 3);
  const { now } = await statusOf(page);
  await Promise.all([page.waitForEvent('load'), button(page, 'Save and reload').click()]);
  await continueAfterReload(page);
  await expect(cluster.terminal).toContainText('kept2');
  expect((await statusOf(page)).now).toBeGreaterThanOrEqual(now);
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  await expect(page.getByRole('region', { name: 'dashboard' })).toBeVisible();
});
