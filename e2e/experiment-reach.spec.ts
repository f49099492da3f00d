// An experiment in embeds, the single file and a live class. page/experiment-class.full.test.ts has the class's poll.
import { readFile } from 'node:fs/promises';
import { expect, test, type Browser, type Page } from '@playwright/test';
import { startClassServer } from './class-server.ts';
import { booted, closeAllPages, SMALL } from './cluster-page.ts';
import { breakIt, button, clock, expectFigures, figuresOf, QUESTION, ready, TINY, verdict } from './experiment-page.ts';
import { pauseRun } from './session.ts';
import { fileUrl, look, save, watchProblems } from './single-file.ts';

test.afterAll(closeAllPages);

const newPage = async (browser: Browser): Promise<Page> => (await browser.newContext()).newPage();

test('a class goes from a run to an experiment and back, across reloads @sweep', async ({ page: teacher, browser }) => {
  const server = await startClassServer();
  try {
    const student = await newPage(browser);
    const bar = teacher.getByRole('region', { name: 'Class', exact: true });
    const map = student.getByRole('main', { name: /of the cluster$/ });
    const following = student.getByText("You're following the class.");
    await teacher.goto(server.own + SMALL);
    await booted(teacher);
    await pauseRun(teacher);
    await student.goto(server.link);
    await expect(following).toBeVisible();
    await teacher.evaluate((hash) => (location.hash = hash), TINY);
    await ready(teacher);
    await button(student, 'A').click();
    await breakIt(teacher);
    const figures = await figuresOf(teacher);
    await expectFigures(student, figures);

    await button(teacher, 'Step back').click();
    await expect(clock(teacher)).toHaveAttribute('title', /earlier/);
    await expect(clock(student)).toHaveText((await clock(teacher).textContent()) ?? '');
    await teacher.keyboard.press('Escape');
    await expectFigures(student, figures);

    await button(student, 'Try it yourself').click();
    await expect(bar).toContainText('1 trying');
    await ready(student);
    await button(student, 'Undo').click();
    await expect(verdict(student)).toContainText('Every action happens');
    await button(student, 'Back to the class').click();
    await expectFigures(student, figures);

    await teacher.reload();
    await expectFigures(teacher, figures);
    await expect(bar).toContainText('1 answered');
    await expect(bar.getByText('1 here', { exact: true })).toBeVisible();

    await button(student, 'Open this cluster').last().click();
    await expect(bar).toContainText('1 trying');
    await button(student, 'Back to the class').click();
    await expectFigures(student, figures);

    await teacher.evaluate(() => (location.hash = 'experiment=rollout'));
    await button(student, 'Roll out 2.0').waitFor();
    await expect(bar).toContainText('0 answered');
    await button(teacher, 'Close').click();
    await expect(map).toBeVisible();
    await expect(following).toBeVisible();
    await expect(bar).not.toContainText('answered');
  } finally {
    server.stop();
  }
});

test('an embed waits behind its poster, and obeys its slide @sweep', async ({ page, baseURL }) => {
  await page.setContent(`<iframe title="a" src="${baseURL}/embed.html${TINY}" width="960" height="540"></iframe>`);
  const frame = page.frameLocator('iframe');
  await expect(frame.getByRole('heading')).toHaveText(QUESTION);
  expect(page.workers()).toEqual([]);
  await button(frame, 'Run').click();
  await ready(frame);
  const send = (kubarium: string) => page.evaluate((order) => frames[0]?.postMessage(order, '*'), { kubarium });
  await send('play');
  await button(frame, 'Pause').waitFor();
  await send('pause');
  await button(frame, 'Run').waitFor();
  await breakIt(frame);
  await look(page, 'experiment-embed');
  const [full] = await Promise.all([
    page.context().waitForEvent('page'),
    button(frame, 'Open this cluster').first().click(),
  ]);
  expect(full.url()).toContain(`${baseURL}/#r=`);
  await expect(verdict(frame)).toBeVisible();
});

test('a saved file carries the experiment, also without a network @sweep', async ({ page, browser }) => {
  await page.goto(`/${TINY}`);
  await ready(page);
  await breakIt(page);
  const figures = await figuresOf(page);
  await button(page, 'Share').click();
  const json = await readFile(await save(page, 'Save as a file'), 'utf8');
  const html = await save(page, 'Save Kubarium with this experiment');
  await page.close();

  const offline = await (await browser.newContext({ offline: true })).newPage();
  const problems = watchProblems(offline);
  await offline.goto(fileUrl(html));
  await expectFigures(offline, figures);
  await button(offline, 'Try five more seeds').click();
  await expect(offline.locator('[data-seeds]')).toContainText('B did best on all 6 seeds');

  await offline.evaluate(() => (location.hash = 'experiment=rollout'));
  await button(offline, 'Roll out 2.0').waitFor();
  await offline.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'experiment.kubarium.json'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, json);
  await expectFigures(offline, figures);
  expect(problems).toEqual([]);
});
