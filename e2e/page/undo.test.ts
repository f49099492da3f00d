import { instant } from '../../src/observe/selectors/time-text.ts';
import { branchCard, branchIds, deleteBranch, expectBranch, showBranch } from '../branch-list.ts';
import { continueAfterReload, run } from '../cluster-page.ts';
import { button } from '../saved-runs.ts';
import { passTime, recordingOf, statusOf } from '../session.ts';
import { keepStandby } from '../standby.ts';
import { applyFault } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, idle, test } from './harness/index.ts';

test('Undo takes back a fault and then a command, and the original run survives a reload', async ({ page }) => {
  await keepStandby(page);
  const cluster = await pauseAfterBoot(page);
  const worker = cluster.target('machine:worker-1');
  const standby = () => page.evaluate(async () => (await window.kubarium.branches()).state.getState().standby);
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await run(cluster, 'echo $((6 * 7))-before');
  await applyFault(cluster, 'power-off', worker);
  await expect(worker).toHaveAttribute('data-state', 'off');
  await passTime(page, 5);
  const { inputs } = await recordingOf(page);
  await expect.poll(standby).toBe('ready');

  await page.locator('.xterm:visible').click();
  await page.keyboard.type('half typed');
  await page.keyboard.press('Control+z');
  await expectBranch(page, 'B');
  const moment = instant(inputs.at(-1)?.at ?? 0).replace('.', '\\.');
  await expect(branchCard(page)).toContainText(
    new RegExp(`^Back at ${moment}, before: power-off worker-1\\. A is kept\\.`),
  );
  await expect(worker).toHaveAttribute('data-state', 'on');
  expect(await statusOf(page)).toMatchObject({ now: inputs.at(-1)?.at, running: false, speed: 1 });
  await expect(cluster.terminal).toContainText(/42-beforelaptop:~\$ half typed/);
  await page.keyboard.press('Control+u');
  await expect(cluster.terminal).not.toContainText('half typed');

  await expect.poll(standby).toBe('ready');
  await button(page, 'Undo').click();
  await expect(branchCard(page)).toContainText('before: echo');
  await expectBranch(page, 'B');
  await expect(cluster.terminal).not.toContainText('-before');
  expect([await branchIds(page), (await recordingOf(page)).inputs]).toEqual(['AB', inputs.slice(0, -2)]);

  await showBranch(page, 'A');
  await expect(worker).toHaveAttribute('data-state', 'off');
  await expect(cluster.terminal).toContainText('42-before');
  await deleteBranch(page, 'B');
  expect([await branchIds(page), (await recordingOf(page)).inputs]).toEqual(['A', inputs]);

  // The autosave follows shortly after a change.
  await idle(1);
  await page.reload();
  await continueAfterReload(page);
  await expect(worker).toHaveAttribute('data-state', 'off');
  await expect(cluster.terminal).toContainText('42-before');
});
