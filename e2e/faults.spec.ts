// Faults from the toolbar, from the keyboard and from the terminal, on one page that stays open from test to test.
import { expect, test, type Page } from '@playwright/test';
import {
  BARE,
  boxOf,
  choose,
  closeAllPages,
  dropFault,
  faultChips,
  openCluster,
  SMALL,
  type ClusterPage,
} from './cluster-page.ts';

let cluster: ClusterPage;
let page: Page;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
});

test.afterAll(closeAllPages);

const machine = (name: string) => cluster.target(`machine:${name}`);
const fault = (label: string) => page.getByRole('button', { name: label, exact: true });
const card = () => page.getByRole('region', { name: /^preview/ }).getByRole('heading', { level: 3 });
const toast = (text: string | RegExp) => page.getByText(text).first();

test('three common faults come first; the page remembers that all were opened', async () => {
  await page.goto(`./${BARE}`);
  const items = page.locator('[data-fault]');
  await expect(items).toHaveText(['Power off', 'Cut network', 'Kill process']);
  await choose(page, 'Keep all faults in the toolbar', 'More faults');
  await expect(items).toHaveCount(22);
  await page.goto('about:blank');
  cluster = await openCluster(page, SMALL);
  await expect(items).toHaveCount(22);
  const labels = await items.locator('span').allInnerTexts();
  expect(new Set(labels).size).toBe(labels.length);
  for (const label of await items.locator('span').all())
    expect(await label.evaluate((span) => span.scrollWidth <= span.clientWidth && span.clientHeight < 24)).toBe(true);
  await choose(page, 'Keep three faults in the toolbar', 'More faults');
  await expect(items).toHaveCount(3);
});

test('a clicked fault waits for a target, says so, and is put on the machine that is clicked', async () => {
  await fault('Power off').click();
  await expect(page.getByText('Power off: click a machine (or ↓ and Enter), Esc to cancel')).toBeVisible();
  await expect(machine('worker-2')).toHaveAttribute('data-accepts', 'power-off');
  await expect(cluster.target('component:worker-2/kubelet')).not.toHaveAttribute('data-accepts');
  await page.keyboard.press('Escape');
  await expect(page.getByText('Esc to cancel')).toHaveCount(0);

  await fault('Power off').click();
  await machine('worker-2').hover({ position: { x: 100, y: 10 } });
  await expect(card()).toHaveText('Power off: worker-2');
  await machine('worker-2').click({ position: { x: 100, y: 10 } });
  await expect(machine('worker-2')).toHaveAttribute('data-state', 'off');
  await expect(page.getByText('Esc to cancel')).toHaveCount(0);
});

test('a heal says what is true now, and what is still broken', async () => {
  await dropFault(cluster, 'power-off', machine('worker-1'));
  await expect(machine('worker-1')).toHaveAttribute('data-state', 'off');
  await page.getByRole('button', { name: 'Heal: worker-2 is powered off' }).click();
  await expect(toast('worker-2 is powered on again. Still broken: worker-1 is powered off.')).toBeVisible();
  await expect(machine('worker-2')).toHaveAttribute('data-state', 'on');
  await dropFault(cluster, 'power-off', machine('worker-2'));
  await page.getByRole('button', { name: 'Heal all' }).click();
  await expect(toast('2 faults were healed. Everything is healed.')).toBeVisible();
  await expect(faultChips(page)).toHaveCount(0);
});

test('a heal also repairs a fault that the page does not show yet', async () => {
  await page.evaluate(async () => {
    await window.kubarium.session()?.input({ kind: 'fault', command: 'power-off worker-2' });
    // Any other key ends the wait for a word.
    for (const key of ['h', 'Tab']) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  await expect(toast('worker-2 is powered on again. Everything is healed.')).toBeVisible();
  await page.keyboard.press('h');
  await expect(toast('Nothing is broken')).toBeVisible();
});

test('a fault that makes no sense on a target is refused with the reason', async () => {
  await dropFault(cluster, 'torn-write', machine('worker-1'));
  await expect(toast('No etcd runs on worker-1, and nothing else there waits for the disk.')).toBeVisible();
  await expect(faultChips(page)).toHaveCount(0);
});

test('the keyboard arms a fault, previews it on each stop and puts it there', async () => {
  await page
    .getByRole('button', { name: 'Reality' })
    .or(page.getByRole('tab', { name: 'Reality' }))
    .focus();
  await page.keyboard.press('x');
  await expect(
    page.getByText('Cut network: click a machine, a link or a Pod (or ↓ and Enter), Esc to cancel'),
  ).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('[data-target]:focus')).toHaveCount(1);
  await machine('worker-2').focus();
  await expect(card()).toHaveText('Cut network: worker-2');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^Heal: traffic is blocked between worker-2/ })).toBeVisible();
  await machine('worker-2').focus();
  await page.keyboard.press('h');
  await expect(faultChips(page)).toHaveCount(0);
});

test('the terminal lists the faults with the same words, and the page says what became true', async () => {
  const type = async (line: string): Promise<void> => {
    await page.locator('.xterm:visible').click();
    await page.keyboard.type(`${line}\n`);
  };
  await choose(page, 'Enlarge', 'More terminals');
  await type('fault');
  for (const label of ['Power off', 'Cut network', 'Slow disk']) await expect(cluster.terminal).toContainText(label);
  await page.getByRole('button', { name: 'Shrink' }).click();
  await type('clear');
  await type('fault burn cp-1');
  await expect(cluster.terminal).toContainText('unknown fault "burn"');
  await type('fault pause worker-1/kubelet');
  await page.getByRole('button', { name: 'Change: kubelet on worker-1 is paused' }).click();
  await expect(page.getByRole('menuitem')).toHaveAccessibleDescription('fault pause worker-1/kubelet');
  await page.keyboard.press('Escape');
  await type('fault heal all');
  await expect(toast('kubelet on worker-1 is running again. Everything is healed.')).toBeVisible();
});

test('touch: a tap arms, a tap on the map injects', async ({ browser }) => {
  await page.close();
  const context = await browser.newContext({ hasTouch: true, viewport: { width: 1280, height: 800 } });
  const touched = await openCluster(await context.newPage(), SMALL);
  await touched.page.getByRole('button', { name: 'Power off', exact: true }).tap();
  const box = await boxOf(touched.target('machine:worker-1'));
  await touched.page.touchscreen.tap(box.x + box.width - 30, box.y + 10);
  await expect(touched.target('machine:worker-1')).toHaveAttribute('data-state', 'off');
  await context.close();
});
