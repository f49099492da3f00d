// Helm in the page. e2e/editor-checks.spec.ts has the dropped folder and the editor's error marks.
import { deflateRawSync } from 'node:zlib';
import { mockGitHub } from '../../src/ui/session/github.testing.ts';
import { runFragment } from '../../src/ui/share/run-link.ts';
import { ONE_WORKER, openCluster, pasteLine, run } from '../cluster-page.ts';
import { passTimeUntil, pauseRun, recordingOf, resumeRun } from '../session.ts';
import { expect, test } from './harness/index.ts';

test('a chart has a live preview, its release shows a failed upgrade, and the run replays', async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
  await pauseRun(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const source = page.locator('[data-editor]').getByRole('textbox');
  const preview = page.getByRole('region', { name: 'chart preview' });

  await page.getByRole('tab', { name: 'Apps' }).click();
  await run(cluster, 'helm create store; helm install store ~/store');
  await expect(button('Helm release store · revision 1')).toBeVisible();

  await pasteLine(page, 'nano store/values.yaml');
  await passTimeUntil(preview, 0.1);
  await expect(preview).toContainText('kind: Deployment');
  const { inputs } = await recordingOf(page);
  await source.fill((await source.inputValue()).replace('replicaCount: 1', 'replicaCount: -2'));
  await expect(preview).toContainText('replicas: -2');
  await expect(preview).toContainText('not saved');
  expect((await recordingOf(page)).inputs).toEqual(inputs);
  await button('Save and close').click();
  await passTimeUntil(page.locator('[aria-busy="false"] > .xterm:visible'), 0.1);
  await run(cluster, 'helm upgrade store ./store');
  await expect(button('Helm release store · revision 2 · failed')).toHaveAttribute('data-bad');
  await page.getByRole('button', { name: /^Deployment.* store$/ }).click();
  await expect(page.getByRole('definition').filter({ hasText: 'store · revision 2 · failed' })).toBeVisible();

  const recording = await recordingOf(page);
  const reader = await page.context().newPage();
  await reader.goto(`./#${runFragment({ ...recording, moment: recording.until })}`);
  await expect
    .poll(() => reader.evaluate(() => window.kubarium?.session()?.status()))
    .toMatchObject({ now: recording.until, hash: recording.hash });
});

test("helm reads Kubarium's repository offline, and GitHub only with consent", async ({ page, context }) => {
  const asked: string[] = [];
  context.route(/^https:/, ({ href }) => {
    asked.push(href);
    return mockGitHub(href);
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
