import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { runFragment } from '../src/ui/share/run-link.ts';
import { closeAllPages, openPaused, run } from './cluster-page.ts';
import { passTime, recordingOf } from './session.ts';

test.afterAll(closeAllPages);

test('the keyboard switches the chaos monkey on and off, an embed replays it, and Undo restarts it', async ({
  browser,
  baseURL,
}) => {
  const page = await (await browser.newContext()).newPage();
  const cluster = await openPaused(page, '#controlPlanes=1&workers=1&placement=in-thread');
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await passTime(page, 5);
  const toggle = page.getByRole('menuitemcheckbox', { name: /Chaos monkey/ });
  const openMenu = () => page.getByRole('button', { name: 'More faults', exact: true }).press('Enter');

  await openMenu();
  await toggle.press('Enter');
  await expect(page.getByLabel('Scope')).toBeFocused();
  for (const key of ['ArrowDown', 'Tab', 'ArrowUp']) await page.keyboard.press(key);
  await expect(page.getByRole('dialog')).toContainText('fault monkey pods every 10s');
  await page.getByRole('button', { name: 'Start', exact: true }).press('Enter');
  await expect(page.getByRole('region', { name: 'active faults' })).toBeVisible();
  await passTime(page, 11);

  await openMenu();
  await expect(toggle).toBeChecked();
  await toggle.press('Enter');
  const name = 'Chaos monkey summary';
  const summary = page.getByRole('region', { name });
  await expect(summary).toContainText('It injected 2 faults, but nobody was visiting.');
  expect((await new AxeBuilder({ page }).include(`[aria-label="${name}"]`).analyze()).violations).toEqual([]);

  await passTime(page, 1);
  const embed = await page.context().newPage();
  await embed.goto(`${baseURL}/embed.html#${runFragment(await recordingOf(page))}`);
  await embed.getByRole('button', { name: 'Run' }).click();
  await expect(embed.getByRole('region', { name })).toHaveText((await summary.textContent()) ?? '');
  await embed.close();

  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(page.getByText(/before: heal monkey/).first()).toBeVisible();
  await expect(summary).toHaveCount(0);
  await openMenu();
  await expect(toggle).toBeChecked();
});
