import { readFileSync } from 'node:fs';
import { BARE, expectSpeed, ONE_WORKER, openCluster, run } from '../cluster-page.ts';
import { LessonPage } from '../lesson-page.ts';
import {
  button,
  expectMessage,
  ofAnotherBuild,
  oldLink,
  oldRecording,
  openRunFile,
  sharedRunCard,
  storeRuns,
  terminalOf,
} from '../saved-runs.ts';
import { autosavesOf, passTime, recordingOf, resumeRun } from '../session.ts';
import { downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';
import type { Page } from './harness/page.ts';

const TITLE = 'A <b>worker</b> & its kubelet';
const clockOf = (page: Page) => page.locator('header output').first();

/** Opens Share at an earlier moment of the run, and returns that moment. */
async function shareEarlierMoment(page: Page): Promise<string> {
  await button(page, 'Step back').click();
  await expect(clockOf(page)).toHaveAttribute('title', /earlier moment/);
  const moment = await clockOf(page).textContent();
  await button(page, 'Share').click();
  await page.getByLabel('Title').fill(TITLE);
  return moment;
}

test("a link carries the title, the moment and the view, and an iframe leaves out the run's keys", async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
  // Share doesn't ask about a Secret that the user has typed.
  await run(cluster, 'kubectl create secret generic typed --from-literal=a=b');
  await passTime(page, 1);
  await cluster.target('component:worker-1/kubelet').click();
  await page.getByRole('tab', { name: 'Logs' }).click();
  const moment = await shareEarlierMoment(page);
  await button(page, 'Copy a link').click();
  const link = await page.getByLabel('link to this run').inputValue();
  expect(link).toMatch(/#r=[0-9a-f]{8}\.[\w-]+\.[0-9a-f]{8}$/);
  await button(page, 'Copy an iframe').click();
  const iframe = await page.getByLabel('HTML for a slide').inputValue();
  const { secret } = (await recordingOf(page)).topology;

  await page.goto('about:blank');
  await page.goto(link.slice(0, -20));
  await expect(page.getByRole('alert')).toContainText('This link is incomplete');
  expect(await page.evaluate(() => window.kubarium.session() === undefined)).toBe(true);

  await page.goto(link);
  await expect(sharedRunCard(page).getByRole('heading')).toHaveText(TITLE);
  await expectMessage(page, 'This is the recorded run, event for event.');
  await expect(clockOf(page)).toHaveText(moment);
  await expect(page.getByRole('tab', { name: 'Logs' })).toHaveAttribute('aria-selected', 'true');
  await button(page, 'Play').click();
  await expect(sharedRunCard(page)).toHaveCount(0);
  await expect(clockOf(page)).toHaveAttribute('title', 'virtual time');

  await page.goto(`./${/#r=[^"]+/.exec(iframe)?.[0]}`);
  await expect(sharedRunCard(page)).toContainText('has the same outcome');
  expect([secret, (await recordingOf(page)).topology['secret']]).toEqual([
    expect.stringMatching(/^\w{64}$/),
    expect.not.stringContaining(String(secret)),
  ]);
});

test("another build's autosave continues, and its file is compared by the outcome", async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  await run(cluster, 'echo first');
  await run(cluster, 'cat missing');
  await passTime(page, 4);
  await run(cluster, 'fault power-off worker-1');
  await passTime(page, 1);
  const moment = await shareEarlierMoment(page);
  const file = await downloadedText(page, button(page, 'Save as a file'));
  expect(JSON.parse(file)).toMatchObject({
    format: 'kubarium/2',
    title: TITLE,
    story: { commands: [{ status: 0 }, { line: 'cat missing', status: 1 }, { status: 0 }] },
  });

  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"status":1')]);
  // This page has the same storage, but no autosave.
  await page.goto('./embed.html');
  const [saved = ''] = await autosavesOf(page);
  await storeRuns(page, [JSON.parse(ofAnotherBuild(saved))]);
  await page.goto(`./${BARE}`);
  await button(page, 'Continue').click();
  await expectMessage(page, 'Your run is back where you left off.');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.not.stringContaining('"ffffffff"')]);

  await openRunFile(page, ofAnotherBuild(file));
  await expect(sharedRunCard(page)).toContainText('The replay has the same outcome.');
  await button(page, 'Go to the moment').click();
  await expect(sharedRunCard(page)).toHaveCount(0);
  await expect(clockOf(page)).toHaveText(moment);

  await openRunFile(page, ofAnotherBuild(file).replace('"status": 1', '"status": 0'));
  const difference = page.getByRole('alert', { name: 'The replay differs' });
  const go = button(difference, /^Go to \d:\d\d$/);
  const time = (await go.textContent()).slice(-4);
  await expect(difference).toContainText(`At ${time}, cat missing exited with code 1 instead of the recorded 0.`);
  expect(moment).not.toContain(time);
  await go.click();
  await expect(clockOf(page)).toContainText(time);
});

test('a link with #run= opens, and a run that is too long for a link is offered as a file', async ({ page }) => {
  const noise = Array.from({ length: 700 }, (_, n) => ((n * n * n * 7_919) % 999_983).toString(36)).join('');
  await page.goto(`./${oldLink(oldRecording(2_000_000, [1_000_000, `echo from-an-old-link # ${noise}`]))}`);
  await expect(sharedRunCard(page)).toContainText('This run is 0:02 long.');
  await expect(page.getByRole('alert', { name: 'A run from an older release' })).toContainText('may end differently');
  await button(page, 'What has changed').click();
  await expect(page.getByRole('article', { name: 'Changelog' })).toContainText('CoreDNS');
  await page.keyboard.press('Escape');
  await expect(terminalOf(page)).toContainText('from-an-old-link');
  await button(page, 'Share').click();
  await button(page, 'Copy a link').click();
  await expect(page.getByRole('dialog')).toContainText(/The link would be \d,\d+ characters/);
  await expect(page.getByLabel('link to this run')).toHaveCount(0);
});

test('a shared link downloads nothing without consent, also after a reload', async ({ page, context }) => {
  const files = 'https://raw.githubusercontent.com/a/b/main/';
  const requested: string[] = [];
  context.route(/^https:/, ({ href }) => {
    requested.push(href);
    return new Response('text of the mock\n');
  });
  // The first request is open when the recording ends. The second one starts afterwards.
  const recording = JSON.parse(oldRecording(2_000_000, [1_000_000, `curl ${files}first; curl ${files}second`]));
  recording.topology.bare = true;
  await page.goto(`./${oldLink(JSON.stringify(recording))}&placement=in-thread`);
  const question = page.getByRole('alert', { name: 'Allow this download?' });
  await expect(question).toContainText(`${files}first`);
  await resumeRun(page);
  await button(question, 'Deny').click();
  await expect(terminalOf(page)).toContainText('you did not allow this download');
  await expect(question).toContainText(`${files}second`);
  expect(requested).toEqual([]);
  await button(question, 'Download').click();
  await expect(terminalOf(page)).toContainText('text of the mock');
  await expect(question).toHaveCount(0);
  expect(requested).toEqual([`${files}second`]);

  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('text of the mock')]);
  await page.goto('about:blank');
  await page.goto(`./${BARE}`);
  await button(page, 'Continue').click();
  await expectMessage(page, 'Your run is back where you left off.');
  await page.locator('.xterm:visible').click();
  await page.keyboard.type(`curl ${files}third\n`);
  await expect(question).toContainText(`${files}third`);
  expect(requested).toEqual([`${files}second`]);
});

test('a pasted link opens, and its replay can pause and end @sweep', async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  const endless = oldRecording(9e15, [1_000_000, 'echo early'], [8e15, 'echo late']);
  await page.evaluate((hash) => (location.hash = hash), oldLink(endless));
  await expect(page.getByRole('region', { name: 'Replay' })).toContainText('of 2500000:00:00');
  await expect(cluster.terminal).toContainText('early');
  await expectSpeed(page, 'max');
  await button(page, 'Pause').click();
  await expect(button(page, 'Resume the replay')).toBeVisible();
  await button(page, 'End here').click();
  await expectMessage(page, 'The replay ended here.');
  expect((await recordingOf(page)).inputs).toHaveLength(1);
  expect(await autosavesOf(page)).toEqual([]);
  await button(page, 'Run').click();
  await run(cluster, 'echo $((6 * 7))-afterwards');
  await expect(cluster.terminal).toContainText('42-afterwards');
});

const fixture = (file: string): string => readFileSync(`src/verification/recordings/${file}`, 'utf8').trim();

// In CI, src/verification/recordings/recordings.full.test.ts replays this run.
test('a link of the first release deletes the pod that it names @sweep', async ({ page }) => {
  const saved: object = JSON.parse(fixture('cb377fd3-delete-pod.json'));
  await page.goto(`./${oldLink(JSON.stringify({ ...saved, until: 35_000_000 }))}`);
  await expect(terminalOf(page)).toContainText('pod "web-7957885594-6fddq" deleted');
});

test('a mystery link of 0.11.0 still hides the same fault', async ({ page }) => {
  await page.goto(`./${fixture('0.11.0/mystery-link.txt')}&placement=in-thread`);
  await button(page, 'Go to the moment').click();
  const panel = page.getByRole('region', { name: 'mystery' });
  await expect(panel.getByRole('heading')).toHaveText('Mystery 7.');
  await button(panel, 'Give up').click();
  await expect(panel.getByRole('heading')).toContainText('Cut network on Service payments');
});

test("a lab link of 0.11.0 opens a laptop with the course's files and images", async ({ page }) => {
  const lab = new LessonPage(page);
  await page.goto(`./${fixture('0.11.0/lab-start-link.txt')}&placement=in-thread`);
  await expect(page.getByText('“Lab 1” is ready').first()).toBeVisible();
  await lab.type('cat course/notes.txt; docker pull example.com/shop:1');
  await expect(lab.terminal).toContainText(/Grüße {{you}}.*Downloaded newer image/);
  await expect(lab.terminal).not.toContainText('stand-in');
});
