// The past, the terminal and recordings, on one page that stays open from test to test.
import { expect, test, type Page } from '@playwright/test';
import { choose, closeAllPages, openCluster, run, setSpeed, SMALL, type ClusterPage } from './cluster-page.ts';
import { passTime, recordingOf, resumeRun, statusOf } from './session.ts';

test.describe.configure({ mode: 'serial' });

let cluster: ClusterPage;
let page: Page;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  cluster = await openCluster(page, SMALL);
});

test.afterAll(closeAllPages);

const past = () => page.getByRole('group', { name: 'the past' });
const clock = () => page.getByTitle('the earlier moment you are viewing');
const committed = async () => Number(/committed (\d+)/.exec(await page.getByText(/^committed \d+/).innerText())?.[1]);
const type = async (line: string) => {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
};

test('the past is a recorded broadcast: it replays and steps while the cluster goes on', async () => {
  // A slow machine must not replay the whole record before the test looks at it.
  await passTime(page, 60);
  await resumeRun(page);
  await page.getByRole('button', { name: 'Raw', exact: true }).click();
  const present = await committed();
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(past()).toContainText(/^\d+:\d\d ago/);
  await expect(clock()).toHaveText('0:01.000');
  await expect(page.getByText(`committed ${present} `)).toHaveCount(0);
  const before = await statusOf(page);
  expect(before.running).toBe(true);
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(before.now);

  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect(clock()).toHaveText(/^0:01\.0/);
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
  await expect(past()).toContainText('replaying');
  await expect(clock()).not.toHaveText(/^0:01\./);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(past()).not.toContainText('replaying');
  expect((await statusOf(page)).running).toBe(true);

  // At the end of the record the page is live again.
  await setSpeed(page, 'max');
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
  await expect(past()).toHaveCount(0);
  expect((await statusOf(page)).speed).toBe(1);
});

test('lines typed while a command runs are run when it ends; a paused run says so', async () => {
  await page.locator('.xterm:visible').click();
  await type('sleep 2');
  await type('echo $((40 + 2))');
  await expect(cluster.terminal).toContainText('$ echo $((40 + 2))42');

  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.getByText('The run is paused: commands run after you resume it.')).toBeVisible();
  await page.locator('.xterm:visible').click();
  await type('kubectl get namespaces');
  await expect(cluster.terminal).not.toContainText('kube-node-lease');
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(cluster.terminal).toContainText('kube-node-lease');
  await expect(page.getByText('The run is paused')).toHaveCount(0);
});

test('the keyboard leaves terminal and editor with Escape, and reaches the etcd log', async () => {
  await page.locator('.xterm:visible').click();
  await expect(page.getByText('Esc leaves')).toBeVisible();
  await page.keyboard.press('Escape');
  for (let i = 0; i < 12 && !(await page.getByRole('region', { name: 'etcd log' }).evaluate(isFocused)); i++)
    await page.keyboard.press('Tab');
  await expect(page.getByRole('region', { name: 'etcd log' })).toBeFocused();
  await page.keyboard.press('`');
  await page.keyboard.press('Shift+Tab');
  await expect(page.getByRole('button', { name: 'Follow my command' })).toBeFocused();
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByLabel('manifest').first().focus();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tab', { name: 'etcd log' })).toBeFocused();
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
});

const isFocused = (element: Element): boolean => element === document.activeElement;

test('a damaged file is refused inside the dialog, and the run goes on', async () => {
  const before = await statusOf(page);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from('{"format":') };
  await page.locator('input[type=file]').setInputFiles(file);
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('it is not JSON. Export the run again');
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(before.now);
});

test('a run in which somebody typed exit replays, with the commands and their outputs', async () => {
  await choose(page, 'New terminal', 'More terminals');
  await run(cluster, 'echo $((6 * 7)) from the second');
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
  await run(cluster, 'fault latency 5ms worker-1');
  await run(cluster, 'exit');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const recording = await recordingOf(page);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const buffer = Buffer.from(JSON.stringify(recording));
  await page.locator('input[type=file]').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  await expect(page.getByText('This is the recorded run, event for event.').first()).toBeAttached();
  await page.getByRole('tab', { name: 'Terminal 2' }).click();
  await expect(cluster.terminal).toContainText('$ echo $((6 * 7)) from the second42 from the second');
});
