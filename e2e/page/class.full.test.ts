import { readFileSync } from 'node:fs';
import { parseRecording } from '../../src/recording/recording.ts';
import { fragmentOf } from '../../src/ui/lessons/address.ts';
import { classBar, clusterOf, expectSameRun } from '../class-page.ts';
import { BARE, booted, dropFile, run } from '../cluster-page.ts';
import { press } from '../exam-page.ts';
import { LessonPage } from '../lesson-page.ts';
import { autosavesOf, passTime, pauseRun, recordingOf, statusOf } from '../session.ts';
import { downloadedText } from './actions.ts';
import { Classroom, keepsRun } from './classroom.ts';
import { expect, idle, test } from './harness/index.ts';

const PHONE = { viewport: { width: 390, height: 844 } };
const CROWD = 100;

/** A teacher with a paused run, and a student who follows it. */
async function openClass(browser) {
  const room = new Classroom(browser);
  const [teacher, laptop] = [await room.newPage(), await room.newStudentPage()];
  await teacher.goto(room.own + BARE);
  await booted(teacher);
  await passTime(teacher, 1);
  await laptop.goto(room.invitation.link);
  await expect(classBar(laptop)).toContainText("You're following the class.");
  await expectSameRun(teacher, laptop);
  return { room, teacher, laptop };
}

async function joinByPhone(room) {
  const phone = await room.newStudentPage(PHONE);
  await phone.goto(room.invitation.link);
  await expect(phone.getByText("You've joined.")).toBeVisible();
  return phone;
}

const newest = ({ heard }, kind) => heard.findLast(({ t }) => t === kind);
const undo = (page) => page.evaluate(async () => (await window.kubarium.branches()).undo());

test('a hundred students join, follow the view, answer a question and raise their hands', async ({ browser }) => {
  const room = new Classroom(browser);
  const { address, code } = room.invitation;
  const [teacher, laptop] = [await room.newPage(), await room.newStudentPage()];
  await teacher.goto(room.own + BARE);
  await booted(teacher);
  await passTime(teacher, 5);
  await press(teacher, `Invite ${code}`);
  await expect(teacher.getByRole('dialog')).toContainText(address);
  await press(teacher, 'Close');

  await laptop.goto(address);
  await laptop.getByRole('textbox').fill('000000');
  await press(laptop, 'Join');
  await expect(laptop.getByText('That code is incorrect.')).toBeVisible();
  await laptop.getByRole('textbox').fill(code.toLowerCase());
  await press(laptop, 'Join');
  const phone = await joinByPhone(room);
  const crowd = Array.from({ length: CROWD }, () => room.addPeer());
  await expect(classBar(teacher)).toContainText('102 here · 100 behind');

  await passTime(teacher, 5);
  await expectSameRun(teacher, laptop);
  const { now, hash } = await statusOf(teacher);
  for (const [index, peer] of crowd.entries()) {
    await expect.poll(() => newest(peer, 'clock')?.clock).toMatchObject({ until: now, hash });
    if (index >= 2) peer.send({ t: 'here', run: 1, at: now, hash: index === 2 ? '00' : hash });
  }
  await expect(classBar(teacher)).toContainText('102 here · 2 behind · 1 differs');
  await teacher.getByRole('checkbox', { name: 'Share my view' }).check();
  await clusterOf(teacher).target('machine:worker-1').press('Enter');
  await expect(laptop.locator('[data-panel="inspector"]').first()).toContainText('worker-1');

  await press(teacher, 'Ask a question');
  await teacher.getByRole('textbox', { name: 'Question' }).fill('Does <b>web</b> survive?');
  await press(teacher, 'Ask');
  for (const [index, peer] of crowd.entries()) {
    await expect.poll(() => newest(peer, 'state').poll).toBeDefined();
    peer.send({ t: 'answer', poll: 1, answer: [index < 70 ? '0' : '1'] });
  }
  for (const page of [laptop, phone]) {
    await expect(page.getByText('Does <b>web</b> survive?')).toBeVisible();
    await page.getByRole('radio', { name: 'No', exact: true }).check();
    await press(page, 'Answer');
    await expect(page.getByText('Your answer: No')).toBeVisible();
  }
  await phone.reload();
  await press(phone, 'Change');
  await phone.getByRole('radio', { name: 'Yes' }).check();
  await press(phone, 'Answer');
  await expect(phone.getByText('Your answer: Yes')).toBeVisible();
  await expect(classBar(teacher)).toContainText('102 answered');
  expect(JSON.stringify(crowd.map(({ heard }) => heard))).not.toContain('"counts"');
  await press(teacher, 'Reveal the counts');
  for (const page of [teacher, laptop, phone])
    await expect(page.getByRole('list', { name: 'counts' }).getByRole('listitem')).toHaveText(['Yes 71', 'No 31']);

  await phone.getByRole('textbox', { name: 'Name (optional)' }).fill('<i>Seat 7');
  await press(phone, 'Raise your hand');
  await expect(classBar(teacher)).toContainText('1 hand: <i>Seat 7');
  await press(teacher, 'Hide names');
  await expect(classBar(teacher)).not.toContainText('Seat 7');
  await press(teacher, 'End the question');
  await expect(phone.getByRole('region', { name: 'Question' })).toHaveCount(0);
});

test('a student tries things and returns, and keeps up through an outage, a reload and Undo', async ({ browser }) => {
  const { room, teacher, laptop } = await openClass(browser);
  const expectKept = await keepsRun(laptop);
  await run(clusterOf(teacher), 'echo web-$((6 * 7)) | tee notes');
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
  await expect(clusterOf(laptop).terminal).toContainText('web-42');

  await press(laptop, 'Run');
  await expect(laptop.getByText('Your teacher controls the clock.')).toBeVisible();
  await press(laptop, 'Try it yourself');
  await expect(classBar(teacher)).toContainText('1 trying');
  await passTime(teacher, 2);
  await booted(laptop);
  await press(laptop, 'Back to the class');
  await expectSameRun(teacher, laptop);
  await run(clusterOf(laptop), 'mv notes moved; tr a-z A-Z < moved');
  await expect(clusterOf(laptop).terminal).toContainText('WEB-42');
  await press(laptop, 'Back to the class');
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
  await expectKept();
  expect(JSON.stringify((await recordingOf(teacher)).inputs)).not.toContain('moved');

  room.disconnect(laptop);
  await expect(classBar(laptop)).toContainText('No connection');
  await teacher.evaluate(() => window.kubarium.session().input({ kind: 'fault', command: 'power-off worker-1' }));
  await passTime(teacher, 3);
  room.reconnect(laptop);
  await expectSameRun(teacher, laptop);
  const { now, hash } = await statusOf(teacher);
  await teacher.reload();
  await expect(teacher.getByText('The class has resumed where you left off.').first()).toBeAttached();
  expect(await statusOf(teacher)).toMatchObject({ now, hash, running: false });
  await passTime(teacher, 2);
  await expectSameRun(teacher, laptop);
  await expectKept();

  await undo(teacher);
  expect((await statusOf(teacher)).now).toBeLessThan(now);
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
});

test('a Secret that the teacher drops reaches the class only with consent', async ({ browser }) => {
  const { room, teacher, laptop } = await openClass(browser);
  const peer = room.addPeer();
  const hasLeaked = () => JSON.stringify(peer.heard).includes('s3cret-value');
  // The code that takes drops loads after the rest of the page.
  await idle(1);
  await dropFile(teacher, '.env', 'TOKEN=s3cret-value');
  await passTime(teacher, 1);
  await press(teacher, "Don't share");
  await passTime(teacher, 1);
  await expect(classBar(teacher)).toContainText('The class is paused');
  await undo(teacher);
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
  expect(hasLeaked()).toBe(false);

  await dropFile(teacher, 'prod.env', 'TOKEN=s3cret-value');
  await passTime(teacher, 1);
  await press(teacher, "Don't share");
  await press(teacher, 'Share the Secret');
  await press(teacher, 'Share anyway');
  await expectSameRun(teacher, laptop);
  await expect.poll(hasLeaked).toBe(true);
});

const POWER_OFF = `---
title: Power off
summary: A lesson of one step.
machines: controlPlanes=1 workers=1 bare=true
---

~~~file two.yaml
replicas: 2 # <b>two</b>
~~~

## Power off a machine

Read ~two.yaml~.

~~~predict number
How many machines lose their power?
answer: count machines-off
~~~

~~~do
fault power-off worker-1
~~~

~~~until
wait count machines-off = 1
~~~
`.replaceAll('~', '`');

test("the class predicts in a lesson, across the teacher's reload, and a late student catches up", async ({
  browser,
}) => {
  const { room, teacher, laptop } = await openClass(browser);
  const phone = await joinByPhone(room);
  const lesson = new LessonPage(teacher);
  await teacher.evaluate((hash) => (location.hash = hash), `${fragmentOf({ text: POWER_OFF })}&placement=in-thread`);
  await lesson.waitFor('predict');
  await press(teacher, 'Ask the class to predict');
  for (const page of [laptop, phone])
    await expect(page.getByRole('figure', { name: 'two.yaml' })).toContainText('replicas: 2 # <b>two</b>');
  await phone.getByRole('spinbutton').fill('3');
  await press(phone, 'Answer');
  await expectSameRun(teacher, laptop);
  const expectKept = await keepsRun(laptop);

  await teacher.reload();
  await lesson.waitFor('predict');
  await expect(classBar(teacher)).toContainText('1 answered');
  await press(teacher, 'Reveal the counts');
  await expect(phone.getByRole('list', { name: 'counts' })).toHaveText('3 1');
  await expect(phone.getByText("The run's answer")).toHaveCount(0);
  await press(teacher, 'Hide the question');
  await lesson.answer(1);
  await lesson.type('fault power-off worker-1');
  await expect(phone.getByText("The run's answer: 1")).toBeVisible();
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
  await expectKept();

  await phone.getByRole('link', { name: 'Watch the cluster' }).click();
  await expect(classBar(phone)).toBeVisible();
  await expectSameRun(teacher, phone);
  await expect(classBar(phone)).toContainText("You're following the class.");
});

test("links open their run on a class's server, and students get their work when it ends @sweep", async ({
  browser,
}) => {
  const { room, teacher, laptop: student } = await openClass(browser);
  const { address } = room.invitation;
  const progress = readFileSync('src/ui/lessons/fixtures/progress-1.json', 'utf8');
  await student.addInitScript((text) => localStorage.setItem('kubarium.progress-1', text), progress);
  await student.reload();
  await expect(classBar(student)).toContainText("You're following the class.");
  await press(student, 'Try it yourself');
  await booted(student);
  await run(clusterOf(student), 'echo my-work');
  await pauseRun(student);
  await press(student, 'Share');
  await press(student, 'Copy a link');
  const link = await student.getByLabel('link to this run').inputValue();
  await student.keyboard.press('Escape');

  // A second tab leaves the seat to the first.
  const tab = await student.context().newPage();
  await tab.goto(link);
  await expect(clusterOf(tab).terminal).toContainText('my-work');
  await expect(classBar(student)).toContainText('The class is continuing.');
  await press(tab, 'Join the class');
  await expect(classBar(tab)).toContainText("You're following the class.");
  expect(tab.url()).toBe(`${address}/index.html`);
  await tab.getByRole('link', { name: 'Questions only' }).click();
  await expect(tab.getByText("You've joined.")).toBeVisible();

  await teacher.goto('about:blank');
  await teacher.goto(room.own + new URL(link).hash);
  await expect(clusterOf(teacher).terminal).toContainText('my-work');
  await teacher.close();

  await expect.poll(() => autosavesOf(student)).toContainEqual(expect.stringContaining('my-work'));
  await press(student, 'Use this tab');
  await expect(classBar(student)).not.toContainText('another tab');
  room.stop();
  await expect(classBar(student)).toContainText('No connection');
  await press(tab, 'Use this tab');
  await expect(tab.getByText('No connection')).toBeVisible();
  for (const page of [student, tab]) {
    const button = (name) => page.getByRole('button', { name, exact: true });
    await expect(page.getByRole('region', { name: 'Your work' })).toContainText('Has the class ended?');
    expect(await downloadedText(page, button('Download my progress'))).toBe(progress);
    await expect(page.getByRole('link', { name: /Questions only|Watch the cluster/ })).toHaveCount(0);
    const runs = [];
    for (const each of await button('Download the run').all())
      runs.push(JSON.stringify(parseRecording(await downloadedText(page, each)).inputs));
    expect(runs).toContainEqual(expect.stringContaining('echo my-work'));
  }
});

test("lessons and examples open without a code at a class's short address @sweep", async ({ browser }) => {
  const room = new Classroom(browser);
  const page = await room.newStudentPage();
  const { panel } = new LessonPage(page);
  await page.goto(`${room.invitation.address}/#lesson=tour&placement=in-thread`);
  await expect(panel).toContainText('Your first kubectl commands');
  await page.reload();
  await expect(panel).toContainText('Your first kubectl commands');
  await press(page, 'Join the class');
  await expect(page.getByRole('button', { name: 'Join', exact: true })).toBeVisible();
  await page.evaluate((hash) => (location.hash = hash), 'example=self-healing&controlPlanes=1&workers=0');
  await expect(page.getByRole('region', { name: 'example' })).toContainText('Self-healing');
});
