import { expect, test } from '@playwright/test';
import { BARE, choose, openPaused } from './cluster-page.ts';
import { recordingOf } from './session.ts';

test('the address and New cluster choose the Kubernetes version', async ({ page }) => {
  await openPaused(page, `${BARE}&version=1.35`);
  await expect(page.getByTitle('Kubernetes v1.35.0')).toHaveText('v1.35');
  expect((await recordingOf(page)).topology).toMatchObject({ version: '1.35' });

  await choose(page, 'New cluster');
  await expect(page.getByLabel('Kubernetes version')).toHaveValue('1.35');
  await page.getByLabel('Kubernetes version').selectOption('1.36');
  await page.getByLabel('Bare machines').check();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByTitle('Kubernetes v1.36.3')).toBeVisible();
  expect(page.url()).toContain('version=1.36');
});
