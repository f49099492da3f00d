import { spawn, type ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Browser, type Locator, type Page } from '@playwright/test';
import { unseal } from '../src/lib/sealed-text.ts';
import { fragmentOf } from '../src/ui/lessons/address.ts';
import { closeAllPages, dropFile } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { waitForOutput } from './processes.ts';

/** It needs no Kubernetes, so its many runs start quickly. */
const LESSON = `---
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

const QUESTION = `~~~predict choice
What does ~touch~ print?
- An error.
  if: not succeeded "touch notes"
- [x] Nothing.
  if: succeeded "touch notes"
~~~

`.replaceAll('~', '`');

let server: ChildProcess | undefined;
test.beforeEach(closeAllPages);
test.afterAll(closeAllPages);
test.afterEach(() => void server?.kill());

const bar = (page: Page): Locator => page.getByRole('region', { name: 'Class', exact: true });
const press = (page: Page | Locator, name: string) => page.getByRole('button', { name, exact: true }).click();
const rowsOf = (teacher: Page): Locator => teacher.getByRole('region', { name: 'Students' }).locator('tbody tr');

async function startClass(): Promise<{ own: string; link: string }> {
  const flags = '--port 0 --class --class-address 127.0.0.1 --class-port 0 --kubeconfig'.split(' ');
  server = spawn(process.execPath, ['scripts/start.mjs', ...flags, test.info().outputPath('kubeconfig')]);
  const printed = await waitForOutput(server, /(Kubarium: [^]*read and alter its traffic)/);
  const [, own = '', link = ''] = /Kubarium: (\S+)[^]*link: (\S+)/.exec(printed) ?? [];
  return { own, link };
}

async function openPage(browser: Browser, address: string, sent: string[] = []): Promise<LessonPage> {
  const page = await (await browser.newContext()).newPage();
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(String(payload))));
  await page.addInitScript(() => localStorage.setItem('kubarium.threads', 'one'));
  await page.goto(address);
  return new LessonPage(page);
}

async function startFromFile(teacher: Page, text: string): Promise<void> {
  await teacher.getByRole('radio', { name: 'A file' }).check();
  const file = { name: 'lab.txt', mimeType: 'text/plain', buffer: Buffer.from(text) };
  await teacher.getByLabel('Assignment or lesson file').setInputFiles(file);
  await press(teacher, 'Start');
}

async function join({ page }: LessonPage, name?: string): Promise<void> {
  await press(page, 'Join the lab');
  if (name !== undefined) await page.getByLabel('Your name or seat').fill(name);
  await press(page, 'Start the lab');
  if (name !== undefined) await expect(bar(page)).toContainText("You're in the lab.");
}

async function nextLab(teacher: Page): Promise<void> {
  await press(teacher, 'End the lab');
  await press(teacher, 'End it and discard the roster');
  await press(teacher, 'Start a lab');
}

async function openCopy(teacher: Page): Promise<LessonPage> {
  const opened = teacher.context().waitForEvent('page');
  await rowsOf(teacher).first().getByRole('link', { name: 'Open a copy' }).click();
  return new LessonPage(await opened);
}

test('the teacher of a lab sees who is stuck, and nothing from outside the lab', async ({ browser }) => {
  const { own, link } = await startClass();
  const sent: string[] = [];
  const { page: teacher, problems } = await openPage(browser, `${own}#${fragmentOf({ text: LESSON })}`);
  const [quick, stuck] = [await openPage(browser, link), await openPage(browser, link, sent)];
  const rows = rowsOf(teacher);

  await test.step('one student has tried the lesson before the lab', async () => {
    await expect(bar(stuck.page)).toContainText("You're following the class.");
    await stuck.page.evaluate((hash) => (location.hash = hash), fragmentOf({ text: LESSON }));
    await stuck.ready();
    await stuck.type('touch private-file; private-command');
    await press(teacher, 'Start a lab');
    await startFromFile(teacher, LESSON);
    await expect(rows).toHaveText([/Not started/, /Not started/]);
  });

  await test.step('the stuck student comes first', async () => {
    await join(quick, 'Seat 1');
    await join(stuck, '<i>Seat 2');
    await stuck.ready();
    await stuck.press('Hint');
    for (const line of ['cat a', 'cat b', 'cat "<b>c"']) await stuck.type(line);
    await quick.ready();
    await quick.type('cat notes');
    await expect(teacher.getByRole('region', { name: 'Summary' })).toContainText('2 students got an error like this');
    await quick.type('touch notes');
    await expect(rows).toHaveText([/^<i>Seat 2Needs help3 recent commands failedStep 1 of 1/, /^Seat 1Done/]);
    await expect(rows.first()).toContainText(/Create the file notes\..*<b>c.*No such file or directory1Open/);
    expect((await new AxeBuilder({ page: teacher }).include('dialog').analyze()).violations).toEqual([]);
    await quick.page.close();
  });

  await test.step('both sides reload', async () => {
    await stuck.page.reload();
    await teacher.reload();
    await stuck.ready();
    await stuck.type('cat d');
    await press(teacher, 'Lab roster: 1 needs help');
    await expect(rows).toHaveText([/Seat 2Needs help4 recent.*directory1Open/, /Seat 1Done/]);
  });

  await test.step('a copy of the run has no name', async () => {
    const session = await teacher.evaluateHandle(() => window.kubarium.session());
    await press(teacher.getByRole('dialog'), 'Hide names');
    expect(await teacher.content()).not.toContain('Seat 2');
    const copy = await openCopy(teacher);
    await copy.ready();
    await expect(copy.terminal).toContainText('cat d');
    expect(await copy.page.content()).not.toContain('Seat 2');
    await copy.type('touch notes');
    await copy.waitFor('reveal');
    expect(await session.evaluate((old) => old !== undefined && old === window.kubarium.session())).toBe(true);
    await expect(bar(stuck.page)).toContainText('Your teacher copied your run at');
    await press(stuck.page, 'What is shared');
    await expect(stuck.page.getByRole('row', { name: 'Failed command' })).toContainText('cat d');
    await stuck.page.keyboard.press('Escape');

    await dropFile(stuck.page, '.env', 'TOKEN=s3cret-value');
    await press(copy.page, 'Fetch again');
    await press(stuck.page, "Don't share");
    await expect(bar(copy.page)).toContainText('declined to share a Secret');

    await press(stuck.page, 'Back to the class');
    await expect(rows.first()).toContainText('Outside the lab');
    await press(copy.page, 'Fetch again');
    await expect(bar(copy.page)).toContainText("This student doesn't have the lab open right now.");
    expect(copy.problems).toEqual([]);
    await copy.page.close();
    await press(stuck.page, 'Back to the lab');
    await expect(rows.first()).toContainText('4 recent commands failed');
    const run = unseal(sent.map((text) => JSON.parse(text).data ?? '').join(''), { maxBytes: 1e6 });
    expect(run).toContain('cat d');
    expect(run + sent.join()).not.toContain('private-');
  });

  await test.step('an assignment, but not an exam', async () => {
    const assignment = {
      format: 'kubarium-assignment/3',
      title: 'Week 1',
      items: [{ text: LESSON }, { text: LESSON }],
    };
    const exam = { ...assignment, exam: { name: 'ckad', minutes: 30 }, items: [{ name: 'read-only-account' }] };
    await press(teacher.getByRole('dialog'), 'Show names');
    await nextLab(teacher);
    await expect(bar(stuck.page)).toContainText('This is your own cluster.');
    await startFromFile(teacher, JSON.stringify(exam));
    await expect(teacher.getByRole('dialog')).toContainText("An exam can't be a lab");
    await startFromFile(teacher, JSON.stringify(assignment));
    await join(stuck);
    await stuck.page.getByLabel('Your name').fill('Seat 3');
    await press(stuck.page, 'Start the homework');
    await stuck.page.getByRole('button', { name: 'Start', exact: true }).last().click();
    await expect(rows).toHaveText([/^Seat 3WorkingLesson 2, step 1 of 1/]);
    await stuck.page.reload();
    await stuck.ready();
    await stuck.type('cat e');
    await expect(rows).toHaveText([/^Seat 3Working.*cat e/]);
    const copy = await openCopy(teacher);
    await expect(copy.terminal).toContainText('cat e');
    expect(await copy.page.content()).not.toContain('Seat 3');
    await copy.page.close();

    // In a second lab, the same homework is earlier work.
    await nextLab(teacher);
    await stuck.type('private-command');
    await startFromFile(teacher, JSON.stringify(assignment));
    await join(stuck);
    await stuck.page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click();
    await stuck.page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click();
    await expect(stuck.page.getByRole('dialog')).toHaveCount(0);
    await stuck.ready();
    await expect(rows).toHaveText([/Outside the lab$/]);
    await press(stuck.page, 'Restart it for the lab');
    await expect(rows).toHaveText([/^Seat 3Working/]);
    expect(sent.join()).not.toContain('private-');
  });

  await test.step('the builder', async () => {
    await nextLab(teacher);
    await teacher.getByRole('radio', { name: 'The builder' }).check();
    await press(teacher, 'Start');
    await join(stuck, 'Seat 2');
    await expect(rows).toHaveText([/^Seat 2WorkingStep 1 of ([2-9]|\d\d)/]);
  });
  expect([...problems, ...quick.problems, ...stuck.problems]).toEqual([]);
});

test('the teacher sees what the class predicts', async ({ browser }) => {
  const { own, link } = await startClass();
  const { page: teacher, problems } = await openPage(browser, `${own}#${fragmentOf({ text: LESSON })}`);
  const student = await openPage(browser, link);

  await test.step('the roster counts predictions, and is downloaded before it is discarded', async () => {
    await press(teacher, 'Start a lab');
    await startFromFile(teacher, LESSON.replace('```hint', `${QUESTION}$&`));
    await join(student, '=1+1');
    await student.answer('An error.');
    const predictions = teacher.getByRole('region', { name: 'Predictions' });
    await expect(predictions).toHaveText('What does touch print?An error. 1 undecided');
    await student.type('touch notes');
    await expect(predictions).toContainText('An error. 1 wrong');
    await expect(teacher.getByText('Join at')).toContainText(await bar(teacher).locator('code').first().innerText());
    expect((await new AxeBuilder({ page: teacher }).include('dialog').analyze()).violations).toEqual([]);
    const saved = teacher.waitForEvent('download');
    await press(teacher, 'Download CSV');
    const csv = readFileSync(await (await saved).path(), 'utf8');
    expect(csv).toContain(`"'=1+1","Done"`);
    expect(csv).toContain('"1","What does touch print?","An error.","1","0","1"');
  });

  await test.step('after the lab, the class answers a question of the tour', async () => {
    await press(teacher, 'End the lab');
    await press(teacher, 'End it and discard the roster');
    await teacher.evaluate(() => (location.hash = 'tour=architecture'));
    const tour = teacher.getByRole('group', { name: 'The architecture in 20 minutes' });
    while (!(await tour.innerText()).includes('Make a prediction')) {
      await press(tour, 'Next');
      await expect(tour).toHaveAttribute('aria-busy', 'false');
    }
    await press(teacher, 'Ask the class to predict');
    await bar(student.page).getByLabel('The scheduler').check();
    await student.page.keyboard.press('Enter');
    await expect(bar(teacher)).toContainText('1 answered');
    await press(teacher, 'Reveal the counts');
    await expect(bar(student.page)).toContainText('The scheduler 1');
    await expect(bar(student.page)).not.toContainText("The run's answer");
    for (const name of ['Skip', 'Next', 'Next']) await press(tour, name);
    await expect(bar(student.page)).toContainText("The run's answer: The controller manager");
  });
  expect([...problems, ...student.problems]).toEqual([]);
});
