// The teacher's tools for homework. page/homework.full.test.ts covers their behaviour. With PICTURES=folder, the test saves screenshots.
import { expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { NOTES } from './class-page.ts';
import { openTeacherTool } from './course-page.ts';
import { press } from './exam-page.ts';
import {
  addLessonFile,
  answerWrongly,
  expectCourseLaptop,
  expectGraded,
  gradesOf,
  prepareLabSheet,
  QUESTION,
  startHomework,
} from './homework-page.ts';
import { LessonPage } from './lesson-page.ts';
import { pauseRun } from './session.ts';
import { fileUrl, look, save } from './single-file.ts';

const FIXTURES = 'src/course/homework/fixtures';

async function checkDialog(page: Page, name: string): Promise<void> {
  await look(page, name);
  await expectAccessible(page, 'dialog');
}

/** Returns the path of the single file. */
async function saveLabSheet(page: Page): Promise<string> {
  await prepareLabSheet(page, test.info().outputPath('course'));
  const file = await save(page, 'Save as HTML');
  await page.getByLabel('Goals').fill('- The till runs\nready pod/till');
  await press(page, 'Make an assignment');
  await expect(page.getByRole('alert')).toContainText('Error in “- The till runs”');
  await checkDialog(page, 'lab-sheet');
  await page.keyboard.press('Escape');
  return file;
}

async function makeAssignment(page: Page): Promise<{ readonly file: string; readonly link: string }> {
  await openTeacherTool(page, 'Make an assignment');
  await page.getByLabel('Students enter').selectOption('Name and student ID');
  for (const [title, text] of Object.entries({ Notes: NOTES, 'A question': QUESTION })) {
    await addLessonFile(page, text);
    await expect(page.getByRole('checkbox', { name: title })).toBeChecked();
  }
  const file = await save(page, 'Save the assignment file');
  await press(page, 'Copy the link');
  const link = await page.getByLabel('link to this assignment').inputValue();
  await checkDialog(page, 'assignment');
  await page.getByRole('combobox', { name: 'Kind' }).selectOption('CKA practice exam');
  await expect(page.getByLabel('Time limit')).toBeVisible();
  await checkDialog(page, 'exam');
  await page.keyboard.press('Escape');
  return { file, link };
}

test('a teacher hands out homework and a lab sheet, and grades it in accessible dialogs', async ({ page }) => {
  const { problems } = new LessonPage(page);
  await page.addInitScript(() => window === top && localStorage.setItem('kubarium.threads', 'one'));
  const labSheet = await saveLabSheet(page);
  await pauseRun(page);
  const { file, link } = await makeAssignment(page);

  await page.goto(link);
  const lesson = await startHomework(page, 'Student C', '999');
  await answerWrongly(lesson);
  await lesson.press('Show the list');
  const submission = await save(page, 'Hand in');
  await checkDialog(page, 'hand-in');
  await page.keyboard.press('Escape');

  await openTeacherTool(page, 'Grade homework');
  const others = [`${FIXTURES}/canvas.csv`, `${FIXTURES}/hand-in-exam.json`];
  await page.getByLabel('Add files').setInputFiles([file, submission, ...others]);
  await expectGraded(page);
  await expect(gradesOf(page, 'Student C')).toHaveText(['10 of 20', /^not solved/, /^solved alone/, '0 of 1', '']);
  await page.getByLabel('Accept provisional scores').check();
  await expect(gradesOf(page, 'Student Ä').nth(1)).toHaveText(/^partly solved/);
  await page.getByRole('combobox', { name: 'Column' }).selectOption('Lab (8)');
  await expect(page.getByRole('list', { name: 'Unmatched submissions' })).toBeVisible();
  await checkDialog(page, 'grades');

  await page.goto(fileUrl(labSheet), { waitUntil: 'commit' });
  // The message is a toast, so the page looks for it in every frame.
  await page.waitForFunction(() => document.querySelector('#root')?.textContent.includes('“Lab 1” is ready'));
  await expectCourseLaptop(page);
  expect(problems).toEqual([]);
});
