// Work outlasts reloads, later visits and other runs. With PICTURES=folder, the tests save screenshots.
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { lessonHash } from '../src/course/homework/hand-in.ts';
import { must } from '../src/lib/assert.ts';
import { fragmentOf } from '../src/ui/lessons/address.ts';
import { BARE, booted, choose, openCluster, pasteLine, run, SMALL } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';
import { press } from './exam-page.ts';
import { LessonPage } from './lesson-page.ts';
import { autosavesOf, recordingOf } from './session.ts';
import { look } from './single-file.ts';

const offerOf = (page: Page) => page.getByRole('region', { name: 'Continue your last run?' });
const said = (page: Page, text: string) => expect(page.getByText(text).first()).toBeAttached();
const branchIds = (page: Page) =>
  page.evaluate(async () => (await window.kubarium.branches()).state.getState().list.map(({ id }) => id));

/** Stores autosaves that are newer than any before them. */
function addEmptyRuns(page: Page, count: number): Promise<void> {
  const run = JSON.parse(readFileSync('src/ui/session/fixtures/autosave-1.json', 'utf8'));
  const empty = { ...run, files: [], drafts: [], isClosed: true, recording: { ...run.recording, inputs: [] } };
  const runs = Array.from({ length: count }, (_, i) => ({ ...empty, id: `empty ${i}` }));
  return page.evaluate(async (given) => {
    const opening = indexedDB.open('kubarium');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const transaction = opening.result.transaction('runs', 'readwrite');
    for (const each of given) transaction.objectStore('runs').put({ ...each, savedAt: Date.now() });
    await new Promise((resolve) => (transaction.oncomplete = resolve));
  }, runs);
}

test('later runs delete neither a run with a file nor one with a title', async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  await run(cluster, 'touch mine.txt');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('["mine.txt"')]);
  await openCluster(page, `${BARE}&seed=2`);
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"isClosed":true')]);
  await press(page, 'Share');
  await page.getByLabel('Title').fill('Week 3');
  await page.keyboard.press('Escape');
  await expect.poll(() => autosavesOf(page)).toContainEqual(expect.stringContaining('Week 3'));
  await page.reload();
  await expect(offerOf(page)).toContainText('Week 3');
  await booted(page);
  await addEmptyRuns(page, 12);
  await run(cluster, 'echo newest');
  await expect.poll(async () => (await autosavesOf(page)).length).toBe(12);
  await choose(page, 'Saved runs');
  const rows = page.getByRole('dialog').getByRole('listitem');
  await expect(rows.last()).toContainText('1 file · last command: touch mine.txt');
  await rows.last().scrollIntoViewIfNeeded();
  await look(page, 'saved-runs');
  await rows.filter({ hasText: 'Week 3' }).getByRole('button', { name: 'Continue' }).click();
  await said(page, 'Your run is back');
  await press(page, 'Share');
  await expect(page.getByLabel('Title')).toHaveValue('Week 3');
});

const LESSON = `---
format: kubarium-lesson/2
title: Two steps
machines: controlPlanes=1 workers=1
---
~~~setup
kubectl create configmap hidden-setup
~~~
~~~do
kubectl create configmap first
~~~
~~~until
- There is a ConfigMap.
  acted configmap/first
~~~
## Second
~~~do
kubectl create configmap second
~~~
~~~until
- There is another.
  acted configmap/second
~~~`;

test('a long lesson comes back with its branches and its browser, after a reload and in a new tab', async ({
  page,
  context,
}) => {
  const link = `./#${fragmentOf({ text: LESSON })}&placement=in-thread`;
  const lesson = new LessonPage(page);
  await page.goto(link);
  await lesson.ready();
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['0123456789\n'.repeat(55_000)], 'long.txt'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await said(page, 'Copied long.txt');
  await lesson.type('kubectl create configmap first');
  await lesson.press('Next');
  await lesson.type('echo undone');
  const focused = page.getByRole('tab', { name: 'Terminal 1' });
  await focused.focus();
  await page.keyboard.press('Control+z');
  await expect(lesson.panel).toContainText('The cluster is paused.');
  await expect(focused).toBeFocused();
  await lesson.type('open http://10.0.0.21:30080/');
  const browser = page.getByRole('complementary', { name: 'browser' });
  await expect(browser).toBeVisible();

  await page.reload();
  await lesson.waitFor('act');
  await expect(lesson.panel).toHaveAttribute('data-step', '1');
  await expect(browser).toBeVisible();
  expect(await branchIds(page)).toEqual(['A', 'B']);
  await look(page, 'lesson-reloaded');
  await page.close();

  const later = new LessonPage(await context.newPage());
  await later.page.goto(link);
  await later.waitFor('act');
  await expect(later.panel).toHaveAttribute('data-step', '1');
  await choose(later.page, 'Branches');
  await later.page.getByRole('listitem', { name: 'Branch A' }).getByRole('button', { name: 'Show' }).click();
  await expect(later.terminal).toContainText('undone');
  await later.page.keyboard.press('Escape');
  await later.type('wc -l long.txt; kubectl create configmap second');
  await expect(later.terminal).toContainText('55000 long.txt');
  await later.waitFor('reveal');
  await expect(later.page.locator('[title*="hidden-setup"], [aria-label*="hidden-setup"]')).toHaveCount(0);
  expect([...lesson.problems, ...later.problems]).toEqual([]);
});

test("a lesson's row returns to the lesson in progress, even after another lesson", async ({ page }) => {
  const lesson = new LessonPage(page);
  const openRow = async (name: string): Promise<void> => {
    await press(page, 'Course');
    await page.getByRole('searchbox').fill(name);
    await page.locator(`[data-lesson="${name}"]`).click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await lesson.ready();
  };
  await lesson.open('tour');
  await lesson.press('Next');
  await lesson.type('kubectl get nodes');
  await lesson.press('Next');
  const { epoch } = await recordingOf(page);
  for (const detour of [[], ['first-pod']]) {
    for (const name of [...detour, 'tour']) await openRow(name);
    await expect(lesson.panel).toHaveAttribute('data-step', '2');
    expect((await recordingOf(page)).epoch).toBe(epoch);
    await expect(page.locator('body :focus')).toHaveCount(1);
  }
});

test("a lab's link offers the student's work again, under the lab's title", async ({ page, context }) => {
  const text = readFileSync('src/course/fixtures/start.md', 'utf8');
  const link = `./#${fragmentOf({ text })}&placement=in-thread`;
  await page.goto(link);
  await said(page, 'is ready');
  await new LessonPage(page).type('echo my-answer > answer.txt');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('["answer.txt"')]);
  expect(page.url()).toContain('#lesson-text=');
  await page.close();

  const again = new LessonPage(await context.newPage());
  await again.page.goto(link);
  await said(again.page, 'is ready');
  // The untouched start of this visit mustn't take the place of the work.
  await again.page.reload();
  await expect(offerOf(again.page)).toContainText(/Lab 2: the shop · .*echo my-answer/);
  await look(again.page, 'lab-offer');
  await press(again.page, 'Continue');
  await said(again.page, 'Your run is back');
  await again.type('clear; cat answer.txt');
  await expect(again.terminal).toContainText('my-answer');
  expect(again.page.url()).toContain('#lesson-text=');
  await expect.poll(() => autosavesOf(again.page)).toEqual([expect.stringContaining('"labStart"')]);
});

test('a new draft sets the earlier one aside', async ({ page }) => {
  await page.goto(`./${BARE}`);
  await page.evaluate((text) => localStorage.setItem('kubarium.lesson-draft', text), LESSON);
  const edit = async (): Promise<void> => {
    await booted(page);
    await openTeacherTool(page, 'Edit your lesson');
    await expect(page.locator('dialog .view-lines')).toContainText('format:');
  };
  await edit();
  await press(page, 'Start from this run');
  await page.reload();
  await edit();
  await page.getByText('Earlier drafts (1)').press('Enter');
  await look(page, 'earlier-drafts');

  expect((await new AxeBuilder({ page }).include('dialog details').analyze()).violations).toEqual([]);
  await page.getByRole('button', { name: 'Open Two steps' }).press('Enter');
  await expect(page.locator('dialog .view-lines')).toContainText(/Two\ssteps/);
  page.once('dialog', (question) => void question.accept());
  await page.getByRole('button', { name: 'Delete My lesson' }).press('Enter');
  await expect(page.getByText(/^Earlier drafts \(/)).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'mistakes' })).toBeFocused();
});

test("an example shows each command once, and a replay doesn't show one that it refuses @sweep", async ({ page }) => {
  await page.goto(`./${SMALL}&example=checkout`);
  const log = page.getByRole('log', { name: 'Terminal 1 output' });
  await expect(log).toContainText(/visit \S+checkout/);
  await booted(page);
  await expect(page.getByRole('complementary', { name: 'browser' })).toBeVisible();
  await expect(log.getByRole('heading', { name: /visit \S+checkout/ })).toHaveCount(1);
  await pasteLine(page, 'echo mine');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('echo mine')]);

  await page.reload();
  await press(page, 'Continue');
  await press(page, 'Pause the replay');
  await expect(page.getByRole('complementary', { name: 'browser' })).toBeVisible();
  await pasteLine(page, 'echo too-early');
  await said(page, 'The recording is still being replayed.');
  await press(page, 'Resume the replay');
  await said(page, 'Your run is back');
  await look(page, 'refused');
  await expect(page.locator('.xterm-rows:visible')).toContainText('echo mine');
  await expect(page.locator('.xterm-rows:visible')).not.toContainText('too-early');
});

const STORED_BY_0_11: Record<string, string> = JSON.parse(
  readFileSync('src/verification/recordings/0.11.0/local-storage.json', 'utf8'),
);

test("another lesson and another draft don't overwrite those of 0.11.0 @sweep", async ({ page }) => {
  await page.goto('./icon.svg');
  await page.evaluate((items) => void Object.assign(localStorage, items), STORED_BY_0_11);
  const lesson = new LessonPage(page);
  await page.goto(`./#${fragmentOf({ text: LESSON })}&placement=in-thread`);
  await lesson.ready();
  await openTeacherTool(page, 'Edit your lesson');
  await press(page, 'Copy the open lesson');
  await page.getByText('Earlier drafts (1)').click();
  await press(page, 'Open My lesson');
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('kubarium.lesson-draft')))
    .toBe(STORED_BY_0_11['kubarium.lesson-draft']);
  await press(page.getByRole('dialog'), 'Close');
  await press(page, 'Course');
  await page.locator('[data-lesson="tour"]').click();
  await expect(lesson.panel).toHaveAttribute('data-step', '2');
  await lesson.ready();
  await lesson.type('clear; tr a-z A-Z < mine.txt');
  await expect(lesson.terminal).toContainText('MINE');
});

test('a place in the first version of the lessons database opens @sweep', async ({ page }) => {
  const place = must(STORED_BY_0_11['kubarium.lesson-place-1']);
  await page.goto('./icon.svg');
  await page.evaluate(
    async ({ key, value }) => {
      const opening = indexedDB.open('kubarium-lessons', 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore('places').put(value, key);
      await new Promise((resolve) => (opening.onsuccess = resolve));
    },
    { key: [1, lessonHash(JSON.parse(place).text)], value: { savedAt: 1, place } },
  );
  const lesson = new LessonPage(page);
  await lesson.open('tour');
  await expect(lesson.panel).toHaveAttribute('data-step', '2');
});

test('a stored grading of the first version opens, until the teacher clears it @sweep', async ({ page }) => {
  await page.goto(`./${BARE}`);
  const handIn = readFileSync('src/course/homework/fixtures/hand-in-exam.json', 'utf8');
  const grades: object = JSON.parse(readFileSync('src/ui/homework/fixtures/grades-1.json', 'utf8'));
  await page.evaluate(
    async (stored) => {
      const opening = indexedDB.open('kubarium-grading', 1);
      opening.onupgradeneeded = () => {
        const files = opening.result.createObjectStore('files', { autoIncrement: true });
        files.put({ name: 'exam.json', bytes: new TextEncoder().encode(stored.handIn) });
        const results = opening.result.createObjectStore('grades');
        for (const [task, grade] of Object.entries(stored.grades)) results.put(grade, task);
        opening.result.createObjectStore('choices').put({ acceptsProvisional: true, gradebooks: [] }, 'choices');
      };
      await new Promise((resolve) => (opening.onsuccess = resolve));
    },
    { handIn, grades },
  );
  const openGrades = async (): Promise<void> => {
    await openTeacherTool(page, 'Grade homework');
  };
  await openGrades();
  await expect(page.getByRole('row').filter({ hasText: 'Student Ä' })).toContainText(/3.75 of 7.5partly solved/);
  await press(page, 'Clear');
  await page.getByLabel('Add files').setInputFiles('src/course/homework/fixtures/assignment-1.json');
  await expect(page.getByRole('dialog')).toContainText('There are no submissions to grade.');
  await page.reload();
  await openGrades();
  await expect(page.getByRole('dialog')).toContainText('There are no submissions to grade.');
});
