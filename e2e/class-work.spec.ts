import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from '@playwright/test';
import config from '../playwright.config.ts';
import { parseRecording } from '../src/recording/recording.ts';
import { booted, closeAllPages, run } from './cluster-page.ts';
import { waitForOutput } from './processes.ts';
import { autosavesOf, pauseRun } from './session.ts';

/** Under a name, a page from plain http is no secure context, as in a real class. */
const NAME = 'teacher.test';
const { launchOptions } = config.use ?? {};
const args = [...(launchOptions?.args ?? []), '--no-proxy-server', `--host-resolver-rules=MAP ${NAME} 127.0.0.1`];
test.use({ launchOptions: { ...launchOptions, args } });

const TINY = 'controlPlanes=1&workers=0&placement=in-thread';
const PROGRESS = readFileSync('src/ui/lessons/fixtures/progress-1.json', 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'kubarium-class-'));
let server: ChildProcess | undefined;
test.afterAll(closeAllPages);
test.afterAll(() => {
  server?.kill();
  rmSync(folder, { recursive: true });
});

const bar = (page: Page) => page.getByRole('region', { name: 'Class', exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const terminalOf = (page: Page) => page.locator('.xterm-rows:visible');

async function downloaded(page: Page, control: Locator): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return readFileSync(await download.path(), 'utf8');
}

test("links open their run on a class's server, and students get their work when it ends @sweep", async ({
  browser,
}) => {
  const flags = `--port 0 --class --class-address 127.0.0.1 --class-port 0 --class-name ${NAME}`.split(' ');
  server = spawn(process.execPath, ['scripts/start.mjs', ...flags, '--kubeconfig', join(folder, 'kubeconfig')]);
  const printed = await waitForOutput(server, /(Kubarium: [^]*read and alter its traffic)/);
  const [, own = '', address = '', invitation = ''] =
    /Kubarium: (\S+)[^]*open (\S+) and[^]*link: (\S+)/.exec(printed) ?? [];
  const [teacher, student] = [await browser.newPage(), await (await browser.newContext()).newPage()];
  await teacher.goto(`${own}#${TINY}`);
  await booted(teacher);
  await pauseRun(teacher);
  await student.addInitScript((text) => localStorage.setItem('kubarium.progress-1', text), PROGRESS);
  await student.goto(invitation);
  await expect(bar(student)).toContainText("You're following the class.");
  await button(student, 'Try it yourself').click();
  await booted(student);
  await run({ page: student, terminal: terminalOf(student), target: (id) => student.locator(id) }, 'echo my-work');
  await pauseRun(student);
  await button(student, 'Share').click();
  await button(student, 'Copy a link').click();
  const link = await student.getByLabel('link to this run').inputValue();
  await student.keyboard.press('Escape');

  const tab = await student.context().newPage();
  await test.step('a link opens in a second tab, which leaves the seat to the first', async () => {
    await tab.goto(link);
    await expect(terminalOf(tab)).toContainText('my-work');
    await expect(bar(student)).toContainText('The class is continuing.');
    await button(tab, 'Join the class').click();
    await expect(bar(tab)).toContainText("You're following the class.");
    expect(tab.url()).toBe(`${address}/index.html`);
    await tab.getByRole('link', { name: 'Questions only' }).click();
    await expect(tab.getByText("You've joined.")).toBeVisible();
  });

  await test.step('lessons and examples open without a code, also at the short address', async () => {
    const stranger = await browser.newPage();
    await stranger.goto(`${address}/#lesson=tour&placement=in-thread`);
    await expect(stranger.locator('section[aria-label="lesson"]')).toContainText('Your first kubectl commands');
    await stranger.reload();
    await expect(stranger.locator('section[aria-label="lesson"]')).toContainText('Your first kubectl commands');
    await button(stranger, 'Join the class').click();
    await expect(button(stranger, 'Join')).toBeVisible();
    await stranger.evaluate((hash) => (location.hash = hash), `example=self-healing&${TINY}`);
    await expect(stranger.getByRole('region', { name: 'example' })).toContainText('Self-healing');
    await stranger.close();
  });

  await test.step("the teacher opens a student's run for the class", async () => {
    await teacher.goto('about:blank');
    await teacher.goto(`${own}${new URL(link).hash}`);
    await expect(terminalOf(teacher)).toContainText('my-work');
    await teacher.close();
  });

  await test.step('the server goes away', async () => {
    await expect.poll(() => autosavesOf(student)).toContainEqual(expect.stringContaining('my-work'));
    await button(student, 'Use this tab').click();
    await expect(bar(student)).not.toContainText('another tab');
    await student.clock.install();
    server?.kill('SIGKILL');
    await expect(bar(student)).toContainText('No connection');
    await button(tab, 'Use this tab').click();
    await expect(tab.getByText('No connection')).toBeVisible();
    await student.clock.fastForward(5_000);
    for (const page of [student, tab]) {
      await expect(page.getByRole('region', { name: 'Your work' })).toContainText('Has the class ended?');
      expect(await downloaded(page, button(page, 'Download my progress'))).toBe(PROGRESS);
      await expect(page.getByRole('link', { name: /Questions only|Watch the cluster/ })).toHaveCount(0);
      const runs = [];
      for (const each of await button(page, 'Download the run').all())
        runs.push(JSON.stringify(parseRecording(await downloaded(page, each)).inputs));
      expect(runs).toContainEqual(expect.stringContaining('echo my-work'));
      expect((await new AxeBuilder({ page }).include('[aria-label="Your work"]').analyze()).violations).toEqual([]);
    }
  });
});
