import { readFileSync } from 'node:fs';
import { choose, ONE_WORKER, openPaused, run } from '../cluster-page.ts';
import { passTime } from '../session.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('metrics cover the whole run, follow the selection and are saved as CSV', async ({ page }) => {
  const cluster = await pauseAfterBoot(page);
  await run(cluster, 'k create deploy web --image=nginx; k create svc nodeport web --tcp=80 --node-port=30080');
  await passTime(page, 15);
  await run(cluster, 'visit http://10.0.0.21:30080/ every 500ms');
  await passTime(page, 10);
  await run(cluster, 'k scale deploy web --replicas=0');
  await passTime(page, 10);

  const timeline = page.getByRole('region', { name: 'timeline' });
  const visits = page.getByRole('group', { name: 'Requests per second' });
  await timeline.getByRole('button', { name: 'Metrics' }).click();
  await expect(visits).toContainText('2 failed');
  await expect(visits.getByRole('img')).toHaveAccessibleName(/^served: lowest 0, highest [23] at/);

  await cluster.target('machine:worker-1').press('Enter');
  await expect(timeline.getByRole('group', { name: 'CPU by Pod' })).toBeVisible();
  await choose(page, 'deployment/web', 'Metrics: worker-1');
  const saved = page.waitForEvent('download');
  await choose(page, 'Save as CSV', 'Metrics: web');
  expect(readFileSync(await (await saved).path(), 'utf8')).toMatch(/^"second","visits: served.*\n\d+,2,0,0,/s);
});

test('Metrics opens with the memory of an application that leaks @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await run(cluster, 'k create deploy cart --image=nginx; k create deploy web --image=nginx; sleep 15');
  await run(cluster, 'fault memory-leak 20Mi/s deploy/web');
  await passTime(page, 5);
  const timeline = page.getByRole('region', { name: 'timeline' });
  await timeline.getByRole('button', { name: 'Metrics' }).click();
  await expect(timeline.getByRole('button', { name: 'Metrics: web' })).toBeVisible();
  await expect(timeline.getByRole('group', { name: / Pod$/ }).first()).toContainText(/^Memory per Pod\s*\d{2,}Mi/);
});
