// The clock, the past, the terminal and recordings.
import type { Page } from '@playwright/test';
import { BARE, choose, ONE_WORKER, openCluster, run, setSpeed } from '../cluster-page.ts';
import { passTime, recordingOf, resumeRun, statusOf } from '../session.ts';
import { expect, test } from './harness/index.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('the past replays and steps while the cluster goes on, and a paused present steps too', async ({ page }) => {
  await openCluster(page, ONE_WORKER);
  const past = page.getByRole('group', { name: 'the past' });
  const clock = page.getByTitle('the earlier moment you are viewing');
  await passTime(page, 10);
  await resumeRun(page);
  await press(page, 'Raw');
  const present = /committed (\d+)/.exec(await page.getByText(/^committed \d+/).innerText())?.[1];
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(past).toContainText(/^\d+:\d\d ago/);
  await expect(clock).toHaveText('0:01.000');
  await expect(page.getByText(`committed ${present} `)).toHaveCount(0);
  const before = await statusOf(page);
  expect(before.running).toBe(true);
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(before.now);

  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect(clock).toHaveText(/^0:01\.0/);
  await press(page, 'Replay');
  await expect(past).toContainText('replaying');
  await expect(clock).not.toHaveText(/^0:01\./);
  await press(page, 'Pause');
  await expect(past).not.toContainText('replaying');
  expect((await statusOf(page)).running).toBe(true);

  // At the end of the record the page is live again.
  await setSpeed(page, 'max');
  await press(page, 'Replay');
  await expect(past).toHaveCount(0);
  expect((await statusOf(page)).speed).toBe(1);

  await press(page, 'Pause');
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeVisible();
  const paused = await statusOf(page);
  await setSpeed(page, '1×');
  expect(await statusOf(page)).toMatchObject({ now: paused.now, running: false });
  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect.poll(async () => (await statusOf(page)).events).toBeGreaterThan(paused.events);
  const stepped = await statusOf(page);
  expect(stepped.now).toBeGreaterThan(paused.now);
  expect(stepped.now - paused.now).toBeLessThan(1_000_000);
  await page.keyboard.press('Space');
  await press(page, 'Run');
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(stepped.now);
});

test('the run has speeds and a pause, and typed lines wait for their turn', async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  const type = (line: string) => page.keyboard.type(`${line}\n`);
  await page.locator('.xterm:visible').click();
  await type('sleep 2');
  await type('echo $((40 + 2))');
  await expect(cluster.terminal).toContainText('$ echo $((40 + 2))42');

  await page.keyboard.press('Escape');
  await press(page, 'Pause');
  await expect(page.getByText('The run is paused: commands run after you resume it.')).toBeVisible();
  await page.locator('.xterm:visible').click();
  await type('sleep 0.01; echo $((6 * 7))-resumed');
  await expect(cluster.terminal).not.toContainText('42-resumed');
  await press(page, 'Run');
  await expect(cluster.terminal).toContainText('42-resumed');
  await expect(page.getByText('The run is paused')).toHaveCount(0);

  for (const [name, value] of [
    ['0.1×', 0.1],
    ['0.5×', 0.5],
    ['10×', 10],
    ['100×', 100],
    ['max', Infinity],
    ['1×', 1],
  ] as const) {
    await setSpeed(page, name);
    await expect.poll(async () => (await statusOf(page)).speed).toBe(value);
  }
});

test('a damaged file is rejected in the dialog, and a run in which somebody typed exit replays', async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  const before = await statusOf(page);
  await press(page, 'Share');
  const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from('{"format":') };
  await page.locator('input[type=file]').setInputFiles(file);
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('it is not JSON. Export the run again');
  await press(page, 'Close');
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(before.now);

  await choose(page, 'New terminal', 'More terminals');
  await run(cluster, 'echo $((6 * 7)) from the second');
  await page.getByRole('tab', { name: 'Terminal 1' }).click();
  await run(cluster, 'fault latency 5ms worker-1');
  await run(cluster, 'exit');
  await press(page, 'Pause');
  const recording = await recordingOf(page);
  await press(page, 'Share');
  const buffer = Buffer.from(JSON.stringify(recording));
  await page.locator('input[type=file]').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  await expect(page.getByText('This is the recorded run, event for event.').first()).toBeAttached();
  await page.getByRole('tab', { name: 'Terminal 2' }).click();
  await expect(cluster.terminal).toContainText('$ echo $((6 * 7)) from the second42 from the second');
});
