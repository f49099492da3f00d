// The logs of the control plane and of the machines: the page, kubectl and crictl show the same lines.
import { expect, test } from '@playwright/test';
import { openPaused, run, SMALL, type ClusterPage } from './cluster-page.ts';

test.describe.serial('logs', () => {
  let cluster: ClusterPage;

  test.beforeAll(async ({ browser }) => {
    cluster = await openPaused(await browser.newPage(), SMALL);
  });

  test.afterAll(() => cluster.page.close());

  const logOf = async (component: string) => {
    await cluster.target(`component:${component}`).click();
    await cluster.page.getByRole('tab', { name: 'Logs' }).click();
    return cluster.page.getByRole('tabpanel', { name: 'Logs' });
  };

  test('a scheduler tells of the election in the page and to kubectl', async () => {
    const line = 'leaderelection.go:258] "Attempting to acquire leader lease..." lock="kube-system/kube-scheduler"';
    await expect(await logOf('cp-1/kube-scheduler')).toContainText(line);
    await run(cluster, 'clear');
    await run(cluster, 'kubectl logs -n kube-system kube-scheduler-cp-1 | grep -c "Attempting to acquire"');
    await expect(cluster.terminal).toContainText(/acquire"\s*1\s*laptop/);
  });

  test('etcd, a kubelet and containerd log their start, too', async () => {
    await expect(await logOf('cp-1/etcd')).toContainText('became follower at term');
    await expect(await logOf('worker-1/kubelet')).toContainText('"Starting kubelet main sync loop"');
    await expect(await logOf('worker-1/containerd')).toContainText(
      'RunPodSandbox for &PodSandboxMetadata{Name:kube-proxy',
    );
  });
});
