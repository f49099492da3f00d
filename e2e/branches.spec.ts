// Dragging and the accessibility of branches. page/undo.test.ts and page/branches.full.test.ts cover the rest.
import { expect, test } from '@playwright/test';
import { instant } from '../src/observe/selectors/time-text.ts';
import { expectAccessible } from './axe-check.ts';
import {
  allMeasures,
  branchCard,
  branchIds,
  branchRow,
  expectBranch,
  expectOnlyAFailed,
  goBack,
  showBranch,
} from './branch-list.ts';
import { BARE, boxOf, dropFault, ONE_WORKER, openPaused, run } from './cluster-page.ts';
import { button } from './saved-runs.ts';
import { passTime, recordingOf } from './session.ts';

test('"Without it?" runs the same inputs without a fault and its heal, and compares', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await run(cluster, 'k create deploy web --image=nginx; k create svc nodeport web --tcp=80 --node-port=30080');
  await passTime(page, 6);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 500ms timeout 2s');
  await passTime(page, 1);
  const worker = cluster.target('machine:worker-1');
  await dropFault(cluster, 'power-off', worker);
  await expect(worker).toHaveAttribute('data-state', 'off');
  await passTime(page, 6);
  await page
    .getByRole('button', { name: /^Heal: / })
    .first()
    .click();
  await passTime(page, 1);
  const { until, inputs } = await recordingOf(page);

  // A drag that starts on a flag moves the playhead, and the flag still opens afterwards.
  const flag = button(page, /^Action at .*power-off/);
  const { x, y } = await boxOf(flag);
  await page.mouse.move(x + 12, y + 14);
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 14, { steps: 8 });
  await page.mouse.up();
  await button(page, 'Back to now').click();
  await flag.click();
  await expectAccessible(page, '[aria-label=timeline]');

  await button(page.getByRole('group', { name: 'power-off worker-1' }), 'Without it?').click();
  const column = page.getByRole('region', { name: 'B: Without it' });
  await expect(column).toContainText('- power-off worker-1');
  await expectOnlyAFailed(page);
  const measures = allMeasures(page);
  const [off = 0, healed = 0] = inputs.filter(({ kind }) => kind === 'fault').map(({ at }) => at);
  await expect(measures).toContainText(`Same until ${instant(off)}. First difference that a visitor could notice:`);
  const [, minutes, seconds] = /could notice: (\d+):(\d+\.\d+)/.exec(await measures.innerText()) ?? [];
  const noticed = Math.round(Number(minutes) * 60_000 + Number(seconds) * 1_000);
  expect(noticed).toBeGreaterThanOrEqual(Math.floor(off / 1_000));
  expect(noticed).toBeLessThan(healed / 1_000);
  await expectAccessible(page, 'dialog');
  await page.keyboard.press('Escape');
  expect(await branchIds(page)).toBe('A');

  await button(column, 'Open this cluster').click();
  await expectBranch(page, 'B');
  expect(await recordingOf(page)).toMatchObject({ until, inputs: inputs.filter(({ kind }) => kind !== 'fault') });
  await expect(page.getByText('differs from its original')).toHaveCount(0);
  expect(await page.pageErrors()).toEqual([]);
});

test('a fault dropped in the past starts a branch, and the full list is accessible @sweep', async ({ page }) => {
  const cluster = await openPaused(page, BARE);
  const worker = cluster.target('machine:worker-1');
  const dropInThePast = async (): Promise<void> => {
    await goBack(page);
    await dropFault(cluster, 'power-off', worker);
  };
  for (const id of 'BCDEF') {
    await dropInThePast();
    await expect(branchCard(page)).toContainText(new RegExp(`^${id} starts at .+: power-off worker-1\\.`));
    await expect(worker).toHaveAttribute('data-state', 'off');
    await showBranch(page, 'A');
  }
  await dropInThePast();
  await expect(page.getByRole('dialog')).toContainText('A run can have at most 6 branches.');
  await branchRow(page, 'B').getByRole('textbox').fill('my <b>calm</b> day');
  await expectAccessible(page, 'dialog');
});
