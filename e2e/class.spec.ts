import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Browser, type BrowserContextOptions, type Locator, type Page } from '@playwright/test';
import config from '../playwright.config.ts';
import type { ToStudent } from '../src/class/protocol.ts';
import { student, type Peer } from '../src/class/relay/class.testing.ts';
import { fragmentOf } from '../src/ui/lessons/address.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { booted, closeAllPages, dropFile, run, type ClusterPage } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { passTime, recordingOf, statusOf } from './session.ts';

/** Under a name, a page from plain http is no secure context, as in a real class. */
const NAME = 'teacher.test';
const { launchOptions } = config.use ?? {};
const args = [...(launchOptions?.args ?? []), '--no-proxy-server', `--host-resolver-rules=MAP ${NAME} 127.0.0.1`];
test.use({ launchOptions: { ...launchOptions, args } });

const CROWD = 100;
let server: ClassServer | undefined;
test.afterAll(closeAllPages);
test.afterAll(() => server?.stop());

const problems: string[] = [];

async function newPage(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await (await browser.newContext(options)).newPage();
  page.on('pageerror', (error) => problems.push(error.message));
  // The event `cut` ends the page's connections.
  await page.addInitScript(() => {
    window.WebSocket = class extends WebSocket {
      constructor(url: string | URL, protocols?: string | string[]) {
        super(url, protocols);
        addEventListener('cut', () => this.close());
      }
    };
  });
  return page;
}

const bar = (page: Page): Locator => page.getByRole('region', { name: 'Class', exact: true });
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const clusterOf = (page: Page): ClusterPage => ({
  page,
  terminal: page.locator('.xterm-rows:visible'),
  target: (id) => page.locator(`[data-target="${id}"]`),
});
const expectAccessible = async (page: Page, part: string): Promise<void> =>
  expect((await new AxeBuilder({ page }).include(part).analyze()).violations).toEqual([]);

/** The teacher's run is paused. */
async function expectSameRun(teacher: Page, follower: Page): Promise<void> {
  const { now, hash } = await statusOf(teacher);
  await expect.poll(() => follower.evaluate(() => window.kubarium.session()?.status())).toMatchObject({ now, hash });
}

/** Returns a check that the page has not started its run again. */
async function keepsRun(page: Page): Promise<() => Promise<void>> {
  const session = await page.evaluateHandle(() => window.kubarium.session());
  return async () => expect(await session.evaluate((old) => old === window.kubarium.session())).toBe(true);
}

const fault = (page: Page, command: string): Promise<unknown> =>
  page.evaluate((words) => window.kubarium.session()?.input({ kind: 'fault', command: words }), command);

async function askAndReveal(
  teacher: Page,
  laptop: Page,
  phone: Page,
  crowd: readonly Peer<ToStudent>[],
): Promise<void> {
  await button(teacher, 'Ask a question').click();
  await teacher.getByRole('textbox', { name: 'Question' }).fill('Does <b>web</b> survive?');
  await expectAccessible(teacher, 'dialog');
  await button(teacher, 'Ask').click();
  for (const [index, peer] of crowd.entries()) {
    await peer.last('state', ({ poll }) => poll !== undefined);
    peer.send({ t: 'answer', poll: 1, answer: [index < 70 ? '0' : '1'] });
  }
  for (const page of [laptop, phone]) {
    await expect(page.getByText('Does <b>web</b> survive?')).toBeVisible();
    await page.getByRole('radio', { name: 'No', exact: true }).check();
    await button(page, 'Answer').click();
    await expect(page.getByText('Your answer: No')).toBeVisible();
  }
  await phone.reload();
  await button(phone, 'Change').click();
  await phone.getByRole('radio', { name: 'Yes' }).check();
  await expectAccessible(phone, 'main');
  await button(phone, 'Answer').click();
  await expect(phone.getByText('Your answer: Yes')).toBeVisible();
  await expect(bar(teacher)).toContainText('102 answered');
  expect(JSON.stringify(crowd.map(({ heard }) => heard))).not.toContain('"counts"');
  await button(teacher, 'Reveal the counts').click();
  for (const page of [teacher, laptop, phone])
    await expect(page.getByRole('list', { name: 'counts' }).getByRole('listitem')).toHaveText(['Yes 71', 'No 31']);
  await phone.getByRole('textbox', { name: 'Name (optional)' }).fill('<i>Seat 7');
  await button(phone, 'Raise your hand').click();
  await expect(bar(teacher)).toContainText('1 hand: <i>Seat 7');
  await expectAccessible(teacher, '[aria-label="Class"]');
  await button(teacher, 'Hide names').click();
  await expect(bar(teacher)).not.toContainText('Seat 7');
  await button(teacher, 'End the question').click();
}

async function tryAndReturn(teacher: Page, laptop: Page): Promise<void> {
  const isKept = await keepsRun(laptop);
  await button(laptop, 'Run').click();
  await expect(laptop.getByText('Your teacher controls the clock.')).toBeVisible();
  await button(laptop, 'Try it yourself').click();
  await expect(bar(teacher)).toContainText('1 trying');
  await passTime(teacher, 2);
  await booted(laptop);
  await button(laptop, 'Back to the class').click();
  await expectSameRun(teacher, laptop);
  await run(clusterOf(laptop), 'kubectl delete deployment web');
  await expect(clusterOf(laptop).terminal).toContainText('"web" deleted');
  await button(laptop, 'Back to the class').click();
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
  await isKept();
  expect(JSON.stringify((await recordingOf(teacher)).inputs)).not.toContain('delete');
}

const LESSON = `---
title: Two pods
summary: A lesson of one step.
machines: controlPlanes=1 workers=1
---

~~~file two.yaml
replicas: 2 # <b>two</b>
~~~

## Create them

Read ~two.yaml~.

~~~predict number
How many Pods does the Deployment get?
answer: count pods -l app=two
~~~

~~~do
kubectl create deployment two --image=nginx --replicas=2
~~~

~~~until
wait count pods -l app=two = 2
~~~
`.replaceAll('~', '`');

async function predictInLesson(teacher: Page, laptop: Page, phone: Page): Promise<void> {
  const lesson = new LessonPage(teacher);
  await teacher.evaluate((hash) => (location.hash = hash), `${fragmentOf({ text: LESSON })}&placement=in-thread`);
  await lesson.waitFor('predict');
  await button(teacher, 'Ask the class to predict').click();
  for (const page of [laptop, phone])
    await expect(page.getByRole('figure', { name: 'two.yaml' })).toContainText('replicas: 2 # <b>two</b>');
  await phone.getByRole('spinbutton').fill('3');
  await button(phone, 'Answer').click();
  await expectSameRun(teacher, laptop);
  const isKept = await keepsRun(laptop);
  await teacher.reload();
  await lesson.waitFor('predict');
  await expect(bar(teacher)).toContainText('1 answered');
  await button(teacher, 'Reveal the counts').click();
  await expect(phone.getByRole('list', { name: 'counts' })).toHaveText('3 1');
  await expect(phone.getByText("The run's answer")).toHaveCount(0);
  await button(teacher, 'Hide the question').click();
  await lesson.answer(2);
  await lesson.type('kubectl create deployment two --image=nginx --replicas=2');
  await expect(phone.getByText("The run's answer: 2")).toBeVisible();
  await passTime(teacher, 1);
  await expectSameRun(teacher, laptop);
  await isKept();
}

test('a class follows its teacher, answers, tries things, and outlasts lost connections', async ({ browser }) => {
  server = await startClassServer(NAME);
  const { own, address, code, link } = server;
  const port = Number(new URL(address).port);
  const [teacher, laptop] = [await newPage(browser), await newPage(browser)];
  const phone = await newPage(browser, { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  await teacher.goto(`${own}#controlPlanes=1&workers=1&placement=in-thread`);
  await button(teacher, `Invite ${code}`).click();
  await expect(teacher.getByRole('dialog')).toContainText(address);
  await expect(teacher.getByRole('img', { name: 'QR code of the class' })).toBeVisible();
  await button(teacher, 'Close').click();

  await laptop.goto(address);
  await laptop.getByRole('textbox').fill('000000');
  await button(laptop, 'Join').click();
  await expect(laptop.getByText('That code is incorrect.')).toBeVisible();
  await laptop.getByRole('textbox').fill(code.toLowerCase());
  await button(laptop, 'Join').click();
  await phone.goto(link);
  await expect(phone.getByText("You've joined.")).toBeVisible();
  const crowd = Array.from({ length: CROWD }, () => student(port, `code.${code}`));
  await expect(bar(teacher)).toContainText('102 here · 100 behind');

  await test.step('students follow', async () => {
    await booted(teacher);
    await run(clusterOf(teacher), 'kubectl create deployment web --image=nginx');
    await passTime(teacher, 5);
    await expectSameRun(teacher, laptop);
    await expect(clusterOf(laptop).terminal).toContainText('deployment.apps/web created');
    expect(await laptop.evaluate(() => isSecureContext)).toBe(false);
    const { now, hash } = await statusOf(teacher);
    for (const [index, peer] of crowd.entries()) {
      await peer.last('clock', ({ clock }) => clock.until === now && clock.hash === hash);
      if (index >= 2) peer.send({ t: 'here', run: 1, at: now, hash: index === 2 ? '00' : hash });
    }
    await expect(bar(teacher)).toContainText('102 here · 2 behind · 1 differs');
    await teacher.getByRole('checkbox', { name: 'Share my view' }).check();
    await clusterOf(teacher).target('machine:worker-1').press('Enter');
    await expect(laptop.locator('[data-panel="inspector"]').first()).toContainText('worker-1');
  });

  await test.step("students get the teacher's page", async () => {
    await passTime(teacher, 10);
    await run(clusterOf(teacher), 'kubectl create service nodeport web --tcp=80:80 --node-port=30080');
    await passTime(teacher, 3);
    await run(clusterOf(teacher), 'open 10.0.0.21:30080');
    await expectSameRun(teacher, laptop);
    const pane = laptop.getByRole('complementary', { name: 'browser' });
    await expect(pane.frameLocator('iframe').locator('body')).toContainText('Welcome to nginx');
  });

  await test.step('a question', () => askAndReveal(teacher, laptop, phone, crowd));
  await test.step('try it yourself', () => tryAndReturn(teacher, laptop));

  await test.step("a lost connection, and the teacher's reload", async () => {
    const isKept = await keepsRun(laptop);
    await laptop.context().setOffline(true);
    await laptop.evaluate(() => dispatchEvent(new Event('cut')));
    await expect(bar(laptop)).toContainText('No connection');
    await fault(teacher, 'power-off worker-1');
    await passTime(teacher, 3);
    await laptop.context().setOffline(false);
    await expectSameRun(teacher, laptop);
    const { now, hash } = await statusOf(teacher);
    await teacher.reload();
    await expect(teacher.getByText('The class has resumed where you left off.').first()).toBeAttached();
    expect(await statusOf(teacher)).toMatchObject({ now, hash, running: false });
    await passTime(teacher, 2);
    await expectSameRun(teacher, laptop);
    await isKept();
  });

  await test.step('Undo', async () => {
    const { now } = await statusOf(teacher);
    await teacher.evaluate(async () => (await window.kubarium.branches()).undo());
    expect((await statusOf(teacher)).now).toBeLessThan(now);
    await passTime(teacher, 1);
    await expectSameRun(teacher, laptop);
  });

  await test.step('a dropped Secret waits for consent', async () => {
    const hasLeaked = () => JSON.stringify(crowd.at(-1)?.heard).includes('s3cret-value');
    await dropFile(teacher, '.env', 'TOKEN=s3cret-value');
    await passTime(teacher, 1);
    await button(teacher, "Don't share").click();
    await passTime(teacher, 1);
    await expect(bar(teacher)).toContainText('The class is paused');
    await teacher.evaluate(async () => (await window.kubarium.branches()).undo());
    await passTime(teacher, 1);
    await expectSameRun(teacher, laptop);
    expect(hasLeaked()).toBe(false);
    await dropFile(teacher, 'prod.env', 'TOKEN=s3cret-value');
    await passTime(teacher, 1);
    await button(teacher, "Don't share").click();
    await button(teacher, 'Share the Secret').click();
    await button(teacher, 'Share anyway').click();
    await expectSameRun(teacher, laptop);
    await expect.poll(hasLeaked).toBe(true);
  });

  await test.step("a lesson's prediction", () => predictInLesson(teacher, laptop, phone));

  await test.step('a late student', async () => {
    await phone.getByRole('link', { name: 'Watch the cluster' }).click();
    await expect(bar(phone)).toBeVisible();
    await expectSameRun(teacher, phone);
    await expect(bar(phone)).toContainText("You're following the class.");
  });
  expect(problems).toEqual([]);
});
