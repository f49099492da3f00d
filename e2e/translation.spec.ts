// The page under a browser's translator.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { dropFault, openCluster, pasteLine } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTime, statusOf } from './session.ts';
import { startTranslator, wronglyTranslated } from './translator.ts';

const press = (within: Page | Locator, name: string, role: 'button' | 'tab' | 'menuitem' = 'button') =>
  within.getByRole(role, { name }).first().click();
const plain = async (locator: Locator): Promise<string> => ((await locator.textContent()) ?? '').replace(/[«»]/g, '');

async function expectSound(page: Page): Promise<void> {
  expect.soft(await page.evaluate(wronglyTranslated)).toEqual([]);
  await expect(page.getByRole('alert').filter({ hasText: /stopped working|unexpected error occurred/ })).toHaveCount(0);
}

async function expectClockMoves(page: Page): Promise<void> {
  await passTime(page, 3);
  const seconds = Math.floor((await statusOf(page)).now / 1_000_000);
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}.`;
  await expect.poll(() => plain(page.getByTitle('virtual time', { exact: true }))).toContain(time);
}

test('a translated lesson works from the guess to Why?', async ({ page }) => {
  const lesson = new LessonPage(page);
  const { panel, story, terminal } = lesson;
  const target = (id: string) => page.locator(`[data-target="${id}"]`);
  await page.goto('./#lesson=silent-machine&placement=in-thread');
  await page.evaluate(startTranslator, 'wrap' as const);
  await lesson.ready();
  await expect(panel.locator('p').first()).toContainText('«');
  await panel.getByRole('slider').press('ArrowRight');
  await press(panel, 'Predict');
  await panel.getByLabel('Every request fails.').check();
  await press(panel, 'Predict');
  await expectSound(page);
  await dropFault({ page, terminal, target }, 'power-off', target('machine:worker-2'), { x: 0.5, y: 0.1 });
  await expect(story).toContainText('NotReady');
  await lesson.skipToResult();
  await expect.poll(() => plain(panel)).toMatch(/It took [45]\d s\./);
  await press(panel, 'Why?');
  await expect.poll(() => plain(panel)).toContain('you powered off worker-2');
  await expectSound(page);
  await press(page, 'Apps', 'tab');
  await expect(page.getByRole('main', { name: 'applications of the cluster' })).toContainText('worker-2');
  await expectClockMoves(page);
  await expectSound(page);
  expect(lesson.problems).toEqual([]);
});

test('translated panels and dialogs stay current, and keep names and code @sweep', async ({ page }) => {
  const { target, terminal } = await openCluster(page, '#controlPlanes=1&workers=1&placement=in-thread');
  await page.evaluate(startTranslator, 'merge' as const);
  await pasteLine(page, 'kubectl create deployment web --image=nginx');
  await expect(terminal).toContainText('deployment.apps/web created');
  await page.locator('[data-shape="running"][data-key^="/registry/pods/default/web"]').click();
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
