// The editors and the command line, with long texts and other people's keyboards and screens.
import { expect, test, type Page } from '@playwright/test';
import { BARE, dropFile, openPaused } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';

const LONG_TEXT = Array.from({ length: 1_200 }, (_, line) => `# line ${line}`).join('\n');

/** Lets the browser report the selection as late as it does on a busy computer, which may be just after another key. */
const reportSelectionLate = (page: Page, key?: { code: string; keyCode: number }): Promise<void> =>
  page.evaluate(async (key) => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    if (key) document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true }));
    const { now } = Date;
    Date.now = () => now() + 1_000;
    document.dispatchEvent(new Event('selectionchange'));
    Date.now = now;
  }, key);

async function copyAll(page: Page): Promise<string> {
  await page.keyboard.press('Control+a');
  await reportSelectionLate(page);
  return page.evaluate(() => {
    const clipboardData = new DataTransfer();
    document.activeElement?.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true }));
    return clipboardData.getData('text/plain');
  });
}

test('the editors and the terminal cope with other keyboards, long texts, a busy page and zoom', async ({ page }) => {
  const cluster = await openPaused(page, BARE);

  await test.step('shortcuts work with a dead key and with Cyrillic letters', async () => {
    const press = (init: KeyboardEventInit) =>
      page.locator('body').dispatchEvent('keydown', { ...init, bubbles: true, cancelable: true });
    await page.keyboard.press('Escape');
    await press({ key: 'щ', code: 'KeyO' });
    await expect(page.locator('[data-fault="power-off"]')).toHaveAttribute('aria-pressed', 'true');
    await page.keyboard.press('Escape');
    await press({ key: 'Dead', code: 'Equal', shiftKey: true });
    await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
    await page.keyboard.up('Shift');
    await page.keyboard.insertText('ècho plain');
    await expect(cluster.terminal).toContainText('echo plain');
    await page.keyboard.press('Control+c');
  });

  await test.step("the editor's keys aren't the page's shortcuts", async () => {
    await page.getByRole('tab', { name: 'Editor', exact: true }).click();
    await page.locator('.monaco-editor').click();
    await page.keyboard.press('Control+End');
    await page.keyboard.type('# two words');
    await expect(page.locator('.view-lines')).toContainText(/#\stwo\swords/);
  });

  await test.step('Ctrl+A selects all of a long manifest', async () => {
    await dropFile(page, 'long.yaml', LONG_TEXT);
    await page.getByRole('combobox', { name: 'file' }).selectOption('long.yaml');
    await page.locator('.view-lines').click();
    expect(await copyAll(page)).toBe(LONG_TEXT);
  });

  await test.step("the cursor doesn't jump back on a busy page", async () => {
    await page.keyboard.press('Control+Home');
    await reportSelectionLate(page, { code: 'End', keyCode: 35 });
    await page.keyboard.type('!');
    await expect(page.locator('.view-line', { hasText: '!' })).toHaveText('# line 0!');
  });

  await test.step('the lesson editor shows that it loads, selects a long lesson, and offers no link to a broken one', async () => {
    let release = (): void => undefined;
    const gate = new Promise<void>((resolve) => (release = resolve));
    await page.route('**/editor-dialog-*.js', (route) => gate.then(() => route.continue()));
    await openTeacherTool(page, 'Write a lesson from this run');
    await expect(page.getByRole('dialog', { name: 'Loading the lesson editor' })).toBeVisible();
    release();
    const editor = page.getByRole('dialog', { name: 'Write a lesson' });
    await expect(editor.getByRole('button', { name: 'Copy a link' })).toBeEnabled();
    await editor.locator('.view-lines').click({ position: { x: 5, y: 5 } });
    await page.keyboard.press('Control+a');
    await page.keyboard.insertText('broken');
    await expect(editor.getByRole('button', { name: 'Copy a link' })).toBeDisabled();
    await editor
      .getByLabel('Open a file')
      .setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(LONG_TEXT) });
    await expect(editor.locator('.view-lines')).toContainText('line 1');
    expect(await copyAll(page)).toBe(LONG_TEXT);
    await editor.getByRole('button', { name: 'Close' }).click();
  });

  await test.step('zooming in on a large screen enlarges the text', async () => {
    const textSize = () =>
      page.evaluate(() =>
        Math.round(parseFloat(getComputedStyle(document.documentElement).fontSize) * devicePixelRatio),
      );
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(textSize).toBe(20);
    const devTools = await page.context().newCDPSession(page);
    for (const [zoom, pixels] of [
      [1.25, 25],
      [1.5, 27],
      [2, 32],
    ] as const) {
      const metrics = { width: 1920 / zoom, height: 1080 / zoom, deviceScaleFactor: zoom, mobile: false };
      await devTools.send('Emulation.setDeviceMetricsOverride', metrics);
      await expect.poll(textSize).toBe(pixels);
    }
  });
});
