// Keys, suggestions and words of the page.
import type { Page } from '@playwright/test';
import { choose, faultChips, ONE_WORKER, openCluster, run, RUNNING_PODS, setSpeed, SMALL } from '../cluster-page.ts';
import { pauseRun, recordingOf, statusOf } from '../session.ts';
import { expect, test } from './harness/index.ts';

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const faultsOf = async (page: Page) => (await recordingOf(page)).inputs.filter(({ kind }) => kind === 'fault');

test('a command that is typed outside the terminal lands in it, and is no series of shortcuts @sweep', async ({
  page,
}) => {
  const cluster = await openCluster(page, SMALL);
  await run(cluster, 'fault pause worker-2/kubelet');
  const before = await faultsOf(page);
  await cluster.target('machine:worker-1').click();
  await page.keyboard.type('help\n');
  await expect(cluster.terminal).toContainText('fault heal all');

  const places = [cluster.target('machine:worker-1'), tab(page, 'Events'), tab(page, 'Editor')];
  for (const [i, place] of places.entries()) {
    if (i === 2) await place.click();
    await place.focus();
    await page.keyboard.type(`kubectl get ns -o name | sed -n "1s/^/${i} /p"\n`);
    await expect(cluster.terminal).toContainText(`${i} namespace/default`);
  }
  expect(await faultsOf(page)).toEqual(before);
  expect((await statusOf(page)).running).toBe(true);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^View options/ })).toHaveAccessibleName('View options');
  await expect(page.getByRole('dialog')).toHaveCount(0);

  await page.keyboard.press('Escape');
  await page.keyboard.press('h');
  await expect(faultChips(page)).toHaveCount(0);
  for (const name of ['Apps', 'Calls', 'Machines']) {
    await page.keyboard.press('g');
    await expect(tab(page, name)).toHaveAttribute('aria-selected', 'true');
  }
});

test('the suggestions of the toolbar and of help do not collide @sweep', async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
  for (const name of ['web', 'web-2']) {
    await choose(page, 'nginx × 6', 'Add');
    await expect(cluster.terminal).toContainText(`service/${name} exposed`);
  }
  await run(cluster, 'kubectl delete deployment web-2 && eval "$(help | head -1 | sed "s/   .*//")"');
  await expect(cluster.terminal).toContainText(/deployment\.apps\/\S+ created/);
  await expect(cluster.terminal).not.toContainText('already exists');
});

test('the dashboard answers in a paused run, proposes the present replicas, and acts only on a row that the user chose @sweep', async ({
  page,
}) => {
  const cluster = await openCluster(page, ONE_WORKER);
  const dashboard = page.getByRole('region', { name: 'dashboard' });
  await run(cluster, 'kubectl create deployment my-app --image=nginx --replicas=0');
  await pauseRun(page);
  const { now } = await statusOf(page);
  await tab(page, 'Dashboard').click();
  await expect(dashboard.getByText('The run is paused')).toBeVisible();
  const row = dashboard.getByRole('row', { name: /my-app Deployment/ });
  await expect(row).toBeVisible();
  expect((await statusOf(page)).now - now).toBeLessThan(1_100_000);
  await dashboard.getByRole('button', { name: 'Resume' }).click();
  const remove = dashboard.getByRole('button', { name: 'Delete' });
  await expect(remove).toHaveCount(0);
  await row.click();
  await expect(remove).toBeVisible();

  await page.keyboard.press('s');
  await expect(page.getByRole('spinbutton', { name: 'replicas' })).toHaveValue('0');
  await page.keyboard.press('Escape');
  await row.click();

  // E would edit the row.
  await page.keyboard.type('echo list$((1 + 1)); kubectl delete deployment my-app\n');
  await expect(cluster.terminal).toContainText('list2');
  await expect(row).toHaveCount(0);
  await expect(remove).toHaveCount(0);
  await expect(tab(page, 'Terminal 1')).toHaveAttribute('aria-selected', 'true');
});

test('the clock says which speed the run reaches @sweep', async ({ page }) => {
  await openCluster(page, ONE_WORKER);
  await setSpeed(page, 'max');
  await expect(page.getByRole('banner')).toContainText(/runs at [\d.]+×/);
  await setSpeed(page, '1×');
  await pauseRun(page);
  await expect(page.getByRole('banner')).not.toContainText('runs at');
});

/** The words that a user sees or hears. */
function wordsOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const named = [...document.querySelectorAll('[title], [aria-label]')];
    const names = named.map(
      (element) => `${element.getAttribute('title') ?? ''} ${element.getAttribute('aria-label') ?? ''}`,
    );
    return [document.body.innerText, ...names].join('\n');
  });
}

test('the page calls the host of outside clients "your kubectl" everywhere @sweep', async ({ page }) => {
  const cluster = await openCluster(page, ONE_WORKER);
  const check = async () => expect((await wordsOf(page)).match(/.*\bdoor\b.*/gi)).toBeNull();
  await run(cluster, 'fault power-off nothing');
  await expect(cluster.terminal).toContainText('unknown machine');
  const request = JSON.stringify({ t: 'request', id: 1, conn: 1, method: 'GET', path: '/version', headers: {} });
  await page.evaluate(
    (text) => window.kubarium.session()?.input({ kind: 'text', process: 'door/door', text }),
    request,
  );
  for (const id of ['link:door|balancer', 'machine:balancer', 'machine:door']) {
    await cluster.target(id).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('complementary', { name: 'inspector' })).toContainText('your kubectl');
    await check();
  }
  for (const key of ['x', 'o']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('heading', { name: /: your kubectl/ })).toBeVisible();
    await check();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: /^Heal:.*your kubectl/ })).toBeVisible();
    await check();
    await page.keyboard.press('h');
    await expect(faultChips(page)).toHaveCount(0);
    await check();
  }
  await page.keyboard.press('u');
  await expect(page.getByRole('dialog')).toBeVisible();
  await check();
});

test('the tour tells a phone to tap @sweep', async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, navigator: { maxTouchPoints: 1 } });
  await page.goto('./#tour=architecture&placement=in-thread');
  const tour = page.getByRole('group', { name: /^The architecture/ });
  await expect(tour).toContainText('Tap Next to go on.');
  await expect(tour).not.toContainText('arrow keys');
});
