// Stepping through a cutaway and sharing it. src/ui/inside/models.full.test.ts checks what the cutaways say.
import { run, SMALL } from '../cluster-page.ts';
import { passTime } from '../session.ts';
import { applyFault } from './actions.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';

test('the Pod that the user is stepping through stays on the screen, and in a shared link', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, SMALL);
  const caption = page.locator('figcaption');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await run(cluster, 'kubectl run web --image=nginx');
  await passTime(page, 1);
  const scheduler = cluster.target('component:cp-1/kube-scheduler');
  await scheduler.dblclick();
  await expect(caption).toContainText('web was bound to worker-');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('PageUp');
  await expect(caption).toContainText('2 of 3 checked nodes');

  await applyFault(cluster, 'pause', scheduler);
  await run(cluster, 'kubectl run late --image=nginx');
  await expect(page.getByRole('group', { name: 'Waiting' })).toContainText('late');
  await expect(caption).toContainText('2 of 3 checked nodes');
  await button('Share').click();
  await button('Copy a link').click();
  const { hash } = new URL(await page.getByLabel('link to this run').inputValue());
  await page.goto('about:blank');
  await page.goto(`./${hash}`);
  await expect(caption).toContainText('2 of 3 checked nodes');
  await page.getByLabel('subject').selectOption('');
  await expect(caption).toContainText('late is waiting for the scheduler. No scheduler is working');
});
