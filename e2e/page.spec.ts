// The cluster that every visitor gets, with a worker for each machine, on one page that stays open from test to test.
import { expect, test } from '@playwright/test';
import {
  boxOf,
  closeAllPages,
  dropFault,
  openCluster,
  run,
  RUNNING_PODS,
  setSpeed,
  showPanel,
  SMALL,
  type ClusterPage,
} from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { passTime, recordingOf, resumeRun, statusOf } from './session.ts';

test('a damaged link gets a helpful message, and the next click starts a cluster @quick', async ({ page }) => {
  await page.goto('./#run=damaged');
  await expect(page.getByRole('alert')).toContainText('The link is damaged');
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test.describe('a highly available cluster', () => {
  test.describe.configure({ mode: 'serial' });

  let cluster: ClusterPage;
  test.beforeAll(async ({ browser }) => {
    cluster = await openCluster(await browser.newPage(), '#placement=workers');
  });
  test.afterAll(closeAllPages);

  test("a highly available cluster boots in the tab and runs the editor's manifest @quick", async () => {
    const { page } = cluster;
    for (const host of ['cp-1', 'cp-2', 'cp-3', 'worker-1', 'worker-2', 'worker-3'])
      await expect(cluster.target(`machine:${host}`)).toHaveAttribute('data-state', 'on');
    await expect(page.locator('[data-target$="/etcd"][data-leads="true"]')).toHaveCount(1);
    await expect(page.locator('[data-target$="/kube-scheduler"][data-leads="true"]')).toHaveCount(1);

    await page.getByRole('tab', { name: 'Editor' }).click();
    await page.locator('.monaco-editor').first().click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('# two words');
    await expect(page.locator('.monaco-editor .view-lines').first()).toContainText(/#\stwo\swords/);
    await page.getByRole('button', { name: 'Apply' }).click();
    await expect(cluster.terminal).toContainText('deployment.apps/web created');
    await expect(page.locator(RUNNING_PODS)).toHaveCount(6);
    for (const worker of ['worker-1', 'worker-2', 'worker-3'])
      await expect(cluster.target(`machine:${worker}`).locator(RUNNING_PODS)).toHaveCount(2);

    await run(cluster, 'kubectl wait --for=condition=available deployment/web');
    await showPanel(page, 'Internet');
    await page.getByLabel('address').fill('http://10.0.0.21:30080/');
    // kube-proxy needs up to a second to learn the endpoints.
    await passTime(page, 2);
    await resumeRun(page);
    await page.getByRole('button', { name: 'Open', exact: true }).click();
    await expect(page.getByText('Welcome to nginx!').first()).toBeVisible();

    await page.getByLabel('how often').selectOption('every 500 ms');
    await page.getByRole('button', { name: 'Open', exact: true }).click();
    const visits = page.getByRole('list', { name: 'recurring requests' });
    await expect(visits).toContainText(/\d served/);
    await page.getByTitle('Show its path through the cluster').first().click();
    await expect(page.getByRole('list', { name: 'path of the request' })).toContainText('accepted the connection');
    await visits.getByRole('button', { name: 'Stop' }).click();
    await expect(visits).toHaveCount(0);

    await page.locator(RUNNING_PODS).first().click();
    await expect(page.getByText('you typed')).toBeVisible();
    await page.getByText('3 of 6 nodes fit').click();
    await expect(page.getByRole('region', { name: 'Inside the scheduler' })).toContainText('worker-3');
    await page.getByRole('tab', { name: 'Machines' }).click();
    await showPanel(page, 'Checks');
    await expect(page.getByText(/^\d+ checks pass$/)).toBeVisible();
  });

  test('kubectl applies a manifest from GitHub @quick @sweep', async () => {
    const { page } = cluster;
    const place = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/far.yaml';
    const headers = { 'access-control-allow-origin': '*' };
    const body = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: far}\n';
    await page.route(place, (route) => route.fulfill({ headers, body }));
    await run(cluster, 'kubectl apply -f https://k8s.io/examples/far.yaml');
    await expect(cluster.terminal).toContainText('namespace/far created');
  });

  test('everything can be done with the keyboard @quick @sweep', async () => {
    const { page } = cluster;
    await cluster.target('machine:worker-1').focus();
    // Two quick presses cancel each other, although the page learns of the first one later.
    const { now } = await statusOf(page);
    await page.keyboard.press(' ');
    await page.keyboard.press(' ');
    await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now + 500_000);

    // In a paused run, the kubelet does not start it again.
    await page.keyboard.press(' ');
    await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeVisible();
    await cluster.target('component:cp-1/kube-scheduler').focus();
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    await expect(cluster.target('component:cp-1/kube-scheduler')).toHaveAttribute('data-state', 'exited');
    await cluster.target('machine:worker-1').focus();
    await page.keyboard.press(' ');
    await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
    await cluster.target('machine:worker-1').focus();
    await page.keyboard.press('x');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: /^Heal:.*worker-1/ })).toBeVisible();
    await page.keyboard.press('h');
    await expect(page.getByRole('button', { name: /^Heal:/ })).toHaveCount(0);
  });

  test('input never becomes markup @quick @sweep', async () => {
    const { page } = cluster;
    await showPanel(page, 'Internet');
    await page.getByLabel('how often').selectOption({ index: 0 });
    await page.getByLabel('address').fill('<img src=x onerror=alert(1)>');
    await page.getByRole('button', { name: 'Open', exact: true }).click();
    await expect(page.getByText('<img src=x onerror=alert(1)>').first()).toBeVisible();
    await expect(page.locator('img')).toHaveCount(0);
  });

  test('a recording of all this and of six faults replays in Node to the same hash @sweep', async () => {
    const { page } = cluster;
    // The API server's worker fetches these texts at first use. This must not change the run.
    await run(cluster, 'kubectl explain deployment.spec.strategy.type | grep enum');
    await expect(cluster.terminal).toContainText('Possible enum values:');
    await run(cluster, 'k create deploy shop --image=nginx; k create svc nodeport shop --tcp=80 --node-port=30081');
    await run(cluster, 'kubectl wait --for=condition=available deployment/shop');
    await run(cluster, 'visit http://10.0.0.21:30081/ every 500ms');
    await run(cluster, 'fault http-error 503 30% svc/shop for 5s');
    await run(cluster, 'fault monkey pods every 5s');
    await sixFaults(cluster);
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
    await dropFault(cluster, fault, target(onto), { x: 0.5, y: 0.5 });
    const lastFault = async () => (await recordingOf(page)).inputs.findLast((input) => input.kind === 'fault')?.command;
    await expect.poll(lastFault).toMatch(new RegExp(`^${fault} .*${onto.replace(/.*:/, '')}`));
  }
}

test('a dragged fault cuts the power, Heal restores it, and the timeline shows the past', async ({ page }) => {
  const cluster = await openCluster(page, SMALL);
  const machine = cluster.target('machine:worker-2');
  await dropFault(cluster, 'power-off', machine);
  await expect(machine).toHaveAttribute('data-state', 'off');
  await expect(machine).toContainText('off for');
  await expect(cluster.target('component:worker-2/kubelet')).toHaveAttribute('data-state', 'exited');

  const playhead = page.getByRole('slider', { name: 'playhead' });
  await page.keyboard.press('Space');
  await playhead.focus();
  for (let i = 0; i < 12 && (await machine.getAttribute('data-state')) === 'off'; i++)
    await page.keyboard.press('ArrowLeft');
  await expect(machine).toHaveAttribute('data-state', 'on');
  await page.getByRole('button', { name: 'back to now' }).click();
  await expect(machine).toHaveAttribute('data-state', 'off');

  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.getByRole('button', { name: /^Heal: worker-2/ }).click();
  await expect(machine).toHaveAttribute('data-state', 'on');
  await expect(cluster.target('component:worker-2/kubelet')).toHaveAttribute('data-state', 'running');
});

test('pulling a machine away cuts it off, and Escape cancels @sweep', async ({ page }) => {
  const cluster = await openCluster(page, SMALL);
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

test('commands typed during a pause run afterwards @sweep', async ({ page }) => {
  const cluster = await openCluster(page, SMALL);
  await run(cluster, 'kubectl get nodes');
  await expect(cluster.terminal).toContainText('worker-2');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.locator('.xterm:visible').click();
  await page.keyboard.type('kubectl get ns defau');
  await page.keyboard.press('Tab');
  await expect(cluster.terminal).toContainText('kubectl get ns default');
});
