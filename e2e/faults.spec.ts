// Faults by mouse, keyboard and finger. page/faults.full.test.ts checks what the page says about them.
import { expect, test, type Locator } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, choose, dropFault, faultChips, openPaused, run } from './cluster-page.ts';
import { becomePhone, watchToasts } from './fault-page.ts';
import { passTime } from './session.ts';

test('the mouse, the keyboard and a finger inject faults', async ({ page }) => {
  const cluster = await openPaused(page);
  const machine = (name: string) => cluster.target(`machine:${name}`);
  const moreFaults = page.getByRole('button', { name: 'More faults', exact: true });
  const preview = page.getByRole('region', { name: /^preview/ }).getByRole('heading', { level: 3 });
  const lastToast = await watchToasts(page);
  await run(cluster, 'kubectl create deployment web --image=nginx --replicas=2');
  await passTime(page, 5);

  await test.step('every label fits the toolbar', async () => {
    await choose(page, 'Keep all faults in the toolbar', 'More faults');
    await expect(page.locator('[data-fault]')).toHaveCount(22);
    const cutLabels = await page
      .locator('[data-fault] span')
      .evaluateAll((labels) =>
        labels
          .filter((label) => label.scrollWidth > label.clientWidth || label.clientHeight >= 24)
          .map((label) => label.textContent),
      );
    expect(cutLabels).toEqual([]);
    await choose(page, 'Keep three faults in the toolbar', 'More faults');
  });

  await test.step('a fault is dragged out of the menu, and the target rejects it', async () => {
    await dropFault(cluster, 'torn-write', machine('worker-1'));
    await expect.poll(async () => (await lastToast()).text).toContain('No etcd runs on worker-1');
  });

  await test.step('the keyboard arms a fault, previews it on each stop and injects it', async () => {
    await page.getByRole('tab', { name: 'Machines' }).press('x');
    await expect(
      page.getByText('Cut network: click a machine, a link or a Pod (or ↓ and Enter), Esc to cancel'),
    ).toBeVisible();
    await page.keyboard.press('ArrowDown');
    await expect(page.locator('[data-target]:focus')).toHaveCount(1);
    await machine('worker-2').focus();
    await expect(preview).toHaveText('Cut network: worker-2');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: /^Heal: traffic is blocked between worker-2/ })).toBeVisible();
    await machine('worker-2').press('h');
    await expect(faultChips(page)).toHaveCount(0);
  });

  await test.step('the keyboard switches the chaos monkey on and off', async () => {
    const toggle = page.getByRole('menuitemcheckbox', { name: /Chaos monkey/ });
    await moreFaults.press('Enter');
    await toggle.press('Enter');
    await expect(page.getByLabel('Scope')).toBeFocused();
    for (const key of ['ArrowDown', 'Tab', 'ArrowUp']) await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toContainText('fault monkey pods every 10s');
    await page.getByRole('button', { name: 'Start', exact: true }).press('Enter');
    await expect(page.getByRole('region', { name: 'active faults' })).toBeVisible();
    await passTime(page, 11);
    await moreFaults.press('Enter');
    await toggle.press('Enter');
    const summary = page.getByRole('region', { name: 'Chaos monkey summary' });
    await expect(summary).toContainText('It injected');
    await expectAccessible(page, '[aria-label="Chaos monkey summary"]');
    await summary.getByRole('button', { name: 'Close' }).click();
  });

  const device = await page.context().newCDPSession(page);
  await device.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: { x: number; y: number }[]) =>
    device.send('Input.dispatchTouchEvent', { type, touchPoints });

  await test.step('a tap arms a fault, and a tap on the map injects it', async () => {
    const tap = async (target: Locator): Promise<void> => {
      const { x, y, width } = await boxOf(target);
      await touch('touchStart', { x: x + width - 30, y: y + 10 });
      await touch('touchEnd');
    };
    await tap(page.locator('[data-fault=power-off]'));
    await expect(machine('worker-2')).toHaveAttribute('data-accepts');
    await tap(machine('worker-2'));
    await expect(machine('worker-2')).toHaveAttribute('data-state', 'off');
  });

  await test.step('on a phone, a finger holds an entry and drags it, and the toast leaves Pause free', async () => {
    await becomePhone(page);
    await moreFaults.click();
    const entry = page.getByRole('menuitem', { name: 'Kill process', exact: true });
    const from = await boxOf(entry);
    await touch('touchStart', { x: from.x + 99, y: from.y + 9 });
    await expect(entry).toHaveAttribute('data-held');
    await touch('touchMove', { x: from.x + 99, y: from.y - 40 });
    await expect(page.getByRole('menu')).toHaveCSS('opacity', '0');
    const to = await boxOf(cluster.target('component:worker-1/kubelet'));
    await touch('touchMove', { x: to.x + to.width / 2, y: to.y + to.height / 2 });
    await touch('touchEnd');
    await expect
      .poll(async () => (await passTime(page, 0.1), (await lastToast()).text))
      .toContain('(fault kill worker-1/kubelet)');
    const bar = await boxOf(page.getByRole('banner'));
    expect((await lastToast()).top).toBeGreaterThan(bar.y + bar.height);
  });
});
