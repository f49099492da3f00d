// The editors and the command line, with long texts, dropped files and other people's keyboards.
import { expect, test, type Page } from '@playwright/test';
import { BARE, choose, closeAllPages, openPaused, run, type ClusterPage } from './cluster-page.ts';
import { openTeacherTool } from './course-page.ts';

test.describe.configure({ mode: 'serial' });
test.afterAll(closeAllPages);

let page: Page;
let cluster: ClusterPage;

const LONG_TEXT = Array.from({ length: 1_200 }, (_, line) => `# line ${line}`).join('\n');

const tab = (name: string) => page.getByRole('tab', { name, exact: true });
const picture = async (name: string): Promise<void> => {
  if (process.env['PICTURES'] !== undefined) await page.screenshot({ path: `${process.env['PICTURES']}/${name}.png` });
};

const drop = (name: string, text: string): Promise<void> =>
  page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, text },
  );

/** Lets the browser report the selection as late as it does on a busy computer, which may be just after another key. */
const reportSelectionLate = (key?: { code: string; keyCode: number }): Promise<void> =>
  page.evaluate(async (key) => {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    if (key) document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true }));
    const { now } = Date;
    Date.now = () => now() + 1_000;
    document.dispatchEvent(new Event('selectionchange'));
    Date.now = now;
  }, key);

async function copyAll(): Promise<string> {
  await page.keyboard.press('Control+a');
  await reportSelectionLate();
  return page.evaluate(() => {
    const clipboardData = new DataTransfer();
    document.activeElement?.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true }));
    return clipboardData.getData('text/plain');
  });
}

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage();
  cluster = await openPaused(page, BARE);
});

test('wide characters keep the command line whole', async () => {
  await run(cluster, 'clear');
  // One of the two halves meets the right edge with a single cell left.
  const text = `${'漢'.repeat(60)}x${'한'.repeat(60)}`;
  await page.keyboard.insertText(`echo ${text}`);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('ab');
  await expect(cluster.terminal).toContainText('ab한');
  await picture('wide');
  const shown = (await cluster.terminal.innerText()).replaceAll(/\s/g, '');
  expect(shown).toBe(`laptop:~$echo${text.slice(0, -1)}ab한`);
  await expect(cluster.terminal.locator('.xterm-cursor')).toHaveText('한');
  await page.keyboard.press('Control+c');
});

test('shortcuts work with a dead key and with Cyrillic letters', async () => {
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

test('a dropped file or a command replaces a draft, which keeps its text under another name', async () => {
  const lines = page.locator('.view-lines');
  const files = page.getByRole('combobox', { name: 'file' });
  const writeDraft = async (text: string): Promise<void> => {
    await tab('Editor').click();
    await lines.click();
    await page.keyboard.press('Control+a');
    await page.keyboard.insertText(text);
    await expect(files).toContainText(/(?<!-)web.yaml \(not saved\)/);
  };
  await writeDraft('# first');
  await drop('web.yaml', '# dropped');
  await expect(lines).toHaveText('# dropped');
  await picture('dropped');
  await writeDraft('# second');
  await drop('web.yaml', '# dropped');
  await expect(lines).toHaveText('# dropped');
  await writeDraft('# third');
  await tab('Terminal 1').click();
  await run(cluster, "echo '# written' > web.yaml; docker pull nginx");
  await tab('Editor').click();
  await expect(lines).toHaveText('# written');
  for (const [name, text] of [
    ['my-web.yaml', '# first'],
    ['my-my-web.yaml', '# second'],
    ['my-my-my-web.yaml', '# third'],
  ] as const) {
    await files.selectOption(name);
    await expect(lines).toHaveText(text);
  }

  await drop('logo.png', 'PNG\0');
  await choose(page, 'Files');
  const dialog = page.getByRole('dialog', { name: 'Your files' });
  await expect(dialog).toContainText('logo.png');
  await expect(dialog).not.toContainText('.docker');
  await page.keyboard.press('Escape');
  await expect(files).not.toContainText('logo.png');
});

test('Ctrl+A selects all of a long manifest', async () => {
  await drop('long.yaml', LONG_TEXT);
  await page.getByRole('combobox', { name: 'file' }).selectOption('long.yaml');
  await page.locator('.view-lines').click();
  expect(await copyAll()).toBe(LONG_TEXT);
});

test("the cursor doesn't jump back on a busy page", async () => {
  await page.keyboard.press('Control+Home');
  await reportSelectionLate({ code: 'End', keyCode: 35 });
  await page.keyboard.type('!');
  await expect(page.locator('.view-line', { hasText: '!' })).toHaveText('# line 0!');
});

test('the lesson editor shows that it loads, selects a long lesson, and offers no link to a broken one', async () => {
  let release = (): void => undefined;
  const gate = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/editor-dialog-*.js', (route) => gate.then(() => route.continue()));
  await openTeacherTool(page, 'Write a lesson from this run');
  await expect(page.getByRole('dialog', { name: 'Loading the lesson editor' })).toBeVisible();
  await picture('loading');
  release();
  const editor = page.getByRole('dialog', { name: 'Write a lesson' });
  await expect(editor.getByRole('button', { name: 'Copy a link' })).toBeEnabled();
  await editor.locator('.view-lines').click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText('broken');
  await expect(editor.getByRole('button', { name: 'Copy a link' })).toBeDisabled();
  await editor.getByLabel('Open a file').setInputFiles({ name: 'a.md', mimeType: '', buffer: Buffer.from(LONG_TEXT) });
  await expect(editor.locator('.view-lines')).toContainText('line 1');
  expect(await copyAll()).toBe(LONG_TEXT);
  await editor.getByRole('button', { name: 'Close' }).click();
});

test('zooming in on a large screen enlarges the text', async () => {
  const textSize = () =>
    page.evaluate(() => Math.round(parseFloat(getComputedStyle(document.documentElement).fontSize) * devicePixelRatio));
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
