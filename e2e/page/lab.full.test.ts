import { unseal } from '../../src/lib/sealed-text.ts';
import { fragmentOf } from '../../src/ui/lessons/address.ts';
import { classBar, joinLab, NOTES, NOTES_WITH_PREDICTION, rosterRows, startLabFromFile } from '../class-page.ts';
import { dropFile } from '../cluster-page.ts';
import { press } from '../exam-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { downloadedText } from './actions.ts';
import { Classroom, keepsRun } from './classroom.ts';
import { expect, test } from './harness/index.ts';

async function openClass(browser) {
  const room = new Classroom(browser);
  const teacher = await room.newPage();
  await teacher.goto(`${room.own}#${fragmentOf({ text: NOTES })}`);
  await new LessonPage(teacher).ready();
  return { room, teacher, rows: rosterRows(teacher), student: await addStudent(room) };
}

async function addStudent(room) {
  const page = await room.newStudentPage();
  await page.goto(room.invitation.link);
  await expect(classBar(page)).toContainText("You're following the class.");
  return new LessonPage(page);
}

async function endLab(teacher) {
  await press(teacher, 'End the lab');
  await press(teacher, 'End it and discard the roster');
}

async function nextLab(teacher) {
  await endLab(teacher);
  await press(teacher, 'Start a lab');
}

async function openCopy(teacher) {
  const link = rosterRows(teacher).first().getByRole('link', { name: 'Open a copy' });
  const [tab] = await Promise.all([teacher.context().waitForEvent('page'), link.click()]);
  return new LessonPage(tab);
}

const htmlOf = (page) => page.evaluate(() => document.documentElement.outerHTML);

test('the teacher of a lab sees who is stuck, and nothing from outside the lab', async ({ browser }) => {
  const { room, teacher, rows, student: quick } = await openClass(browser);
  const stuck = await addStudent(room);

  // One student has tried the lesson before the lab.
  await stuck.page.evaluate((hash) => (location.hash = hash), fragmentOf({ text: NOTES }));
  await stuck.ready();
  await stuck.type('touch private-file; private-command');
  await press(teacher, 'Start a lab');
  await startLabFromFile(teacher, NOTES);
  await expect(rows).toHaveText([/Not started/, /Not started/]);

  await joinLab(quick.page, 'Seat 1');
  await joinLab(stuck.page, '<i>Seat 2');
  await stuck.ready();
  await stuck.press('Hint');
  for (const line of ['cat a', 'cat b', 'cat "<b>c"']) await stuck.type(line);
  await quick.ready();
  await quick.type('cat notes');
  await expect(teacher.getByRole('region', { name: 'Summary' })).toContainText('2 students got an error like this');
  await quick.type('touch notes');
  await expect(rows).toHaveText([/^<i>Seat 2Needs help3 recent commands failedStep 1 of 1/, /^Seat 1Done/]);
  await expect(rows.first()).toContainText(/Create the file notes\..*<b>c.*No such file or directory1Open/);
  await quick.page.close();

  await stuck.page.reload();
  await teacher.reload();
  await stuck.ready();
  await stuck.type('cat d');
  await press(teacher, 'Lab roster: 1 needs help');
  await expect(rows).toHaveText([/Seat 2Needs help4 recent.*directory1Open/, /Seat 1Done/]);

  // A copy of the run has no name.
  const expectKept = await keepsRun(teacher);
  await press(teacher.getByRole('dialog'), 'Hide names');
  expect(await htmlOf(teacher)).not.toContain('Seat 2');
  const copy = await openCopy(teacher);
  await copy.ready();
  await expect(copy.terminal).toContainText('cat d');
  expect(await htmlOf(copy.page)).not.toContain('Seat 2');
  await copy.type('touch notes');
  await copy.waitFor('reveal');
  await expectKept();
  await expect(classBar(stuck.page)).toContainText('Your teacher copied your run at');
  await press(stuck.page, 'What is shared');
  await expect(stuck.page.getByRole('row', { name: 'Failed command' })).toContainText('cat d');
  await stuck.page.keyboard.press('Escape');

  await dropFile(stuck.page, '.env', 'TOKEN=s3cret-value');
  await press(copy.page, 'Fetch again');
  await press(stuck.page, "Don't share");
  await expect(classBar(copy.page)).toContainText('declined to share a Secret');

  await press(stuck.page, 'Back to the class');
  await expect(rows.first()).toContainText('Outside the lab');
  await press(copy.page, 'Fetch again');
  await expect(classBar(copy.page)).toContainText("This student doesn't have the lab open right now.");
  await copy.page.close();
  await press(stuck.page, 'Back to the lab');
  await expect(rows.first()).toContainText('4 recent commands failed');
  const sent = room.sentBy(stuck.page);
  const run = unseal(sent.map((text) => JSON.parse(text).data ?? '').join(''), { maxBytes: 1e6 });
  expect(run).toContain('cat d');
  expect(run + sent.join()).not.toContain('private-');
});

test("the roster counts predictions, and after the lab the class answers a tour's question", async ({ browser }) => {
  const { teacher, student } = await openClass(browser);
  const { page } = student;
  await press(teacher, 'Start a lab');
  await startLabFromFile(teacher, NOTES_WITH_PREDICTION);
  await joinLab(page, '=1+1');
  await student.answer('An error.');
  const predictions = teacher.getByRole('region', { name: 'Predictions' });
  await expect(predictions).toHaveText('What does touch print?An error. 1 undecided');
  await student.type('touch notes');
  await expect(predictions).toContainText('An error. 1 wrong');
  await expect(teacher.getByText('Join at')).toContainText(await classBar(teacher).locator('code').first().innerText());
  const csv = await downloadedText(teacher, teacher.getByRole('button', { name: 'Download CSV' }));
  expect(csv).toContain(`"'=1+1","Done"`);
  expect(csv).toContain('"1","What does touch print?","An error.","1","0","1"');

  await endLab(teacher);
  await teacher.evaluate(() => (location.hash = 'tour=architecture'));
  const tour = teacher.getByRole('group', { name: 'The architecture in 20 minutes' });
  while (!(await tour.innerText()).includes('Make a prediction')) {
    await press(tour, 'Next');
    await expect(tour).toHaveAttribute('aria-busy', 'false');
  }
  await press(teacher, 'Ask the class to predict');
  await classBar(page).getByLabel('The scheduler').check();
  await page.keyboard.press('Enter');
  await expect(classBar(teacher)).toContainText('1 answered');
  await press(teacher, 'Reveal the counts');
  await expect(classBar(page)).toContainText('The scheduler 1');
  await expect(classBar(page)).not.toContainText("The run's answer");
  for (const name of ['Skip', 'Next', 'Next']) await press(tour, name);
  await expect(classBar(page)).toContainText("The run's answer: The controller manager");
});

test("an assignment or the builder can be a lab, but an exam can't", async ({ browser }) => {
  const { room, teacher, rows, student } = await openClass(browser);
  const { page } = student;
  await press(teacher, 'Start a lab');
  await startLabFromFile(teacher, NOTES);
  await joinLab(page, 'Seat 2');
  await student.ready();

  const assignment = { format: 'kubarium-assignment/3', title: 'Week 1', items: [{ text: NOTES }, { text: NOTES }] };
  const exam = { ...assignment, exam: { name: 'ckad', minutes: 30 }, items: [{ name: 'read-only-account' }] };
  await nextLab(teacher);
  await expect(classBar(page)).toContainText('This is your own cluster.');
  await startLabFromFile(teacher, JSON.stringify(exam));
  await expect(teacher.getByRole('dialog')).toContainText("An exam can't be a lab");
  await startLabFromFile(teacher, JSON.stringify(assignment));
  await joinLab(page);
  await page.getByLabel('Your name').fill('Seat 3');
  await press(page, 'Start the homework');
  await page.getByRole('button', { name: 'Start', exact: true }).last().click();
  await expect(rows).toHaveText([/^Seat 3WorkingLesson 2, step 1 of 1/]);
  await page.reload();
  await student.ready();
  await student.type('cat e');
  await expect(rows).toHaveText([/^Seat 3Working.*cat e/]);
  const copy = await openCopy(teacher);
  await expect(copy.terminal).toContainText('cat e');
  expect(await htmlOf(copy.page)).not.toContain('Seat 3');
  await copy.page.close();

  // In a second lab, the same homework is earlier work.
  await nextLab(teacher);
  await student.type('private-command');
  await startLabFromFile(teacher, JSON.stringify(assignment));
  await joinLab(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await student.ready();
  await expect(rows).toHaveText([/Outside the lab$/]);
  await press(page, 'Restart it for the lab');
  await expect(rows).toHaveText([/^Seat 3Working/]);
  expect(room.sentBy(page).join()).not.toContain('private-');

  await nextLab(teacher);
  await teacher.getByRole('radio', { name: 'The builder' }).check();
  await press(teacher, 'Start');
  await joinLab(page, 'Seat 2');
  await expect(rows).toHaveText([/^Seat 2WorkingStep 1 of ([2-9]|\d\d)/]);
});
