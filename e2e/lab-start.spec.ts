// A teacher prepares the start for a lab sheet, and students open it in three ways. With PICTURES=folder, the tests save screenshots.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { booted } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';
import { press } from './exam-page.ts';
import { LessonPage } from './lesson-page.ts';
import { fileUrl, LESSON, look, save } from './single-file.ts';

const EMPTY = './#empty=true&placement=in-thread';
const FILES = { 'shop.yaml': 'image: example.com/shop:1\n', 'notes.txt': 'Hello {{you}}\n', 'map.png': 'PNG\0' };

async function prepare(page: Page): Promise<void> {
  const folder = test.info().outputPath('course');
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(FILES)) writeFileSync(`${folder}/${name}`, text);
  await page.goto(EMPTY);
  await new LessonPage(page).type('echo typed-by-the-teacher');
  await openTeacherTool(page, 'Use your lab sheet');
  await page.locator('input[webkitdirectory]').setInputFiles(folder);
  await expect(page.getByRole('dialog')).toContainText(/2 files.*like course\/map.png/);
  await expect(page.getByLabel('Setup')).toHaveValue('docker push course/shop.yaml');
  await page.getByLabel('Use stand-ins for all unknown images').check();
}

test('a link and a single file open a fresh, running laptop with the files and images', async ({ page, context }) => {
  await prepare(page);
  await press(page, 'Copy a link');
  const link = await page.getByLabel('link to this start').inputValue();
  await look(page, 'start-link');
  const file = fileUrl(await save(page, 'Save as HTML'));
  await page.close();

  for (const address of [link, file]) {
    const student = new LessonPage(await context.newPage());
    await student.page.goto(address);
    await expect(student.page.getByText('“Lab 1” is ready').first()).toBeVisible();
    await expect(student.panel).toHaveCount(0);
    await booted(student.page);
    await look(student.page, 'start-opened');
    await student.type('history; cat course/notes.txt; docker pull -q example.com/shop:1; docker pull -q acme/till');
    await expect(student.terminal).toContainText(/Hello {{you}}.*doesn't know docker.io\/acme\/till:latest/);
    await expect(student.terminal).not.toContainText(/teacher|docker push|know example.com/);
    expect(student.problems).toEqual([]);
    await student.page.close();
  }
});

test('the form takes a drop, and a failed setup leads back to its line', async ({ page }) => {
  await prepare(page);
  await page.getByLabel('Setup').fill('\nkubectl wrong');
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['more'], 'more.txt'));
    return transfer;
  });
  await page.getByRole('dialog').dispatchEvent('drop', { dataTransfer });
  await expect(page.getByRole('dialog')).toContainText('3 files');
  await press(page, 'Preview');
  await expect(page.getByRole('alert')).toContainText('Line 2 of the setup commands');
  await look(page, 'start-failed');
  await press(page, 'Back to the form');
  await expect(page.getByLabel('Setup')).toHaveValue('\nkubectl wrong');
  await expect(page.getByRole('dialog')).toContainText('3 files');
});

test('Make an assignment keeps its entries after Escape, another kind and a reload', async ({ page }) => {
  const openForm = () => openTeacherTool(page, 'Make an assignment');
  const picked = page.getByRole('dialog').locator('label:has(:checked) span');
  await page.goto(EMPTY);
  await booted(page);
  await openForm();
  await page.getByLabel('The shop does not answer').check();
  await page.getByLabel('Points').fill('7');
  await page.getByLabel('A hint costs').fill('');
  await page.getByLabel('Give students').selectOption('A SCORM package');
  await page.getByLabel('Kind').selectOption('CKA practice exam');
  await expect(picked).toHaveCount(6);
  const tasks = await picked.allTextContents();
  await page.keyboard.press('Escape');
  await page.reload();
  await booted(page);
  await openForm();
  await expect(page.getByLabel('Kind')).toHaveValue('CKA practice exam');
  await expect(picked).toHaveText(tasks);
  await page.getByLabel('Kind').selectOption('Lessons');
  await expect(picked).toHaveText(['The shop does not answer']);
  await expect(page.getByLabel('Points')).toHaveValue('7');
  await expect(page.getByLabel('A hint costs')).toHaveValue('');
  await expect(page.getByLabel('Give students')).toHaveValue('A SCORM package');
  await look(page, 'assignment-kept');
});

test("an assignment that is kept follows edits to the teacher's draft @sweep", async ({ page }) => {
  const openForm = async (draft: string): Promise<void> => {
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

test('homework on a cluster that the student creates is graded by replay', async ({ page, context }) => {
  await prepare(page);
  await page.getByLabel('Goals').fill('- The till runs\nready pod/till');
  await press(page, 'Make an assignment');
  await expect(page.getByRole('alert')).toContainText('Error in “- The till runs”');
  await page.getByLabel('Goals').fill('- The till runs\nrequire pod/till --ready');
  await look(page, 'start-goals');
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([]);
  await press(page, 'Make an assignment');
  const assignment = await save(page, 'Save the assignment file');
  await press(page, 'Copy the link');
  const link = await page.getByLabel('link to this assignment').inputValue();
  await look(page, 'start-assignment');
  await press(page, 'Close');

  const student = new LessonPage(await context.newPage());
  await student.page.goto(`${link}&placement=in-thread`);
  await student.page.getByLabel('Your name').fill('Ann');
  await press(student.page, 'Start the homework');
  await student.page.getByRole('listitem').getByRole('button', { name: 'Start' }).click();
  await student.ready();
  await look(student.page, 'start-homework');
  await student.page.evaluate(() => window.kubarium.session()?.setSpeed(10));
  await student.type('k3d cluster create && kubectl run till --image=acme/till');
  await student.waitFor('reveal');
  await look(student.page, 'start-solved');
  await student.press('Show the list');
  const submission = await save(student.page, 'Hand in');
  expect(student.problems).toEqual([]);
  await student.page.close();

  await openTeacherTool(page, 'Grade homework');
  await page.getByLabel('Add files').setInputFiles([assignment, submission]);
  await expect(page.getByRole('row').filter({ hasText: 'Ann' })).toContainText(/10 of 10.*solved alone/);
});
