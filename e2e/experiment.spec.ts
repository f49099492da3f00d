// One clock for several clusters: dragged faults, the terminal, Undo, and continuing one cluster alone.
import { expect, test } from '@playwright/test';
import { dropFault, pasteLine } from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { pauseRun, recordingOf } from './session.ts';

test('faults and commands reach all clusters, and a column goes on alone', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const column = (id: string) => page.getByRole('region', { name: new RegExp(`^${id}: `) });
  const ready = () => page.locator('main[aria-busy=false]').waitFor();
  const terminal = page.locator('.xterm-rows');
  const cluster = { page, terminal, target: (id: string) => page.locator(`[data-target="${id}"]`) };
  await page.goto('./#experiment=rollout');
  await ready();
  await page.getByRole('tab', { name: 'Work' }).click();

  await test.step('the terminal shows equal outputs once, and a Pod that only one cluster has', async () => {
    await pasteLine(page, 'kubectl get service shop -o name');
    await expect(terminal).toContainText('all │ service/shop');
    await pasteLine(page, 'kubectl get pods -o name');
    await expect(terminal).toContainText('C   │ pod/shop-');
    const pod = /B\s+│\s(pod\/\S+)/.exec(await terminal.innerText())?.[1];
    await pasteLine(page, `kubectl get ${pod} -o name`);
    await expect(terminal).toContainText('A+C │ Error from server (NotFound)');
  });

  await test.step("a fault on one cluster's Pod hits its counterparts", async () => {
    await page.getByRole('tab', { name: 'Explore' }).click();
    await dropFault(cluster, 'pause', column('C').locator('[data-target^="pod:"]').first());
    for (const id of ['A', 'B', 'C']) await expect(column(id).locator('[data-faulty]')).toHaveCount(1);
    await button('Undo').click();
    await expect(page.locator('[data-faulty]')).toHaveCount(0);
    await ready();
  });

  await test.step('a power cut happens at the same time in all of them', async () => {
    await dropFault(cluster, 'power-off', column('A').locator('button[data-target="machine:worker-2"]'), {
      x: 0.1,
      y: 0.9,
    });
    await expect(page.locator('[data-target="machine:worker-2"][data-off]')).toHaveCount(3);
    await button('Pause').click();
    await button('Run').waitFor();
  });

  const time = await page.locator('header output').innerText();
  await column('B').getByRole('button', { name: 'Open this cluster' }).click();
  await page.getByText('This cluster now runs on its own.').first().waitFor();
  await pauseRun(page);
  await expect(cluster.target('machine:worker-2')).toHaveAttribute('data-state', 'off');
  const recording = await recordingOf(page);
  expect(recording.until / 1e6).toBeGreaterThanOrEqual(Number(time.split(':')[1]));
  expect(recording.inputs.flatMap((input) => (input.kind === 'fault' ? input.command : []))).toEqual([
    'power-off worker-2',
  ]);
  expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });
});
