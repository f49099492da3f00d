import { openPaused, run } from '../cluster-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { expect, test } from './harness/index.ts';

test('the page replaces an etcd member that lost its data, and the new one votes @sweep', async ({ page }) => {
  const cluster = await openPaused(page, '#workers=1&placement=in-thread');
  const member = page.getByRole('columnheader', { name: 'cp-3' });
  const role = (expected: string): Promise<void> =>
    passTimeUntil(member.and(page.locator(`[data-role*="${expected}"]`)));
  const change = (action: string): Promise<string[]> =>
    page.getByRole('combobox', { name: 'Change a member' }).selectOption(`cp-3: ${action}`);
  await page.getByRole('button', { name: 'Raw', exact: true }).click();
  // A low log hides its tools.
  await page.getByRole('separator', { name: 'Terminal' }).press('End');
  await expect(member).toHaveAttribute('data-role', /leader|follower/);
  await run(cluster, 'ssh cp-3 rm -rf /var/lib/etcd/member');
  await run(cluster, 'fault kill cp-3/etcd');
  await role('not running');
  // etcd accepts a new member after all members have been connected for five seconds.
  await passTime(page, 10);
  await change('replace');
  await role('learner');
  await change('promote');
  await role('follower');
  await run(cluster, 'etcdctl endpoint health --cluster');
  await expect(cluster.terminal).toContainText('10.0.0.13:2379 is healthy');
});
