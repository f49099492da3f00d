// What the page says about a run: logs, the status line, the map and the answers of Why?.
import { ONE_WORKER, run, SMALL, type ClusterPage } from '../cluster-page.ts';
import { passTime, passTimeUntil } from '../session.ts';
import { whyOf } from '../why-page.ts';
import { pauseAfterBoot } from './after-boot.ts';
import { expect, test } from './harness/index.ts';
import { openWithoutReplays } from './replays.ts';

test('Why? explains an image and a webhook, and components show their logs, versions and ignored settings', async ({
  page,
}) => {
  const cluster = await openWithoutReplays(page, `${ONE_WORKER}&version=1.35`);
  // The webhook starts while the kubelet is retrying the image.
  await run(cluster, 'kubectl run wrong --image=nginxx; kubectl apply -f webhook.yaml');
  await expectUnknownImageAndStandIn(cluster);
  await expectTwoPodsWithOneName(cluster);
  await expectWebhooks(cluster);
  await run(cluster, 'kubectl delete deployment web; kubectl delete -f webhook.yaml --wait=false');
  await expectLogsOfComponents(cluster);
  await expectVersionsOnlyWhileTheyDiffer(cluster);
  await expectIgnoredSettings(cluster);
});

async function expectUnknownImageAndStandIn({ page, terminal }: ClusterPage): Promise<void> {
  const { inspector, story, answer, causes, selectPod } = whyOf(page);
  const rows = causes.getByRole('listitem');
  // Neither a new attempt nor the back-off after it hides the causes.
  for (const seconds of [10, 25]) {
    await passTime(page, seconds);
    await selectPod('wrong');
    await expect(answer).toContainText('The image nginxx cannot be pulled.');
    await expect(rows.first()).toContainText(/ErrImagePull|ImagePullBackOff/);
    await expect(rows.last()).toContainText('you typed kubectl run wrong');
    expect(await rows.count()).toBeLessThanOrEqual(7);
  }
  for (const place of [answer, story]) await expect(place).toContainText(/Kubarium can't tell.*Use a stand-in/);
  await story.getByRole('button', { name: 'Use a stand-in' }).click();
  await passTimeUntil(terminal.filter({ hasText: /\$ stand-in nginxx.*serves a stand-in/ }), 0.2);
  await passTimeUntil(inspector.filter({ hasText: 'Kubarium does not run this program.' }), 5);
}

/** The Pod `wrong` is selected. */
async function expectTwoPodsWithOneName(cluster: ClusterPage): Promise<void> {
  const { inspector, answer, causes, selectPod } = whyOf(cluster.page);
  await run(cluster, 'kubectl delete pod wrong --now');
  await run(cluster, 'kubectl run wrong --image=nginx:1.27');
  await passTime(cluster.page, 5);
  await expect(answer).toContainText('It was deleted at');
  await selectPod('wrong');
  await expect(inspector).toContainText('Kubarium runs a model of nginx:1.27,');
  await expect(causes.getByRole('listitem').last()).toContainText('you typed kubectl run wrong --image=nginx:1.27');
}

/** Why? names the webhook that mutated the selected Pod, denied a request or is blocking a controller. */
async function expectWebhooks(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { inspector, story, answer, causes } = whyOf(page);
  await inspector.getByRole('button', { name: 'Which webhook or policy?' }).click();
  await expect(answer).toContainText('The webhook label.guard.example.org changed /metadata/labels/added-label');

  await run(cluster, 'kubectl run bad --image=nginx --labels=webhook-e2e-test=webhook-disallow');
  await page.getByRole('button', { name: 'Follow my command' }).click();
  await story.getByRole('button', { name: 'Did it commit?' }).click();
  await expect(answer).toContainText('The webhook check.guard.example.org denied the request to create Pod bad.');

  await page.keyboard.press('Escape');
  await run(cluster, 'kubectl -n guard scale deployment guard --replicas=0');
  await passTime(page, 5);
  await run(cluster, 'kubectl create deployment web --image=nginx');
  await passTime(page, 5);
  await expect(story).toContainText('label.guard.example.org is failing, so the API server rejects');
  await story.getByRole('button', { name: 'Why?' }).click();
  await expect(answer).toContainText('Its Service guard/guard has no Ready Pods.');
  await expect(causes).toContainText('--replicas=0');
}

async function expectLogsOfComponents(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { inspector } = whyOf(page);
  await run(cluster, 'echo found $(kubectl logs -n kube-system kube-scheduler-cp-1 | grep -c "Attempting to acquire")');
  await expect(cluster.terminal.getByText('found 1', { exact: true })).toBeVisible();
  for (const [component, line] of [
    [
      'cp-1/kube-scheduler',
      'leaderelection.go:258] "Attempting to acquire leader lease..." lock="kube-system/kube-scheduler"',
    ],
    ['cp-1/etcd', 'became follower at term'],
    ['worker-1/kubelet', '"Starting kubelet main sync loop"'],
    ['worker-1/containerd', 'RunPodSandbox for &PodSandboxMetadata{Name:kube-proxy'],
  ]) {
    await cluster.target(`component:${component}`).click();
    await inspector.getByRole('tab', { name: 'Logs' }).click();
    await expect(page.getByRole('tabpanel', { name: 'logs' })).toContainText(line);
  }
  await page.keyboard.press('Escape');
}

async function expectVersionsOnlyWhileTheyDiffer(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const versionOf = (component: string) => cluster.target(`component:${component}`).locator('[data-version]');
  await expect(page.getByTitle('Kubernetes v1.35.0')).toHaveText('v1.35');
  await expect(cluster.target('component:cp-1/kube-scheduler')).toBeVisible();
  await expect(page.locator('[data-version]')).toHaveCount(0);

  await run(cluster, 'ssh cp-1 sudo sed -i s/v1.35.0/v1.36.3/ /etc/kubernetes/manifests/kube-scheduler.yaml');
  await passTime(page, 10);
  await expect(versionOf('cp-1/kube-scheduler')).toHaveText('1.36');
  await expect(page.locator('[data-version=newest]')).toHaveText(['1.36']);
  await expect(versionOf('cp-1/etcd')).toHaveText('3.6.6');
  await expect(versionOf('worker-1/kubelet')).toHaveText('1.35');
  await expect(versionOf('worker-1/kube-proxy')).toHaveText('1.35');
}

async function expectIgnoredSettings(cluster: ClusterPage): Promise<void> {
  const { page } = cluster;
  const { story } = whyOf(page);
  await run(
    cluster,
    `ssh worker-1 'echo readOnlyPort: 10255 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'`,
  );
  await passTime(page, 2);
  await expect(story).toContainText('kubelet ignores "readOnlyPort: 10255" in its configuration file.');
  await run(
    cluster,
    'ssh cp-1 sed -i s/enable-bootstrap-token-auth/profiling/ /etc/kubernetes/manifests/kube-apiserver.yaml',
  );
  await passTime(page, 5);
  await expect(story).toContainText(
    'kube-apiserver ignores --profiling=true. Kubarium simulates only the value false.',
  );
}

test('an answer opens a branch without its cause, and a prediction can be tried in one', async ({ page }) => {
  const cluster = await pauseAfterBoot(page, SMALL);
  const { inspector, ask } = whyOf(page);
  await run(cluster, 'kubectl create deployment web --image=nginx --replicas=2');
  await passTime(page, 5);
  await run(cluster, 'fault power-off worker-2');
  await passTime(page, 15);
  await ask('What happens if I kill it');
  await inspector.getByRole('button', { name: 'Try it in a branch' }).click();
  await expect(page.getByRole('button', { name: 'Heal: worker-1 is powered off' })).toBeVisible();
  // The fault shows before the branch takes over.
  await expect.poll(() => page.evaluate(() => window.kubarium.session() !== undefined)).toBe(true);
  await passTime(page, 1);
  await ask('Why 50 s');
  await inspector.getByRole('button', { name: 'Without it?' }).click();
  await page.getByRole('region', { name: 'B: Without it' }).getByRole('button', { name: 'Open this cluster' }).click();
  await expect(page.getByText(/without: .*worker-\d/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: /^Heal: worker-\d is powered off/ })).toHaveCount(1);
});
