import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { clusterOf } from './class-page.ts';
import { BARE, booted, choose, closeAllPages, dropFault, ONE_WORKER, pasteLine, run } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';
import { press } from './exam-page.ts';
import { RAN, runJavaScript } from './javascript-run.ts';
import { LessonPage } from './lesson-page.ts';
import { replayInNode } from './replay.ts';
import { passTime, passTimeUntil, pauseRun, recordingOf, statusOf } from './session.ts';
import { fileUrl, LESSON, look, save, watchProblems } from './single-file.ts';

test.use({ offline: true });
test.afterAll(closeAllPages);

async function runWorkers(page: Page): Promise<void> {
  const problems = watchProblems(page);
  await page.goto(`${fileUrl()}#controlPlanes=1&workers=1&cloud=false&placement=workers`);
  await booted(page);
  await pauseRun(page);
  const { terminal, target } = clusterOf(page);
  await expect(terminal).toContainText('$');
  await page.evaluate(runJavaScript);
  await expect(terminal).toContainText(RAN);
  await dropFault({ page, terminal, target }, 'power-off', target('machine:cp-1'));
  await expect(target('machine:cp-1')).toHaveAttribute('data-state', 'off');
  await passTime(page, 1);
  expect((await statusOf(page)).placement).toBe('workers');
  const recording = await recordingOf(page);
  expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, verdict: 'exact' });
  expect(problems).toEqual([]);
}

async function saveItself(page: Page): Promise<void> {
  await page.goto(fileUrl('dist/index.html') + BARE);
  await expect(page.getByRole('heading')).toHaveText('This folder needs a web server');
  await page.evaluate(() => localStorage.setItem('kubarium.theme', 'dark'));
  const problems = watchProblems(page);
  await page.getByRole('link', { name: 'kubarium.html' }).click();
  await booted(page);
  await pauseRun(page);
  await page.getByRole('tab', { name: 'Work' }).click();
  await run(clusterOf(page), 'echo "</script>é$((6 * 7))"');
  await expect(page.locator('.xterm-rows:visible')).toContainText('</script>é42');
  await press(page, 'Share');
  await press(page, 'Copy a link');
  await expect(page.getByLabel('link to this run')).toHaveValue(/^#r=/);
  await look(page, 'share');
  expect(readFileSync(await save(page, 'Save Kubarium alone')).equals(readFileSync('dist/kubarium.html'))).toBe(true);
  const demo = await save(page, 'Save Kubarium with this run');

  await page.evaluate(() => localStorage.clear());
  await page.goto(fileUrl(demo));
  await expect(page.locator('.xterm-rows:visible')).toContainText('</script>é42');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.getByRole('tab', { name: 'Work' })).toHaveAttribute('aria-selected', 'true');
  expect(problems).toEqual([]);

  writeFileSync(demo, readFileSync(demo).subarray(0, 5_000_000));
  await page.reload();
  await expect(page.getByRole('status')).toContainText('incomplete or damaged');
}

test('the file works from disk', async ({ page, browser }) => {
  await test.step('it runs Web Workers, JavaScript and Helm, and Node replays its run to the same hash', () =>
    runWorkers(page));
  await page.close();
  const other = await browser.newPage({ offline: true });
  await test.step('it saves itself, keeps its path out of links, and outlasts a cleared localStorage', () =>
    saveItself(other));
  await other.close();
});

test('an assignment is made, solved and graded with files alone @sweep', async ({ page }) => {
  const problems = watchProblems(page);
  await page.goto(fileUrl() + BARE);
  await openTeacherTool(page, 'Make an assignment');
  await page.getByLabel('Add a lesson file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(LESSON) });
  await expect(page.getByLabel('Give students').getByRole('option')).toHaveText([/HTML/, /assignment file/, /SCORM/]);
  const assignment = await save(page, 'Save the HTML file');
  await look(page, 'assignment');

  await page.goto(fileUrl(assignment));
  await page.getByLabel('Your name').fill('Student A');
  await press(page, 'Start the homework');
  await press(page, 'Start');
  const lesson = new LessonPage(page);
  await lesson.ready();
  await expect(lesson.panel).toContainText("</script><script>alert('é')");
  await lesson.type('kubectl create configmap note');
  await lesson.waitFor('reveal');
  await page.reload();
  await lesson.waitFor('reveal');
  await lesson.press('Show the list');
  const submission = await save(page, 'Hand in');

  await page.goto(fileUrl() + BARE);
  await choose(page, 'Grade homework');
  await page.getByLabel('Add files').setInputFiles([assignment, submission]);
  await expect(page.getByRole('row', { name: /Student A/ })).toContainText('10 of 10');
  await expect(page.getByRole('dialog')).not.toContainText('homework.html');
  await look(page, 'grades');
  expect(problems).toEqual([]);
});

test('the editor, vim, the dashboard, Help and a dropped file work without storage @sweep', async ({ page }) => {
  const problems = watchProblems(page);
  await page.addInitScript(() => {
    const get = () => {
      throw new DOMException('Access is denied.', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) Object.defineProperty(window, name, { get });
  });
  await page.goto(fileUrl() + ONE_WORKER);
  await booted(page);
  await pauseRun(page);
  await run(clusterOf(page), 'kubectl run seen --image=nginx');
  const warning = page.getByRole('alert').filter({ hasText: 'Your work is not saved' });
  expect(readFileSync(await save(page, 'Download the run'), 'utf8')).toContain('kubectl run seen');
  await press(warning, 'Close');
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  await passTimeUntil(page.getByRole('row', { name: /seen/ }));
  await pasteLine(page, 'vi a.yaml');
  await passTime(page, 1);
  await page.keyboard.type('i]');
  await expect(page.getByText('INSERT')).toBeVisible();
  await press(page, 'Save and close');
  await passTime(page, 1);
  await pasteLine(page, 'nano a.yaml');
  await passTime(page, 1);
  // The mark comes from the editor's own worker.
  await expect(page.locator('.squiggly-error').first()).toBeAttached();
  await press(page, 'Save and close');

  await press(page, 'Help');
  await expect
    .poll(() =>
      page
        .locator('dialog img')
        .first()
        .evaluate((image: HTMLImageElement) => image.naturalWidth),
    )
    .toBeGreaterThan(0);
  expect(readFileSync(await save(page, 'Save the licences'), 'utf8')).toMatch(/Apache License.*Open Font.*quickjs/s);
  await page.keyboard.press('Escape');
  await press(page, 'Share');
  expect(readFileSync(await save(page, 'Save a picture of the map')).length).toBeGreaterThan(10_000);
  await page.keyboard.press('Escape');

  await page.evaluate(
    (html) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([html], 'week-1.html'));
      dispatchEvent(new DragEvent('drop', { dataTransfer }));
    },
    readFileSync('src/ui/single-file/fixtures/file-1.html', 'utf8'),
  );
  await expect(new LessonPage(page).panel).toContainText('Create the ConfigMap note.');
  expect(problems).toEqual([]);
});
