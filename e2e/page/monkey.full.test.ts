import { runFragment } from '../../src/ui/share/run-link.ts';
import { ONE_WORKER, run } from '../cluster-page.ts';
import { passTime, recordingOf } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('the chaos monkey is switched on and off, an embed replays it, and Undo restarts it', async ({
  page,
  context,
}) => {
  const cluster = await pauseAfterBoot(page, ONE_WORKER);
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await passTime(page, 5);
  const toggle = page.getByRole('menuitemcheckbox', { name: /Chaos monkey/ });
  const openMenu = () => page.getByRole('button', { name: 'More faults', exact: true }).press('Enter');

  await openMenu();
  await toggle.press('Enter');
  await page.getByLabel('Scope').selectOption({ index: 1 });
  await page.getByRole('dialog').getByRole('combobox').nth(1).selectOption({ index: 0 });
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

  await passTime(page, 1);
  const embed = await context.newPage();
  await embed.goto(`./embed.html#${runFragment(await recordingOf(page))}`);
  await embed.getByRole('button', { name: 'Run' }).click();
  await expect(embed.getByRole('region', { name })).toHaveText((await summary.textContent()) ?? '');
  await embed.close();

  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(page.getByText(/before: heal monkey/).first()).toBeVisible();
  await expect(summary).toHaveCount(0);
  await openMenu();
  await expect(toggle).toBeChecked();
});
