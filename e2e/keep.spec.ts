import { readFile } from 'node:fs/promises';
import { expect, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { BARE, booted, choose, ONE_WORKER, openCluster, run } from './cluster-page.ts';
import { button, expectMessage, oldRecording } from './saved-runs.ts';
import { autosavesOf, statusOf } from './session.ts';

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
  await expectMessage(page, 'Copied utf16.txt');
  await choose(page, 'Files');
  await page.locator('[webkitdirectory]').setInputFiles('src/ui/session/fixtures');
  await expectMessage(page, 'Copied fixtures/');
  await choose(page, 'Files');
  await expect(button(page, 'Download fixtures/autosave-1.json')).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download all').click()]);
  const zip = unzipSync(await readFile(await download.path()));
  expect(['tabs.txt', 'utf16.txt'].map((name) => new TextDecoder().decode(zip[name]))).toEqual(['a\tb\n', 'é\n']);

  const buffer = Buffer.from(`\ufeff${oldRecording(2_000_000, [1_000_000, 'echo from-a-file'])}`, 'utf16le');
  await page.locator('[type=file]').first().setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  await expect(terminal).toContainText('from-a-file');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"isClosed":true')]);
});

test('a hub that hangs is replaced, and the run continues without its last input @sweep', async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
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
  await expectMessage(page, 'Your run has resumed without its last input.');
  await booted(page);
  await run(cluster, 'cat kept.txt');
  await expect(cluster.terminal).toContainText(/cat kept.txt\s*before/);
  await expect(cluster.terminal).not.toContainText('culprit');
});
