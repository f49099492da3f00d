// The work on lessons outlasts reloads, later visits and other lessons.
import { readFileSync } from 'node:fs';
import { lessonHash } from '../../src/course/homework/hand-in.ts';
import { must } from '../../src/lib/assert.ts';
import { fragmentOf } from '../../src/ui/lessons/address.ts';
import { branchIds, branchRow } from '../branch-list.ts';
import { BARE, choose, dropFile, openPaused, run } from '../cluster-page.ts';
import { chooseTab, openTeacherTool } from '../course-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { button, expectMessage, LESSON, offerOf, PROGRESS_FILE } from '../saved-runs.ts';
import { autosavesOf, pauseRun, recordingOf } from '../session.ts';
import { downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';
import type { Browser, Page } from './harness/page.ts';

const linkTo = (text: string): string => `./#${fragmentOf({ text })}&placement=in-thread`;

test('a long lesson comes back with its branches and its browser, after a reload and in a new tab', async ({
  page,
  context,
}) => {
  const requestsToOtherSites: string[] = [];
  context.route(/^https?:\/\/(?!127\.0\.0\.1)/, ({ href }) => {
    requestsToOtherSites.push(href);
    return Response.error();
  });
  const lesson = new LessonPage(page);
  await page.goto(linkTo(LESSON));
  await lesson.ready();
  await dropFile(page, 'long.txt', '0123456789\n'.repeat(55_000));
  await lesson.type('kubectl create configmap first');
  await lesson.press('Next');
  await lesson.type('echo undone');
  const focused = page.getByRole('tab', { name: 'Terminal 1' });
  await focused.press('Control+z');
  await expect(lesson.panel).toContainText('The cluster is paused.');
  await expect(focused).toBeFocused();
  await lesson.type('open http://10.0.0.21:30080/');
  const browser = page.getByRole('complementary', { name: 'browser' });
  await expect(browser).toBeVisible();

  await page.reload();
  await lesson.waitFor('act');
  await expect(lesson.panel).toHaveAttribute('data-step', '1');
  await expect(browser).toBeVisible();
  expect(await branchIds(page)).toBe('AB');
  await page.close();

  const later = new LessonPage(await context.newPage());
  await later.page.goto(linkTo(LESSON));
  await later.waitFor('act');
  await expect(later.panel).toHaveAttribute('data-step', '1');
  await choose(later.page, 'Branches');
  await button(branchRow(later.page, 'A'), 'Show').click();
  await expect(later.terminal).toContainText('undone');
  await later.page.keyboard.press('Escape');
  await later.type('wc -l long.txt; kubectl create configmap second');
  await expect(later.terminal).toContainText('55000 long.txt');
  await later.waitFor('reveal');
  await expect(later.page.locator('[title*="hidden-setup"], [aria-label*="hidden-setup"]')).toHaveCount(0);
  expect(requestsToOtherSites).toEqual([]);
});

test("a lesson's row returns to the lesson in progress, even after another lesson", async ({ page }) => {
  const lesson = new LessonPage(page);
  const openRow = async (name: string): Promise<void> => {
    await button(page, 'Course').click();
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
  for (const detour of [[], ['kubeadm']]) {
    for (const name of [...detour, 'tour']) await openRow(name);
    await expect(lesson.panel).toHaveAttribute('data-step', '2');
    expect((await recordingOf(page)).epoch).toBe(epoch);
    await expect(page.locator('body :focus')).toHaveCount(1);
  }
});

test("a lab's link offers the student's work again, under the lab's title", async ({ page, context }) => {
  const link = linkTo(readFileSync('src/course/fixtures/start.md', 'utf8'));
  await page.goto(link);
  await expectMessage(page, 'is ready');
  await new LessonPage(page).type('echo my-answer > answer.txt');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('["answer.txt"')]);
  expect(page.url()).toContain('#lesson-text=');
  await page.close();

  const again = new LessonPage(await context.newPage());
  await again.page.goto(link);
  await expectMessage(again.page, 'is ready');
  // The untouched start of this visit mustn't take the place of the work.
  await again.page.reload();
  await expect(offerOf(again.page)).toContainText(/Lab 2: the shop · .*echo my-answer/);
  await button(again.page, 'Continue').click();
  await expectMessage(again.page, 'Your run is back');
  await again.type('clear; cat answer.txt');
  await expect(again.terminal).toContainText('my-answer');
  expect(again.page.url()).toContain('#lesson-text=');
  await expect.poll(() => autosavesOf(again.page)).toEqual([expect.stringContaining('"labStart"')]);
});

const deletionCard = (page: Page) => page.getByRole('region', { name: 'This browser may delete your work' });

/** Returns a page in a browser that acts as Safari does, and the number of its requests for persistent storage. */
async function openSafari(browser: Browser, isGranted: boolean) {
  let requests = 0;
  const persist = async (): Promise<boolean> => {
    requests++;
    return isGranted;
  };
  const navigator = { vendor: 'Apple Computer, Inc.', storage: { persisted: async () => false, persist } };
  return { page: await browser.newPage({ navigator }), requests: () => requests };
}

test('a progress file opens by a button and by a drop, and joins the present progress', async ({ browser }) => {
  const { page, requests } = await openSafari(browser, true);
  const list = page.getByRole('dialog', { name: 'Course' });
  const text = readFileSync(PROGRESS_FILE, 'utf8');
  const expectDone = async (lesson: string): Promise<void> => {
    await list.getByRole('searchbox').fill(lesson);
    await expect(list.locator(`[data-lesson="${lesson}"]`)).toContainText('Done');
  };
  await openPaused(page, BARE);
  await button(page, 'Course').click();
  await chooseTab(page, 'My work');
  await page.getByLabel('Open a progress file').setInputFiles('package.json');
  await expect(list.getByRole('alert')).toContainText('This is not a progress file.');
  expect(requests()).toBe(0);
  await page.getByLabel('Open a progress file').setInputFiles(PROGRESS_FILE);
  await expect(list.getByRole('status')).toContainText('1 done');
  await expect(list).toContainText('Your progress stays in this browser.');
  expect(requests()).toBe(1);
  expect(await downloadedText(page, button(page, 'Download my progress'))).toBe(text);
  await chooseTab(page, 'Lessons');
  await expectDone('it-comes-back');

  await page.goto('about:blank');
  await page.goto('./#lesson=');
  await button(page, 'Close').click();
  await pauseRun(page);
  const name = 'kubarium-progress (1).json';
  await dropFile(page, name, text.slice(0, 200), 'truncated or damaged');
  await expect(page.getByRole('alert')).toContainText('truncated or damaged');
  const fromWindows = `\ufeff${text.replace('it-comes-back', 'tour').replaceAll('\n', '\r\n')}`;
  await dropFile(page, name, fromWindows, '1 done, 1 started');
  await expect(list.getByRole('status')).toContainText('1 done, 1 started');
  await expectDone('tour');
  await expectDone('it-comes-back');
  await expect(deletionCard(page)).toHaveCount(0);
});

test('the page asks for persistent storage with the first work, and reports a refusal once @sweep', async ({
  browser,
}) => {
  const { page, requests } = await openSafari(browser, false);
  const cluster = await openPaused(page, BARE);
  expect(requests()).toBe(0);
  await run(cluster, 'echo my-work');
  await button(deletionCard(page), 'Saved runs').click();
  await expect(page.getByRole('dialog')).toContainText('It may still delete them.');
  expect(await downloadedText(page, button(page, 'Download the run'))).toContain('echo my-work');

  await page.goto('about:blank');
  await page.goto(`./${BARE}&lesson=`);
  await chooseTab(page, 'My work');
  await page.getByLabel('Open a progress file').setInputFiles(PROGRESS_FILE);
  await expect(page.getByRole('dialog')).toContainText('This browser may delete your progress.');
  expect(requests()).toBe(1);
  await expect(deletionCard(page)).toHaveCount(0);
});

const STORED_BY_0_11: Record<string, string> = JSON.parse(
  readFileSync('src/verification/recordings/0.11.0/local-storage.json', 'utf8'),
);

/** Fills the storage from a page that doesn't use it, and leaves that page. */
async function prepareStorage<A>(page: Page, fill: (argument: A) => unknown, argument: A): Promise<void> {
  await page.goto('./embed.html');
  await page.evaluate(fill, argument);
  await page.goto('about:blank');
}

test("another lesson and another draft don't overwrite those of 0.11.0 @sweep", async ({ page }) => {
  await prepareStorage(page, (items) => void Object.assign(localStorage, items), STORED_BY_0_11);
  const lesson = new LessonPage(page);
  await page.goto(linkTo(LESSON));
  await lesson.ready();
  await openTeacherTool(page, 'Edit your lesson');
  await button(page, 'Copy the open lesson').click();
  await page.getByText('Earlier drafts (1)').click();
  await button(page, 'Open My lesson').click();
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('kubarium.lesson-draft')))
    .toBe(STORED_BY_0_11['kubarium.lesson-draft']);
  await button(page.getByRole('dialog'), 'Close').click();
  await button(page, 'Course').click();
  await page.locator('[data-lesson="tour"]').click();
  await expect(lesson.panel).toHaveAttribute('data-step', '2');
  await lesson.ready();
  await lesson.type('clear; tr a-z A-Z < mine.txt');
  await expect(lesson.terminal).toContainText('MINE');
});

test('a place in the first version of the lessons database opens @sweep', async ({ page }) => {
  const place = must(STORED_BY_0_11['kubarium.lesson-place-1']);
  await prepareStorage(
    page,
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
  const handIn = readFileSync('src/course/homework/fixtures/hand-in-exam.json', 'utf8');
  const grades: object = JSON.parse(readFileSync('src/ui/homework/fixtures/grades-1.json', 'utf8'));
  await prepareStorage(
    page,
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
  await page.goto(`./${BARE}`);
  await openTeacherTool(page, 'Grade homework');
  await expect(page.getByRole('row').filter({ hasText: 'Student Ä' })).toContainText(/3.75 of 7.5partly solved/);
  await button(page, 'Clear').click();
  await page.getByLabel('Add files').setInputFiles('src/course/homework/fixtures/assignment-1.json');
  await expect(page.getByRole('dialog')).toContainText('There are no submissions to grade.');
  await page.reload();
  await openTeacherTool(page, 'Grade homework');
  await expect(page.getByRole('dialog')).toContainText('There are no submissions to grade.');
});
