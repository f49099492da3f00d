// The clipboard, the focus, the layout and the accessibility of sharing. page/share.full.test.ts covers what links and files contain.
import { readFile } from 'node:fs/promises';
import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { BARE, dropFile, openPaused, run } from './cluster-page.ts';
import { button, ofAnotherBuild, SECRET, sharedRunCard } from './saved-runs.ts';
import { passTime } from './session.ts';

test('Share copies a link, asks about a dropped Secret, and shows the cards of an opened file', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = await openPaused(page, BARE);
  const link = page.getByRole('textbox', { name: 'link to this run' });
  await run(cluster, 'cat a-missing-file');
  await passTime(page, 4);
  await cluster.target('machine:worker-1').press('Enter');
  await button(page, 'Share').click();
  await page.getByLabel('Title').fill('A <b>worker</b> & its kubelet');
  await button(page, 'Copy a link').click();
  const address = await link.inputValue();
  await page.evaluate(() => navigator.clipboard.writeText('something else'));
  await button(page, 'Copy a link').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(address);
  await expectAccessible(page, 'dialog');
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').click()]);
  const file = await readFile(await download.path(), 'utf8');
  await button(page.getByRole('dialog'), 'Close').click();

  await test.step('the question about a Secret returns the focus to its button', async () => {
    await dropFile(page, 'key.yaml', SECRET);
    await run(cluster, 'rm key.yaml');
    await button(page, 'Share').click();
    for (const name of ['Copy an iframe', 'Save Kubarium with this run', 'Copy a link']) {
      await button(page, name).click();
      await expect(page.getByRole('dialog', { name: 'Share your Secrets?' })).toContainText('key.yaml');
      await page.keyboard.press('Escape');
      await expect(button(page, name)).toBeFocused();
    }
    await expect(page.getByRole('textbox', { name: /link to this run|HTML for a slide/ })).toHaveCount(0);
    await page.keyboard.press('Enter');
    await expect(button(page, "Don't share")).toBeFocused();
    await expectAccessible(page, '[aria-label="Share your Secrets?"]');
    await button(page, 'Share anyway').click();
    await link.waitFor();
  });

  await test.step('both cards of a replay that differs fit the window', async () => {
    const buffer = Buffer.from(ofAnotherBuild(file).replace('"status": 1', '"status": 0'));
    await page.getByLabel('Open a file').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
    const difference = page.getByRole('alert', { name: 'The replay differs' });
    await expect(difference).toContainText('exited with code 1 instead of the recorded 0.');
    for (const card of [sharedRunCard(page), difference]) await expect(card).toBeInViewport({ ratio: 1 });
    await expectAccessible(page, '[aria-label="Shared run"], [aria-label="The replay differs"]');
  });
});
