// Actions of a teacher and of students in a live class and its labs.
import { expect, type Locator, type Page } from '@playwright/test';
import type { ClusterPage } from './cluster-page.ts';
import { press } from './exam-page.ts';
import { statusOf } from './session.ts';

/** It needs no Kubernetes, so its many runs start quickly. */
export const NOTES = `---
title: Notes
summary: A lesson of one step.
machines: controlPlanes=1 workers=1 bare=true
---

## Take a note

~~~hint
Use touch.
~~~

~~~do
touch notes
~~~

~~~until
- Create the file ~notes~.
  require succeeded "touch notes"
~~~
`.replaceAll('~', '`');

const PREDICTION = `~~~predict choice
What does ~touch~ print?
- An error.
  if: not succeeded "touch notes"
- [x] Nothing.
  if: succeeded "touch notes"
~~~

`.replaceAll('~', '`');

export const NOTES_WITH_PREDICTION = NOTES.replace('```hint', `${PREDICTION}$&`);

export const classBar = (page: Page): Locator => page.getByRole('region', { name: 'Class', exact: true });

export const rosterRows = (teacher: Page): Locator =>
  teacher.getByRole('region', { name: 'Students' }).locator('tbody tr');

export const clusterOf = (page: Page): ClusterPage => ({
  page,
  terminal: page.locator('.xterm-rows:visible'),
  target: (id) => page.locator(`[data-target="${id}"]`),
});

/** The teacher's run must be paused. */
export async function expectSameRun(teacher: Page, follower: Page): Promise<void> {
  const { now, hash } = await statusOf(teacher);
  await expect.poll(() => follower.evaluate(() => window.kubarium?.session()?.status())).toMatchObject({ now, hash });
}

/** Fills in the open "Start a lab" dialog. */
export async function startLabFromFile(teacher: Page, text: string): Promise<void> {
  await teacher.getByRole('radio', { name: 'A file' }).check();
  const file = { name: 'lab.txt', mimeType: 'text/plain', buffer: Buffer.from(text) };
  await teacher.getByLabel('Assignment or lesson file').setInputFiles(file);
  await press(teacher, 'Start');
}

/** An assignment asks for the name itself. */
export async function joinLab(student: Page, name?: string): Promise<void> {
  await press(student, 'Join the lab');
  if (name !== undefined) await student.getByLabel('Your name or seat').fill(name);
  await press(student, 'Start the lab');
  if (name !== undefined) await expect(classBar(student)).toContainText("You're in the lab.");
}
