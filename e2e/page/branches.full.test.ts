import {
  branchCard,
  branchIds,
  branchRow,
  deleteBranch,
  expectBranch,
  expectOnlyAFailed,
  goBack,
  openVisitedCluster,
  showBranch,
} from '../branch-list.ts';
import { continueAfterReload, ONE_WORKER, openPaused, pasteLine, run, showPanel } from '../cluster-page.ts';
import { button, openRunFile } from '../saved-runs.ts';
import { autosavesOf, passTime, pauseRun, recordingOf, resumeRun, statusOf } from '../session.ts';
import { applyFault, downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';
import type { Page } from './harness/page.ts';

const faultsOf = async (page: Page) =>
  (await recordingOf(page)).inputs.flatMap((input) => (input.kind === 'fault' ? [input.command] : []));

test('a key and a button of the Apps view act in the past, and a branch can be checked whole @sweep', async ({
  page,
}) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await run(cluster, 'kubectl create deployment web --image=nginx --replicas=4');
  await passTime(page, 25);
  await goBack(page);
  await cluster.target('machine:worker-1').focus();
  await page.keyboard.press('o');
  await page.keyboard.press('Enter');
  await expectBranch(page, 'B');
  await expect.poll(() => faultsOf(page)).toContain('power-off worker-1');
  await deleteBranch(page, 'B');

  await expectBranch(page, 'A');
  await page.getByRole('tab', { name: 'Apps' }).click();
  await goBack(page);
  await button(page, 'Scale up web').click();
  await expect(branchCard(page)).toContainText(/^B starts at .+--replicas=5/);
  await expectBranch(page, 'B');
  await resumeRun(page);
  await expect(cluster.terminal).toContainText('deployment.apps/web scaled');
  await showPanel(page, 'Checks');
  await button(page, 'Check the whole branch').click();
  await expect(page.getByText('Checking stopped at')).toHaveCount(0);
  await expectBranch(page, 'B');
  await expect(page.getByText(/^\d+ checks pass$/)).toBeVisible();
  await expect(cluster.terminal).toContainText('deployment.apps/web scaled');
});

test('actions in the past start up to six branches, which an autosave and a file keep @sweep', async ({ page }) => {
  const cluster = await openVisitedCluster(page);
  await applyFault(cluster, 'power-off', cluster.target('machine:worker-2'));
  await passTime(page, 25);
  await page
    .getByRole('button', { name: /^Heal: / })
    .first()
    .click();
  await passTime(page, 15);
  await button(page, /^Action at .*power-off/).click();
  await button(page.getByRole('group', { name: 'power-off worker-2' }), 'Without it?').click();
  await button(page.getByRole('region', { name: 'B: Without it' }), 'Open this cluster').click();
  await expectBranch(page, 'B');
  await showBranch(page, 'A');

  // A fault starts C, and the present stays.
  const present = await recordingOf(page);
  const moment = await goBack(page);
  await applyFault(cluster, 'power-off', cluster.target('machine:worker-1'));
  await expect(branchCard(page)).toContainText(/^C starts at .+: power-off worker-1\. A is unchanged\./);
  await expect(cluster.target('machine:worker-1')).toHaveAttribute('data-state', 'off');
  const { inputs } = await recordingOf(page);
  expect(Math.abs((inputs.at(-1)?.at ?? 0) - moment)).toBeLessThan(1_000);
  expect(inputs.slice(0, -1)).toEqual(present.inputs);

  // B has given up its session, so a replay wakes it.
  await showBranch(page, 'B');
  await run(cluster, 'kubectl get node worker-2');
  await expect(cluster.terminal).toContainText(/worker-2\s+Ready/);
  await showBranch(page, 'A');
  expect(await statusOf(page)).toMatchObject({ now: present.until, hash: present.hash });
  await expect(page.getByText('differs from its original')).toHaveCount(0);

  // A typed line starts D, which runs because A does.
  await resumeRun(page);
  await expect(button(page, 'Pause')).toBeVisible();
  await goBack(page);
  await pasteLine(page, 'fault pause worker-1');
  await expectBranch(page, 'D');
  await expect.poll(() => faultsOf(page)).toContain('pause worker-1');
  await expect(cluster.terminal).toContainText('$ fault pause worker-1');
  await pauseRun(page);

  // A saved file starts E, unless Escape comes before the replay has finished.
  await page.getByRole('tab', { name: 'Editor' }).click();
  await expect(button(page, 'Save')).toBeVisible();
  await goBack(page);
  await button(page, 'Save').evaluate((save) => {
    save.click();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  });
  await expect(page.getByRole('group', { name: 'the past' })).toBeVisible();
  expect(await branchIds(page)).toBe('ABCD');
  await button(page, 'Save').click();
  await expect(branchCard(page)).toContainText('save web.yaml. D is unchanged.');
  await expectBranch(page, 'E');
  await expect.poll(async () => JSON.stringify((await recordingOf(page)).inputs.at(-1))).toContain('web.yaml');
  await page.getByRole('tab', { name: 'Terminal 1' }).click();

  // The dashboard starts F, which is the last.
  await page.getByRole('slider', { name: 'playhead' }).press('Home');
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  await button(page, 'Use it in a new branch from this moment').click();
  await expectBranch(page, 'F');
  await page.getByRole('tab', { name: /^etcd/ }).click();
  await showBranch(page, 'A');
  await button(page, 'Undo').click();
  await expect(page.getByRole('dialog')).toContainText('A run can have at most 6 branches. Delete one and try again.');
  await branchRow(page, 'B').getByRole('textbox').fill('my <b>calm</b> day');
  await button(page, 'Close').click();
  expect(await branchIds(page)).toBe('ABCDEF');

  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('calm</b> day')]);
  await page.reload();
  await continueAfterReload(page);
  await button(page, 'Branch A').click();
  await expect(branchRow(page, 'B').getByRole('textbox')).toHaveValue('my <b>calm</b> day');
  await button(branchRow(page, 'B'), 'Compare with A').click();
  await expect(page.getByRole('region', { name: 'A: Branch A' })).toContainText(/power-off worker-2\s+# at \d:\d\d/);
  await expectOnlyAFailed(page);
  await page.keyboard.press('Escape');
  await button(page.getByRole('region', { name: 'B: Branch B' }), 'Open this cluster').click();
  await expectBranch(page, 'B');
  expect([await branchIds(page), await faultsOf(page)]).toEqual(['ABCDEF', []]);

  await button(page, 'Share').click();
  const file = await downloadedText(page, button(page, 'Save as a file'));
  await button(page, 'Close').click();
  await deleteBranch(page, 'F');
  await openRunFile(page, file);
  await expect.poll(() => branchIds(page)).toBe('ABCDEF');
  await expectBranch(page, 'B');
});
