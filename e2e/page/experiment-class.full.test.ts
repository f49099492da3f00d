// An experiment in a live class.
import { classBar } from '../class-page.ts';
import { button, expectFigures, figuresOf, ready, TINY, verdict } from '../experiment-page.ts';
import { Classroom } from './classroom.ts';
import { expect, test } from './harness/index.ts';

test('students see all columns, and their predictions are a poll', async ({ browser }) => {
  const room = new Classroom(browser);
  const [teacher, student] = [await room.newPage(), await room.newStudentPage()];
  const phone = await room.newStudentPage({ viewport: { width: 390, height: 844 } });
  await teacher.goto(room.own + TINY);
  await student.goto(room.invitation.link);
  await phone.goto(room.invitation.link);
  await phone.getByRole('radio', { name: 'No difference' }).check();
  await button(phone, 'Answer').click();
  await button(student, 'B').click();
  await expect(classBar(teacher)).toContainText('2 answered');
  await ready(teacher);

  await button(teacher, 'Reveal the counts').click();
  await button(teacher, 'Break it').click();
  await button(teacher, 'Pause').waitFor();
  await button(teacher, 'Skip the wait').click();
  await expect(verdict(teacher)).toContainText('Only B lost no requests.');
  await button(teacher, 'Run').waitFor();
  const figures = await figuresOf(teacher);
  await expectFigures(student, figures);
  await expect(phone.getByText("The run's answer: B · RollingUpdate")).toBeVisible();
  await expect(student.getByText("You're following the class.")).toBeVisible();
  for (const page of [teacher, student])
    await expect(page.getByRole('list', { name: 'predictions' })).toHaveText('A 0B 1 (right)No difference 1');

  await student.reload();
  await expectFigures(student, figures);
  await expect(student.getByText('You predicted B, and you were right.').first()).toBeVisible();
  await button(teacher, 'Undo').click();
  await expect(verdict(student)).toContainText('Every action happens');

  await button(teacher, 'Open this cluster').first().click();
  await expect(student.getByRole('main', { name: /of the cluster$/ })).toBeVisible();
  await expect(phone.getByText('Questions will appear here.')).toBeVisible();
});
