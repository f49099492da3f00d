// The branches of a run, in a browser and in page tests.
import { expect, type Locator, type Page } from '@playwright/test';
import { choose, openPaused, run, type ClusterPage } from './cluster-page.ts';
import { button } from './saved-runs.ts';
import { passTime } from './session.ts';

export const branchCard = (page: Page): Locator => page.getByRole('region', { name: 'Branch', exact: true });
export const branchRow = (page: Page, id: string): Locator => page.getByRole('listitem', { name: `Branch ${id}` });
export const allMeasures = (page: Page): Locator => page.getByRole('dialog', { name: 'All measures' });

/** The letters of all branches, such as `AB`. */
export const branchIds = (page: Page): Promise<string> =>
  page.evaluate(async () =>
    (await window.kubarium.branches()).state
      .getState()
      .list.map(({ id }) => id)
      .join(''),
  );

export async function expectBranch(page: Page, id: string): Promise<void> {
  const shown = () => page.evaluate(async () => (await window.kubarium.branches()).state.getState().shown);
  await expect.poll(shown).toBe(id);
  // The bar names a branch only if there are several.
  if ((await branchIds(page)).length > 1)
    await expect(page.locator('[data-focus=branches]')).toHaveText(`Branch ${id}`);
  await expect.poll(() => page.evaluate(() => window.kubarium.session() !== undefined)).toBe(true);
}

async function pressInList(page: Page, id: string, ...names: readonly string[]): Promise<void> {
  await choose(page, 'Branches');
  for (const name of names) await button(branchRow(page, id), name).click();
  if (await page.getByRole('dialog').isVisible()) await button(page, 'Close').click();
}

export async function showBranch(page: Page, id: string): Promise<void> {
  await pressInList(page, id, 'Show');
  await expectBranch(page, id);
}

export const deleteBranch = (page: Page, id: string): Promise<void> => pressInList(page, id, 'Delete', `Delete ${id}`);

/** Opens a paused cluster whose visitors reach Pods on both workers through worker-1. */
export async function openVisitedCluster(page: Page): Promise<ClusterPage> {
  const cluster = await openPaused(page);
  await run(
    cluster,
    'k create deploy web --image=nginx --replicas=4; k create svc nodeport web --tcp=80 --node-port=30080',
  );
  await passTime(page, 12);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 200ms');
  await passTime(page, 2);
  return cluster;
}

/** Opens the measures of a comparison. */
export async function expectOnlyAFailed(page: Page): Promise<void> {
  await button(page, 'All measures').click();
  const failedRequests = allMeasures(page).getByRole('row', { name: /^Failed requests/ });
  await expect(failedRequests.getByRole('cell')).toHaveText([/^[1-9]/, '0']);
}

/** Shows the moment ten seconds before the present, and returns it. */
export async function goBack(page: Page): Promise<number> {
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.press('PageDown');
  await expect(page.getByRole('group', { name: 'the past' })).toBeVisible();
  return Number(await playhead.getAttribute('aria-valuenow')) * 1_000;
}
