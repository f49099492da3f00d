// The command line and the editor's drafts. e2e/editing.spec.ts has what needs Monaco or a real keyboard.
import { BARE, choose, dropFile, openPaused, run } from '../cluster-page.ts';
import { expect, test } from './harness/index.ts';

test('wide characters keep the command line whole', async ({ page }) => {
  const cluster = await openPaused(page, BARE);
  await run(cluster, 'clear');
  // One of the two halves meets the right edge with a single cell left.
  const text = `${'漢'.repeat(60)}x${'한'.repeat(60)}`;
  await page.keyboard.insertText(`echo ${text}`);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('ab');
  await expect(cluster.terminal).toContainText('ab한');
  const shown = (await cluster.terminal.textContent()).replaceAll(/\s/g, '');
  expect(shown).toBe(`laptop:~$echo${text.slice(0, -1)}ab한`);
  await expect(cluster.terminal.locator('.xterm-cursor')).toHaveText('한');
});

test('a dropped file or a command replaces a draft, which keeps its text under another name', async ({ page }) => {
  const cluster = await openPaused(page, BARE);
  const tab = (name: string) => page.getByRole('tab', { name, exact: true });
  const editor = page.getByRole('textbox', { name: /^manifest/ });
  const files = page.getByRole('combobox', { name: 'file' });
  const writeDraft = async (text: string): Promise<void> => {
    await tab('Editor').click();
    await editor.fill(text);
    await expect(files).toContainText(/(?<!-)web.yaml \(not saved\)/);
  };
  // The second drop brings the text that the file already has.
  for (const draft of ['# first', '# second']) {
    await writeDraft(draft);
    await dropFile(page, 'web.yaml', '# dropped', 'web.yaml');
    await expect(editor).toHaveValue('# dropped');
  }
  await writeDraft('# third');
  await tab('Terminal 1').click();
  await run(cluster, "echo '# written' > web.yaml; docker pull nginx");
  await tab('Editor').click();
  await expect(editor).toHaveValue('# written\n');
  for (const [name, text] of [
    ['my-web.yaml', '# first'],
    ['my-my-web.yaml', '# second'],
    ['my-my-my-web.yaml', '# third'],
  ] as const) {
    await files.selectOption(name);
    await expect(editor).toHaveValue(text);
  }

  await dropFile(page, 'logo.png', 'PNG\0');
  await choose(page, 'Files');
  const dialog = page.getByRole('dialog', { name: 'Your files' });
  await expect(dialog).toContainText('logo.png');
  await expect(dialog).not.toContainText('.docker');
  await page.keyboard.press('Escape');
  await expect(files).not.toContainText('logo.png');
});
