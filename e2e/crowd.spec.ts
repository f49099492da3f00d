// The picture for many machines: zones, nodes and Pods in groups, above a folded control plane.
import { expect, test, type Page } from '@playwright/test';
import { boxOf, dropFault, openCluster, openPaused, run, type ClusterPage } from './cluster-page.ts';
import { passTime, passTimeUntil, pauseRun, statusOf } from './session.ts';

const titleOf = (page: Page) =>
  page.getByRole('complementary', { name: 'inspector' }).getByRole('heading', { level: 2 });

/** Drains the node of a Pod of cart, whose PodDisruptionBudget allows no eviction. */
async function expectVerdictOnDrain(cluster: ClusterPage, host: string): Promise<void> {
  const { page } = cluster;
  const panel = page.getByRole('complementary', { name: 'After the drain' });
  await expect(panel).toBeHidden();
  await run(cluster, `kubectl drain ${host} --ignore-daemonsets --delete-emptydir-data --timeout=1s`);
  await expect(panel).toContainText('No verdict yet');
  await expect(panel).toContainText('A simulation of scheduling, not of your programs.');
  await panel.getByRole('button', { name: 'Skip to the verdict' }).press('Enter');
  await expect(page.locator('[data-says]')).toContainText(
    `PodDisruptionBudget default/cart blocks the drain of ${host}.`,
  );
  await expect(panel.locator(':focus')).toContainText('Kept a Ready Pod');

  const why = panel.getByRole('button', { name: 'Why? default/cart', exact: true });
  await why.press('Enter');
  await expect(page.locator('[data-panel="inspector"] :focus')).toContainText('allows no evictions');
  await page.keyboard.press('Escape');
  await expect(why).toBeFocused();

  const title = panel.getByRole('button', { name: 'After the drain' });
  await title.click();
  await expect(why).toBeHidden();
  await title.click();
  await expect(why).toBeVisible();

  await page.getByRole('slider', { name: 'playhead' }).press('Home');
  await expect(panel).toBeHidden();
  await page.getByRole('slider', { name: 'playhead' }).press('End');
  await expect(why).toBeVisible();
}

test('a large cluster is drawn by zone, with a search, a zoom, a verdict on a drain and faults on its zones', async ({
  page,
}) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=13&zones=3&nodes=light&placement=in-thread');
  const machine = (name: string) => cluster.target(`machine:${name}`);
  await run(cluster, 'kubectl create deployment cart --image=nginx --replicas=2');
  await run(cluster, 'kubectl create deployment cart-cache --image=nginx --replicas=3');
  await run(cluster, 'kubectl create pdb cart --selector=app=cart --min-available=2');
  await passTime(page, 5);

  const found = page.locator('[data-found="true"]');
  await page.getByRole('group', { name: 'legend' }).getByRole('button', { name: 'cart-cache' }).click();
  await expect(found).toHaveCount(3);
  await page.keyboard.press('/');
  await page.keyboard.type('cart');
  await expect(found).toHaveCount(2);
  await expect(page.getByRole('main').getByRole('status')).toHaveText(/^2 Pods on 2 nodes in \d zones?$/);

  const host = (await found.first().getAttribute('data-host')) ?? '';
  await machine(host).press('+');
  await expect(machine(host)).toContainText(/CPU [\d.]+ of \d+ requested.*cart-/);
  await expect(machine(host)).toBeFocused();
  await page.keyboard.press('0');
  await expect(page.locator('[data-target^="machine:worker-"]')).toHaveCount(13);

  await test.step('the panel waits for the outcome of a drain, explains it, and follows the playhead', () =>
    expectVerdictOnDrain(cluster, host));
  await expect(machine(host)).toContainText(/cordoned.*CPU \d+%/);
  await run(cluster, `kubectl run big --image=nginx --overrides='{"spec":{"nodeSelector":{"size":"big"}}}'`);
  await passTimeUntil(page.getByRole('button', { name: '1 Pending' }));

  const zone = cluster.target('zone:central-1b');
  await dropFault(cluster, 'power-off', zone.getByRole('heading'));
  await expect(zone.locator('[data-state="off"][data-target]')).toHaveCount(4);
  await zone.getByRole('button', { name: /^Heal/ }).click();
  await expect(machine('worker-2')).toHaveAttribute('data-state', 'on');
  await machine('worker-2').press('ArrowUp');
  await expect(zone).toBeFocused();
  await page.keyboard.press('e');
  await page.keyboard.press('Enter');
  await expect(zone).toHaveAccessibleName('zone central-1b, 4 nodes, zone outage');

  await dropFault(cluster, 'power-off', machine('cp-1'));
  await expect(machine('cp-1')).toHaveAttribute('data-state', 'off');
  await page.getByRole('button', { name: 'Control plane', expanded: false }).click();
  await cluster.target('component:cp-1/etcd').click();
  await expect(titleOf(page)).toHaveText('etcd on cp-1');
});

test('151 workers share Web Workers, and each can be selected, zoomed into and broken @sweep', async ({ page }) => {
  // Enough for machines to share Web Workers, and for nodes without names.
  const cluster = await openCluster(page, '#controlPlanes=1&workers=151');
  const machine = (name: string) => cluster.target(`machine:${name}`);
  await pauseRun(page);
  expect((await statusOf(page)).placement).toBe('pool');

  await test.step('all fit the pane, and a double click zooms into one', async () => {
    await expect(machine('worker-151')).toBeInViewport({ ratio: 1 });
    await expect(cluster.target('component:worker-100/kubelet')).toHaveCount(0);
    await machine('worker-100').dblclick();
    await expect(titleOf(page)).toHaveText('worker-100');
    await cluster.target('component:worker-100/kubelet').click();
    await expect(titleOf(page)).toHaveText('kubelet on worker-100');
    await page.getByRole('button', { name: /^All nodes/ }).click();
  });

  await test.step('the arrow keys go from worker to worker, and Enter selects one', async () => {
    await expect(page.getByRole('group', { name: /^151 workers; / })).toHaveCount(1);
    await machine('worker-1').press('ArrowDown');
    await expect(machine('worker-2')).toBeFocused();
    await machine('worker-2').press('Enter');
    await expect(titleOf(page)).toHaveText('worker-2');
    await page.getByRole('button', { name: 'Close the inspector' }).click();
  });

  await test.step('a fault falls on the machine under the pointer; Belief shows who has not heard of it', async () => {
    await dropFault(cluster, 'power-off', machine('worker-57'));
    await expect(machine('worker-57')).toHaveAttribute('data-state', 'off');
    await page.keyboard.press('b');
    await expect(machine('worker-57')).toHaveAttribute('data-state', 'on');
    await expect(machine('worker-57')).toHaveAttribute('title', /Node Ready/);
    await page.keyboard.press('b');
    await expect(machine('worker-57')).toHaveAttribute('data-state', 'off');
  });

  await test.step('the wheel zooms into a node, where a click selects a Pod', async () => {
    await run(cluster, `kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"worker-80"}}'`);
    await passTime(page, 2);
    await machine('worker-80').hover();
    await page.mouse.wheel(0, -100);
    await expect.poll(async () => (await boxOf(machine('worker-80'))).width).toBeGreaterThan(600);
    await machine('worker-80').getByRole('button', { name: 'web', exact: true }).click();
    await expect(titleOf(page)).toHaveText('web');
  });
});
