// Faults from the toolbar, its menu, the keyboard and the terminal.
import { BARE, choose, faultChips, openCluster, run, SMALL } from '../cluster-page.ts';
import { passTime, passTimeUntil, recordingOf } from '../session.ts';
import { applyFault } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, idle, test } from './harness/index.ts';

test('three common faults come first, and the page remembers that all were opened', async ({ page }) => {
  await page.goto(`./${BARE}`);
  const items = page.locator('[data-fault]');
  await expect(items).toHaveText(['Power off', 'Cut network', 'Kill process']);
  await choose(page, 'Keep all faults in the toolbar', 'More faults');
  await expect(items).toHaveCount(22);
  await page.goto('about:blank');
  await page.goto(`./${BARE}`);
  await expect(items).toHaveCount(22);
  const labels = await items.locator('span').allTextContents();
  expect(new Set(labels).size).toBe(labels.length);
  await choose(page, 'Keep three faults in the toolbar', 'More faults');
  await expect(items).toHaveCount(3);
});

test('a clicked fault waits for its target, a heal says what is still broken, and the terminal uses the same words', async ({
  page,
}) => {
  const cluster = await openCluster(page, SMALL);
  const [first, second] = [cluster.target('machine:worker-1'), cluster.target('machine:worker-2')];
  const powerOff = page.getByRole('button', { name: 'Power off', exact: true });
  const expectToast = (text: string) => expect(page.getByText(text).first()).toBeVisible();

  await powerOff.click();
  await expect(page.getByText('Power off: click a machine (or ↓ and Enter), Esc to cancel')).toBeVisible();
  await expect(second).toHaveAttribute('data-accepts', 'power-off');
  await expect(cluster.target('component:worker-2/kubelet')).not.toHaveAttribute('data-accepts');
  await page.keyboard.press('Escape');
  await expect(page.getByText('Esc to cancel')).toHaveCount(0);

  await powerOff.click();
  await second.hover();
  const preview = page.getByRole('region', { name: /^preview/ });
  await expect(preview.getByRole('heading', { level: 3 })).toHaveText('Power off: worker-2');
  await second.click();
  await expect(second).toHaveAttribute('data-state', 'off');
  await expect(page.getByText('Esc to cancel')).toHaveCount(0);

  await applyFault(cluster, 'power-off', first);
  await expect(first).toHaveAttribute('data-state', 'off');
  await page.getByRole('button', { name: 'Heal: worker-2 is powered off' }).click();
  await expectToast('worker-2 is powered on again. Still broken: worker-1 is powered off.');
  await expect(second).toHaveAttribute('data-state', 'on');
  await applyFault(cluster, 'power-off', second);
  await page.getByRole('button', { name: 'Heal all' }).click();
  await expectToast('2 faults were healed. Everything is healed.');
  await expect(faultChips(page)).toHaveCount(0);

  // A heal also repairs a fault that the page doesn't show yet.
  await page.evaluate(async () => {
    await window.kubarium.session()?.input({ kind: 'fault', command: 'power-off worker-2' });
    // Any other key ends the wait for a word.
    for (const key of ['h', 'Tab']) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  await expectToast('worker-2 is powered on again. Everything is healed.');
  await page.keyboard.press('h');
  await expectToast('Nothing is broken');

  await applyFault(cluster, 'torn-write', first);
  await expectToast('No etcd runs on worker-1, and nothing else there waits for the disk.');
  await expect(faultChips(page)).toHaveCount(0);

  await run(cluster, 'fault');
  // The list is longer than the screen.
  const pages: string[] = [];
  for (let scrolls = 0; scrolls < 5; scrolls++) {
    await idle(0.1);
    pages.push(await cluster.terminal.innerText());
    await page.keyboard.press('Shift+PageUp');
  }
  for (const label of ['Power off', 'Cut network', 'Slow disk']) expect(pages.join()).toContain(label);
  await run(cluster, 'fault burn cp-1');
  await expect(cluster.terminal).toContainText('unknown fault "burn"');
  await run(cluster, 'fault pause worker-1/kubelet');
  await page.getByRole('button', { name: 'Change: kubelet on worker-1 is paused' }).click();
  await expect(page.getByRole('menuitem')).toHaveAccessibleDescription('fault pause worker-1/kubelet');
  await page.keyboard.press('Escape');
  await run(cluster, 'fault heal all');
  await expectToast('kubelet on worker-1 is running again. Everything is healed.');
});

test('the menu begins with what fits the view, and a chip counts down and changes its fault', async ({ page }) => {
  const cluster = await pauseAfterBoot(page);
  await run(
    cluster,
    'for a in web api; do kubectl create deploy $a --image nginx; kubectl expose deploy $a --port 80; done; sleep 1',
  );
  const chips = page.getByRole('region', { name: 'active faults' });
  const entry = (name: string) => page.getByRole('menuitem', { name, exact: true });
  const openMenu = () => page.getByRole('button', { name: 'More faults', exact: true }).click();
  const faultInputs = async () => (await recordingOf(page)).inputs.filter(({ kind }) => kind === 'fault');
  /** A menu runs its command after it has closed. */
  const changeFault = async (choose: () => Promise<void>): Promise<void> => {
    const { length } = await faultInputs();
    await choose();
    await expect.poll(faultInputs).toHaveLength(length + 1);
    await passTime(page, 0.125);
  };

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

  // A cutaway shows no victims, so the status line has the chips.
  await page.getByRole('tab', { name: 'Inside' }).click();
  await run(cluster, 'fault latency 3s deploy/web -> svc/api for 30s');
  await expect(page.getByRole('status').filter({ hasText: /^web → api is 3s slower$/ })).toHaveCount(1);
  await expect(page.getByText('(fault latency')).toHaveCount(0);
  const at = (await faultInputs())[0]?.at ?? 0;
  await page.evaluate((time) => window.kubarium.session()?.runUntil(time), at + 10_250_000);
  await expect(chips).toContainText('0:20');
  const playhead = page.getByRole('slider', { name: 'playhead' });
  for (let step = 0; step < 4; step++) await playhead.press('ArrowLeft');
  await expect(chips).toContainText('0:22');
  await playhead.press('End');
  await expect(chips).toContainText('0:20');

  await chips.getByRole('button', { name: /^Change/ }).press('Enter');
  await expect(page.getByRole('menuitemcheckbox', { name: '3s' })).toBeChecked();
  await expect(page.getByRole('menuitemcheckbox').first()).toBeFocused();
  await changeFault(() => page.getByRole('menuitemcheckbox', { name: '1s' }).press('Enter'));
  await expect(chips).toContainText('web → api is 1s slower');
  await expect(chips).toContainText('0:20');
  await chips.getByRole('button', { name: /^Change/ }).click();
  await changeFault(() => entry('2m').click());
  await expect(chips).toContainText('2:00');

  await run(cluster, "fault loss 10% -l 'app in (web, api)'");
  await run(cluster, 'fault partition deploy/web | deploy/api');
  await passTimeUntil(chips.getByRole('button', { name: '3 faults' }), 0.1);
  await chips.getByRole('button', { name: '3 faults' }).click();
  await page
    .getByRole('group', { name: /web ↔ api/ })
    .getByRole('menuitem', { name: 'Heal' })
    .click();
  await passTimeUntil(chips.getByRole('button', { name: '2 faults' }), 0.1);
  await chips.getByRole('button', { name: '2 faults' }).click();
  await expect(page.getByRole('menu').getByRole('group', { name: /app in \(web, api\)/ })).toBeVisible();
});

test('each fault has a key @sweep', async ({ page }) => {
  const { target } = await openCluster(page, '#workers=1&placement=in-thread');
  const heal = page.getByRole('button', { name: /^Heal: / });
  for (const [key, id, state] of [
    ['o', 'machine:worker-1', 'off'],
    ['k', 'component:worker-1/kubelet', 'exited'],
    ['p', 'component:cp-2/kube-scheduler', 'paused'],
    ['x', 'machine:worker-1', undefined],
    ['l', 'machine:worker-1', undefined],
    ['d', 'machine:worker-1', undefined],
    ['f', 'machine:cp-2', undefined],
    ['c', 'machine:worker-1', undefined],
  ] as const) {
    await target(id).press(key);
    await page.keyboard.press('Enter');
    if (state !== undefined) await expect(target(id)).toHaveAttribute('data-state', state);
    if (key !== 'k') await expect(heal).toHaveCount(1);
    await target(id).press('h');
    await expect(heal).toHaveCount(0);
    await expect(target('component:worker-1/kubelet')).toHaveAttribute('data-state', 'running');
  }
});
