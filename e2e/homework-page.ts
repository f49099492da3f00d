// Actions of teachers and students around homework.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { clusterOf } from './class-page.ts';
import { booted, run } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';
import { press } from './exam-page.ts';
import { LessonPage } from './lesson-page.ts';
import { pauseRun } from './session.ts';

/** A laptop without a cluster. */
export const EMPTY = './#empty=true&placement=in-thread';

/** A lesson of the course. */
export const SHOP = 'The shop does not answer';

export const QUESTION = `---
format: kubarium-lesson/2
title: A question
machines: controlPlanes=1 workers=1 bare=true
---
\`\`\`question
Who stores objects?
- The kubelet
- [x] etcd
\`\`\`
`;

export const addLessonFile = (page: Page, text: string): Promise<void> =>
  page.getByLabel('Add a lesson file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(text) });

export async function startHomework(page: Page, name: string, studentId?: string): Promise<LessonPage> {
  await page.getByLabel('Your name').fill(name);
  if (studentId !== undefined) await page.getByLabel('Your student ID').fill(studentId);
  await press(page, 'Start the homework');
  return new LessonPage(page);
}

/** Opens a lesson from the homework's list. */
export async function openItem(lesson: LessonPage, title: string, button = 'Start'): Promise<void> {
  await lesson.page.getByRole('listitem').filter({ hasText: title }).getByRole('button', { name: button }).click();
  await expect(lesson.panel.getByRole('heading', { level: 2 })).toHaveText(title);
  await lesson.ready();
}

export async function answerWrongly(lesson: LessonPage): Promise<void> {
  await openItem(lesson, 'A question');
  await lesson.panel.getByLabel('The kubelet').check();
  await lesson.press('Answer');
  await expect(lesson.panel).toContainText('The answer is: etcd.');
}

export const gradesOf = (page: Page, student: string): Locator =>
  page.getByRole('row').filter({ hasText: student }).getByRole('cell');

export const expectGraded = (page: Page): Promise<void> =>
  expect(page.getByRole('dialog')).toContainText('Grading is complete.');

const COURSE_FILES = {
  'shop.yaml': 'image: example.com/shop:1\n',
  'notes.txt': 'Hello {{you}}\n',
  'map.png': 'PNG\0',
};

/** Fills in "Use your lab sheet" with files that it writes to `folder`, whose name must be `course`. */
export async function prepareLabSheet(page: Page, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(COURSE_FILES)) writeFileSync(join(folder, name), text);
  await page.goto(EMPTY);
  await new LessonPage(page).type('echo typed-by-the-teacher');
  await openTeacherTool(page, 'Use your lab sheet');
  await page.locator('input[webkitdirectory]').setInputFiles(folder);
  await expect(page.getByRole('dialog')).toContainText(/2 files.*like course\/map.png/);
  await expect(page.getByLabel('Setup')).toHaveValue('docker push course/shop.yaml');
  await page.getByLabel('Use stand-ins for all unknown images').check();
}

/** Checks the laptop that a student gets from that lab sheet, once its setup has begun. */
export async function expectCourseLaptop(page: Page): Promise<void> {
  const student = clusterOf(page);
  await expect(new LessonPage(page).panel).toHaveCount(0);
  await booted(page);
  await pauseRun(page);
  await run(student, 'history; cat course/notes.txt');
  await expect(student.terminal).toContainText('Hello {{you}}');
  await expect(student.terminal).not.toContainText(/teacher|docker push/);
  await run(student, 'docker pull example.com/shop:1');
  await expect(student.terminal).toContainText('Downloaded newer image for example.com/shop:1');
  await expect(student.terminal).not.toContainText('know example.com');
  await run(student, 'docker pull acme/till');
  await expect(student.terminal).toContainText("doesn't know docker.io/acme/till:latest");
}
