import { expect, test } from '@playwright/test';
import { openPaused, run, SMALL } from './cluster-page.ts';
import { passTime } from './session.ts';

test('the page says that a component ignores a setting', async ({ page }) => {
  const cluster = await openPaused(page, SMALL);
  const story = page.getByRole('region', { name: 'story' });
  await run(
    cluster,
    `ssh worker-1 'echo readOnlyPort: 10255 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'`,
  );
  await passTime(page, 2);
  await expect(story).toContainText('kubelet ignores "readOnlyPort: 10255" in its configuration file.');

  await run(
    cluster,
    `ssh cp-1 sed -i s/enable-bootstrap-token-auth/profiling/ /etc/kubernetes/manifests/kube-apiserver.yaml`,
  );
  await passTime(page, 5);
  await expect(story).toContainText(
    'kube-apiserver ignores --profiling=true. Kubarium simulates only the value false.',
  );
});
