// The fault menu, the chips and the toasts, on one paused cluster.
import { expect, test, type Page } from '@playwright/test';
import { boxOf, closeAllPages, openPaused, run, type ClusterPage } from './cluster-page.ts';
import { passTime, passTimeUntil, recordingOf } from './session.ts';

let cluster: ClusterPage;
let page: Page;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, hasTouch: true });
  cluster = await openPaused(page);
  await run(
    cluster,
    'for a in web api; do kubectl create deploy $a --image nginx; kubectl expose deploy $a --port 80; done; sleep 1',
  );
});

test.afterAll(closeAllPages);

const chips = () => page.getByRole('region', { name: 'active faults' });
const entry = (name: string) => page.getByRole('menuitem', { name, exact: true });
const openMenu = () => page.getByRole('button', { name: 'More faults', exact: true }).click();
const faultInputs = async () => (await recordingOf(page)).inputs.filter(({ kind }) => kind === 'fault');

/** A menu runs its command after it has closed. The clock waits for that, so the countdown doesn't depend on the machine's speed. */
async function changeFault(choose: () => Promise<void>): Promise<void> {
  const { length } = await faultInputs();
  await choose();
  await expect.poll(faultInputs).toHaveLength(length + 1);
  await passTime(page, 0.125);
}

test("the menu begins with what fits the view, and leaves out the toolbar's faults", async () => {
  const firstGroup = page.getByRole('menu').getByRole('group').first();
  await openMenu();
  await expect(firstGroup).toHaveAccessibleName('Machines');
  await expect(entry('Slow network')).toHaveAccessibleDescription('Delays every packet');
  await expect(entry('Power off')).toHaveCount(0);
  await page.getByRole('tab', { name: 'Apps' }).click();
  await openMenu();
  await expect(firstGroup).toHaveAccessibleName('Traffic of Pods and Services');
  await expect(entry('Slow network')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await page.keyboard.press('5');
  await expect(page.getByText(/^Return errors: click/)).toBeVisible();
  await page.keyboard.press('Escape');
});

test('a typed fault gets a chip that counts down and changes its size, but no toast', async () => {
  // A cutaway shows no victims, so the status line has the chips.
  await page.getByRole('tab', { name: 'Inside' }).click();
  await run(cluster, 'fault latency 3s deploy/web -> svc/api for 30s');
  await expect(page.getByRole('status').filter({ hasText: /^web → api is 3s slower$/ })).toHaveCount(1);
  await expect(page.getByText('(fault latency')).toHaveCount(0);
  const at = (await faultInputs())[0]?.at ?? 0;
  await page.evaluate((time) => window.kubarium.session()?.runUntil(time), at + 10_250_000);
  await expect(chips()).toContainText('0:20');
  const playhead = page.getByRole('slider', { name: 'playhead' });
  for (let step = 0; step < 4; step++) await playhead.press('ArrowLeft');
  await expect(chips()).toContainText('0:22');
  await playhead.press('End');
  await expect(chips()).toContainText('0:20');

  await chips()
    .getByRole('button', { name: /^Change/ })
    .press('Enter');
  await expect(page.getByRole('menuitemcheckbox', { name: '3s' })).toBeChecked();
  await expect(page.getByRole('menuitemcheckbox').first()).toBeFocused();
  await changeFault(() => page.getByRole('menuitemcheckbox', { name: '1s' }).press('Enter'));
  await expect(chips()).toContainText('web → api is 1s slower');
  await expect(chips()).toContainText('0:20');
  await chips()
    .getByRole('button', { name: /^Change/ })
    .click();
  await changeFault(() => entry('2m').click());
  await expect(chips()).toContainText('2:00');

  await run(cluster, "fault loss 10% -l 'app in (web, api)'");
  await run(cluster, 'fault partition deploy/web | deploy/api');
  await passTimeUntil(chips().getByRole('button', { name: '3 faults' }), 0.1);
  await chips().getByRole('button', { name: '3 faults' }).click();
  await page
    .getByRole('group', { name: /web ↔ api/ })
    .getByRole('menuitem', { name: 'Heal' })
    .click();
  await passTimeUntil(chips().getByRole('button', { name: '2 faults' }), 0.1);
  await chips().getByRole('button', { name: '2 faults' }).click();
  await expect(page.getByRole('group', { name: /app in \(web, api\)/ })).toBeVisible();
  await page.keyboard.press('Escape');
});

test('on a phone, a finger holds an entry and drags it, and the toast leaves Pause free', async () => {
  await page.getByRole('tab', { name: 'Machines' }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('tab', { name: 'Cluster' }).click();
  const device = await page.context().newCDPSession(page);
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: { x: number; y: number }[]) =>
    device.send('Input.dispatchTouchEvent', { type, touchPoints });
  await openMenu();
  const from = await boxOf(entry('Kill process'));
  await touch('touchStart', { x: from.x + 99, y: from.y + 9 });
  await expect(entry('Kill process')).toHaveAttribute('data-held');
  await touch('touchMove', { x: from.x + 99, y: from.y - 40 });
  await expect(page.getByRole('menu')).toHaveCSS('opacity', '0');
  const to = await boxOf(cluster.target('component:worker-1/kubelet'));
  await touch('touchMove', { x: to.x + to.width / 2, y: to.y + to.height / 2 });
  await touch('touchEnd');
  const toast = page.getByText('(fault kill worker-1/kubelet)');
  await passTimeUntil(toast, 0.1);
  const bar = await boxOf(page.getByRole('banner'));
  expect((await boxOf(toast)).y).toBeGreaterThan(bar.y + bar.height);
});
