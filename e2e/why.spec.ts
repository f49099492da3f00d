// "Why?" on one page: the answer first, then recorded causes, and no leader without a valid lease.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { openPaused, run, type ClusterPage } from './cluster-page.ts';
import { passTime, passTimeUntil } from './session.ts';

test.describe.configure({ mode: 'serial' });

let page: Page;
let cluster: ClusterPage;
let inspector: Locator;
let answer: Locator;
let causes: Locator;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  cluster = await openPaused(page, '#workers=1&placement=in-thread');
  inspector = page.getByRole('complementary', { name: 'inspector' });
  answer = inspector.getByRole('region', { name: 'answer' });
  causes = inspector.getByRole('list', { name: 'recorded causes' });
});

test.afterAll(() => page.close());

const fault = (command: string): Promise<void> =>
  page.evaluate(
    async (text) => void (await window.kubarium.session()?.input({ kind: 'fault', command: text })),
    command,
  );

/** While the run is paused, pods keep their places. */
async function choosePod(name: string): Promise<void> {
  await page.locator(`[data-target^="pod:"][data-key="/registry/pods/default/${name}"]`).click();
  await expect(inspector.getByRole('heading', { level: 2 })).toHaveText(name);
}

test('a pod that cannot start shows the reason first and its causes without scrolling', async () => {
  await run(cluster, 'kubectl run wrong --image=nginxx');
  // The kubelet tries again and again. Neither a new attempt nor the pause after it hides the causes.
  for (const seconds of [10, 60]) {
    await passTime(page, seconds);
    await choosePod('wrong');
    await expect(answer).toContainText('The image nginxx cannot be pulled.');
    await expect(causes.getByRole('listitem').first()).toContainText(/ErrImagePull|ImagePullBackOff/);
    await expect(causes.getByRole('listitem').first()).toBeInViewport({ ratio: 1 });
    await expect(causes.getByRole('listitem').last()).toContainText('you typed kubectl run wrong');
    expect(await causes.getByRole('listitem').count()).toBeLessThanOrEqual(7);
  }
  const story = page.getByRole('region', { name: 'story' });
  for (const place of [answer, story]) await expect(place).toContainText(/Kubarium can't tell.*Use a stand-in/);
  await story.getByRole('button', { name: 'Use a stand-in' }).click();
  await passTimeUntil(cluster.terminal.filter({ hasText: /\$ stand-in nginxx.*serves a stand-in/ }), 0.2);
  await passTime(page, 45);
  await expect(inspector).toContainText('Kubarium does not run this program.');
});

test('a stand-in says so, and a new pod with its name has a story of its own', async () => {
  await run(cluster, 'kubectl run twin --image=adminer:4.8.1');
  await passTime(page, 10);
  await choosePod('twin');
  await expect(inspector).toContainText('Kubarium does not run this program. A stand-in answers on port 8080.');
  await run(cluster, 'kubectl delete pod twin --now');
  await run(cluster, 'kubectl run twin --image=nginx');
  await passTime(page, 5);
  await expect(answer).toContainText('It was deleted at');
  await choosePod('twin');
  await expect(inspector).toContainText('Kubarium runs a model of nginx,');
  await expect(causes.getByRole('listitem').last()).toContainText('you typed kubectl run twin --image=nginx');
});

test('a new pod on a healed machine traces back to the command that made it', async () => {
  await fault('power-off worker-1');
  await passTime(page, 60);
  await cluster.target('machine:worker-1').getByText('worker-1', { exact: true }).click();
  await expect(answer).toContainText("NotReady because its kubelet isn't renewing its Lease");
  await expect(answer).toContainText('worker-1 has no power');
  await fault('heal all');
  await passTime(page, 20);
  await run(cluster, `kubectl run test --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
  await passTime(page, 20);
  await choosePod('test');
  await expect(answer).toContainText('It is running on worker-1.');
  await expect(causes.getByRole('listitem').last()).toContainText('you typed kubectl run test');
  await expect(causes).not.toContainText('heal');
});

test('no scheduler or controller manager keeps its crown once its lease has expired', async () => {
  const crowns = page.locator('[data-target$="/kube-scheduler"][data-leads="true"]');
  await expect(crowns).toHaveCount(1);
  const leader = /cp-\d/.exec((await crowns.getAttribute('data-target')) ?? '')?.[0] ?? '';
  for (const host of ['cp-1', 'cp-2', 'cp-3']) if (host !== leader) await fault(`power-off ${host}`);
  await passTime(page, 20);
  await expect(crowns).toHaveCount(0);
  await expect(page.locator('[data-target$="/kube-controller-manager"][data-leads="true"]')).toHaveCount(0);
  await cluster.target(`component:${leader}/kube-scheduler`).click();
  await expect(answer).toContainText('etcd has no quorum');
});
