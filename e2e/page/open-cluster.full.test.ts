import { AWKWARD_CLUSTER, CANARY, listOf } from '../../src/snapshot/dump.testing.ts';
import { BARE, booted, choose, dropFile, openCluster } from '../cluster-page.ts';
import { autosavesOf, pauseRun, recordingOf } from '../session.ts';
import { expect, test } from './harness/index.ts';

test('a dropped snapshot opens with a summary, is saved without its secrets, and survives a reload', async ({
  page,
}) => {
  const dump = listOf(...AWKWARD_CLUSTER);
  await openCluster(page, BARE);
  await choose(page, 'Open your cluster');
  const opening = page.getByRole('dialog', { name: 'Open your cluster' });
  await expect(opening).toContainText('-A -o json');
  await dropFile(page, 'cluster.json', dump.slice(0, -100), 'cluster.json ends in the middle');
  await page.keyboard.press('Escape');

  await dropFile(page, 'cluster.json', dump, 'Loaded 2 Nodes in 2 zones, 11 Pods');
  const summary = page.getByRole('dialog', { name: 'Snapshot summary' });
  await summary.getByRole('button', { name: 'Show the cluster' }).click();
  await booted(page);
  await pauseRun(page);
  expect((await recordingOf(page)).inputs.filter((input) => JSON.stringify(input).includes('cluster.json'))).toEqual(
    [],
  );
  await expect.poll(async () => (await autosavesOf(page)).join()).toContain('web-b2-x');
  expect((await autosavesOf(page)).join()).not.toContain(CANARY);

  await page.reload();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await choose(page, 'Snapshot summary');
  await expect(summary).toContainText('Deployments in the middle of a rollout: shop/web.');
});
