// A class on the real server. The page tests in page/class.full.test.ts and page/lab.full.test.ts cover the rest of its behaviour.
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import config from '../playwright.config.ts';
import { expectAccessible } from './axe-check.ts';
import {
  classBar,
  clusterOf,
  expectSameRun,
  joinLab,
  NOTES_WITH_PREDICTION,
  rosterRows,
  startLabFromFile,
} from './class-page.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { BARE, booted, closeAllPages, ONE_WORKER, run, RUNNING_PODS } from './cluster-page.ts';
import { press } from './exam-page.ts';
import { LessonPage } from './lesson-page.ts';
import { autosavesOf, passTime, passTimeUntil, pauseRun } from './session.ts';

/** Under a name, a page from plain http is no secure context, as in a real class. */
const NAME = 'teacher.test';
const { launchOptions } = config.use ?? {};
const args = [...(launchOptions?.args ?? []), '--no-proxy-server', `--host-resolver-rules=MAP ${NAME} 127.0.0.1`];
test.use({ launchOptions: { ...launchOptions, args } });

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

let server: ClassServer;
test.beforeEach(async () => void (server = await startClassServer(NAME)));
test.afterEach(closeAllPages);
test.afterEach(() => server.stop());

async function lead(teacher: Page, hash: string): Promise<void> {
  await teacher.goto(server.own + hash);
  await booted(teacher);
  await pauseRun(teacher);
}

test('a laptop follows a class and works in a lab, and a phone answers a question', async ({
  page: teacher,
  browser,
}) => {
  const laptop = await browser.newPage();
  const phone = await (await browser.newContext(PHONE)).newPage();
  const student = new LessonPage(laptop);
  const problems = [student, new LessonPage(teacher), new LessonPage(phone)].map((each) => each.problems);
  await laptop.addInitScript(() => window === top && localStorage.setItem('kubarium.threads', 'one'));
  await lead(teacher, ONE_WORKER);
  await press(teacher, `Invite ${server.code}`);
  await expect(teacher.getByRole('dialog')).toContainText(server.address);
  await expect(teacher.getByRole('img', { name: 'QR code of the class' })).toBeVisible();
  await press(teacher, 'Close');

  await test.step("a student gets the teacher's run and web page", async () => {
    const cluster = clusterOf(teacher);
    await run(cluster, 'k run web --image=nginx -l app=web; k create svc nodeport web --tcp=80 --node-port=30080');
    await passTimeUntil(teacher.locator(RUNNING_PODS), 2);
    await passTime(teacher, 3);
    await laptop.goto(server.address);
    await laptop.getByRole('textbox').fill(server.code);
    await press(laptop, 'Join');
    await expect(classBar(laptop)).toContainText("You're following the class.");
    await expectSameRun(teacher, laptop);
    await run(cluster, 'open 10.0.0.21:30080');
    await expectSameRun(teacher, laptop);
    expect(await laptop.evaluate(() => isSecureContext)).toBe(false);
    const pane = laptop.getByRole('complementary', { name: 'browser' });
    await expect(pane.frameLocator('iframe').locator('body')).toContainText('Welcome to nginx');
  });

  await test.step('a question and a raised hand', async () => {
    await phone.goto(server.link);
    await expect(phone.getByText("You've joined.")).toBeVisible();
    await press(teacher, 'Ask a question');
    await teacher.getByRole('textbox', { name: 'Question' }).fill('Does web survive?');
    await expectAccessible(teacher, 'dialog');
    await press(teacher, 'Ask');
    await phone.getByRole('radio', { name: 'No', exact: true }).check();
    await expectAccessible(phone, 'main');
    await press(phone, 'Answer');
    await expect(phone.getByText('Your answer: No')).toBeVisible();
    await press(teacher, 'Reveal the counts');
    await expect(phone.getByRole('list', { name: 'counts' })).toBeVisible();
    await phone.getByRole('textbox', { name: 'Name (optional)' }).fill('Seat 7');
    await press(phone, 'Raise your hand');
    await expect(classBar(teacher)).toContainText('1 hand: Seat 7');
    await expectAccessible(teacher, '[aria-label="Class"]');
    await press(teacher, 'End the question');
  });

  await test.step("a lab's roster", async () => {
    await press(teacher, 'Start a lab');
    await startLabFromFile(teacher, NOTES_WITH_PREDICTION);
    await joinLab(laptop, 'Seat 1');
    await student.answer('An error.');
    await student.press('Hint');
    for (const line of ['cat a', 'cat b', 'cat c']) await student.type(line);
    await expect(rosterRows(teacher).filter({ hasText: 'Seat 1' })).toContainText('Needs help3 recent commands');
    await expectAccessible(teacher, 'dialog');
    await student.type('touch notes');
    await expect(teacher.getByRole('region', { name: 'Predictions' })).toContainText('An error. 1 wrong');
    await expectAccessible(teacher, 'dialog');
  });

  await phone.getByRole('link', { name: 'Watch the cluster' }).click();
  await expect(classBar(phone)).toBeVisible();
  expect(problems.flat().filter((problem) => !problem.startsWith(server.address))).toEqual([]);
});

test('both pages of a student offer the work for download when the server has gone @sweep', async ({
  page: teacher,
  browser,
}) => {
  await lead(teacher, BARE);
  await passTime(teacher, 1);
  const context = await browser.newContext();
  const [student, tab] = [await context.newPage(), await context.newPage()];
  const progress = readFileSync('src/ui/lessons/fixtures/progress-1.json', 'utf8');
  await context.addInitScript((text) => localStorage.setItem('kubarium.progress-1', text), progress);
  await student.goto(server.link);
  await expectSameRun(teacher, student);
  await press(student, 'Try it yourself');
  await booted(student);
  await run(clusterOf(student), 'echo my-work');
  await pauseRun(student);
  await expect.poll(() => autosavesOf(student)).toContainEqual(expect.stringContaining('my-work'));
  await tab.goto(`${server.address}/#answers`);
  await expect(tab.getByText("You've joined.")).toBeVisible();
  await press(student, 'Use this tab');
  await expect(classBar(student)).not.toContainText('another tab');

  await context.clock.install();
  server.stop();
  await expect(classBar(student)).toContainText('No connection');
  await press(tab, 'Use this tab');
  await expect(tab.getByText('No connection')).toBeVisible();
  await context.clock.fastForward(5_000);
  for (const page of [student, tab]) {
    await expect(page.getByRole('region', { name: 'Your work' })).toContainText('Has the class ended?');
    await expect(page.getByRole('button', { name: 'Download the run' }).first()).toBeVisible();
    await expectAccessible(page, '[aria-label="Your work"]');
  }
});
