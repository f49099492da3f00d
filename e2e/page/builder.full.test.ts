import { ROUND_PARTS } from '../../src/course/round-parts.ts';
import { missingParts } from '../../src/course/rounds.ts';
import { buildByHand, builderOn } from '../builder-page.ts';
import { BARE, openPaused, run } from '../cluster-page.ts';
import { passTimeUntil } from '../session.ts';
import { expect, test } from './harness/index.ts';

test('a cluster built by hand reaches every goal, through an Undo and a reload, and fits into a link', async ({
  page,
}) => {
  const link = await buildByHand(page, async (item, target) => {
    // A part that was refused stays in the hand.
    if ((await item.getAttribute('aria-pressed')) !== 'true') await item.click();
    await target.click();
  });
  expect(link).toContain('#r=');
});

test('three rounds hide everything but the terminal until the student names the part @sweep', async ({ page }) => {
  const { lesson, target, open, button } = builderOn(page);
  const form = lesson.panel.getByRole('form');
  const answer = async (name = ''): Promise<void> => {
    await form.getByRole('radio', { name, exact: true }).press('Space');
    await page.keyboard.press('Enter');
  };
  await open();
  await page.evaluate(() => window.kubarium?.session()?.setSpeed(Infinity));
  await lesson.press('Show me');
  await expect(page.locator('[data-stage="reveal"]')).toBeVisible({ timeout: 300_000 });
  // The first round has to undo this experiment.
  await lesson.type('kubectl -n kube-system scale deployment coredns --replicas=0');
  for (const [index, missing] of missingParts({ rounds: 3 }, 1).entries()) {
    await button('Next').press('Enter');
    await button('Start the round').press('Enter');
    await expect(form).toBeVisible();
    await expect(lesson.panel.getByRole('group', { name: 'step' })).toBeFocused();
    if (index === 0) await page.reload();
    await expect(form).toBeVisible();
    await expect(page.locator('[data-target], [data-part], [data-follow]')).toHaveCount(0);
    await expect(page.getByRole('button', { name: /^Undo.*(round|kubectl)/ })).toHaveCount(0);
    await expect(lesson.story).not.toContainText(/scheduler|controller|DNS|proxy|kubelet/);
    await expect(lesson.terminal).not.toContainText('.round.yaml');
    await lesson.type('clear; kubectl get service shop; kubectl get pods -o wide');
    await expect(lesson.terminal).toContainText('10.96.0.80');
    if (index < 2) {
      await answer(ROUND_PARTS.find((part) => part !== missing)?.label);
      await expect(lesson.panel.getByRole('note')).toContainText('Not that one');
    }
    await answer(missing.label);
    await expect(target('machine:cp-1')).toBeVisible();
    await lesson.skipToResult();
    await expect(lesson.panel.getByRole('group', { name: 'result' })).toHaveAttribute('data-right', `${index === 2}`);
  }
  await lesson.press('Next');
  await lesson.waitFor('end');
  await expect(lesson.panel).toContainText('Your first answer was right in 1 of 3 rounds.');
  await expect(lesson.panel).toContainText(/Round 1: .*You said: .*Round 3: .*You were right/);
  expect(lesson.problems).toEqual([]);
});

test('the map follows kubeadm on bare machines, and the inspector removes a component and puts it back @sweep', async ({
  page,
}) => {
  const cluster = await openPaused(page, BARE);
  const { target, button } = builderOn(page);
  const scheduler = (state: string) => page.getByRole('button', { name: `Scheduler on cp-1, ${state}` });
  await expect(scheduler('not installed')).toBeVisible();
  await run(cluster, 'ssh cp-1 sudo kubeadm init');
  await expect(target('machine:cp-1')).not.toContainText('Not in the cluster');
  await target('component:cp-1/kube-scheduler').click();
  await button('Remove from the cluster').click();
  await passTimeUntil(scheduler('not installed'), 2);
  await expect(page.getByRole('region', { name: 'active faults' })).toContainText('Put back kube-scheduler');
  await target('machine:worker-1').press('Enter');
  await expect(button('Put back kube-scheduler')).toHaveCount(0);
  await button('Put back: kube-scheduler').click();
  await passTimeUntil(scheduler('leader'), 2);
  await target('component:cp-1/kube-scheduler').click();
  await button('Remove from the cluster').click();
  await passTimeUntil(scheduler('not installed'), 2);
  await button('Put back kube-scheduler').click();
  await passTimeUntil(scheduler('leader'), 2);
  await run(cluster, 'ssh cp-1 sudo kubeadm reset -f');
  await expect(target('machine:cp-1')).toContainText('Not in the cluster');
  await expect(page.locator('main [data-state="exited"]')).toHaveCount(0);
});
