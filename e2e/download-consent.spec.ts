import { deflateRawSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { BARE } from './cluster-page.ts';
import { autosavesOf, resumeRun } from './session.ts';

const FILES = 'https://raw.githubusercontent.com/a/b/main/';

test('a shared link downloads nothing without consent, also after a reload', async ({ page }) => {
  const asked: string[] = [];
  await page.route(/^https:/, (route) => {
    asked.push(route.request().url());
    return route.fulfill({ headers: { 'access-control-allow-origin': '*' }, body: 'text of the mock\n' });
  });
  // The first request is open when the recording ends. The second one starts afterwards.
  const text = JSON.stringify({ session: 1, kind: 'line', text: `curl ${FILES}first; curl ${FILES}second` });
  const recording = {
    ...{ format: 'kubarium/1', seed: 1, epoch: 1_767_225_600_000_000, until: 2_000_000, hash: '' },
    topology: { controlPlanes: 1, workers: 1 },
    inputs: [{ at: 1_000_000, kind: 'text', process: 'laptop/terminal', text }],
  };
  await page.goto(`./#run=${deflateRawSync(JSON.stringify(recording)).toString('base64url')}&placement=in-thread`);
  const question = page.getByRole('alert', { name: 'Allow this download?' });
  const terminal = page.locator('.xterm-rows:visible');
  await expect(question).toContainText(`${FILES}first`);
  await resumeRun(page);
  await question.getByRole('button', { name: 'Deny' }).click();
  await expect(terminal).toContainText('you did not allow this download');
  await expect(question).toContainText(`${FILES}second`);
  expect(asked).toEqual([]);
  await question.getByRole('button', { name: 'Download', exact: true }).click();
  await expect(terminal).toContainText('text of the mock');
  await expect(question).toHaveCount(0);
  expect(asked).toEqual([`${FILES}second`]);

  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('text of the mock')]);
  await page.goto('about:blank');
  await page.goto(`./${BARE}`);
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await expect(page.getByText('Your run is back where you left off.').first()).toBeAttached();
  await page.locator('.xterm:visible').click();
  await page.keyboard.type(`curl ${FILES}third\n`);
  await expect(question).toContainText(`${FILES}third`);
  expect(asked).toEqual([`${FILES}second`]);
});
