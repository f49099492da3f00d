import { expect, test } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { ONE_WORKER, openPaused, run, RUNNING_PODS } from './cluster-page.ts';
import { passTime, passTimeUntil } from './session.ts';

test('the inspector builds a missing image from its Dockerfile, in any folder @sweep', async ({ page }) => {
  const cluster = await openPaused(page, ONE_WORKER);
  await run(cluster, "mkdir 'my site'; echo FROM nginx > 'my site/Dockerfile'; cd /tmp");
  await run(cluster, 'kubectl run site --image=ann/my-site:1');
  await passTime(page, 5);
  await page.locator('[data-target^="pod:"][data-key="/registry/pods/default/site"]').click();
  const answer = page.getByRole('region', { name: 'answer' });
  await answer.getByRole('button', { name: 'start an image.yaml' }).click();
  await passTimeUntil(cluster.terminal.filter({ hasText: 'Wrote /tmp/my-site.image.yaml' }), 0.2);
  await expectAccessible(page, '[data-panel="inspector"]');
  await expect(answer).toContainText("build it from ~/'my site/Dockerfile'.");
  await answer.getByRole('button', { name: 'build it' }).press('Enter');
  await passTimeUntil(page.locator(RUNNING_PODS));
});
