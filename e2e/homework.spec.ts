// A teacher sets homework, three students do it, and the page and the command grade it. With PICTURES=folder, the test saves screenshots.
import { execFile } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { BARE } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';
import { LessonPage } from './lesson-page.ts';

const OWN = `---
format: kubarium-lesson/2
title: A note
machines: controlPlanes=1 workers=1
---
\`\`\`question
Who stores objects?
- The kubelet
- [x] etcd
\`\`\`
`;

const FIXTURES = 'src/course/homework/fixtures';
const STUDENT_IDS = { 'Élève A': '703', 'Student B': '704', '=Student C': '999' };

async function look(page, name) {
  if (process.env['PICTURES']) await page.screenshot({ path: `${process.env['PICTURES']}/${name}.png` });
  const { violations } = await new AxeBuilder({ page }).include('dialog').analyze();
  expect.soft(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();

async function save(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** Each visit is a new tab, so only the browser's storage carries the work over. */
async function visit(context, link, name) {
  const page = await context.newPage();
  await page.goto(`${link}&placement=in-thread`);
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Your student ID').fill(STUDENT_IDS[name]);
  await press(page, 'Start the homework');
  return new LessonPage(page);
}

async function openItem(lesson, title, button) {
  await lesson.page.getByRole('listitem').filter({ hasText: title }).getByRole('button', { name: button }).click();
  await expect(lesson.panel.getByRole('heading', { level: 2 })).toHaveText(title);
  await lesson.ready();
}

const SHOP = 'The shop does not answer';
const appOf = async (lesson) => /deployed (\w+)/.exec(await lesson.read())[1];

async function handIn(lesson) {
  await lesson.press('Show the list');
  const path = await save(lesson.page, 'Hand in');
  await look(lesson.page, 'hand-in');
  expect(lesson.problems).toEqual([]);
  await lesson.page.close();
  return path;
}

test('three students do a homework, and an edited file does not pass', async ({ page, context }) => {
  await page.goto(`./${BARE}`);
  await openTeacherTool(page, 'Make an assignment');
  await page.getByLabel('Title').fill('Week 1');
  await page.getByLabel(SHOP).check();
  await page.getByRole('spinbutton', { name: 'Points' }).fill('30');
  await page.getByLabel('Show me costs').fill('50');
  await page.getByLabel('Students enter').selectOption('Name and student ID');
  await page.getByLabel('Add a lesson file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(OWN) });
  await expect(page.getByLabel('A note')).toBeChecked();
  const assignment = await save(page, 'Save the assignment file');
  await press(page, 'Copy the link');
  const link = await page.getByLabel('link to this assignment').inputValue();
  await look(page, 'assignment');
  await page.getByRole('combobox', { name: 'Kind' }).selectOption('CKA practice exam');
  await page.getByLabel('Title').fill('Quiz');
  await page.getByLabel('Number of tasks').fill('1');
  await page.getByLabel('Time limit').fill('20');
  const quiz = JSON.parse(readFileSync(await save(page, 'Save the assignment file'), 'utf8'));
  expect(quiz).toMatchObject({ exam: { name: 'cka', minutes: 20 }, items: [{}], scoring: { points: [10] } });
  await look(page, 'exam');
  await page.goto('about:blank');

  // The first student stops halfway, and goes on in another tab.
  let lesson = await visit(context, link, 'Élève A');
  await openItem(lesson, SHOP, 'Start');
  const app = await appOf(lesson);
  await lesson.type(`kubectl set selector service ${app} app=wrong`);
  await lesson.press('Show the list');
  await expect(lesson.page.getByRole('dialog')).toContainText('0 of 1 step');
  await save(lesson.page, 'Hand in');
  await expect(lesson.page.getByRole('dialog')).toContainText('Give the file');
  await lesson.page.close();
  lesson = await visit(context, link, 'Élève A');
  await openItem(lesson, SHOP, 'Continue');
  await expect(lesson.terminal).toContainText('app=wrong');
  await lesson.type(`kubectl set selector service ${app} app=${app}`);
  await lesson.skipToResult();
  await lesson.press('Show the list');
  await openItem(lesson, 'A note', 'Start');
  await lesson.panel.getByLabel('The kubelet').check();
  await lesson.press('Answer');
  await expect(lesson.panel).toContainText('The answer is: etcd.');
  const first = await handIn(lesson);

  lesson = await visit(context, link, 'Student B');
  await openItem(lesson, SHOP, 'Start');
  await lesson.press('Show me');
  await expect(lesson.panel.getByRole('note', { name: 'solution' })).toHaveCount(0);
  await lesson.press('Show it anyway');
  await lesson.waitFor('reveal');
  const second = await handIn(lesson);

  lesson = await visit(context, link, '=Student C');
  await openItem(lesson, SHOP, 'Start');
  await lesson.press('Hint');
  const third = await handIn(lesson);
  const file = JSON.parse(readFileSync(third, 'utf8'));
  expect(file.works[0]).toMatchObject({ hints: { 0: 1 }, place: { stepsDone: 0 } });
  Object.assign(file.works[0], { hints: {}, done: true, place: { ...file.works[0].place, stepsDone: 1, cursor: 1 } });
  writeFileSync(third, JSON.stringify(file));

  const files = [assignment, first, second, third];
  await page.goto(`./${BARE}`);
  await openTeacherTool(page, 'Grade homework');
  await page.getByLabel('Add files').setInputFiles(files);
  await expect(page.getByRole('dialog')).toContainText('Grading is complete.');
  const row = (name) => page.getByRole('row').filter({ hasText: name }).getByRole('cell');
  await expect(row('Élève A')).toHaveText(['40 of 40', /^solved alone/, /^solved alone/, '0 of 1', '']);
  await expect(row('Student B')).toHaveText(['15 of 40', /^shown/, /^not solved not started/, '', '']);
  await expect(row('=Student C')).toHaveText(['0 of 40', /^not solved 0 of 1 step/, /^not solved/, '', '']);
  await expect(page.getByRole('list', { name: 'Most missed questions' })).toContainText('Who stores objects?');
  const gradebook = test.info().outputPath('roster.csv');
  const roster = readFileSync(`${FIXTURES}/canvas.csv`, 'utf8');
  writeFileSync(gradebook, roster);
  await page.getByLabel('Add files').setInputFiles(gradebook);
  await page.getByRole('combobox', { name: 'Column' }).selectOption('Lab (8)');
  await expect(page.getByRole('list', { name: 'Unmatched submissions' })).toContainText('=Student C');
  const filledPath = await save(page, 'Download for Canvas');
  const filled = readFileSync(filledPath, 'utf8');
  expect(filled.trim().split(/\r?\n/)).toEqual([
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab (8)',
    '"A, Élève",3,703,e@example.org,Section 1,20',
    '"B, Student",4,704,b@example.org,Section 1,7.5',
  ]);
  rmSync(filledPath);
  await look(page, 'grades');
  const table = readFileSync(await save(page, 'Download CSV'), 'utf8');
  expect(table).toContain(`"'=Student C","not solved (0 of 1 step)"`);
  await row('Élève A').nth(1).getByRole('button').click();
  await expect(page.locator('.xterm-rows:visible')).toContainText('app=wrong');

  await press(page, 'Back to the grades');
  await page.getByLabel('Add files').setInputFiles(`${FIXTURES}/hand-in-exam.json`);
  await expect(row('Student Ä')).toHaveText(['3.75 of 7.5 (provisional)', /^provisional .*50%/, '']);
  await page.getByLabel('Accept provisional scores').check();
  await expect(row('Student Ä')).toHaveText(['3.75 of 7.5', /^partly solved 50%.*no other permissions/, '']);

  await page.reload();
  await openTeacherTool(page, 'Grade homework');
  await expect(page.getByRole('dialog')).toContainText('Grading is complete.');
  await expect(row('Élève A')).toHaveText(['40 of 40', /^solved alone/, /^solved alone/, '0 of 1', '']);
  await expect(page.getByLabel('Accept provisional scores')).toBeChecked();
  await page.getByLabel('Add files').setInputFiles(files);
  await expect(page.getByRole('dialog')).toContainText('Grading is complete.');
  await expect(page.getByRole('list', { name: 'Files that were not graded' })).toHaveCount(0);
  expect(page.workers(), 'only the hub, since nothing was replayed').toHaveLength(1);
  await look(page, 'grades-reloaded');
  await page.goto('about:blank');

  const csv = test.info().outputPath('command.csv');
  const flags = ['--csv', csv, '--gradebook', gradebook, '--column', 'Lab'];
  await promisify(execFile)(process.execPath, ['scripts/kubarium.mjs', 'grade', ...files, ...flags]);
  expect(readFileSync(filledPath, 'utf8')).toBe(filled);
  const withoutFiles = (text) => text.replace(/,"[^"]*\.json"/g, '');
  expect(withoutFiles(readFileSync(csv, 'utf8'))).toBe(withoutFiles(table));
});
