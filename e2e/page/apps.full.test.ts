// The Apps view: its actions, its selection and the pile of failed requests.
import { run, switchOption } from '../cluster-page.ts';
import { openExample, showView } from '../example-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { expect, test } from './harness/index.ts';
import { controlReplays } from './replays.ts';

type Example = Awaited<ReturnType<typeof openExample>>;

/** The pile keeps the cost of an outage, explains it, and follows the playhead and Undo. */
async function checkPile(cluster: Example): Promise<void> {
  const { page } = cluster;
  const pile = page.getByRole('button', { name: /^Pile of requests/ });
  const dots = pile.locator('span > i[data-harm=failed]');
  await expect(pile).toHaveCount(0);

  await run(cluster, 'fault http-error 503 svc/shop for 10s');
  await passTime(page, 40);
  await expect(pile).toHaveAccessibleName('Pile of requests: 20 failed');
  await expect(dots).toHaveCount(20);

  await pile.press('Enter');
  await expect(page.getByRole('menuitem', { name: /^20 failed from \d+:\d\d to \d+:\d\d Why\?$/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tabpanel', { name: 'why' })).toContainText(/fault.*503|503.*fault/s);
  await page.keyboard.press('Escape');

  await pile.click();
  await page.getByRole('menuitem', { name: 'Empty the pile' }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 0 failed');
  await expect(pile).toBeFocused();
  const playhead = page.getByRole('slider', { name: 'playhead' });
  await playhead.press('ArrowLeft');
  await expect(dots).toHaveCount(20);
  await playhead.press('Home');
  await expect(pile).toHaveCount(0);
  await playhead.press('End');

  await run(cluster, 'fault http-error 404 svc/shop for 2s');
  await passTime(page, 5);
  await page.getByRole('tab', { name: 'Machines' }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 4 got 4xx');
  // The new branch begins after the emptying, and inherits it.
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 0 failed');
  await pile.click();
  await page.getByRole('menuitem', { name: 'Count from the start of the run' }).click();
  await expect(pile).toHaveAccessibleName('Pile of requests: 20 failed');
}

/** A deleted Pod gets a replacement, and the keyboard selects, scales, sets an image and cordons. */
async function checkActions({ page, pods, press, story, terminal, target }: Example): Promise<void> {
  await pods('running').first().click();
  await press(page.getByRole('group', { name: 'actions' }).getByRole('button', { name: 'Delete' }), 2.5);
  await expect(terminal).toContainText(/kubectl delete pod shop-/);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: /^shop-.*, (deleted|Terminating) on/ })).toHaveCount(1);
  await expect(page.getByRole('button', { name: /^shop-.*, (starting|not Ready) on/ })).toHaveCount(1);
  await expect(story).toContainText(/replac/);
  await passTime(page, 20);
  await expect(page.locator('[data-pods][data-endpoint="live"]')).toHaveCount(3);

  await page.getByRole('button', { name: 'Scale up shop' }).press('Enter');
  await passTimeUntil(pods('running').nth(3));
  await expect(terminal).toContainText('kubectl scale deployment/shop --replicas=4');
  await expect(pods('running')).toHaveCount(4);

  // Both views have the same selection.
  await pods('running').nth(1).press('Enter');
  const uid = await pods('running').nth(1).getAttribute('data-pods');
  const title = await page.getByRole('complementary', { name: 'inspector' }).getByRole('heading').first().innerText();
  await page.getByRole('tab', { name: 'Machines' }).press('Enter');
  await expect(page.getByRole('heading', { name: title })).toBeVisible();
  await page.getByRole('tab', { name: 'Apps' }).press('Enter');
  await expect(page.locator(`[data-pods="${uid}"]`)).toHaveAttribute('aria-pressed', 'true');

  await page.getByRole('button', { name: /^Deployment ·/ }).press('Enter');
  await page.getByRole('button', { name: 'Set an image' }).press('Enter');
  await page.getByRole('textbox', { name: 'image of shop' }).fill('nginx:typo; fault power-off cp-1');
  await page.keyboard.press('Enter');
  await passTimeUntil(terminal.filter({ hasText: 'image updated' }));
  await expect(terminal).toContainText(`kubectl set image deployment/shop 'shop=nginx:typo; fault power-off cp-1'`);

  const worker = target('machine:worker-1');
  await worker.press('Enter');
  await page.getByRole('button', { name: 'Cordon' }).press('Enter');
  await passTimeUntil(worker.filter({ hasText: 'cordoned' }));
  await page.locator('[data-fault="power-off"]').press('Enter');
  await worker.press('Enter');
  await expect(worker).toHaveAttribute('data-look', 'off');
  await passTime(page, 15);

  await switchOption(page, /^Belief/);
  await expect(worker).toContainText('Ready');
  await expect(worker).toHaveAttribute('data-look', 'plain');
}

test('the pile counts failed requests, and the Apps view acts on Pods, Deployments and nodes', async ({ page }) => {
  const replays = await controlReplays(page);
  const example = await openExample(page, 'self-healing', 'controlPlanes=1&workers=1');
  // Why? would search for a fix by replaying the run.
  await replays.hold();
  await checkPile(example);
  await showView(page, 'Apps');
  await checkActions(example);
});

test('an outage counts on in both views after every machine has lost power @sweep', async ({ page }) => {
  const cluster = await openExample(page, 'rolling-update');
  // Without machines, no record tells the time.
  for (const host of ['worker-1', 'worker-2', 'cp-1']) await run(cluster, `fault power-off ${host}`);
  await passTime(page, 1);
  for (const name of ['Machines', 'Apps']) {
    await showView(page, name);
    const worker = cluster.target('machine:worker-2');
    const minutes = async () => Number(/off for (\d+):/.exec(await worker.innerText())?.[1]);
    await expect(worker).toContainText('off for');
    const before = await minutes();
    await passTime(page, 120);
    await expect.poll(minutes).toBeGreaterThanOrEqual(before + 2);
  }
});
