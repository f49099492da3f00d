import type { Page } from '@playwright/test';
import { run, RUNNING_PODS, showPanel, SMALL, type ClusterPage } from '../cluster-page.ts';
import { passTime, passTimeUntil, pauseRun, resumeRun } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

function partsOf(page: Page) {
  const map = page.getByRole('main');
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  return {
    map,
    inspector,
    title: inspector.getByRole('heading', { level: 2 }),
    pod: (name: string) => map.locator('[data-shape]').filter({ hasText: `${name}: ` }),
  };
}

test('the map shows commands, faults and requests, and follows the keyboard and the dashboard', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, SMALL);
  await expectTrailAndFaults(cluster);
  await expectKeyboardToSelectEachPart(cluster);
  await page.keyboard.press('Escape');
  await expectDashboardToFrameAndAct(cluster);
  await expectForwardedRequest(cluster);
  await expectForgottenPodOnlyInReality(cluster);
});

async function expectTrailAndFaults(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { map } = partsOf(page);
  await expect(cluster.target('machine:internet')).toHaveAccessibleName(/^Visitors/);
  const wire = map.locator('[data-uplink="cp-1/kube-apiserver>cp-1"]');
  await expect(wire).toHaveAttribute('data-health', 'up');
  await run(cluster, 'kubectl create deployment trail --image=nginx');
  await passTime(page, 2);
  await expect(map.locator('[data-did]')).toHaveText([
    '3 stored the change',
    '2 checked the change',
    '4 created 1 Pod',
    /^5 chose worker-\d$/,
    '6 starts a Pod',
  ]);
  await run(cluster, 'kubectl delete deployment trail');
  await run(cluster, 'fault pause worker-2/kubelet');
  await passTime(page, 14);
  await expect(map.locator('[data-did], [data-trail]')).toHaveCount(0);
  await expect(map.locator('[data-heartbeat=late]')).toHaveCount(1);
  await expect(cluster.target('machine:worker-2')).toHaveAccessibleName(/no heartbeat/);
  await run(cluster, 'fault pause cp-1/etcd');
  await expect(wire).toHaveAttribute('data-health', 'broken');
  await run(cluster, 'fault heal all');
  await passTimeUntil(
    map.filter({ hasNot: page.locator(`[data-heartbeat=late], [data-health=broken], ${RUNNING_PODS}`) }),
    3,
  );
}

async function expectKeyboardToSelectEachPart(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { map, title } = partsOf(page);
  const targets = await map
    .locator('[data-target]:not([data-shape])')
    .evaluateAll((all) => all.map((part) => [part.getAttribute('data-target'), part.getAttribute('aria-label')]));
  expect(targets.length).toBeGreaterThan(20);
  for (const [target, label] of targets) {
    expect(label, target ?? '').toBeTruthy();
    expect(label).not.toContain('term 0');
  }
  // One of each sort: machines differ by their numbers.
  const sorts = new Map(targets.map(([target]) => [target?.replace(/\d+/g, ''), target]));
  for (const target of sorts.values()) {
    // Unlike a browser, happy-dom would focus any element.
    await expect(cluster.target(target ?? '').and(page.locator('button, [tabindex]'))).toBeAttached();
    await cluster.target(target ?? '').press('Enter');
    const name = (target ?? '').replace(/^\w+:/, '').replace('door', 'your kubectl');
    await expect(title).toHaveText(name.replace(/(.*)\/(.*)/, '$2 on $1').replace('|', ' — '));
  }
}

/** A workload that is selected in the dashboard frames its Pods, and the dashboard's keys act on it. */
async function expectDashboardToFrameAndAct(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { map, inspector, title, pod } = partsOf(page);
  await run(cluster, 'kubectl create deployment site --image=nginx --replicas=3');
  await run(cluster, 'kubectl run alone --image=nginx');
  await passTime(page, 10);
  await resumeRun(page);
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  const row = page.getByRole('row', { name: /site Deployment 3\/3 ready/ });
  await expect(row).toBeVisible();
  await row.click();
  await expect(title).toHaveText('site');
  await expect(inspector).toContainText('All 3 desired Pods are Ready.');
  await expect(map.locator('[data-frame="thin"]')).toHaveCount(3);
  await expect(pod('alone')).toHaveAttribute('data-frame', 'none');

  // The keys of k9s.
  await page.keyboard.press('s');
  await page.getByRole('spinbutton', { name: 'replicas' }).fill('1');
  await page.keyboard.press('Enter');
  await expect(page.getByText('deployment.apps/site scaled')).toBeVisible();
  await expect(page.getByRole('row', { name: /site Deployment 1\/1 ready/ })).toBeVisible();
  await page.keyboard.press('d');
  await expect(page.getByLabel('Describe')).toContainText('Replicas:');
  await run(cluster, 'kubectl delete deployment/site && kubectl run other --image=nginx');
  await expect(page.getByText('This object no longer exists.')).toBeVisible();

  // Two rows are deleted together.
  await page.getByRole('button', { name: '‹ Back' }).click();
  await page.getByRole('checkbox', { name: 'mark alone' }).check();
  await page.getByRole('checkbox', { name: 'mark other' }).check();
  await page.getByRole('button', { name: 'Delete', exact: true }).click();
  await page.getByRole('alertdialog', { name: 'Delete 2 pods?' }).getByRole('button', { name: 'Delete' }).click();
  await expect(page.getByText('pod "alone" deleted')).toBeVisible();
  await expect(page.getByRole('checkbox', { name: 'mark other' })).toHaveCount(0);
  await pauseRun(page);
}

async function expectForwardedRequest(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { map, pod } = partsOf(page);
  await run(
    cluster,
    `kubectl run web --image=nginx --port=80 --overrides='{"spec":{"nodeName":"worker-2"}}' && kubectl expose pod web --type=NodePort`,
  );
  await passTimeUntil(pod('web').and(page.locator(RUNNING_PODS)));
  await showPanel(page, 'Internet');
  const lanes = map.locator('[data-lane*=">"]');
  await expect(lanes).toHaveCount(0);
  // kube-proxy needs up to a second to learn the endpoint.
  await passTime(page, 2);
  await page.getByLabel('how often').selectOption('every 500 ms');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await passTime(page, 3);
  await expect
    .poll(() => lanes.evaluateAll((all) => all.map((lane) => lane.getAttribute('data-lane'))))
    .toEqual(['internet>worker-1', 'worker-1>worker-2']);
  const requests = map.getByRole('group', { name: 'requests' });
  await expect(requests).toHaveText('100% served');
  await expect(requests).toHaveAttribute('title', 'The last ten seconds');
  await page.getByRole('list', { name: 'recurring requests' }).getByRole('button', { name: 'Stop' }).click();
  await passTime(page, 15);
  await expect(requests).toHaveAttribute('title', 'All requests so far');
}

/** The Pod `web` is running on worker-2. */
async function expectForgottenPodOnlyInReality(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { map, pod } = partsOf(page);
  await run(cluster, 'fault pause worker-2/kubelet');
  await run(cluster, 'kubectl delete pod web --force --grace-period=0');
  await run(cluster, 'clear');
  await run(cluster, 'kubectl get pods');
  await expect(cluster.terminal).toContainText('No resources found');
  await expect(pod('web')).toHaveAttribute('data-shape', 'running');
  await run(cluster, 'ssh worker-2 crictl ps | grep default');
  await expect(cluster.terminal).toContainText(/Running\s+web/);

  await page.keyboard.press('Escape');
  await page.keyboard.press('b');
  await expect(pod('web')).toHaveCount(0);
  await expect(cluster.target('machine:worker-2')).toContainText('Node Ready');
  await page.getByRole('tab', { name: 'Reality' }).click();
  await expect(pod('web')).toHaveCount(1);
  await run(cluster, 'fault heal all');
  await passTimeUntil(map.filter({ hasNot: page.locator('[data-shape]', { hasText: 'web: ' }) }), 2);
  await expect(pod('web')).toHaveCount(0);
}
