import { BARE, booted } from '../cluster-page.ts';
import { press } from '../exam-page.ts';
import {
  expectOldSettings,
  expectOldWork,
  fillLocalStorage,
  fillStorage,
  openOldExam,
  releasedText,
} from '../old-storage.ts';
import { pauseRun } from '../session.ts';
import { Classroom } from './classroom.ts';
import { expect, test } from './harness/index.ts';
import { WITH_OFFLINE_COPY } from './service-worker.ts';

test.for([
  { version: '0.4.0', hasExam: false },
  { version: '0.9.0', hasExam: true },
  { version: '0.10.0', hasExam: true },
])('settings and saved work of $version still apply', async ({ version, hasExam }, { browser }) => {
  const room = new Classroom(browser);
  const page = await room.newPage(WITH_OFFLINE_COPY);
  await fillStorage(page, version);
  await page.goto(room.own + BARE.replace('&placement=in-thread', ''));
  await booted(page);
  await pauseRun(page);
  await expectOldSettings(page);

  const student = await room.newStudentPage();
  await fillLocalStorage(student, JSON.parse(releasedText(version, 'student-settings.json')));
  await student.goto(room.invitation.link);
  await expect(student.getByRole('textbox', { name: 'Name (optional)' })).toHaveValue('Élève A');
  await press(student, 'Raise your hand');
  await expect(page.getByRole('button', { name: 'Show names' })).toBeVisible();
  await student.close();

  await expectOldWork(page);
  if (!hasExam) return;
  await openOldExam(page, version);
  await expect(page.locator('.view-lines')).toHaveText('unfinished');
});
