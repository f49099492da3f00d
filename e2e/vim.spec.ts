// The real editor in vim's mode. page/kubectl-edit.full.test.ts covers the editing of objects.
import { expect, test, type Page } from '@playwright/test';
import { BARE, openCluster, run } from './cluster-page.ts';
import { autosavesOf, recordingOf } from './session.ts';

/** Types without waiting for the page. Keys such as `{Escape}` stand in braces. */
async function type({ keyboard }: Page, keys: string): Promise<void> {
  for (const [index, part] of keys.split(/\{([A-Z][\w+]+)\}/).entries())
    await (index % 2 === 0 ? keyboard.type(part) : keyboard.press(part));
}

test('vim, Ctrl-R and Tab keep up with someone who types ahead', async ({ page }) => {
  // Keys arrive while earlier commands are still at work, so the clock runs.
  const cluster = await openCluster(page, BARE);
  const { terminal } = cluster;
  const vim = page.getByRole('group', { name: 'vim' });
  const text = page.locator('[data-editor] .view-lines');

  await test.step('keys wait for the editor to load, and the rest return to the shell', async () => {
    await run(cluster, 'echo set sw=4 > .vimrc');
    let load = (): void => undefined;
    const loading = new Promise<void>((resolve) => (load = resolve));
    await page.route('**/assets/status-line-*.js', (route) => loading.then(() => route.continue()));
    await type(page, 'vi x\nia: [\nb\nB\nd{Escape}dd:2\nVj>.u:%s/b/c\n:w\ndd:q!\ntr " " _ <x\n');
    await expect(terminal).toContainText('Waiting for the editor');
    load();
    await expect(terminal).toContainText(/a:_\[\s*____c\s*____B\s*laptop/);
    expect(JSON.stringify((await recordingOf(page)).inputs)).not.toContain(':q!');
  });

  await test.step('errors are plain text, and a reload keeps the buffer', async () => {
    await type(page, '{Control+r}vi\n');
    await expect(vim).toContainText('"x" 3L, 17B');
    // A German keyboard composes ^ and ~ from a dead key and a space, and an on-screen keyboard sends bare text.
    const devTools = await page.context().newCDPSession(page);
    const compose = async (text: string): Promise<void> => {
      await devTools.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
      await page.keyboard.insertText(text);
    };
    await type(page, ':1s/');
    await compose('^');
    await type(page, '/x/\n$');
    await compose('^');
    await page.keyboard.insertText('~');
    await type(page, 'i');
    await compose('`');
    await expect(text).toContainText('X`a:');
    await type(page, '{Escape}uuu');
    await type(page, '{Escape}/B\ncwone two{Control+Alt+w}{Alt+Backspace}drafx{Backspace}t1{Escape}u{Control+r}:q\n');
    await expect(vim).toContainText('E37');
    await type(page, ':set nu <i>\n');
    await expect(vim).toContainText('E518: Unknown option: <i>');
    await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('draft1')]);
    await page.reload();
    await page.getByRole('button', { name: 'Continue', exact: true }).click();
    await expect(vim).toContainText('Restored your unsaved changes');
    await type(page, 'ZZcat x\n');
    await expect(terminal).toContainText(/\[\s+c\s+draft1\s*laptop/);
  });

  await test.step('Save and close works in insert mode, and writes nothing without a change', async () => {
    await type(page, 'vi e\n');
    await expect(vim).toBeVisible();
    await page.getByRole('button', { name: 'Save and close' }).click();
    await expect(vim).toHaveCount(0);
    await type(page, 'cat e; vi e\nix{Escape}G$s{a: b}');
    await expect(vim).toContainText('INSERT');
    await page.getByRole('button', { name: 'Save and close' }).click();
    await expect(vim).toHaveCount(0);
    await type(page, 'cat e\n');
    await expect(terminal).toContainText(/No such file.*\{a: b\}\s*laptop/s);
  });

  await test.step('a failed write over ssh keeps the text', async () => {
    await page.getByText('Work', { exact: true }).click();
    await run(cluster, 'ssh cp-1');
    await type(page, 'sudo vi /et{Tab}hostn{Tab}\nO#mine{Escape}:wq no/x\n');
    await expect(vim).toContainText('E212');
    await type(page, ':wq!\n');
    await type(page, 'grep mine /etc/hostname\n');
    await expect(terminal).toContainText(/#mine\s*cp-1/);
  });

  await test.step('nano gets the focus, but no modes', async () => {
    await type(page, 'nano y\ndd');
    await expect(text).toHaveText('dd');
    await type(page, '7');
    await page.getByRole('button', { name: 'Save and close' }).click();
    await expect(page.locator('.xterm-helper-textarea')).toBeFocused();
    await type(page, 'cat y\n');
    await expect(terminal).toContainText('dd7');
  });

  await test.step('quitting closes the pane only if the command opened it', async () => {
    const closer = page.getByRole('button', { name: 'Close the editor' });
    await closer.click();
    await type(page, 'vi z\nia{Escape}:wq\nvi z\nAb{Escape}:wq\ntr ab AB <z\n');
    await expect(terminal).toContainText(/AB\s*cp-1/);
    await expect(closer).toHaveCount(0);
  });

  await test.step('Ctrl-C, Tab and vi work in a container', async () => {
    await run(cluster, 'exit');
    await run(cluster, 'docker run -it busybox');
    await type(page, 'clear; sleep 999\n');
    await expect(terminal).not.toContainText('cp-1');
    await type(page, '{Control+c}');
    await expect(terminal).toContainText(/\^C\s*\/ #/);
    await type(page, 'vi /tmp/note\nihello{Escape}:wq\n');
    await expect(vim).toHaveCount(0);
    await run(cluster, 'true');
    await type(page, 'tr h H < /tmp/no{Tab}\n');
    await expect(terminal).toContainText(/Hello\s*\/ #/);
  });
});
