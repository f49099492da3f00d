// A cluster that is too large for a card per machine: its workers are tiles.
import { expect, test, type Page } from '@playwright/test';
import { boxOf, closeAllPages, dropFault, openCluster, run, type ClusterPage } from './cluster-page.ts';
import { pauseRun, resumeRun, statusOf } from './session.ts';

test.describe.configure({ mode: 'serial' });

/** Enough for machines to share Web Workers, and for tiles without names. */
const WORKERS = 151;

let cluster: ClusterPage;
let page: Page;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  cluster = await openCluster(page, `#controlPlanes=1&workers=${WORKERS}`);
});

test.afterAll(closeAllPages);

const machine = (name: string) => cluster.target(`machine:${name}`);
const title = () => page.getByRole('complementary', { name: 'inspector' }).getByRole('heading', { level: 2 });

test('the page lets machines share workers, and a click opens a tile @sweep', async () => {
  expect((await statusOf(page)).placement).toBe('pool');
  await expect(cluster.target('component:worker-100/kubelet')).toHaveCount(0);
  await machine('worker-100').click();
  await expect(title()).toHaveText('worker-100');
  await cluster.target('component:worker-100/kubelet').click();
  await expect(title()).toHaveText('kubelet on worker-100');
});

test('the arrow keys go from worker to worker, and Enter selects one @sweep', async () => {
  await expect(page.getByRole('group', { name: /^151 workers; / })).toHaveCount(1);
  await machine('worker-1').press('ArrowRight');
  await expect(machine('worker-2')).toBeFocused();
  await machine('worker-2').press('Enter');
  await expect(title()).toHaveText('worker-2');
  await page.getByRole('button', { name: 'Close the inspector' }).click();
});

test('a fault falls on the machine under the pointer; Belief shows who has not heard of it @sweep', async () => {
  // After 40 s, the control plane notices.
  await pauseRun(page);
  await dropFault(cluster, 'power-off', machine('worker-57'));
  await expect(machine('worker-57')).toHaveAttribute('data-state', 'off');
  await page.keyboard.press('b');
  await expect(machine('worker-57')).toHaveAttribute('data-state', 'on');
  await expect(machine('worker-57')).toHaveAttribute('title', /Node Ready/);
  await page.keyboard.press('b');
  await expect(machine('worker-57')).toHaveAttribute('data-state', 'off');
  await resumeRun(page);
});

test('a zoomed map has the cards of a small cluster, and a click selects a pod @sweep', async () => {
  await run(cluster, `kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"worker-80"}}'`);
  await machine('worker-80').hover();
  while ((await boxOf(machine('worker-80'))).width < 420) await page.mouse.wheel(0, -100);
  await expect(cluster.target('component:worker-80/kubelet')).toBeVisible();
  await page.getByRole('main').locator('[data-shape="running"]').filter({ hasText: 'web: ' }).click();
  await expect(title()).toHaveText('web');
});
