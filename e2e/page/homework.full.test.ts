import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { promisify } from 'node:util';
import { NOTES } from '../class-page.ts';
import { BARE, booted, openCluster } from '../cluster-page.ts';
import { openTeacherTool } from '../course-page.ts';
import { press } from '../exam-page.ts';
import {
  addLessonFile,
  answerWrongly,
  EMPTY,
  expectCourseLaptop,
  expectGraded,
  gradesOf,
  openItem,
  prepareLabSheet,
  QUESTION,
  SHOP,
  startHomework,
} from '../homework-page.ts';
import { LESSON } from '../single-file.ts';
import { expect, test } from './harness/index.ts';

const FIXTURES = 'src/course/homework/fixtures';
const NOT_STARTED = /^not solved not started/;
const STUDENT_IDS = { 'Élève A': '703', 'Student B': '704', '=Student C': '999' };

/** Presses a button, and returns the path of the file that the page saves. */
async function save(page, name) {
  const button = page.getByRole('button', { name, exact: true }).first();
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return download.path();
}

async function handIn(lesson) {
  await lesson.press('Show the list');
  const path = await save(lesson.page, 'Hand in');
  await expect(lesson.page.getByRole('dialog')).toContainText('Give the file');
  await lesson.page.close();
  return path;
}

/**
 * Each visit is a new tab, so only the browser's storage carries the work over. In an empty tab, the link would boot a cluster behind
 * its dialog.
 */
async function visit(context, link, name) {
  const { page } = await openCluster(await context.newPage(), BARE);
  await page.goto(link);
  return startHomework(page, name, STUDENT_IDS[name]);
}

async function saveAssignment(page) {
  const file = await save(page, 'Save the assignment file');
  await press(page, 'Copy the link');
  return { file, link: await page.getByLabel('link to this assignment').inputValue() };
}

async function solveInTwoVisits(context, link, name) {
  const page = await context.newPage();
  await page.goto(link);
  let lesson = await startHomework(page, name, STUDENT_IDS[name]);
  await openItem(lesson, 'Notes');
  await lesson.type('touch wrong-name');
  await lesson.press('Show the list');
  await expect(page.getByRole('dialog')).toContainText('0 of 1 step');
  await save(page, 'Hand in');
  await expect(page.getByRole('dialog')).toContainText('Give the file');
  await page.close();

  lesson = await visit(context, link, name);
  await openItem(lesson, 'Notes', 'Continue');
  await expect(lesson.terminal).toContainText('wrong-name');
  await lesson.type('touch notes');
  await lesson.waitFor('reveal');
  await lesson.press('Show the list');
  await openItem(lesson, SHOP);
  const [, app] = /deployed (\w+)/.exec(await lesson.read());
  await lesson.type(`kubectl set selector service ${app} app=${app}`);
  await lesson.skipToResult();
  await lesson.press('Show the list');
  await answerWrongly(lesson);
  return handIn(lesson);
}

async function showSolution(context, link, name) {
  const lesson = await visit(context, link, name);
  await openItem(lesson, 'Notes');
  await lesson.press('Show me');
  await expect(lesson.panel.getByRole('note', { name: 'solution' })).toHaveCount(0);
  await lesson.press('Show it anyway');
  await lesson.waitFor('reveal');
  return handIn(lesson);
}

async function forgeSolution(context, link, name) {
  const lesson = await visit(context, link, name);
  await openItem(lesson, 'Notes');
  await lesson.press('Hint');
  const path = await handIn(lesson);
  const file = JSON.parse(readFileSync(path, 'utf8'));
  expect(file.works[2]).toMatchObject({ hints: { 0: 1 }, place: { stepsDone: 0 } });
  Object.assign(file.works[2], { hints: {}, done: true, place: { ...file.works[2].place, stepsDone: 1, cursor: 1 } });
  writeFileSync(path, JSON.stringify(file));
  return path;
}

test('the page and the command grade three students alike, and an edited file does not pass', async ({
  page,
  context,
  outputPath,
}) => {
  await page.goto(BARE);
  await openTeacherTool(page, 'Make an assignment');
  await page.getByLabel('Title').fill('Week 1');
  await page.getByLabel(SHOP).check();
  await page.getByRole('spinbutton', { name: 'Points' }).fill('30');
  await page.getByLabel('Show me costs').fill('50');
  await page.getByLabel('Students enter').selectOption('Name and student ID');
  await addLessonFile(page, QUESTION);
  await expect(page.getByLabel('A question')).toBeChecked();
  await addLessonFile(page, NOTES);
  await expect(page.getByRole('checkbox', { name: 'Notes' })).toBeChecked();
  const { file, link } = await saveAssignment(page);
  await page.getByRole('combobox', { name: 'Kind' }).selectOption('CKA practice exam');
  await page.getByLabel('Title').fill('Quiz');
  await page.getByLabel('Number of tasks').fill('1');
  await page.getByLabel('Time limit').fill('20');
  const quiz = JSON.parse(readFileSync(await save(page, 'Save the assignment file'), 'utf8'));
  expect(quiz).toMatchObject({ exam: { name: 'cka', minutes: 20 }, items: [{}], scoring: { points: [10] } });
  await page.goto('about:blank');

  const files = [
    file,
    await solveInTwoVisits(context, link, 'Élève A'),
    await showSolution(context, link, 'Student B'),
    await forgeSolution(context, link, '=Student C'),
  ];
  await page.goto(BARE);
  await openTeacherTool(page, 'Grade homework');
  await page.getByLabel('Add files').setInputFiles(files);
  await expectGraded(page);
  const solved = ['50 of 50', /^solved alone/, /^solved alone/, /^solved alone/, '0 of 1', ''];
  const row = (name) => gradesOf(page, name);
  await expect(row('Élève A')).toHaveText(solved);
  await expect(row('Student B')).toHaveText(['5 of 50', NOT_STARTED, NOT_STARTED, /^shown/, '', '']);
  await expect(row('=Student C')).toHaveText(['0 of 50', NOT_STARTED, NOT_STARTED, /^not solved 0 of 1 step/, '', '']);
  await expect(page.getByRole('list', { name: 'Most missed questions' })).toContainText('Who stores objects?');

  const gradebook = outputPath('roster.csv');
  writeFileSync(gradebook, readFileSync(`${FIXTURES}/canvas.csv`));
  await page.getByLabel('Add files').setInputFiles(gradebook);
  await page.getByRole('combobox', { name: 'Column' }).selectOption('Lab (8)');
  await expect(page.getByRole('list', { name: 'Unmatched submissions' })).toContainText('=Student C');
  const filledPath = await save(page, 'Download for Canvas');
  const filled = readFileSync(filledPath, 'utf8');
  expect(filled.trim().split(/\r?\n/)).toEqual([
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab (8)',
    '"A, Élève",3,703,e@example.org,Section 1,20',
    '"B, Student",4,704,b@example.org,Section 1,2',
  ]);
  const table = readFileSync(await save(page, 'Download CSV'), 'utf8');
  expect(table).toMatch(/"'=Student C",.*"not solved \(0 of 1 step\)"/);
  await row('Élève A').nth(3).getByRole('button').click();
  await expect(page.locator('.xterm-rows:visible')).toContainText('wrong-name');

  await press(page, 'Back to the grades');
  await page.getByLabel('Add files').setInputFiles(`${FIXTURES}/hand-in-exam.json`);
  await expect(row('Student Ä')).toHaveText(['3.75 of 7.5 (provisional)', /^provisional .*50%/, '']);
  await page.getByLabel('Accept provisional scores').check();
  await expect(row('Student Ä')).toHaveText(['3.75 of 7.5', /^partly solved 50%.*no other permissions/, '']);

  await page.reload();
  await openTeacherTool(page, 'Grade homework');
  await expectGraded(page);
  await expect(row('Élève A')).toHaveText(solved);
  await expect(page.getByLabel('Accept provisional scores')).toBeChecked();
  await page.getByLabel('Add files').setInputFiles(files);
  await expectGraded(page);
  await expect(page.getByRole('list', { name: 'Files that were not graded' })).toHaveCount(0);
  expect(page.workers(), 'only the hub, since nothing was replayed').toHaveLength(1);

  const csv = outputPath('command.csv');
  const flags = ['--csv', csv, '--gradebook', gradebook, '--column', 'Lab'];
  await promisify(execFile)(process.execPath, ['scripts/kubarium.mjs', 'grade', ...files, ...flags]);
  expect(readFileSync(outputPath(basename(filledPath)), 'utf8')).toBe(filled);
  const withoutFiles = (text) => text.replace(/,"[^"]*\.json"/g, '');
  expect(withoutFiles(readFileSync(csv, 'utf8'))).toBe(withoutFiles(table));
});

test('Make an assignment keeps its entries after Escape, another kind and a reload', async ({ page }) => {
  const picked = page.getByRole('dialog').locator('label:has(:checked) span');
  await page.goto(EMPTY);
  await booted(page);
  await openTeacherTool(page, 'Make an assignment');
  await page.getByLabel(SHOP).check();
  await page.getByLabel('Points').fill('7');
  await page.getByLabel('A hint costs').fill('');
  await page.getByLabel('Give students').selectOption('A SCORM package');
  await page.getByLabel('Kind').selectOption('CKA practice exam');
  await expect(picked).toHaveCount(6);
  const tasks = await picked.allTextContents();
  await page.keyboard.press('Escape');
  await page.reload();
  await booted(page);
  await openTeacherTool(page, 'Make an assignment');
  await expect(page.getByLabel('Kind')).toHaveValue('CKA practice exam');
  await expect(picked).toHaveText(tasks);
  await page.getByLabel('Kind').selectOption('Lessons');
  await expect(picked).toHaveText([SHOP]);
  await expect(page.getByLabel('Points')).toHaveValue('7');
  await expect(page.getByLabel('A hint costs')).toHaveValue('');
  await expect(page.getByLabel('Give students')).toHaveValue('A SCORM package');
});

test("an assignment that is kept follows edits to the teacher's draft @sweep", async ({ page }) => {
  const openForm = async (draft) => {
    await page.evaluate((text) => localStorage.setItem('kubarium.lesson-draft', text), draft);
    await openTeacherTool(page, 'Make an assignment');
  };
  await page.goto(EMPTY);
  await booted(page);
  await openForm(LESSON);
  await press(page, 'Add your draft');
  await page.getByLabel('Points').fill('7');
  await page.keyboard.press('Escape');
  await openForm(LESSON.replace('Create', 'Please create'));
  await expect(page.getByLabel('Points')).toHaveValue('7');
  expect(readFileSync(await save(page, 'Save the assignment file'), 'utf8')).toContain('Please create');
});

test("a lab sheet's link opens a fresh laptop, and a failed setup leads back to its line", async ({
  page,
  context,
  outputPath,
}) => {
  await prepareLabSheet(page, outputPath('course'));
  await press(page, 'Copy a link');
  const student = await context.newPage();
  await student.goto(await page.getByLabel('link to this start').inputValue());
  await expect(student.getByText('“Lab 1” is ready').first()).toBeVisible();
  await expectCourseLaptop(student);
  await student.close();

  await page.getByLabel('Setup').fill('\nkubectl wrong');
  await page.getByRole('dialog').evaluate((dialog) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['more'], 'more.txt'));
    dialog.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await expect(page.getByRole('dialog')).toContainText('3 files');
  await press(page, 'Preview');
  await expect(page.getByRole('alert')).toContainText('Line 2 of the setup commands');
  await press(page, 'Back to the form');
  await expect(page.getByLabel('Setup')).toHaveValue('\nkubectl wrong');
  await expect(page.getByRole('dialog')).toContainText('3 files');
});

test('a lab sheet with goals becomes homework that is graded by replay', async ({ page, context, outputPath }) => {
  await prepareLabSheet(page, outputPath('course'));
  await page.getByLabel('Goals').fill('- The till runs\nready pod/till');
  await press(page, 'Make an assignment');
  await expect(page.getByRole('alert')).toContainText('Error in “- The till runs”');
  await page.getByLabel('Goals').fill('- Read the notes\nrequire succeeded "cat course/notes.txt"');
  await press(page, 'Make an assignment');
  const { file, link } = await saveAssignment(page);
  await press(page, 'Close');

  const student = await visit(context, link, 'Ann');
  await student.page.getByRole('listitem').getByRole('button', { name: 'Start' }).click();
  await student.ready();
  await student.type('cat course/notes.txt');
  await student.waitFor('reveal');
  const submission = await handIn(student);

  await openTeacherTool(page, 'Grade homework');
  await page.getByLabel('Add files').setInputFiles([file, submission]);
  await expect(page.getByRole('row').filter({ hasText: 'Ann' })).toContainText(/10 of 10.*solved alone/);
});
