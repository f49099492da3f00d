// The browser's real storage and the real editor. page/autosave.full.test.ts and page/saved-lessons.full.test.ts cover the rest.
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { BARE, continueAfterReload, ONE_WORKER, openPaused, run } from './cluster-page.ts';
import { chooseTab, openTeacherTool } from './course-page.ts';
import { replayInNode } from './replay.ts';
import { autosaveWithPicture, button, expectMessage, LESSON, PROGRESS_FILE } from './saved-runs.ts';
import { autosavesOf, passTime, recordingOf } from './session.ts';

test("a reload keeps the run, the editor's draft and earlier drafts of a lesson", async ({ page }) => {
  await page.addInitScript((text) => (localStorage['kubarium.lesson-draft'] ??= text), LESSON);
  const cluster = await openPaused(page, BARE);
  const dialog = page.getByRole('dialog');
  const editLesson = async (): Promise<void> => {
    await openTeacherTool(page, 'Edit your lesson');
    await expect(dialog.locator('.view-lines')).toContainText('format:');
  };
  await run(cluster, 'echo my-file > made.txt');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByLabel('file', { exact: true }).selectOption('made.txt');
  await expect(page.locator('.view-lines')).toContainText('my-file');
  await page.locator('.view-lines').click();
  await page.keyboard.insertText('my-draft');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('my-draft')]);
  await editLesson();
  await button(page, 'Start from this run').click();

  await page.reload();
  await continueAfterReload(page);
  await expect(cluster.terminal).toContainText('echo my-file');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.view-lines')).toContainText('my-draft');

  await test.step('the new draft has set the earlier one aside', async () => {
    await editLesson();
    await page.getByText('Earlier drafts (1)').press('Enter');
    await expectAccessible(page, 'dialog details');
    await page.getByRole('button', { name: 'Open Two steps' }).press('Enter');
    await expect(dialog.locator('.view-lines')).toContainText(/Two\ssteps/);
    page.once('dialog', (question) => void question.accept());
    await page.getByRole('button', { name: 'Delete My lesson' }).press('Enter');
    await expect(page.getByText(/^Earlier drafts \(/)).toHaveCount(0);
    await expect(page.getByRole('region', { name: 'mistakes' })).toBeFocused();
    await button(dialog, 'Close').click();
  });

  await test.step('the course with opened progress is accessible', async () => {
    await button(page, 'Course').click();
    await chooseTab(page, 'My work');
    await page.getByLabel('Open a progress file').setInputFiles(PROGRESS_FILE);
    await expect(dialog.getByRole('status')).toContainText('1 done');
    await chooseTab(page, 'Lessons');
    await dialog.getByRole('searchbox').fill('it-comes-back');
    await expect(dialog.locator('[data-lesson="it-comes-back"]')).toContainText('Done');
    await expectAccessible(page, 'dialog');
  });
});

test('a second hub prepares Undo during a long replay @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await page.evaluate(() => localStorage.setItem('kubarium.threads', 'workers'));
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }));
  await passTime(page, 300);
  await run(cluster, 'kubectl create configmap last');
  await autosaveWithPicture(page);

  await page.reload();
  await expectMessage(page, 'where you left off. It is still paused.');
  expect(page.workers().filter((worker) => /\/hub-/.test(worker.url()))).toHaveLength(2);
  await button(page, 'Undo').click();
  await expectMessage(page, /Back at .* before: kubectl create configmap last/);
  await run(cluster, 'kubectl get configmap last');
  await expect(cluster.terminal).toContainText('NotFound');
  expect(replayInNode(await recordingOf(page), 'in-thread')).toMatchObject({ same: true });
  await autosaveWithPicture(page);
});
