import { readFile } from 'node:fs/promises';
import { deflateRawSync } from 'node:zlib';
import { expect, test, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { BARE, booted, choose, expectSpeed, openCluster, run, type ClusterPage } from './cluster-page.ts';
import { autosavesOf, recordingOf, statusOf } from './session.ts';

const TINY = '#controlPlanes=1&workers=1&placement=in-thread';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const offerOf = (page: Page) => page.getByRole('region', { name: 'Continue your last run?' });
const said = (page: Page, text: string) => expect(page.getByText(text).first()).toBeAttached();

const line = (at: number, text: string) => ({
  ...{ at, kind: 'text', process: 'laptop/terminal' },
  text: JSON.stringify({ session: 1, kind: 'line', text }),
});
const recording = (until: number, inputs: readonly object[]): string =>
  JSON.stringify({
    ...{ format: 'kubarium/1', seed: 1, epoch: 1_767_225_600_000_000, until, hash: '', inputs },
    topology: { controlPlanes: 1, workers: 1 },
  });

async function downloadsWithoutConsent(cluster: ClusterPage): Promise<void> {
  const headers = { 'access-control-allow-origin': '*' };
  await cluster.page.route(/^https:/, (route) => route.fulfill({ headers, body: 'text of the mock\n' }));
  await run(cluster, 'curl https://raw.githubusercontent.com/a/b/main/file');
  await expect(cluster.terminal).toContainText('text of the mock');
}

test('a reload keeps the run, the files and the drafts, and tabs keep their own', async ({ page, context }) => {
  const cluster = await openCluster(page, TINY);
  await run(cluster, 'kubectl create configmap kept; echo first-tab > made.txt');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByLabel('file', { exact: true }).selectOption('made.txt');
  await expect(page.locator('.view-lines')).toContainText('first-tab');
  await page.locator('.view-lines').click();
  await page.keyboard.insertText('my-draft');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('my-draft')]);

  await page.reload();
  await expect(offerOf(page)).toContainText('last command: kubectl create configmap kept');
  await button(page, 'Continue').click();
  await said(page, 'Your run is back where you left off.');
  await run(cluster, 'clear; kubectl get configmap kept -o name; cat made.txt');
  await expect(cluster.terminal).toContainText(/configmap\/kept\s*first-tab/);
  await downloadsWithoutConsent(cluster);
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(page.locator('.view-lines')).toContainText('my-draft');
  await expect.poll(() => autosavesOf(page)).toHaveLength(1);

  const second = await openCluster(await context.newPage(), BARE);
  await offerOf(second.page).getByRole('button', { name: 'New cluster' }).click();
  await run(second, 'echo second-tab > other.txt');
  await expect
    .poll(async () => (await autosavesOf(page)).map((text) => /(first|second)-tab\\n/.exec(text)?.[1]).sort())
    .toEqual(['first', 'second']);
  await page.close();
  await choose(second.page, 'Files');
  await button(second.page, 'Saved runs').click();
  await button(second.page, 'Copy files here').click();
  await said(second.page, 'Copied 2 files');
  await run(second, 'cat made.txt.draft');
  await expect(second.terminal).toContainText('my-draft');
});

test('the terminal takes pasted text and endless output, and files come and go @sweep', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  // The pasted lines need a terminal of seven rows.
  await page.setViewportSize({ width: 1280, height: 900 });
  const cluster = await openCluster(page, BARE);
  const { terminal } = cluster;
  const paste = async (text: string): Promise<void> => {
    await run(cluster, 'clear');
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press('Control+v');
  };
  const rows = async () =>
    (await terminal.locator('> div').allTextContents())
      .map((row) => row.replaceAll('\xa0', ' ').trim())
      .filter(Boolean);
  await paste('cat > tabs.txt <<EOF\na\tb\nEOF\nsleep 1\necho last\n');
  await expect
    .poll(rows)
    .toEqual([
      'laptop:~$ cat > tabs.txt <<EOF',
      '> a    b',
      '> EOF',
      'laptop:~$ sleep 1',
      'laptop:~$ echo last',
      'last',
      'laptop:~$',
    ]);

  const problems: Error[] = [];
  page.on('pageerror', (error) => problems.push(error));
  for (const command of ['cat /dev/zero', 'yes']) {
    await page.keyboard.type(`${command}\n`);
    const { now } = await statusOf(page);
    await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now + 3_000_000);
    await page.keyboard.press('Control+c');
    await expect.poll(async () => (await rows()).at(-1)).toBe('laptop:~$');
  }
  expect(problems).toEqual([]);

  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array([0xff, 0xfe, 0xe9, 0, 10, 0])], 'utf16.txt'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await said(page, 'Copied utf16.txt');
  await choose(page, 'Files');
  await page.locator('[webkitdirectory]').setInputFiles('src/ui/session/fixtures');
  await said(page, 'Copied fixtures/');
  await choose(page, 'Files');
  await expect(button(page, 'Download fixtures/autosave-1.json')).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download all').click()]);
  const zip = unzipSync(await readFile(await download.path()));
  expect(['tabs.txt', 'utf16.txt'].map((name) => new TextDecoder().decode(zip[name]))).toEqual(['a\tb\n', 'é\n']);

  const buffer = Buffer.from(`\ufeff${recording(2_000_000, [line(1_000_000, 'echo from-a-file')])}`, 'utf16le');
  await page.locator('[type=file]').first().setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  await expect(terminal).toContainText('from-a-file');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"isClosed":true')]);
});

test('a pasted link opens, its replay can pause and end, and a hub that hangs is replaced @sweep', async ({ page }) => {
  const cluster = await openCluster(page, BARE);
  const endless = recording(9e15, [line(1_000_000, 'echo early'), line(8e15, 'echo late')]);
  await page.evaluate((hash) => (location.hash = hash), `run=${deflateRawSync(endless).toString('base64url')}`);
  await expect(page.getByRole('region', { name: 'Replay' })).toContainText('of 2500000:00:00');
  await expect(cluster.terminal).toContainText('early');
  await expectSpeed(page, 'max');
  await button(page, 'Pause').click();
  await expect(button(page, 'Resume the replay')).toBeVisible();
  await button(page, 'End here').click();
  await said(page, 'The replay ended here.');
  expect((await recordingOf(page)).inputs).toHaveLength(1);
  expect(await autosavesOf(page)).toEqual([]);

  await button(page, 'Run').click();
  await run(cluster, 'echo before > kept.txt');
  await run(cluster, 'echo culprit');
  const hub = page.workers().find((worker) => worker.url().includes('/hub'));
  await hub?.evaluate('setTimeout(() => { for (;;); })');
  await expect(page.getByRole('alert')).toContainText('The last input was: echo culprit');
  await button(page, 'Share').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').click()]);
  expect(await readFile(await download.path(), 'utf8')).toContain('"line": "echo before > kept.txt"');
  await page.keyboard.press('Escape');
  await button(page, 'Continue without the last input').click();
  await said(page, 'Your run has resumed without its last input.');
  await booted(page);
  await run(cluster, 'cat kept.txt');
  await expect(cluster.terminal).toContainText(/cat kept.txt\s*before/);
  await expect(cluster.terminal).not.toContainText('culprit');
});

test('the page says that the storage is full, and warns before the user leaves', async ({ page }) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await run(await openCluster(page, BARE), 'echo work');
  await expect(page.getByRole('alert')).toContainText("The browser's storage is full.");
  const [dialog] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
  expect(dialog.type()).toBe('beforeunload');
  await dialog.accept();
});
