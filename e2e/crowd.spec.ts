// A cluster that is too large for an element per machine: a canvas draws the workers.
import { expect, test, type Page } from '@playwright/test';
import { machinesOf } from '../src/cluster/machines.ts';
import { parseTopology } from '../src/cluster/topology.ts';
import { layoutOf } from '../src/ui/stores/map-layout.ts';
import { boxOf, dropFault, openCluster, run, type Box, type ClusterPage } from './cluster-page.ts';
import { pauseRun, resumeRun, statusOf } from './session.ts';

test.describe.configure({ mode: 'serial' });

const WORKERS = 151;
const { places } = layoutOf(machinesOf(parseTopology({ controlPlanes: 1, workers: WORKERS })).hosts);

let cluster: ClusterPage;
let page: Page;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  cluster = await openCluster(page, `#controlPlanes=1&workers=${WORKERS}`);
});

test.afterAll(() => page.close());

const map = () => page.getByRole('main');
const machine = (name: string) => cluster.target(`machine:${name}`);
const title = () => page.getByRole('complementary', { name: 'inspector' }).getByRole('heading', { level: 2 });

/** The place of a worker on the screen. It may have no element. */
async function placeOf(name: string): Promise<Box> {
  const place = places.get(name);
  if (place === undefined) throw new Error(`no ${name}`);
  const pane = await boxOf(map());
  const style = (await map().locator('.react-flow__viewport').getAttribute('style')) ?? '';
  const [x = 0, y = 0, zoom = 0] = (style.match(/-?[\d.]+/g) ?? []).map(Number);
  return {
    x: pane.x + x + place.x * zoom,
    y: pane.y + y + place.y * zoom,
    width: place.width * zoom,
    height: place.height * zoom,
  };
}

async function middleOf(name: string): Promise<readonly [number, number]> {
  const { x, y, width, height } = await placeOf(name);
  return [x + width / 2, y + height / 2];
}

/** The colour of the canvas in the lower right corner of a worker, where it has no pods. */
async function colourOf(name: string): Promise<readonly number[]> {
  const { x, y, width, height } = await placeOf(name);
  const pane = await boxOf(map());
  return map()
    .locator('canvas')
    .first()
    .evaluate(
      (canvas: HTMLCanvasElement, at) => [...(canvas.getContext('2d')?.getImageData(at[0], at[1], 1, 1).data ?? [])],
      [Math.round(x - pane.x + width) - 3, Math.round(y - pane.y + height) - 3] as const,
    );
}

test('the page lets machines share workers, and a click selects a machine', async () => {
  expect((await statusOf(page)).placement).toBe('pool');
  await expect(machine('worker-100')).toHaveCount(0);
  await page.mouse.click(...(await middleOf('worker-100')));
  await expect(title()).toHaveText('worker-100');
});

test('the arrow keys go from worker to worker, and Enter selects one', async () => {
  await expect(page.getByRole('group', { name: /^151 workers; / })).toHaveCount(1);
  await machine('worker-100').press('ArrowDown');
  await expect(machine('worker-101')).toBeFocused();
  await machine('worker-101').press('Enter');
  await expect(title()).toHaveText('worker-101');
});

test('a fault falls on the machine under the pointer; Belief shows who has not heard of it', async () => {
  // The map makes room for the inspector when the pointer leaves it.
  await page.mouse.move(0, 0);
  await expect(machine('registry')).toBeInViewport({ ratio: 0.9 });
  await expect.poll(() => colourOf('worker-57')).toEqual([255, 255, 255, 255]);
  // After 40 s, the control plane notices.
  await pauseRun(page);
  await dropFault(cluster, 'power-off', await placeOf('worker-57'));
  await page.mouse.move(...(await middleOf('worker-57')));
  await expect(machine('worker-57')).toHaveAttribute('data-state', 'off');
  await expect.poll(() => colourOf('worker-57')).toEqual([42, 45, 51, 255]);
  await page.keyboard.press('b');
  await expect.poll(() => colourOf('worker-57')).toEqual([255, 255, 255, 255]);
  await expect(machine('worker-57')).toContainText('Node Ready');
  await page.keyboard.press('b');
  await expect.poll(() => colourOf('worker-57')).toEqual([42, 45, 51, 255]);
  await resumeRun(page);
});

test('a zoomed map has the cards of a small cluster, and a click selects a pod', async () => {
  await run(cluster, `kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"worker-80"}}'`);
  await page.mouse.move(...(await middleOf('worker-80')));
  while ((await placeOf('worker-80')).width < 150) await page.mouse.wheel(0, -100);
  const web = map().locator('[data-shape="running"]').filter({ hasText: 'web: ' });
  await web.click();
  await expect(title()).toHaveText('web');
  await cluster.target('component:worker-80/kubelet').click();
  await expect(title()).toHaveText('kubelet on worker-80');
});
