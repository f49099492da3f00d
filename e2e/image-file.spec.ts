// The editor's support for image.yaml.
import { expect, test } from '@playwright/test';
import { BARE, openCluster } from './cluster-page.ts';

test('the editor completes and checks an image description, and still checks manifests', async ({ page }) => {
  const { terminal } = await openCluster(page, BARE);
  const marks = page.locator('.monaco-editor :is(.squiggly-warning, .squiggly-error)');
  const suggestions = page.locator('.suggest-widget .monaco-list-row');
  const write = async (text: string): Promise<void> => {
    await page.locator('.monaco-editor .view-lines').first().click();
    await page.keyboard.press('Control+a');
    await page.evaluate((pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, text);
  };
  const expectSuggestions = async (text: string, names: string[]): Promise<void> => {
    await write(text);
    await page.keyboard.press('Control+Space');
    await expect(suggestions.first()).toBeInViewport();
    await expect(suggestions).toContainText(names);
    if (process.env['PICTURES'] !== undefined)
      await page.screenshot({ path: `${process.env['PICTURES']}/image-${names[0]}.png` });
    await page.keyboard.press('Escape');
  };
  const head = 'image: example.com/shop:1\n';
  await page.getByRole('tab', { name: 'Editor', exact: true }).click();
  await page.getByRole('combobox', { name: 'file' }).selectOption('image.yaml');

  await expectSuggestions(head, ['counters', 'dependencies']);
  await expectSuggestions(`${head}routes:\n  /:\n    `, ['call', 'html', 'increment', 'redirect', 'status']);
  await expectSuggestions(`${head}dependencies:\n  db:\n    `, ['failure', 'tcp', 'timeout', 'url']);

  await write(`${head}routes:\n  /: {status: 700}\n  /a: {body: x}\n  /b: ok\n`);
  await expect(marks).toHaveCount(2);
  await page.locator('.view-line').getByText('routes', { exact: true }).hover();
  await expect(page.locator('.monaco-hover:visible').getByText('Responses by path')).toBeInViewport();
  await write('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\nimage: x\n');
  await expect(marks).toHaveCount(1);

  await write(`${head}routes:\n  POST /: {increment: hits}\ncounters: {hits: memory}\n`);
  await expect(marks).toHaveCount(0);
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(terminal).toContainText('1: digest: sha256:');
});
