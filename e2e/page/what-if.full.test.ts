import type { Page } from '@playwright/test';
import { ONE_WORKER, run } from '../cluster-page.ts';
import { button } from '../experiment-page.ts';
import { passTime, recordingOf } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

/** Deletes the only Pod of a Deployment that has visitors, and selects its successor. */
async function loseThePod(page: Page): Promise<void> {
  const cluster = await pauseAfterBoot(page, ONE_WORKER);
  await run(cluster, 'k create deploy web --image=nginx; k create svc nodeport web --tcp=80 --node-port=30080');
  await passTime(page, 10);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 100ms');
  await passTime(page, 2);
  const names = Object.entries((await recordingOf(page)).choices ?? {});
  const [subject = '', [suffix] = []] = names.find(([name]) => name.startsWith('name pods/default/web-')) ?? [];
  await run(cluster, `k delete pod ${subject.split('/').at(-1)}${suffix} --wait=false`);
  await passTime(page, 8);
  await page.getByRole('tab', { name: 'Apps' }).click();
  await page.locator('[data-pods]').first().click();
}

test('What if… repeats a run with another field, and saves it as an experiment', async ({ page }) => {
  await loseThePod(page);
  await button(page, 'What if…').click();
  await expect(button(page, 'Compare')).toBeDisabled();
  await page.getByLabel('preStop hook').selectOption('a preStop sleep of 15 s');
  await button(page, 'Compare').click();
  await expect(page.getByRole('heading', { name: 'What if web had a preStop sleep of 15 s?' })).toBeVisible();
  await expect(page.locator('[data-verdict]')).toBeVisible();
  // The Pod has the same name in both, so the command finds it.
  await expect(page.getByRole('main').getByRole('alert')).toHaveCount(0);

  await button(page, 'Save as an experiment').click();
  await expect(page.getByRole('region', { name: 'mistakes' })).toContainText('No errors found');
  await expect(page.locator('.monaco-editor').first()).toContainText('kind: experiment');
});

test('a YAML mistake names its line, and a column shows the error of the API @sweep', async ({ page }) => {
  await loseThePod(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: 'What if…' }).click();
  await button(page, 'Edit the YAML').click();
  const fields = page.getByRole('status', { name: 'changed fields' });
  const editor = page.locator('dialog .monaco-editor textarea');
  const yaml = await editor.inputValue();
  await editor.fill(`${yaml}  minReadySeconds: "`);
  await expect(fields).toContainText(/^Line \d\d: /);
  await editor.fill(`${yaml}  minReadySeconds: -1`);
  await expect(fields).toHaveText('+ minReadySeconds: -1');
  await button(page, 'Compare').click();
  await expect(page.getByRole('region', { name: /^B: / }).getByRole('alert')).toContainText(
    /failed in B: .*spec\.minReadySeconds: Invalid value: -1/,
  );
});
