// The page under a browser's translator. lessons.spec.ts has a translated lesson.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { ONE_WORKER, openPaused, run, RUNNING_PODS } from './cluster-page.ts';
import { passTimeUntil } from './session.ts';
import { expectClockMoves, expectSound, plain, startTranslator } from './translator.ts';

const press = (within: Page | Locator, name: string, role: 'button' | 'tab' | 'menuitem' = 'button') =>
  within.getByRole(role, { name }).first().click();

test('translated panels and dialogs stay current, and keep names and code @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  const { target, terminal } = cluster;
  await page.evaluate(startTranslator, 'merge' as const);
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await expect(terminal).toContainText('deployment.apps/web created');
  await passTimeUntil(page.locator(RUNNING_PODS));
  await page.locator(RUNNING_PODS).click();
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  for (const name of ['YAML', 'Events', 'Logs', 'Belief', 'Why']) {
    await press(inspector, name, 'tab');
    await expect(inspector.getByRole('tabpanel')).not.toBeEmpty();
    await expectSound(page);
  }
  await target('component:cp-1/kube-apiserver').click();
  await page.locator('tr[data-index]').last().dispatchEvent('click');
  await expect(page.locator('article pre')).toBeVisible();
  await expectSound(page);
  const records = page.getByRole('tablist', { name: 'records' });
  for (const [name, text] of [
    ['Dashboard', 'web'],
    ['Messages', ' B'],
    ['Events', 'Scheduled'],
    ['Checks', 'checks pass'],
  ] as const) {
    if (name === 'Dashboard' || name === 'Events') await press(records, name, 'tab');
    else
      for (const [label, role] of [
        ['More panels', 'button'],
        [name, 'menuitem'],
      ] as const)
        await press(page, label, role);
    await expect(page.locator('[data-records]')).toContainText(text);
    await expectSound(page);
  }
  // React writes this number and its unit into two nodes, and the translator has merged them.
  await expectClockMoves(page);
  await expect.poll(() => plain(page.getByText('events/s'))).toMatch(/^[\d, ]+ events\/s$/);
  await press(page, 'Editor', 'tab');
  await expect(page.locator('.monaco-editor .view-lines')).toContainText('apiVersion');
  await expect(page.getByRole('button', { name: 'Help' }).first()).toBeInViewport({ ratio: 1 });
  for (const name of ['Help', 'Files', 'New cluster', 'Share']) {
    const isInMenu = name === 'Files' || name === 'New cluster';
    if (isInMenu) await press(page, 'Menu');
    await press(page, name, isInMenu ? 'menuitem' : 'button');
    await expect(page.getByRole('dialog').getByRole('heading').first()).toContainText('«');
    await expectSound(page);
    await page.keyboard.press('Escape');
  }
});
