// "Follow my command": one sentence for each hop, with the map at its moment.
import { run, RUNNING_PODS, SMALL } from '../cluster-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('a user steps through the chain of a command with buttons and keys', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, SMALL);
  const start = page.getByRole('button', { name: 'Follow my command' });
  const bar = page.getByRole('group', { name: 'Follow my command' });
  const sentence = bar.getByRole('status');
  const hop = page.locator('[data-hop]');

  await start.click();
  await expect(sentence).toContainText('You have not run a command yet');
  await page.keyboard.press('Escape');
  await expect(bar).toHaveCount(0);

  await run(cluster, 'kubectl create deployment web --image=nginx');
  await passTime(page, 8);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await start.click();
  await expect(sentence).toContainText('kubectl sends POST /apis/apps/v1/namespaces/default/deployments');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(0);
  await expect(hop.locator('> path')).toHaveCount(2);
  await bar.getByRole('button', { name: 'Next' }).click();
  await expect(sentence).toContainText('The API server on cp-1');
  for (const part of ['etcd', 'controller', 'controller', 'scheduler', 'kubelet', 'runtime', 'runtime', 'kubelet']) {
    await page.keyboard.press('ArrowRight');
    await expect(hop).toHaveAttribute('data-hop', part);
    await expect(hop.locator('[data-frame]').first()).toBeVisible();
  }
  await expect(sentence).toContainText('Running, Ready');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await page.keyboard.press('ArrowLeft');
  await expect(sentence).toContainText('starts container nginx');
  await bar.getByRole('button', { name: 'Back' }).click();
  await expect(sentence).toContainText('pulls the image');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(0);
  await bar.getByRole('button', { name: 'Look inside' }).click();
  await expect(page.locator('figcaption')).toContainText('pull');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('region', { name: 'Inside the scheduler' })).toContainText('was bound to');
  await page.keyboard.press('Escape');
  await expect(hop).toHaveAttribute('data-hop', 'scheduler');
  await bar.getByRole('button', { name: 'Close' }).click();
  await expect(hop).toHaveCount(0);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await expect(start).toBeFocused();

  await run(cluster, 'kubectl get pod nope');
  await start.click();
  await expect(sentence).toContainText('kubectl sends GET');
  await page.keyboard.press('ArrowRight');
  await expect(sentence).toContainText('returns 404');
  await bar.getByRole('combobox', { name: 'command' }).selectOption({ index: 1 });
  await expect(sentence).toContainText('kubectl sends POST');
  // Another moment on the map ends the steps.
  await bar.getByRole('button', { name: 'Next' }).focus();
  await page.keyboard.press('.');
  await expect(bar).toHaveCount(0);

  await page.keyboard.press('Escape');
  await run(cluster, 'kubectl create service nodeport web --tcp=80 --node-port=30080');
  await passTime(page, 2);
  await run(cluster, 'visit http://10.0.0.21:30080/');
  await passTime(page, 1);
  await page.getByRole('button', { name: 'Follow a request' }).click();
  const request = page.getByRole('group', { name: 'Follow a request' }).getByRole('status');
  await expect(request).toContainText('connects to 10.0.0.21:30080');
  await page.keyboard.press('ArrowRight');
  await expect(request).toContainText('The iptables rules on worker-1');

  // The journey stays in the past, so the page has to say what breaks in the present.
  const meanwhile = page.getByRole('status').filter({ hasText: 'Meanwhile' });
  await expect(meanwhile).toHaveCount(0);
  // A typed command would end the journey. This fault arrives like one from a script that is still running.
  await page.evaluate(() => window.kubarium.session()?.input({ kind: 'fault', command: 'power-off worker-2' }));
  await passTimeUntil(meanwhile);
  await expect(meanwhile).toContainText('worker-2 is off');
  await expect(request).toContainText('The iptables rules on worker-1');
  await page.getByRole('button', { name: 'Show the present' }).click();
  await expect(request).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'story' })).toContainText('worker-2 is off');
});
