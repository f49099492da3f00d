// The page names the webhook that changed a pod, refused a command or blocks a controller.
import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import { openPaused, run } from './cluster-page.ts';
import { passTime } from './session.ts';

test('Why? and the large sentence name the webhook', async ({ page }) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=1&placement=in-thread');
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  const answer = inspector.getByRole('region', { name: 'answer' });
  await run(cluster, 'kubectl apply -f webhook.yaml');
  await passTime(page, 25);

  await run(cluster, 'kubectl run good --image=nginx');
  await passTime(page, 5);
  await page.locator('[data-target^="pod:"][data-key="/registry/pods/default/good"]').click();
  await inspector.getByText('Which webhook or policy?').click();
  await expect(answer).toContainText('The webhook label.guard.example.org changed /metadata/labels/added-label');

  await run(cluster, 'kubectl run bad --image=nginx --labels=webhook-e2e-test=webhook-disallow');
  await page.getByRole('button', { name: 'Follow my command' }).click();
  await page.getByRole('button', { name: 'Did it commit?' }).click();
  await expect(answer).toContainText('The webhook check.guard.example.org denied the request to create Pod bad.');

  await run(cluster, 'kubectl -n guard scale deployment guard --replicas=0');
  await passTime(page, 5);
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await passTime(page, 5);
  await page.keyboard.press('Escape');
  await expect(page.getByText(/label.guard.example.org is failing, so the API server rejects/).first()).toBeVisible();
  await page.getByRole('button', { name: 'Why?', exact: true }).first().click();
  await expect(answer).toContainText('Its Service guard/guard has no Ready Pods.');
  await expect(inspector.getByRole('list', { name: 'recorded causes' })).toContainText('--replicas=0');
  expect((await new AxeBuilder({ page }).include('[data-panel="inspector"]').analyze()).violations).toEqual([]);
});
