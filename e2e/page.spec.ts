// Faults that are dragged onto a cluster.
import { expect, test } from '@playwright/test';
import {
  boxOf,
  dropFault,
  openCluster,
  openPaused,
  run,
  setSpeed,
  showPanel,
  type ClusterPage,
} from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { passTime, passTimeUntil, pauseRun, recordingOf, resumeRun, statusOf, workersOf } from './session.ts';

test('a cluster runs in Web Workers, a dragged fault cuts the power, and Heal restores it @quick', async ({ page }) => {
  const cluster = await openCluster(page, '#controlPlanes=1&workers=1&placement=workers');
  await pauseRun(page);
  for (const host of ['cp-1', 'worker-1'])
    await expect(cluster.target(`machine:${host}`)).toHaveAttribute('data-state', 'on');

  const machine = cluster.target('machine:worker-1');
  const kubelet = cluster.target('component:worker-1/kubelet');
  await dropFault(cluster, 'power-off', machine);
  await expect(machine).toHaveAttribute('data-state', 'off');
  await passTime(page, 1);
  await expect(machine).toContainText('off for');
  await expect(kubelet).toHaveAttribute('data-state', 'exited');

  // The drag leaves the focus where Space still belongs to the clock.
  for (const label of ['Pause', 'Run']) {
    await page.keyboard.press('Space');
    await expect(page.getByRole('button', { name: label, exact: true })).toBeVisible();
  }
  await page.getByRole('button', { name: /^Heal: worker-1/ }).click();
  await passTimeUntil(kubelet.and(page.locator('[data-state="running"]')));
  await expect(machine).toHaveAttribute('data-state', 'on');
  expect((await statusOf(page)).placement).toBe('workers');
  expect((await workersOf(page)).map(({ worker }) => worker).join()).toMatch(/cp-1.*worker-1|worker-1.*cp-1/);
  await showPanel(page, 'Checks');
  await expect(page.getByText(/^\d+ checks pass$/)).toBeVisible();
});

test('a run in Web Workers with a download, visitors and six faults replays in Node to the same hash @sweep', async ({
  page,
}) => {
  const cluster = await openPaused(page, '#placement=workers');
  const place = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/far.yaml';
  const headers = { 'access-control-allow-origin': '*' };
  const body = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: far}\n';
  await page.route(place, (route) => route.fulfill({ headers, body }));
  await run(cluster, 'kubectl apply -f https://k8s.io/examples/far.yaml');
  await expect(cluster.terminal).toContainText('namespace/far created');
  await run(cluster, 'kubectl apply -f web.yaml');
  await showPanel(page, 'Internet');
  await page.getByLabel('address').fill('http://10.0.0.21:30080/');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  // The API server's worker fetches these texts at first use. This must not change the run.
  await run(cluster, 'kubectl explain deployment.spec.strategy.type | grep enum');
  await expect(cluster.terminal).toContainText('Possible enum values:');
  await run(cluster, 'k create deploy shop --image=nginx; k create svc nodeport shop --tcp=80 --node-port=30081');
  await run(cluster, 'kubectl wait --for=condition=available deployment/shop');
  await run(cluster, 'visit http://10.0.0.21:30081/ every 500ms');
  await run(cluster, 'fault http-error 503 30% svc/shop for 5s');
  await run(cluster, 'fault monkey pods every 5s');
  await sixFaults(cluster);
  // A running clock ends its windows at other moments than `passTime`, which must not change the run either.
  await resumeRun(page);
  await setSpeed(page, '10×');
  const { now } = await statusOf(page);
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now + 10_000_000);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeVisible();
  expect((await statusOf(page)).placement).toBe('workers');
  const recording = await recordingOf(page);
  const faults = recording.inputs.filter(({ kind }) => kind === 'fault');
  expect(faults.length).toBeGreaterThanOrEqual(6);
  expect(replayInNode(recording, 'in-thread')).toMatchObject({ hash: recording.hash, same: true });

  const changed = recording.inputs.map((input) => (input === faults[2] ? { ...input, at: input.at + 1 } : input));
  expect(replayInNode({ ...recording, inputs: changed }, 'in-thread').same).toBe(false);
});

async function sixFaults(cluster: ClusterPage): Promise<void> {
  const { page, target } = cluster;
  for (const [fault, onto] of [
    ['latency', 'machine:cp-1'],
    ['power-off', 'machine:worker-2'],
    ['kill', 'component:cp-2/kube-apiserver'],
    ['slow-disk', 'machine:cp-3'],
    ['loss', 'machine:worker-1'],
    ['partition', 'machine:cp-2'],
  ] as const) {
    await passTime(page, 0.35);
    // In the middle of a worker, the fault could land on a Pod.
    await dropFault(cluster, fault, target(onto), { x: 0.5, y: onto.includes('worker') ? 0.1 : 0.5 });
    const lastFault = async () => (await recordingOf(page)).inputs.findLast((input) => input.kind === 'fault')?.command;
    await expect.poll(lastFault).toMatch(new RegExp(`^${fault} .*${onto.replace(/.*:/, '')}`));
  }
}

test('pulling a machine away cuts it off, and Escape cancels @sweep', async ({ page }) => {
  const cluster = await openPaused(page);
  const box = await boxOf(cluster.target('machine:worker-2'));
  const lift = async (): Promise<void> => {
    await page.mouse.move(box.x + box.width / 2, box.y + 8);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2 + 20, box.y + 60, { steps: 4 });
    await page.mouse.move(box.x + box.width / 2 + 30, box.y + 110, { steps: 4 });
  };
  await lift();
  await expect(page.getByRole('heading', { name: /^Cut worker-2 off/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('heading', { name: /^Cut worker-2 off/ })).toHaveCount(0);
  await page.mouse.up();
  await expect(page.getByRole('button', { name: /^Heal:/ })).toHaveCount(0);
  await expect(page.getByRole('complementary', { name: 'inspector' })).toHaveCount(0);
  await lift();
  await page.mouse.up();
  await expect(page.getByRole('button', { name: /^Heal:.*worker-2/ })).toBeVisible();
  await expect(page.locator('[data-cut]').first()).toBeAttached();
});
