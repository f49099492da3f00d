// The basic things to do with a cluster: apply a manifest, send requests, inject a fault, and look at the past.
import { ONE_WORKER, openCluster, run, RUNNING_PODS, showPanel } from '../cluster-page.ts';
import { passTime, passTimeUntil, statusOf } from '../session.ts';
import { applyFault } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test("the editor's manifest spreads its Pods, which serve requests and explain themselves", async ({ page }) => {
  const cluster = await pauseAfterBoot(page, '#controlPlanes=1&workers=3&placement=in-thread');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByRole('button', { name: 'Apply' }).click();
  await passTimeUntil(cluster.terminal.getByText('deployment.apps/web created'));
  await passTimeUntil(page.locator(RUNNING_PODS).nth(5), 2);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(6);
  for (const worker of ['worker-1', 'worker-2', 'worker-3'])
    await expect(cluster.target(`machine:${worker}`).locator(RUNNING_PODS)).toHaveCount(2);

  await run(cluster, 'kubectl wait --for=condition=available deployment/web');
  // kube-proxy needs up to a second to learn the endpoints.
  await passTime(page, 2);
  await showPanel(page, 'Internet');
  const open = page.getByRole('button', { name: 'Open', exact: true });
  await page.getByLabel('address').fill('<img src=x onerror=alert(1)>');
  await open.click();
  await passTimeUntil(page.getByText('<img src=x onerror=alert(1)>'));
  await expect(page.locator('img')).toHaveCount(0);

  await page.getByLabel('address').fill('http://10.0.0.21:30080/');
  await open.click();
  await passTimeUntil(page.getByText('Welcome to nginx!'));
  await page.getByLabel('how often').selectOption('every 500 ms');
  await open.click();
  const visits = page.getByRole('list', { name: 'recurring requests' });
  await passTime(page, 2);
  await expect(visits).toContainText(/\d served/);
  await page.getByTitle('Show its path through the cluster').first().click();
  await expect(page.getByRole('list', { name: 'path of the request' })).toContainText('accepted the connection');
  await visits.getByRole('button', { name: 'Stop' }).click();
  await passTime(page, 1);
  await expect(visits).toHaveCount(0);

  await page.locator(RUNNING_PODS).first().click();
  await expect(page.getByText('you typed')).toBeVisible();
  await page.getByText('3 of 4 nodes fit').click();
  await expect(page.getByRole('region', { name: 'Inside the scheduler' })).toContainText('worker-3');
  await page.getByRole('tab', { name: 'Machines' }).click();
  await showPanel(page, 'Checks');
  await expect(page.getByText(/^\d+ checks pass$/)).toBeVisible();
});

test('kubectl reaches GitHub and the dashboard, keys pause, break and heal, and the timeline shows the past', async ({
  page,
  context,
}) => {
  const cluster = await openCluster(page, ONE_WORKER);
  const machine = cluster.target('machine:worker-1');
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  context.route(
    /^https:\/\/raw\.githubusercontent\.com\/kubernetes\/website\/main\/content\/en\/examples\/far\.yaml$/,
    () => new Response('apiVersion: v1\nkind: Namespace\nmetadata: {name: far}\n'),
  );
  await run(cluster, 'kubectl apply -f https://k8s.io/examples/far.yaml');
  await expect(cluster.terminal).toContainText('namespace/far created');

  const dashboard = page.getByRole('tab', { name: 'Dashboard' });
  await expect(dashboard).toHaveAttribute('aria-selected', 'false');
  await run(cluster, 'minikube dashboard');
  await expect(dashboard).toHaveAttribute('aria-selected', 'true');

  // Two quick presses cancel each other, although the page learns of the first one later.
  const { now } = await statusOf(page);
  await machine.evaluate((element) => {
    element.focus();
    for (const _ of [1, 2])
      element.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', code: 'Space', bubbles: true }));
  });
  await expect.poll(async () => (await statusOf(page)).now).toBeGreaterThan(now + 500_000);

  // In a paused run, the kubelet doesn't restart the scheduler.
  await page.keyboard.press('Space');
  await expect(button('Run')).toBeVisible();
  await cluster.target('component:cp-1/kube-scheduler').press('k');
  await page.keyboard.press('Enter');
  await expect(cluster.target('component:cp-1/kube-scheduler')).toHaveAttribute('data-state', 'exited');
  await machine.press('Space');
  await expect(button('Pause')).toBeVisible();
  await machine.press('x');
  await page.keyboard.press('Enter');
  await expect(button(/^Heal:.*worker-1/)).toBeVisible();
  await page.keyboard.press('h');
  await expect(button(/^Heal:/)).toHaveCount(0);

  await applyFault(cluster, 'power-off', machine);
  await passTime(page, 1);
  await expect(machine).toHaveAttribute('data-state', 'off');
  await page.getByRole('slider', { name: 'playhead' }).focus();
  for (let i = 0; i < 12 && (await machine.getAttribute('data-state')) === 'off'; i++)
    await page.keyboard.press('ArrowLeft');
  await expect(machine).toHaveAttribute('data-state', 'on');
  await page.getByRole('button', { name: 'back to now' }).click();
  await expect(machine).toHaveAttribute('data-state', 'off');
  await button('Run').click();
  await button(/^Heal: worker-1/).click();
  await expect(machine).toHaveAttribute('data-state', 'on');
});

test('Tab completes a name while the run is paused @sweep', async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
  await run(cluster, 'kubectl get nodes');
  await expect(cluster.terminal).toContainText('worker-1');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.locator('.xterm:visible').click();
  await page.keyboard.type('kubectl get ns defau');
  await page.keyboard.press('Tab');
  await expect(cluster.terminal).toContainText('kubectl get ns default');
});
