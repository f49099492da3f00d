import { expect, test, type Page } from '@playwright/test';
import { assignmentText } from '../src/course/homework/assignment.ts';
import { seal } from '../src/lib/sealed-text.ts';
import { pasteLine } from './cluster-page.ts';
import { finishExam, press, readScores, reviewOf, runCommand, startExam, statement, taskReady } from './exam-page.ts';
import { serveDist } from './serve-dist.ts';

const QUIZ = assignmentText({
  title: 'Quiz',
  items: [{ name: 'read-only-account' }],
  exam: { name: 'ckad', minutes: 30 },
  askFor: 'id',
});

test.use({ serviceWorkers: 'allow' });

const storedAttempts = (page: Page): Promise<string> =>
  page.evaluate(
    () =>
      new Promise((resolve) => {
        const opening = indexedDB.open('kubarium-exams');
        opening.onsuccess = () => {
          const reading = opening.result.transaction('attempts').objectStore('attempts').getAll();
          reading.onsuccess = () => resolve(reading.result.join());
          opening.result.close();
        };
      }),
  );

// page/exam.full.test.ts covers the rest of an exam.
test('an assigned exam is taken by keyboard, reopened and scored without its server', async ({ page }) => {
  const server = await serveDist('/exam/');
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto(`${server.url}#assignment=${seal(QUIZ)}&placement=in-thread`);
  await page.getByLabel('Your name').fill('Student A');
  await page.getByLabel('student ID').fill('1001');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main')).toContainText('1 task in 30 minutes');
  const start = Date.now();
  await page.clock.setFixedTime(start);
  const [title = ''] = await startExam(page);
  server.close();
  const [namespace, account] = await statement(page).getByRole('button').allTextContents();
  await runCommand(page, `k -n ${namespace} create sa ${account}`);
  await page.keyboard.type('echo one two three');
  for (const key of ['Control+Alt+w', 'Alt+Backspace', '4', 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('.xterm-rows')).toContainText(/echo one 4\s*one 4\s*laptop/);
  await expect(page.getByRole('log')).toContainText('echo one 4');
  await page.keyboard.press('Shift+F6');
  await expect(statement(page)).toBeFocused();
  await pasteLine(page, 'nano notes.txt');
  await page.locator('.monaco-editor').click();
  await page.keyboard.insertText('unfinished');
  await expect.poll(() => storedAttempts(page)).toContain('unfinished');

  const questions: string[] = [];
  page.on('dialog', (dialog) => {
    questions.push(dialog.type());
    void dialog.accept();
  });
  const address = page.url();
  await page.goto('about:blank');
  expect(questions).toEqual(['beforeunload']);

  await page.clock.setFixedTime(start + 30 * 60_000);
  await page.goto(address);
  await expect(page.getByText('Time is up')).toBeVisible();
  expect(await readScores(page)).toMatchObject({ total: '25% · Not passed', tasks: { [title]: '1 of 4' } });
  const review = reviewOf(page, title);
  await review.locator('summary').click();
  await press(review, 'Retry this task');
  await press(page, 'Back to the review');
  await expect(review.getByRole('button', { name: 'Continue your retry' })).toBeFocused();
  expect(errors).toEqual([]);
});

test('a failed download names its cause, and the exam can start anyway @sweep', async ({ page }) => {
  const server = await serveDist('/exam/');
  server.pause(true, /licenses/);
  await page.goto(`${server.url}#exam=ckad&draw=1`);
  await expect(page.getByRole('alert')).toContainText("The server isn't responding.");
  await expect(page.getByRole('timer')).toHaveCount(0);
  await press(page, 'Start anyway');
  await taskReady(page);
  server.close();
});

test("without a service worker, an exam continues from the browser's cache @sweep", async ({ page, context }) => {
  // Plain HTTP has no such property.
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  await page.goto('./#exam=ckad&draw=1');
  await expect(page.getByRole('main')).toContainText("can't keep an offline copy");
  await context.setOffline(true);
  await startExam(page);
  expect((await finishExam(page)).total).toBe('0% · Not passed');
});
