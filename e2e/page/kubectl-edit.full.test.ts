// e2e/vim.spec.ts covers the real editor.
import { openCluster, run } from '../cluster-page.ts';
import { expect, test } from './harness/index.ts';

test("Tab completes a name in the context's namespace, and kubectl edit reopens an invalid edit", async ({ page }) => {
  const cluster = await openCluster(page, '#controlPlanes=1&workers=0&cloud=false&placement=in-thread');
  const editor = page.getByRole('textbox', { name: /^manifest/ });
  const save = async (text: string): Promise<void> => {
    await editor.fill(text);
    await page.getByRole('button', { name: 'Save and close' }).click();
  };
  await run(cluster, 'export KUBE_EDITOR=nano');
  await run(cluster, 'k create ns n; k config set-context --current --namespace n; k -n n create cm colours');
  await page.keyboard.type('k edit cm c');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(editor).toHaveValue(/name: colours/);
  await save(`${await editor.inputValue()}data: [`);
  await expect(editor).toHaveValue(/was not valid/);
  await save((await editor.inputValue()).replace('data: [', 'data: {a: b}'));
  await expect(cluster.terminal).toContainText(/configmap\/colours edited\s*laptop/);
});
