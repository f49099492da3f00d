import { BARE, ONE_WORKER, openCluster, openPaused } from '../cluster-page.ts';
import { statusOf } from '../session.ts';
import { expect, test } from './harness/index.ts';

test('the search runs commands, and tabs have arrow keys', async ({ page }) => {
  const { target } = await openCluster(page, ONE_WORKER);
  const { keyboard } = page;
  const dialog = page.getByRole('dialog', { name: 'Commands' });
  const search = async (text: string) => {
    await keyboard.press('Control+k');
    await expect(dialog.getByRole('combobox')).toBeFocused();
    await keyboard.type(text);
  };

  await search('');
  await expect(dialog.getByRole('status')).toBeEmpty();
  await keyboard.type('kubectl get pods');
  await expect(dialog.getByRole('status')).toContainText('No matching commands');
  await keyboard.press('Enter');
  await dialog.getByRole('combobox').fill('');
  // The page's late parts add their commands. A command that does not apply is absent.
  await expect(dialog.getByRole('option', { name: /^Undo/ })).toContainText('Ctrl+Z');
  await expect(dialog.getByRole('option', { name: 'Back to now' })).toHaveCount(0);
  await keyboard.press('Escape');

  await search('saved');
  await keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Saved runs' })).toBeVisible();
  await keyboard.press('Escape');

  await target('machine:worker-1').press('Enter');
  for (const [list, name] of [
    ['about it', 'YAML'],
    ['records', 'Events'],
    ['view', /^Belief/],
    ['picture', 'Apps'],
    ['terminals', 'Editor'],
    ['layout', 'Work'],
  ] as const) {
    const tabs = page.getByRole('tablist', { name: list, exact: true });
    await tabs.getByRole('tab', { selected: true }).focus();
    await keyboard.press('ArrowRight');
    await expect(tabs.getByRole('tab', { name })).toBeFocused();
    await keyboard.press('Space');
    await expect(tabs.getByRole('tab', { selected: true })).toHaveText(name);
  }
  expect((await statusOf(page)).running).toBe(true);
});

test('single-key shortcuts can be turned off, and on again', async ({ page }) => {
  const cluster = await openPaused(page, BARE);
  for (const [setting, view] of [
    ['off', 'Machines'],
    ['on', 'Apps'],
  ] as const) {
    await page.keyboard.press('Control+k');
    await page
      .getByRole('dialog')
      .getByRole('option', { name: /single-key shortcuts/ })
      .click();
    await expect(page.getByText(`Single-key shortcuts are ${setting}.`).first()).toBeVisible();
    await cluster.target('machine:worker-1').press('g');
    await expect(page.getByRole('tab', { name: view })).toHaveAttribute('aria-selected', 'true');
  }
});
