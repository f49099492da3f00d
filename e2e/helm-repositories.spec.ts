import { deflateRawSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { mockGitHub } from '../src/ui/session/github.testing.ts';
import { resumeRun } from './session.ts';

test("helm reads Kubarium's repository offline, and GitHub only with consent", async ({ page }) => {
  const asked: string[] = [];
  await page.route(/^https:/, async (route) => {
    asked.push(route.request().url());
    const response = mockGitHub(route.request().url());
    const headers = { 'access-control-allow-origin': '*' };
    await route.fulfill({ status: response.status, headers, body: await response.text() });
  });
  const line = [
    'helm show chart web --repo https://charts.kubarium.example',
    'helm template oci://registry-1.docker.io/bitnamicharts/shop --version 1.9.0',
  ].join('; ');
  const text = JSON.stringify({ session: 1, kind: 'line', text: line });
  const recording = {
    ...{ format: 'kubarium/1', seed: 1, epoch: 1_767_225_600_000_000, until: 2_000_000, hash: '' },
    topology: { controlPlanes: 1, workers: 1 },
    inputs: [{ at: 1_000_000, kind: 'text', process: 'laptop/terminal', text }],
  };
  await page.goto(`./#run=${deflateRawSync(JSON.stringify(recording)).toString('base64url')}&placement=in-thread`);
  const question = page.getByRole('alert', { name: 'Allow this download?' });
  const terminal = page.locator('.xterm-rows:visible');
  await expect(question).toContainText('https://github.com/bitnami/charts/tree/shop/1.9.0/bitnami/shop');
  await expect(terminal).toContainText('version: 1.1.0');
  expect(asked).toEqual([]);
  await resumeRun(page);
  await question.getByRole('button', { name: 'Allow all in this run' }).click();
  await expect(terminal).toContainText('shop 1.9.0 with common 2.0.0');
});
